import { describe, expect, test } from 'vitest'
import { Proposals } from '../../shared/host/proposals.ts'
import type { CommandStore } from '../../shared/host/proposals.ts'
import type { SendChecks } from '../../shared/host/next-message.ts'
import { LIMITS, TIMES } from '../../shared/limits.ts'
import { ownerFor, sessionName } from '../../shared/replica/session-name.ts'
import { NOTHING_AGREED } from './agreed.ts'

const SKIP = Uint8Array.of(0)
const bytes = (...all: number[]): Uint8Array => Uint8Array.from(all)
const seqs = (commands: readonly { readonly header: { readonly seq: number } }[]): number[] =>
  commands.map(({ header }) => header.seq)

function recordingStore(): CommandStore & { readonly log: string[] } {
  const log: string[] = []
  return {
    log,
    put: (session, seq) => log.push(`put ${session}.${seq}`),
    settle: (session, settled) => log.push(`settle ${session} ${settled}`),
    drop: (session) => log.push(`drop ${session}`),
  }
}

const one = (): Proposals<string> => new Proposals<string>('new', recordingStore(), SKIP)

describe('Proposals: sending and resending', () => {
  test('C1: each command is sent once per leader and term, in order of seq', () => {
    const proposals = one()
    void proposals.submit(bytes(1), 0)
    void proposals.submit(bytes(2), 0)
    expect(proposals.due(null, 1, 0)).toEqual([])
    expect(seqs(proposals.due('L', 1, 0))).toEqual([1, 2])
    expect(proposals.due('L', 1, 10)).toEqual([])
    void proposals.submit(bytes(3), 0)
    expect(seqs(proposals.due('L', 1, 10))).toEqual([3])
  })

  test('C1: all pending commands are resent to a new leader or in a new term', () => {
    const proposals = one()
    void proposals.submit(bytes(1), 0)
    proposals.due('L', 1, 0)
    expect(seqs(proposals.due('M', 2, 0))).toEqual([1])
    expect(seqs(proposals.due('M', 3, 0))).toEqual([1])
  })

  test('C1: all pending commands are resent after two seconds without progress', () => {
    const proposals = one()
    void proposals.submit(bytes(1), 0)
    proposals.due('L', 1, 0)
    expect(proposals.due('L', 1, TIMES.resend - 1)).toEqual([])
    expect(proposals.wakeAt(TIMES.resend - 1)).toBe(TIMES.resend)
    expect(seqs(proposals.due('L', 1, TIMES.resend))).toEqual([1])
  })

  test('C1: a gap refusal resends from the missing seq', () => {
    const proposals = one()
    for (let k = 0; k < 3; k++) void proposals.submit(bytes(k), 0)
    proposals.due('L', 1, 0)
    proposals.refused({ session: 'new', seq: 3, reason: 'gap', expected: 2 }, 0)
    expect(seqs(proposals.due('L', 1, 0))).toEqual([2, 3])
  })

  test('C1: the first gap refusal triggers an immediate resend, and those within a heartbeat are batched', () => {
    const proposals = one()
    for (let k = 0; k < 3; k++) void proposals.submit(bytes(k), 0)
    proposals.due('L', 1, 0)
    const sent = [0, 1, 2].map((now) => {
      proposals.refused({ session: 'new', seq: 3, reason: 'gap', expected: 2 }, now)
      return seqs(proposals.due('L', 1, now))
    })
    expect(sent).toEqual([[2, 3], [], []])
    expect(seqs(proposals.due('L', 1, 2 + TIMES.heartbeat))).toEqual([2, 3])
  })

  test('waits and fills no seq when a stale leader asks for a command that is already settled', () => {
    const store = recordingStore()
    const proposals = new Proposals<string>('new', store, SKIP)
    proposals.takeOver({ session: 'old', settled: 2, last: 3, commands: [{ seq: 3, command: bytes(3) }] }, 0, 0)
    proposals.due('L', 1, 0)
    proposals.refused({ session: 'old', seq: 3, reason: 'gap', expected: 1 }, 10)
    expect(proposals.due('L', 1, 10)).toEqual([])
    expect(seqs(proposals.due('L', 1, TIMES.resend))).toEqual([3])
    expect(store.log).toEqual([])
  })

  test('C1: a client waits one heartbeat after `busy`, and for another leader after `not-leader`', () => {
    const proposals = one()
    void proposals.submit(bytes(1), 0)
    proposals.due('L', 1, 0)
    proposals.refused({ session: 'new', seq: 1, reason: 'busy', expected: 0 }, 0)
    expect(proposals.due('L', 1, 1)).toEqual([])
    expect(seqs(proposals.due('L', 1, TIMES.heartbeat))).toEqual([1])
    proposals.refused({ session: 'new', seq: 1, reason: 'not-leader', expected: 0 }, 60)
    expect(proposals.due('L', 1, 200)).toEqual([])
    expect(seqs(proposals.due('M', 2, 200))).toEqual([1])
  })

  test("C4: a header's `settled` is the highest seq up to which the client knows every result", async () => {
    const proposals = one()
    const results = [1, 2, 3].map((k) => proposals.submit(bytes(k), 0))
    proposals.due('L', 1, 0)
    proposals.applied('new', 2, 'two', 0)
    void proposals.submit(bytes(4), 0)
    expect(proposals.due('L', 1, 0)[0]!.header).toEqual({ session: 'new', seq: 4, settled: 0 })
    proposals.applied('new', 1, 'one', 0)
    void proposals.submit(bytes(5), 0)
    expect(proposals.due('L', 1, 0)[0]!.header).toEqual({ session: 'new', seq: 5, settled: 2 })
    expect(await Promise.all(results.slice(0, 2))).toEqual(['one', 'two'])
    expect(proposals.count).toBe(3)
  })

  test("C7: accepts a command's result once, and ignores results of other sessions", () => {
    const proposals = one()
    void proposals.submit(bytes(1), 0)
    expect(proposals.applied('new', 1, 'x', 0)).toBe(true)
    expect(proposals.applied('new', 1, 'x', 0)).toBe(false)
    expect(proposals.applied('other', 1, 'x', 0)).toBe(false)
  })

  test('C5: completes a taken-over session before sending new commands', () => {
    const store = recordingStore()
    const proposals = new Proposals<string>('new', store, SKIP)
    const commands = [1, 2, 3].map((seq) => ({ seq, command: bytes(seq) }))
    proposals.takeOver({ session: 'old', settled: 0, last: 3, commands }, 1, 0)
    void proposals.submit(bytes(9), 0)
    const due = proposals.due('L', 1, 0)
    expect(due.map(({ header }) => `${header.session}.${header.seq}`)).toEqual(['old.2', 'old.3'])
    proposals.applied('old', 2, 'x', 0)
    expect(proposals.due('L', 1, 0)).toEqual([])
    proposals.applied('old', 3, 'x', 0)
    expect(proposals.due('L', 1, 0).map(({ header }) => header.session)).toEqual(['new'])
    expect(store.log).toContain('drop old')
  })

  test('C6: fills the seq of a lost command with a no-op, so that the session can continue', () => {
    const proposals = one()
    proposals.takeOver({ session: 'old', settled: 1, last: 3, commands: [{ seq: 3, command: bytes(3) }] }, 1, 0)
    proposals.due('L', 1, 0)
    proposals.refused({ session: 'old', seq: 3, reason: 'gap', expected: 2 }, 0)
    const due = proposals.due('L', 1, 0)
    expect(seqs(due)).toEqual([2, 3])
    expect(due[0]!.bytes).toBe(SKIP)
  })

  test('C5: drops a taken-over session at once if all its commands are applied', () => {
    const store = recordingStore()
    const proposals = new Proposals<string>('new', store, SKIP)
    proposals.takeOver({ session: 'old', settled: 0, last: 1, commands: [{ seq: 1, command: bytes(1) }] }, 1, 0)
    expect(store.log).toEqual(['drop old'])
    expect(proposals.count).toBe(0)
  })

  test('C6: replaces a command that is refused as invalid with a no-op under the same seq', () => {
    const proposals = one()
    void proposals.submit(bytes(1), 0)
    proposals.due('L', 1, 0)
    proposals.refused({ session: 'new', seq: 1, reason: 'invalid', expected: 1 }, 0)
    expect(proposals.due('L', 1, 0)[0]!.bytes).toBe(SKIP)
  })
})

describe('Proposals: numbering', () => {
  test('C5: never reuses a seq, even when all earlier commands are agreed', async () => {
    const proposals = one()
    const first = proposals.submit(bytes(1), 0)
    proposals.due('L', 1, 0)
    proposals.applied('new', 1, 'done', 0)
    expect(await first).toBe('done')
    void proposals.submit(bytes(2), 0)
    expect(seqs(proposals.due('L', 1, 0))).toEqual([2])
  })

  test('C5: hands each command to the store when it is submitted', () => {
    const store = recordingStore()
    void new Proposals<string>('new', store, SKIP).submit(bytes(1), 0)
    expect(store.log).toEqual(['put new.1'])
  })

  test('C1: limits the commands in flight, and sends the next when one is agreed', () => {
    const proposals = one()
    proposals.due('L', 1, 0)
    for (let k = 0; k <= LIMITS.proposalsInFlight; k++) void proposals.submit(bytes(1), 0)
    expect(proposals.due('L', 1, 0).length).toBe(LIMITS.proposalsInFlight)
    expect(proposals.due('L', 1, 0)).toEqual([])
    proposals.applied('new', 1, 'done', 0)
    expect(seqs(proposals.due('L', 1, 0))).toEqual([LIMITS.proposalsInFlight + 1])
  })

  test('C7: a result for another seq or session does not settle a pending command', async () => {
    const proposals = one()
    let reported: string | null = null
    void proposals.submit(bytes(1), 0).then((result) => (reported = result))
    expect(proposals.applied('new', 2, 'of another', 0)).toBe(false)
    expect(proposals.applied('other', 1, 'of another', 0)).toBe(false)
    await Promise.resolve()
    expect(reported).toBeNull()
    expect(proposals.count).toBe(1)
  })
})

describe('Proposals: session expiry', () => {
  const [first, next] = [sessionName(0, 'page'), sessionName(70, 'page')]
  const isFirst = (session: string): boolean => session === first
  const expired = { ...NOTHING_AGREED, time: 70, isExpired: isFirst, isStale: isFirst }
  const decide = ({ session, seq }: { readonly session: string; readonly seq: number }): string =>
    `decided ${session}.${seq}`

  test('C16: each command of an expired session is settled once by `decide`, and is never resent', async () => {
    const [store, reported] = [recordingStore(), [] as string[]]
    const proposals = new Proposals<string>(first, store, SKIP, ({ seq }, result) => reported.push(`${seq} ${result}`))
    const results = [1, 2].map((byte) => proposals.submit(bytes(byte), 0))
    proposals.due('L', 1, 0)
    proposals.expire({ ...expired, decide }, 5)
    expect(await Promise.all(results)).toEqual([`decided ${first}.1`, `decided ${first}.2`])
    proposals.expire({ ...expired, decide }, 5)
    expect(reported).toEqual([`1 decided ${first}.1`, `2 decided ${first}.2`])
    expect([proposals.count, proposals.due('L', 1, 5), proposals.due('M', 2, 5)]).toEqual([0, [], []])
    expect(store.log.at(-1)).toBe(`drop ${first}`)
  })

  test('C16: settles the commands of an expired taken-over session, and then sends the newer ones', () => {
    const store = recordingStore()
    const proposals = new Proposals<string>(next, store, SKIP)
    proposals.takeOver({ session: first, settled: 0, last: 1, commands: [{ seq: 1, command: bytes(1) }] }, 0, 0)
    void proposals.submit(bytes(9), 0)
    proposals.due('L', 1, 0)
    proposals.expire({ ...expired, decide }, 5)
    expect(proposals.due('L', 1, 5).map(({ header }) => header.session)).toEqual([next])
    expect(store.log).toContain(`drop ${first}`)
  })

  test('C17: replaces a stale session once nothing is pending in it, and restarts at seq 1', async () => {
    const store = recordingStore()
    const proposals = new Proposals<string>(first, store, SKIP)
    const done = proposals.submit(bytes(1), 0)
    proposals.due('L', 1, 0)
    proposals.expire({ ...expired, isExpired: () => false }, 5)
    expect(proposals.session, 'a command is still pending').toBe(first)
    proposals.applied(first, 1, 'done', 5)
    proposals.expire({ ...expired, isExpired: () => false }, 5)
    expect([await done, proposals.session, proposals.nextSeq]).toEqual(['done', next, 1])
    expect(store.log.at(-1)).toBe(`drop ${first}`)
    void proposals.submit(bytes(2), 0)
    expect(proposals.due('L', 1, 5).map(({ header }) => header)).toEqual([{ session: next, seq: 1, settled: 0 }])
    expect([proposals.isOwn(first), proposals.isOwn(next), proposals.isOwn(sessionName(0, 'other'))]).toEqual([
      true,
      true,
      false,
    ])
  })

  test('C17: does not replace a stale session with one of the same name', () => {
    const proposals = new Proposals<string>(next, recordingStore(), SKIP)
    void proposals.submit(bytes(1), 0)
    proposals.expire({ ...NOTHING_AGREED, time: 70, isExpired: () => true, isStale: () => true }, 5)
    expect([proposals.session, proposals.nextSeq]).toEqual([next, 2])
  })

  test('C17: replacing an unused session does not touch the store', () => {
    const store = recordingStore()
    new Proposals<string>(first, store, SKIP).expire(expired, 5)
    expect(store.log).toEqual([])
  })
})

describe('G7: commands inherited from another cluster', () => {
  const GAP = { session: 'new', seq: 3, reason: 'gap', expected: 2 } as const

  function moved(): {
    readonly before: Proposals<string>
    readonly after: Proposals<string>
    readonly reported: string[]
  } {
    const reported: string[] = []
    const [before, after] = [one(), new Proposals<string>('newer', recordingStore(), SKIP)]
    for (const byte of [1, 2, 3]) void before.submit(bytes(byte), 0).then((result) => reported.push(result))
    before.applied('new', 1, 'one', 0)
    before.applied('new', 2, 'two', 0)
    after.inherit(before)
    return { before, after, reported }
  }

  test('an inherited command is sent under its old session, and resolves its original caller', async () => {
    const { after, reported } = moved()
    void after.submit(bytes(4), 0)
    expect(after.due('L', 1, 0).map(({ header }) => `${header.session}.${header.seq}`)).toEqual(['new.3'])
    after.applied('new', 3, 'three', 0)
    expect(after.due('L', 1, 0).map(({ header }) => `${header.session}.${header.seq}`)).toEqual(['newer.1'])
    await Promise.resolve()
    expect(reported).toEqual(['one', 'two', 'three'])
  })

  test('an inherited command waits for its predecessors from the old cluster, whose seqs are filled after a timeout', () => {
    const { after } = moved()
    after.due('L', 1, 0)
    after.refused(GAP, 0, 20_000)
    after.refused(GAP, 19_999, 20_000)
    expect(after.count).toBe(1)
    after.refused(GAP, 20_000, 20_000)
    expect(after.pending().map(({ seq, bytes: given }) => [seq, given])).toEqual([
      [2, SKIP],
      [3, bytes(3)],
    ])
  })

  test('C22: a taken-over command waits for the command that it depends on, up to a timeout', () => {
    const proposals = one()
    proposals.takeOver({ session: 'old', settled: 0, last: 1, commands: [{ seq: 1, command: bytes(1) }] }, 0, 0)
    const early = { lastSeq: () => 0, isEarly: () => true, timeout: 500, isAdmissible: () => true }
    expect([0, 499, 500].map((now) => seqs(proposals.due('L', 1, now, early)))).toEqual([[], [], [1]])
  })

  test('G9: keepResult() leaves a result unacknowledged, so that the session table retains it', () => {
    const proposals = one()
    for (const byte of [1, 2, 3]) void proposals.submit(bytes(byte), 0)
    for (const seq of [1, 2]) proposals.applied('new', seq, 'refused', 0)
    proposals.keepResult('new', 2)
    expect(proposals.due('L', 1, 0)).toMatchObject([{ header: { seq: 3, settled: 1 } }])
  })

  test('submitFirst() sends its commands while all others are held back, and resolves their results', async () => {
    const proposals = one()
    proposals.hold(true)
    void proposals.submit(bytes(1), 0)
    const results = proposals.submitFirst('merge', [bytes(2), bytes(3)], 0)
    expect(proposals.due('L', 1, 0).map(({ header }) => `${header.session}.${header.seq}`)).toEqual([
      'merge.1',
      'merge.2',
    ])
    for (const seq of [1, 2]) proposals.applied('merge', seq, `result ${seq}`, 0)
    expect(await Promise.all(results)).toEqual(['result 1', 'result 2'])
    expect(proposals.due('L', 1, 0)).toEqual([])
  })

  test('abandon() drops the commands of an inherited session', () => {
    const { after } = moved()
    after.abandon('newer')
    after.abandon('new')
    expect([after.count, after.due('L', 1, 0)]).toEqual([0, []])
  })
})

describe('Proposals: results', () => {
  test('O28a: a confirmation is sent once after the last result, and is neither pending, stored nor reported', () => {
    const [store, reported] = [recordingStore(), [] as number[]]
    const proposals = new Proposals<string>('new', store, SKIP, ({ seq }) => reported.push(seq))
    void proposals.submit(bytes(1), 0)
    expect(proposals.confirmResultsIf(() => true)).toBe(false)
    proposals.applied('new', 1, 'large', 0)
    expect(proposals.confirmResultsIf(() => true)).toBe(true)
    expect(proposals.due('L', 1, 0)).toEqual([{ header: { session: 'new', seq: 2, settled: 1 }, bytes: SKIP }])
    expect([proposals.count, proposals.pending()]).toEqual([0, []])
    proposals.applied('new', 2, 'skipped', 0)
    expect(proposals.confirmResultsIf(() => true)).toBe(false)
    expect([reported, store.log.filter((line) => line.startsWith('put'))]).toEqual([[1], ['put new.1']])
  })

  test('O28b: a caller whose result is missing from a snapshot gets the outcome that the replica decides', async () => {
    const proposals = one()
    const result = proposals.submit(bytes(1), 0)
    proposals.restored({ ...NOTHING_AGREED, lastSeq: () => 1, decide: () => 'dropped' }, 0)
    expect(await result).toBe('dropped')
  })

  test.each([
    ['leaves the outbox alone if the session was not taken from it', false, []],
    [
      'maintains a session that was taken from the outbox',
      true,
      ['put old.1', 'settle old 1', 'settle old 2', 'drop old'],
    ],
  ])('O5d: running a command again %s', (_, isStored, writes) => {
    const store = recordingStore()
    const proposals = new Proposals<string>('new', store, SKIP)
    const only = (seq: number) => ({
      session: 'old',
      settled: seq - 1,
      last: seq,
      commands: [{ seq, command: bytes(seq) }],
    })
    if (isStored) proposals.takeOver(only(3), 0, 0)
    proposals.takeOver({ ...only(2), settled: 0 }, 0, 0, true)
    for (const seq of [1, 2, 3]) proposals.applied('old', seq, 'done', 0)
    expect([proposals.count, store.log]).toEqual([0, writes])
  })

  test('O5c: a final command replaces the pending one with its seq, and an ordinary one does not', () => {
    const proposals = one()
    const sessionWith = (first: object, second: object) => ({
      session: 'old',
      settled: 0,
      last: 2,
      commands: [
        { seq: 1, command: bytes(1), ...first },
        { seq: 2, command: bytes(2), ...second },
      ],
    })
    proposals.takeOver(sessionWith({}, {}), 0, 0)
    proposals.takeOver(sessionWith({ command: bytes(8) }, { command: bytes(9), isFinal: true }), 0, 0, true)
    expect(proposals.pending().map((command) => command.bytes)).toEqual([bytes(1), bytes(9)])
  })
})

describe('Proposals: the order of successive sessions', () => {
  const ranked = (rank: number, page = 'a'): string => sessionName(0, ownerFor('0123abcd', page, rank))
  const [A, B, C] = [ranked(0), ranked(1), ranked(2)]
  const CHECKS: SendChecks = { lastSeq: () => 0, isEarly: () => false, timeout: 500, isAdmissible: () => true }
  const withSessions = (...sessions: string[]) => {
    const proposals = one()
    for (const session of sessions) {
      proposals.takeOver({ session, settled: 0, last: 1, commands: [{ seq: 1, command: bytes(1) }] }, 0, 0)
    }
    const sent = (checks: Partial<SendChecks> = {}, now = 0) =>
      proposals.due('L', 1, now, { ...CHECKS, ...checks }).map(({ header }) => header.session)
    return { proposals, sent }
  }

  test('C5b: sessions are shown by rank, in whatever order they were taken over', () => {
    const { proposals } = withSessions(C, A, B)
    expect(proposals.pending().map(({ session }) => session)).toEqual([A, B, C])
  })

  test('C5c: sessions that the leader will admit share one message, although each builds on the one before', () => {
    const { sent } = withSessions(A, B, C)
    expect(sent({ isEarly: ({ session }, lastSeq) => session !== A && lastSeq(session === B ? A : B) < 1 })).toEqual([
      A,
      B,
      C,
    ])
  })

  test.each<[string, Partial<SendChecks>, string[]]>([
    ['waits for its item', { isEarly: ({ session }) => session === B }, [A]],
    ['the leader may refuse', { isAdmissible: ({ session }) => session !== B }, [A, B]],
    ['follows a gap', { lastSeq: (session) => (session === B ? -1 : 0) }, [A, B]],
  ])('C5c: a later session does not overtake a command that %s', (_, checks, expected) => {
    expect(withSessions(A, B, C).sent(checks)).toEqual(expected)
  })

  test('C5c: a refused session is not resent while an earlier one is in flight, whose message may be lost', () => {
    const { proposals, sent } = withSessions(A, B)
    sent()
    proposals.refused({ session: B, seq: 1, reason: 'busy', expected: 1 }, 0)
    expect(sent({}, TIMES.heartbeat)).toEqual([])
    proposals.applied(A, 1, 'ok', TIMES.heartbeat)
    expect(sent({}, TIMES.heartbeat)).toEqual([B])
  })

  test("C5c: older builds' sessions, whose order is unknown, do not wait for each other", () => {
    const other = ranked(0, 'b')
    expect(withSessions(A, other, B).sent({ isEarly: ({ session }) => session === A })).toEqual([other])
  })

  test("C5c: a ranked session does not wait for an older build's session that depends on it", () => {
    const { sent } = withSessions(A, B)
    expect(sent({ isEarly: ({ session }, lastSeq) => session === A && lastSeq(B) < 1 })).toEqual([B])
  })

  test('C5c: a later session does not join a message that is so large that it may be split', () => {
    const { proposals, sent } = withSessions(B)
    const commands = [{ seq: 1, command: new Uint8Array(LIMITS.appendBytes) }]
    proposals.takeOver({ session: A, settled: 0, last: 1, commands }, 0, 0)
    expect(sent()).toEqual([A])
  })

  test.each([
    ['the send window', 25, 60],
    ['the limit on commands', LIMITS.proposalsInFlight, 0],
    ['the size of a message', 20, LIMITS.appendBytes / 16],
  ])('C22: commands that wait for an item do not use up %s', (limit, count, size) => {
    const { proposals, sent } = withSessions()
    // Commands that find a known leader have no window.
    if (limit !== 'the send window') sent()
    const commands = [{ seq: 1, command: new Uint8Array(size) }]
    for (const session of [...Array.from({ length: count }, (_, k) => ranked(0, `p${k}`)), B]) {
      proposals.takeOver({ session, settled: 0, last: 1, commands }, 0, 0)
    }
    expect(sent({ isEarly: ({ session }, lastSeq) => session !== B && lastSeq(B) < 1 })).toEqual([B])
  })

  test('C22: a command waits without a timeout for an item that this tab is still sending', () => {
    const { sent } = withSessions(A, B)
    const isEarly: SendChecks['isEarly'] = ({ session }, lastSeq) => session === A && lastSeq(B) < 1
    expect([0, 60_000].map((now) => sent({ isEarly }, now))).toEqual([[B], [B]])
  })

  test("C22: a command times out if its item is in this page's session, which waits for that command", () => {
    const { proposals, sent } = withSessions(A)
    void proposals.submit(bytes(1), 0)
    expect([0, 500].map((now) => sent({ isEarly: (_, lastSeq) => lastSeq('new') < 1 }, now))).toEqual([[], [A]])
  })

  test("C22: two sessions time out if each waits for the other's item, which only a lost cluster has", () => {
    const { proposals, sent } = withSessions()
    const other = ranked(0, 'b')
    for (const session of [A, other]) {
      proposals.takeOver({ session, settled: 1, last: 2, commands: [{ seq: 2, command: bytes(1) }] }, 0, 0)
    }
    const isEarly: SendChecks['isEarly'] = ({ session }, lastSeq) => lastSeq(session === A ? other : A) < 1
    expect([0, 500].map((now) => sent({ isEarly }, now))).toEqual([[], [A, other]])
  })

  test('C22: sessions that wait for a missing item time out together', () => {
    const { sent } = withSessions(A, B, C)
    expect([0, 499, 500].map((now) => sent({ isEarly: () => true }, now))).toEqual([[], [], [A, B, C]])
  })
})

describe('Proposals: the window for a backlog', () => {
  /** With its header, each command has 256 bytes, so the first window holds eight. */
  const withCommands = (count: number, leaderKnownAt: number | null = null) => {
    const proposals = one()
    if (leaderKnownAt !== null) proposals.due('L', 1, leaderKnownAt)
    const submit = () => {
      for (let k = 0; k < count; k++) void proposals.submit(new Uint8Array(208), 0)
    }
    /** Sends what is due at `now`, and agrees on it `took` later. Returns how many commands that were. */
    const round = (now: number, took: number | null) => {
      const sent = seqs(proposals.due('L', 1, now))
      if (took !== null) for (const seq of sent) proposals.applied('new', seq, 'ok', now + took)
      return sent.length
    }
    submit()
    return { proposals, submit, round }
  }

  test('C1b: a paste goes out at once to a known leader, even after a long pause', () => {
    expect(withCommands(500, 0).round(60_000, null)).toBe(500)
  })

  test('C1b: the window for a backlog doubles with each prompt round trip, and ends with the backlog', () => {
    const { submit, round, proposals } = withCommands(120)
    expect([0, 100, 200, 300].map((now) => round(now, 100))).toEqual([8, 16, 32, 64])
    proposals.due('L', 1, 400)
    submit()
    submit()
    expect(round(500, null)).toBe(240)
  })

  test('C1b: the window stops growing when commands queue up', () => {
    const { round } = withCommands(120)
    expect([round(0, 500), round(500, 1_000), round(1_500, 1_000)]).toEqual([8, 16, 16])
  })

  test('C1b: a timeout resends only the first window of a paste', () => {
    const { round } = withCommands(500, 0)
    expect([round(0, null), round(TIMES.resend, null)]).toEqual([500, 8])
  })

  test('C1a: a round trip of three seconds causes no timeout once it has been measured', () => {
    const { round } = withCommands(120)
    expect([round(0, 3_000), round(3_000, null), round(5_999, null), round(9_000, null)]).toEqual([8, 16, 0, 8])
  })

  test('C1b: the window grows again after a paste was lost', () => {
    const { round } = withCommands(500, 0)
    round(0, null)
    expect([2_000, 2_300, 2_600, 2_900].map((now) => round(now, 300))).toEqual([8, 16, 32, 64])
  })

  test('C1a: a timeout that has grown for a slow line stays long after it has expired', () => {
    const { round } = withCommands(120)
    round(0, 4_000)
    expect([4_000, 12_000, 19_999, 20_000].map((now) => round(now, null))).toEqual([16, 8, 0, 8])
  })

  test('C1b: resending after the read for a condition leaves the window open', () => {
    const { proposals, round } = withCommands(500, 0)
    round(0, null)
    proposals.resend(100)
    expect(round(100, null)).toBe(500)
  })
})
