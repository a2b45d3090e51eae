/**
 * I9: state transfer to a tab that was never admitted, while there is no leader: which peer it asks, when it asks
 * again, and how it handles invalid data.
 */
import { expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { hashOf } from '../../shared/raft/hash.ts'
import { decodeBorrow, encodeLend, type Lend } from '../../shared/wire/state-transfer.ts'
import { encodeReport } from '../../shared/wire/report.ts'
import { CLUSTER, first, JOURNAL, newcomer, OTHER, HostFixture } from './fixture.ts'

const VOTER = { node: 'v', machine: 'm', levels: { min: 1, max: 1 }, votes: true }
const COVERED = { term: 3, time: 0, configuration: { index: 1, configuration: { voters: [VOTER], learners: [] } } }
const STATE = Uint8Array.of(1, 2, 3)

/** A tab whose node was never admitted, with peers that the test controls. */
class Borrower {
  readonly fixture = new HostFixture()

  constructor() {
    this.fixture.replica.restore = () => true
    this.fixture.host.add(newcomer('n1'), JOURNAL)
  }

  static async waiting(): Promise<Borrower> {
    const borrower = new Borrower()
    borrower.tick()
    await borrower.fixture.pass(1_000)
    return borrower
  }

  connect(tab: string, commitIndex: number): this {
    this.fixture.sendHello(tab, { cluster: CLUSTER, hosted: [first(`node-${tab}`)] })
    return this.receiveReport(tab, commitIndex)
  }

  receiveReport(tab: string, commitIndex: number): this {
    const nodes = [
      { node: `node-${tab}`, role: 'follower' as const, term: 1, leader: null, logLength: commitIndex, commitIndex },
    ]
    this.fixture.listener.message(tab, encodeReport({ cluster: CLUSTER, nodes }))
    return this
  }

  tick() {
    const before = this.fixture.sent.length
    this.fixture.host.stateFetcher.tick()
    return this.requestsSince(before)
  }

  requestsSince(since: number) {
    return this.fixture.sent.slice(since).flatMap((frame) => {
      const read = decodeBorrow(frame)
      return read.ok ? [{ index: read.value.index, offset: read.value.offset }] : []
    })
  }

  async receiveState(tab: string, index: number, state: Uint8Array, more: Partial<Lend> = {}): Promise<void> {
    const lend = {
      cluster: CLUSTER,
      index,
      size: state.length,
      hash: hashOf(state),
      offset: 0,
      bytes: state,
      voters: [],
      covered: COVERED,
    }
    this.fixture.listener.message(tab, encodeLend({ ...lend, ...more }))
    await this.fixture.pass(0)
  }

  /** The node's log position and snapshot. */
  get has() {
    const { log, commitIndex, currentTerm, snapshot } = this.fixture.host.main!
    return { last: log.lastIndex, commitIndex, currentTerm, bytes: snapshot?.bytes ?? null }
  }

  get counts() {
    return this.fixture.host.frames.counts
  }
}

const NEWEST = { index: 0, offset: 0 }

test('fetches from the peer with the newest state after one leaderless second, and again when a newer state is reported', async () => {
  const borrower = new Borrower().connect('old', 4).connect('new', 9)
  expect(borrower.tick()).toEqual([])
  await borrower.fixture.pass(1_000)
  expect(borrower.tick()).toEqual([NEWEST])
  await borrower.receiveState('old', 4, STATE)
  expect(borrower.has).toMatchObject({ last: 0, bytes: null })
  await borrower.receiveState('new', 9, STATE)
  expect(borrower.has).toEqual({ last: 9, commitIndex: 9, currentTerm: 3, bytes: STATE })

  await borrower.fixture.pass(1_000)
  expect(borrower.tick()).toEqual([])
  borrower.receiveReport('old', 12)
  expect(borrower.tick()).toEqual([NEWEST])
  await borrower.receiveState('old', 12, STATE)
  expect(borrower.has).toMatchObject({ last: 12 })
})

test('a fetched state never replaces a newer one', async () => {
  const borrower = (await Borrower.waiting()).connect('b', 9)
  borrower.tick()
  await borrower.receiveState('b', 9, STATE)
  await borrower.fixture.pass(1_000)
  borrower.receiveReport('b', 12).tick()
  await borrower.receiveState('b', 5, STATE)
  expect(borrower.has).toMatchObject({ last: 9, commitIndex: 9 })
})

test('a member does not fetch state, even without a leader', async () => {
  const member = new HostFixture('n1')
  member.connect('t2', CLUSTER, first('n2'))
  const nodes = [{ node: 'n2', role: 'follower' as const, term: 1, leader: null, logLength: 9, commitIndex: 9 }]
  member.listener.message('t2', encodeReport({ cluster: CLUSTER, nodes }))
  for (let k = 0; k < 8; k++) {
    member.host.stateFetcher.tick()
    await member.pass(250)
  }
  expect(member.sent.filter((frame) => decodeBorrow(frame).ok)).toEqual([])
})

test('fetches a large state in chunks, one request at a time', async () => {
  const borrower = (await Borrower.waiting()).connect('b', 5)
  const state = new Uint8Array(LIMITS.chunkBytes + 10).fill(7)
  borrower.tick()
  const before = borrower.fixture.sent.length
  await borrower.receiveState('b', 5, state, { bytes: state.subarray(0, LIMITS.chunkBytes) })
  expect(borrower.requestsSince(before)).toEqual([{ index: 5, offset: LIMITS.chunkBytes }])
  await borrower.receiveState('b', 5, state, { offset: LIMITS.chunkBytes, bytes: state.subarray(LIMITS.chunkBytes) })
  expect(Buffer.from(borrower.has.bytes!).equals(state)).toBe(true)
})

test.each([
  ['a wrong hash', { hash: 1 }, 'lent: hash'],
  ['an out-of-order chunk', { offset: 1, bytes: STATE.subarray(1) }, 'lent: out of order'],
  ['an empty chunk', { bytes: new Uint8Array(0) }, 'lent: out of order'],
  ['another cluster', { cluster: OTHER }, 'lent: another cluster'],
] as const)('rejects and counts a lend frame with %s, and asks the next peer', async (_, wrong, why) => {
  const borrower = (await Borrower.waiting()).connect('bad', 9).connect('good', 4)
  borrower.tick()
  await borrower.receiveState('bad', 9, STATE, wrong)
  expect(borrower.counts[why]).toBe(1)
  expect(borrower.tick()).toHaveLength(1)
  await borrower.receiveState('good', 4, STATE)
  expect(borrower.has).toMatchObject({ last: 4 })
})

test('asks the next peer after a malformed frame or a timeout', async () => {
  const borrower = (await Borrower.waiting()).connect('odd', 8).connect('silent', 7).connect('good', 4)
  borrower.tick()
  borrower.fixture.listener.message('odd', Uint8Array.of(3, 0xc1))
  borrower.tick()
  expect(borrower.tick()).toEqual([])
  await borrower.fixture.pass(2_000)
  expect(borrower.tick()).toHaveLength(1)
  await borrower.receiveState('good', 4, STATE)
  expect(borrower.has).toMatchObject({ last: 4 })
  expect(borrower.counts).toMatchObject({ 'lent: malformed': 1, 'lent: no answer': 1 })
})

test('I9: a tab waits for a chunk for as long as its fragments arrive', async () => {
  const borrower = (await Borrower.waiting()).connect('a', 7).connect('b', 5)
  expect(borrower.tick()).toHaveLength(1)
  for (let k = 0; k < 5; k++) {
    borrower.fixture.fragments++
    await borrower.fixture.pass(1_000)
    expect(borrower.tick()).toEqual([])
  }
  await borrower.fixture.pass(2_000)
  expect(borrower.tick()).toHaveLength(1)
})

test('I9c: a newcomer waits fifteen seconds before it fetches a state if any peer has a leader', async () => {
  const borrower = (await Borrower.waiting()).connect('leaderless', 9)
  borrower.fixture.sendHello('follower', { cluster: CLUSTER, hosted: [first('node-follower')], led: true })
  await borrower.fixture.pass(13_900)
  expect(borrower.tick()).toEqual([])
  await borrower.fixture.pass(100)
  expect(borrower.tick()).toEqual([NEWEST])
})
