/**
 * How much data may be in flight to one member, and how a leader handles a silent one. See also
 * flow-control-links.test.ts.
 */
import { describe, expect, test } from 'vitest'
import {
  acked,
  adjustWindow,
  bytesUnderWay,
  chunkBytes,
  isFull,
  lost,
  mayStillArrive,
  messageBytes,
  newFlow,
  sent,
} from '../../shared/raft/flow-control.ts'
import type { Flow } from '../../shared/raft/flow-control.ts'
import type { AppendEntries } from '../../shared/raft/messages.ts'
import type { Progress, Role } from '../../shared/raft/node.ts'
import { LATE_MS } from '../../shared/raft/adaptive-timeout.ts'
import type { Millis } from '../../shared/raft/types.ts'
import { Cluster, SETTINGS } from '../support/cluster.ts'

const ABC = ['A', 'B', 'C']

const progressOfB = (cluster: Cluster): Progress =>
  (cluster.node('A').role as Extract<Role, { name: 'leader' }>).progress.get('B')!
const withEntries = (cluster: Cluster): readonly AppendEntries[] =>
  (cluster.messages({ from: 'A', to: 'B' }) as readonly AppendEntries[]).filter(({ entries }) => entries.length > 0)

describe('flow control', () => {
  test('R10: an ack frees exactly the in-flight messages that it covers', () => {
    const three = [2, 4, 7].reduce(
      (flow, last) => sent(flow, { last, bytes: 100 * last, sentAt: last }),
      newFlow(SETTINGS),
    )
    const left = (matchIndex: number): readonly number[] =>
      acked(three, matchIndex, { now: 9, isLate: false }, SETTINGS).underWay.map(({ last }) => last)
    expect([1, 2, 3, 4, 6, 7].map(left)).toEqual([[2, 4, 7], [4, 7], [4, 7], [7], [7], []])
    expect(bytesUnderWay(three)).toBe(1_300)
  })

  test('R10: the reply to an earlier heartbeat frees no in-flight entries', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: { appendsInFlight: 2 } })
      .timeout('A')
      .settle()
      .heartbeat('A')
    cluster.propose('A', 'a').propose('A', 'b').propose('A', 'c')
    const [heartbeat] = cluster.messages({ to: 'B' })
    cluster.network.take(0)
    cluster.receive(heartbeat!).deliver({ to: 'A' })
    expect(withEntries(cluster).length).toBe(2)
    expect(progressOfB(cluster).flow.underWay.map(({ last }) => last)).toEqual([2, 3])
  })

  test('R10: entries proposed while the window is full are sent as one batch after the next ack', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: { windowMin: 1_000 } })
      .timeout('A')
      .settle()
    // About 100 bytes each. A message may take half of the minimum window.
    for (let count = 0; count < 10; count++) cluster.propose('A', 'x'.repeat(36))
    expect(withEntries(cluster).map(({ entries }) => entries.length)).toEqual([1, 1, 1, 1, 1, 1])
    expect(bytesUnderWay(progressOfB(cluster).flow)).toBe(600)
    const [first] = cluster.messages({ to: 'B' })
    cluster.network.take(0)
    cluster.receive(first!).deliver({ to: 'A' })
    expect(withEntries(cluster).map(({ entries }) => entries.length)).toEqual([1, 1, 1, 1, 1, 4])
    cluster.settle()
    expect(cluster.applied('B').length).toBe(10)
  })

  test('R10: an entry larger than the window is sent alone', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: { windowMin: 1_000 } })
      .timeout('A')
      .settle()
      .propose('A', 'x'.repeat(5_000), 'y'.repeat(5_000))
    expect(withEntries(cluster).map(({ entries }) => entries.length)).toEqual([1])
    expect(cluster.settle().applied('B').length).toBe(2)
  })

  test('R10: a rejection clears the in-flight messages, and only one probe is sent until it is answered', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: { appendsInFlight: 2 } })
      .timeout('A')
      .settle()
    cluster.propose('A', 'a').propose('A', 'b').drop().heartbeat('A').deliver({ to: 'B' })
    cluster.deliver({ to: 'A' })
    expect(progressOfB(cluster)).toMatchObject({ state: 'probe', nextIndex: 2, flow: { underWay: [{ last: 3 }] } })
    cluster.propose('A', 'c').heartbeat('A')
    expect(cluster.messages({ to: 'B' })).toMatchObject([{ entries: [{}, {}] }, { entries: [] }])
    expect(cluster.settle().applied('B')).toEqual(['a', 'b', 'c'])
  })

  test('R10: at most appendsInFlight messages with entries are in flight, and each ack releases another', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: { appendsInFlight: 3 } })
      .timeout('A')
      .settle()
    for (let count = 0; count < 10; count++) cluster.propose('A', `${count}`)
    expect(withEntries(cluster).length).toBe(3)
    const [first] = cluster.messages({ to: 'B' })
    cluster.network.take(0)
    cluster.receive(first!).deliver({ to: 'A' })
    const sent = cluster.messages({ to: 'B' }) as readonly AppendEntries[]
    expect(sent.filter(({ entries }) => entries.length > 0).length).toBe(3)
    cluster.settle()
    expect(cluster.applied('B')).toEqual(Array.from({ length: 10 }, (_, at) => `${at}`))
  })

  test('R10: empty heartbeats are still sent when the window is full, and their replies reopen it', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: { appendsInFlight: 2 } })
      .timeout('A')
      .settle()
    for (let count = 0; count < 5; count++) cluster.propose('A', `${count}`)
    cluster.drop().heartbeat('A')
    expect(cluster.messages({ to: 'B' })).toMatchObject([{ entries: [] }])
    cluster.settle().heartbeat('A').settle()
    expect(cluster.applied('B').length).toBe(5)
  })

  test('R10: a message carries at most appendBytes of entries, but at least one entry', () => {
    const cluster = Cluster.with(['A', 'B'], { settings: { appendBytes: 300 } })
      .timeout('A')
      .settle()
      .crash('B')
    cluster.propose('A', 'x'.repeat(1_000), ...Array.from({ length: 8 }, () => 'y'.repeat(60))).drop()
    cluster.restart('B').pass(500)
    expect(cluster.applied('B').length).toBe(9)
    const counts = (cluster.network.sent as readonly AppendEntries[]).filter(
      ({ type, entries }) => type === 'AppendEntries' && entries.length > 0,
    )
    expect(
      Math.max(
        ...counts
          .filter(({ to, prevLogIndex }) => to === 'B' && prevLogIndex >= 2)
          .map(({ entries }) => entries.length),
      ),
    ).toBe(2)
  })

  test('R8: the leader resends acked entries that a member lost by being restored from a backup', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .propose('A', 'one', 'two')
      .settle()
      .heartbeat('A')
      .settle()
      .crash('B')
      .propose('A', 'three')
      .advance(400)
      .heartbeat('A')
    const probe = (cluster.messages({ to: 'B' }) as readonly AppendEntries[]).at(-1)!
    const { prevLogIndex, term, sentAt } = probe
    const result = { success: false, prevLogIndex, hintIndex: 1, hintTerm: 0 } as const
    cluster
      .drop()
      .receive({ type: 'AppendEntriesReply', from: 'B', to: 'A', term, sentAt, commitIndex: 1, result, pace: 0 })
    expect(cluster.messages({ to: 'B' })).toMatchObject([
      { prevLogIndex: 0, entries: [{ index: 1 }, { index: 2 }, { index: 3 }, { index: 4 }] },
    ])
  })

  test('R11: a silent member gets only empty probes from its match index', () => {
    const cluster = Cluster.of(...ABC)
      .timeout('A')
      .settle()
      .crash('C')
      .propose('A', 'one')
      .settle()
      .advance(400)
      .heartbeat('A')
    expect(cluster.messages({ to: 'C' })).toMatchObject([{ prevLogIndex: 1, entries: [] }])
    cluster.settle().heartbeat('A').settle().propose('A', 'two')
    expect(cluster.messages({ to: 'C' }), 'nothing is sent into the silence').toEqual([])
    cluster.settle().restart('C').heartbeat('A').settle()
    expect(cluster.applied('C')).toEqual(['one', 'two'])
  })

  test('R20a: on a link whose fastest ack took 300 ms, a small message counts as missing that much later', () => {
    const flow = sent({ ...newFlow(SETTINGS), leastTook: 300 }, { last: 2, bytes: 100, sentAt: 0 })
    const deadline = 300 + SETTINGS.heartbeat
    expect([deadline - 1, deadline].map((now) => mayStillArrive(flow, 1, now, SETTINGS))).toEqual([true, false])
  })

  test('R20d: entries that are queued on a slow link are not sent again when an earlier heartbeat is answered late', () => {
    const cluster = Cluster.with(['A', 'B']).timeout('A').settle().heartbeat('A').propose('A', 'one')
    cluster.advance(400).heartbeat('A')
    const [heartbeat] = cluster.messages({ to: 'B' })
    cluster.network.take(0)
    cluster.receive(heartbeat!).deliver({ to: 'A' })
    expect(withEntries(cluster)).toHaveLength(1)
    cluster.settle()
    expect([progressOfB(cluster).state, cluster.applied('B')]).toEqual(['stream', ['one']])
  })

  test('R10: pipelined AppendEntries follow each other without gaps', () => {
    const cluster = Cluster.with(ABC, { settings: { appendBytes: 100 } })
      .timeout('A')
      .settle()
      .slow('A')
      .propose('A', 'one', 'two', 'three', 'four')
    const appends = cluster.messages({ to: 'B' })
    expect(appends.map((append) => (append.type === 'AppendEntries' ? append.prevLogIndex : null))).toEqual([
      1, 2, 3, 4,
    ])
  })
})

describe('loss of bulk data', () => {
  const BULK = 'x'.repeat(9_000)
  /** Acks take no time in this cluster. */
  const SMALL_TIMEOUT = SETTINGS.heartbeat
  const BULK_TIMEOUT = SMALL_TIMEOUT + 2_000

  /** Two nodes whose window has grown beyond its minimum of 16 KiB. */
  function withWideWindow(): Cluster {
    const cluster = Cluster.with(['A', 'B'], { settings: { windowMin: 16 * 1024 } })
    return cluster.timeout('A').settle().propose('A', 'x'.repeat(100_000)).settle().advance(1)
  }

  /** Sends heartbeats, which B rejects, until A gives up the entries in flight. Returns how long that took. */
  function timeUntilResend(cluster: Cluster): Millis {
    const start = cluster.now
    while (withEntries(cluster).length === 0 && cluster.now - start < 2 * BULK_TIMEOUT) {
      cluster.advance(SETTINGS.heartbeat).act('A', { type: 'wake' }).deliver({ to: 'B' }).deliver({ to: 'A' })
    }
    return cluster.now - start
  }

  test('R20b: an entry of 9 kB is sent again two seconds later than a small one', () => {
    expect(timeUntilResend(withWideWindow().propose('A', 'small').drop())).toBe(SMALL_TIMEOUT)
    expect(timeUntilResend(withWideWindow().propose('A', BULK).drop())).toBe(BULK_TIMEOUT)
  })

  test('R20b: small messages count as bulk data if one step sent over 8 KiB of them', () => {
    const half = { bytes: 5_000, sentAt: 0 }
    const withSecondAt = (sentAt: Millis): Flow =>
      sent(sent(newFlow(SETTINGS), { ...half, last: 2 }), { ...half, last: 3, sentAt })
    expect([0, 1].map((sentAt) => mayStillArrive(withSecondAt(sentAt), 1, 1_000, SETTINGS))).toEqual([true, false])
  })

  test('R20b: a lost small entry is sent again without the extra wait, even if bulk data follows it', () => {
    const cluster = withWideWindow().propose('A', 'small').advance(1).propose('A', BULK).drop()
    expect(timeUntilResend(cluster)).toBe(SMALL_TIMEOUT)
  })

  test('R20b: an entry of 9 kB that overtook another and was rejected is sent again without the extra wait', () => {
    const cluster = withWideWindow().propose('A', BULK, BULK)
    const overtaken = cluster.messages({ to: 'B' })
    cluster.drop().advance(1).propose('A', BULK).deliver({ to: 'B' }).deliver({ to: 'A' })
    for (const message of overtaken) cluster.receive(message)
    cluster.deliver({ to: 'A' })
    expect(timeUntilResend(cluster)).toBe(SMALL_TIMEOUT)
  })

  test('R20c: the window restarts at its minimum after a loss of bulk data, but not of a small entry', () => {
    const windowAfterLossOf = (text: string): number => {
      const cluster = withWideWindow().propose('A', text).drop()
      timeUntilResend(cluster)
      return progressOfB(cluster).flow.window
    }
    expect(windowAfterLossOf(BULK)).toBe(16 * 1024)
    expect(windowAfterLossOf('small')).toBeGreaterThan(100_000)
  })

  test('R19 R20c: a loss of bulk data does not end a new measurement of the ack time', () => {
    const measuring = sent({ ...newFlow(SETTINGS), window: 0 }, { last: 2, bytes: BULK.length, sentAt: 0 })
    expect(lost(measuring, 1, BULK_TIMEOUT, SETTINGS).window).toBe(0)
  })
})

const LIMITED = { ...SETTINGS, appendBytes: 4_000, appendsInFlight: 4, windowMin: 1_000 }
const { heartbeat } = LIMITED

/** The flow after this many bytes were sent at `sentAt` and acked `took` later. */
const after = (flow: Flow, took: Millis, bytes: number, sentAt: Millis = 1_000, isLate = false): Flow =>
  acked(sent(flow, { last: 2, bytes, sentAt }), 2, { now: sentAt + took, isLate }, LIMITED)
/** A flow whose fastest ack took 20 ms. */
const measured = after(newFlow(LIMITED), 20, 64, 0)
const wide = { ...measured, window: 8_000 }

describe('flow-control window', () => {
  test('R18: the window starts at its minimum and doubles with each prompt, full round trip up to its maximum', () => {
    const widths = [measured]
    for (let count = 0; count < 6; count++) widths.push(after(widths.at(-1)!, 20, widths.at(-1)!.window))
    expect(widths.map(({ window }) => window)).toEqual([1_000, 2_000, 4_000, 8_000, 16_000, 16_000, 16_000])
  })

  test('R18: the window grows less the later an ack is, and halves down to its minimum if it is over a heartbeat late', () => {
    const ackTimes = [20, 20 + heartbeat / 2, 20 + heartbeat, 21 + heartbeat]
    expect(ackTimes.map((took) => after(wide, took, 8_000).window)).toEqual([16_000, 12_000, 8_000, 4_000])
    expect(after({ ...wide, window: 1_500 }, 200, 1_500).window).toBe(1_000)
  })

  test('R18: the window is halved only once for messages that were in flight together', () => {
    const both = sent(sent(wide, { last: 2, bytes: 4_000, sentAt: 1_000 }), { last: 3, bytes: 4_000, sentAt: 1_001 })
    const first = acked(both, 2, { now: 1_200, isLate: false }, LIMITED)
    expect(first.window).toBe(4_000)
    const second = acked(first, 3, { now: 1_300, isLate: false }, LIMITED)
    expect(second.window).toBe(4_000)
    expect(after(second, 200, 4_000, 1_300).window, 'what was sent after that is late, too').toBe(2_000)
  })

  test('R18: an ack does not change a window that is less than half used', () => {
    expect(after(wide, 500, 3_999).window).toBe(8_000)
    expect(after(wide, 20, 3_999).window).toBe(8_000)
  })

  test('R19: an ack processed while the leader was stalled does not adjust the window', () => {
    expect(after(wide, 500, 8_000, 1_000, true)).toEqual(wide)
    const cluster = Cluster.with(['A', 'B']).timeout('A').settle().propose('A', 'a').deliver({ to: 'B' })
    const { flow } = progressOfB(cluster)
    cluster.advance(heartbeat + LATE_MS + 1).deliver({ to: 'A' })
    expect(progressOfB(cluster).flow).toEqual({ ...flow, underWay: [] })
  })

  test('R19: late acks at the minimum window trigger a rate-limited new measurement with a single entry', () => {
    const late = after(measured, 300, 1_000)
    expect(late).toMatchObject({ window: 0, leastTook: 20 })
    expect([messageBytes(late, LIMITED), chunkBytes(late, LIMITED)]).toEqual([0, 0])
    const alone = sent(late, { last: 3, bytes: 100, sentAt: 1_300 })
    expect([isFull(late, LIMITED), isFull(alone, LIMITED)]).toEqual([false, true])
    const again = acked(alone, 3, { now: 1_500, isLate: false }, LIMITED)
    expect(again).toMatchObject({ window: 1_000, leastTook: 200 })
    expect(after(again, 300, 1_000, 1_600), 'not at once').toMatchObject({ window: 1_000, leastTook: 200 })
    expect(after(again, 300, 1_000, 60_000).window).toBe(0)
  })

  test('R19: acks of messages sent before a new measurement began are not used for it', () => {
    const two = sent(sent(measured, { last: 2, bytes: 500, sentAt: 1_000 }), { last: 3, bytes: 500, sentAt: 1_001 })
    const first = acked(two, 2, { now: 1_300, isLate: false }, LIMITED)
    expect(first.window).toBe(0)
    expect(acked(first, 3, { now: 1_400, isLate: false }, LIMITED)).toEqual({ ...first, underWay: [] })
  })

  test('R19: the flow state is reset when a member goes silent', () => {
    const cluster = Cluster.with(['A', 'B']).timeout('A').settle()
    cluster.propose('A', 'x'.repeat(40_000)).settle()
    expect(progressOfB(cluster).flow.window).toBeGreaterThan(SETTINGS.windowMin)
    cluster.propose('A', 'y').advance(400).heartbeat('A')
    expect(progressOfB(cluster).flow).toEqual({
      ...newFlow(SETTINGS),
      underWay: [{ last: 2, bytes: 0, sentAt: cluster.now }],
    })
  })

  test('I8: a snapshot chunk is limited by the window, and its reply adjusts the window', () => {
    expect([
      chunkBytes(wide, { ...LIMITED, chunkBytes: 9_000 }),
      chunkBytes(wide, { ...LIMITED, chunkBytes: 7_000 }),
    ]).toEqual([8_000, 7_000])
    const windowAfter = (took: Millis): number =>
      adjustWindow(wide, { bytes: 7_000, bytesUnderWay: 7_000, sentAt: 0 }, { now: took, isLate: false }, LIMITED)
        .window
    expect([windowAfter(20), windowAfter(200)]).toEqual([15_000, 4_000])
    const cluster = Cluster.with(ABC, { settings: { logTail: 0, windowMin: 1_000, chunkBytes: 100_000 } }).cut(
      ['A', 'C'],
      ['B'],
    )
    cluster.timeout('A').settle()
    cluster.propose('A', 'x'.repeat(10_000)).settle().snapshot('A').heal().heartbeat('A').settle()
    const chunks = cluster.network.sent
      .filter((message) => message.type === 'InstallSnapshot')
      .map(({ bytes }) => bytes.length)
    expect(chunks.slice(0, 5)).toEqual([0, 1_000, 2_000, 4_000, cluster.node('A').snapshot!.bytes.length - 7_000])
  })
})
