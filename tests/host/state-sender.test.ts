/** State transfer to a leaderless tab, on the sending side: what is sent, and at which rate. */
import { expect, test } from 'vitest'
import { decodeLend, encodeBorrow } from '../../shared/wire/state-transfer.ts'
import { CLUSTER, HostFixture, first } from './fixture.ts'

const STATE = Uint8Array.of(1, 2, 3)
const BORROW = { cluster: CLUSTER, index: 0, offset: 0 }

function lender(): HostFixture {
  const fixture = new HostFixture('n1')
  fixture.connect('t2', CLUSTER, first('n2'))
  fixture.snapshot = STATE
  fixture.replica.lastApplied = 1
  return fixture
}

const lentBy = (fixture: HostFixture) => {
  const before = fixture.sent.length
  fixture.listener.message('t2', encodeBorrow(BORROW))
  return fixture.sent.slice(before).map((frame) => decodeLend(frame))
}

test("sends the applied state with its snapshot metadata and the voters' names", () => {
  const voters = [
    { node: 'n1', person: null },
    { node: 'n2', person: { name: 't2' } },
    { node: 'n3', person: null },
  ]
  const covered = {
    term: 1,
    time: 0,
    configuration: { index: 1, configuration: { voters: [{ node: 'n1' }, { node: 'n2' }, { node: 'n3' }] } },
  }
  expect(lentBy(lender())).toMatchObject([{ ok: true, value: { index: 1, size: 3, bytes: STATE, voters, covered } }])
})

test('a transferred state excludes uncommitted entries', async () => {
  const fixture = lender()
  const noop = { index: 2, term: 2, time: 0, body: { type: 'noop' } } as const
  const append = {
    prevLogIndex: 1,
    prevLogTerm: 1,
    entries: [noop],
    leaderCommit: 1,
    matches: [],
    sentAt: 0,
    pace: 0,
    quiet: false,
  }
  await fixture.receive('t2', { type: 'AppendEntries', from: 'n2', to: 'n1', term: 2, ...append })
  expect(fixture.host.main!.log.lastIndex).toBe(2)
  expect(lentBy(fixture)).toMatchObject([{ ok: true, value: { index: 1, covered: { term: 1 } } }])
})

test('limits the chunks per second that one tab receives', async () => {
  const fixture = lender()
  const burst = () => Array.from({ length: 100 }, () => lentBy(fixture)).flat()
  expect(burst()).toHaveLength(64)
  await fixture.pass(900)
  expect(burst()).toHaveLength(0)
  await fixture.pass(100)
  expect(burst()).toHaveLength(64)
})

test('a tab without a state does not answer a borrow frame', () => {
  const fixture = new HostFixture('n1')
  fixture.connect('t2', CLUSTER, first('n2'))
  expect(lentBy(fixture)).toEqual([])
  expect(fixture.host.frames.counts).toMatchObject({ 'lent: nothing to lend': 1 })
})

test('C13: refuses a requesting tab whose build is too old for the list, unless there is a leader to decide', async () => {
  const ask = (fixture: HostFixture) => {
    fixture.replica.level = 2
    fixture.connect('t4', CLUSTER, first('n4'))
    fixture.listener.message('t4', encodeBorrow(BORROW))
    return fixture.refused
  }
  expect(ask(lender())).toEqual(['t4: protocol'])
  const withLeader = lender()
  const append = {
    prevLogIndex: 1,
    prevLogTerm: 1,
    entries: [],
    leaderCommit: 1,
    matches: [],
    sentAt: 0,
    pace: 0,
    quiet: false,
  }
  await withLeader.receive('t2', { type: 'AppendEntries', from: 'n2', to: 'n1', term: 2, ...append })
  expect(ask(withLeader)).toEqual([])
})
