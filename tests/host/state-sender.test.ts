/** Lending a list to a tab that has no leader: what it is given, and how much. */
import { expect, test } from 'vitest'
import { decodeLend, encodeBorrow } from '../../shared/wire/state-transfer.ts'
import { CLUSTER, Scene, first } from './fixture.ts'

const STATE = Uint8Array.of(1, 2, 3)
const BORROW = { cluster: CLUSTER, index: 0, offset: 0, isForDisplay: false }

function lender(): Scene {
  const fixture = new Scene('n1')
  fixture.meet('t2', CLUSTER, first('n2'))
  fixture.snapshot = STATE
  fixture.replica.lastApplied = 1
  return fixture
}

const lentBy = (fixture: Scene, borrow = BORROW) => {
  const before = fixture.sent.length
  fixture.listener.message('t2', encodeBorrow(borrow))
  return fixture.sent.slice(before).map((frame) => decodeLend(frame))
}

test('a tab with the list lends what it has applied, what that covers, and the names of the voters', () => {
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

test('entries that may never be committed are not lent', async () => {
  const fixture = lender()
  const noop = { index: 2, term: 2, time: 0, body: { type: 'noop' } } as const
  const append = { prevLogIndex: 1, prevLogTerm: 1, entries: [noop], leaderCommit: 1, matches: [], sentAt: 0, pace: 0, quiet: false }
  await fixture.hear('t2', { type: 'AppendEntries', from: 'n2', to: 'n1', term: 2, ...append })
  expect(fixture.host.main!.log.lastIndex).toBe(2)
  expect(lentBy(fixture)).toMatchObject([{ ok: true, value: { index: 1, covered: { term: 1 } } }])
})

test('a tab up to protocol 6 is lent the same without what it covers', () => {
  expect(lentBy(lender(), { ...BORROW, isForDisplay: true })).toMatchObject([
    { ok: true, value: { index: 1, bytes: STATE, covered: null } },
  ])
})

test('one tab gets a limited number of pieces a second', () => {
  const fixture = lender()
  const lent = Array.from({ length: 100 }, () => lentBy(fixture)).flat()
  expect(lent.length).toBeGreaterThan(1)
  expect(lent.length).toBeLessThan(100)
})

test('a tab without a state lends nothing', () => {
  const fixture = new Scene('n1')
  fixture.meet('t2', CLUSTER, first('n2'))
  expect(lentBy(fixture)).toEqual([])
  expect(fixture.host.traffic.counts).toMatchObject({ 'lent: nothing to lend': 1 })
})

test('C13: a tab whose build cannot read the list is refused where nobody leads, and otherwise left to the leader', async () => {
  const ask = (fixture: Scene) => {
    fixture.replica.level = 2
    fixture.meet('t4', CLUSTER, first('n4'))
    fixture.listener.message('t4', encodeBorrow(BORROW))
    return fixture.refused
  }
  expect(ask(lender())).toEqual(['t4: protocol'])
  const led = lender()
  const append = { prevLogIndex: 1, prevLogTerm: 1, entries: [], leaderCommit: 1, matches: [], sentAt: 0, pace: 0, quiet: false }
  await led.hear('t2', { type: 'AppendEntries', from: 'n2', to: 'n1', term: 2, ...append })
  expect(ask(led)).toEqual([])
})
