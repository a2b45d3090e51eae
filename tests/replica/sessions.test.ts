import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import type { ReplicaBody } from '../../shared/replica/state-machine.ts'
import { Replica } from '../../shared/replica/replica.ts'
import { sessionCreatedAt, ownerOf, sessionName } from '../../shared/replica/session-name.ts'
import type { SessionLimits } from '../../shared/replica/sessions.ts'
import { Adder, command, UNHASHED } from './log.ts'

const LEVEL_2: ReplicaBody = { type: 'level', level: 2 }

class Fixture {
  readonly machine = new Adder()
  readonly replica: Replica<number>

  constructor(limits: SessionLimits, level: 1 | 2 = 2) {
    this.replica = new Replica(this.machine, { min: 1, max: 2 }, UNHASHED, limits)
    if (level === 2) this.apply(0, LEVEL_2)
  }

  apply(time: number, body: ReplicaBody) {
    return this.replica.applyEntry({ index: this.replica.lastApplied + 1, time, body })
  }

  /** Applies a command and returns the type of its outcome. */
  say(time: number, session: string, seq: number): string {
    return this.apply(time, command(session, seq, [1])).type
  }
}

const named = (time: number): string => sessionName(time, 'own')
const FEW: SessionLimits = { from: 2, count: 2, idle: Infinity }
const BRIEF: SessionLimits = { from: 2, count: Infinity, idle: 100 }

describe('session names', () => {
  test('C14: a session name encodes its creation time and owner, and is a valid wire id', () => {
    const now = Date.UTC(2099, 11, 31)
    const name = sessionName(now, '0123456789abcdef0123456789abcdef')
    expect(name).toMatch(/^[a-z0-9_-]{1,40}$/)
    expect([sessionCreatedAt(name), ownerOf(name)]).toEqual([now, '0123456789abcdef0123456789ab'])
    expect(sessionCreatedAt(sessionName(12.9, 'own'))).toBe(12)
    expect([sessionCreatedAt(sessionName(0, 'own')), ownerOf(sessionName(0, 'a_b'))]).toEqual([0, 'a_b'])
  })

  test('C14: a session name from an older build has creation time 0 and is its own owner', () => {
    for (const name of [
      '0123456789abcdef0123456789abcdef',
      't',
      't5',
      't_own',
      'x5_own',
      'at5_own',
      't5_own.',
      'tzzzzzzzzzzz_own',
    ]) {
      expect([sessionCreatedAt(name), ownerOf(name)]).toEqual([0, name])
    }
  })
})

describe('session expiry', () => {
  test('C14: a session expires when the idle limit has passed in log time since its last command', () => {
    const fixture = new Fixture(BRIEF)
    expect([
      fixture.say(1_000, named(1_000), 1),
      fixture.say(1_080, named(1_000), 2),
      fixture.say(1_180, named(1_000), 3),
    ]).toEqual(['applied', 'applied', 'applied'])
    expect(fixture.replica.isExpired(named(1_000))).toBe(false)
    fixture.apply(1_281, { type: 'noop' })
    expect(fixture.replica.isExpired(named(1_000))).toBe(true)
    expect(fixture.replica.lastSeq(named(1_000))).toBe(0)
  })

  test('C14: beyond the session limit, the least recently used session expires', () => {
    const fixture = new Fixture(FEW)
    fixture.say(10, named(10), 1)
    fixture.say(20, named(20), 1)
    fixture.say(30, named(10), 2)
    fixture.say(40, named(40), 1)
    expect([10, 20, 40].map((time) => fixture.replica.isExpired(named(time)))).toEqual([false, true, false])
    expect(fixture.replica.snapshot()).toMatchObject({ forgottenAt: 20 })
  })

  test('C14: of sessions last used at the same time, the one whose command is first in the log expires first', () => {
    const fixture = new Fixture(FEW)
    for (const owner of ['b', 'a', 'c']) fixture.say(10, sessionName(5, owner), 1)
    expect(['a', 'b', 'c'].map((owner) => fixture.replica.lastSeq(sessionName(5, owner)))).toEqual([1, 0, 1])
  })

  test('C15: any command of an expired session is rejected as expired and changes no state', () => {
    const fixture = new Fixture(FEW)
    for (const time of [10, 20, 30]) fixture.say(time, named(time), 1)
    const { sum } = fixture.machine
    const before = fixture.replica.snapshot()
    expect([1, 2, 5].map((seq) => fixture.say(30, named(10), seq))).toEqual(['expired', 'expired', 'expired'])
    expect(fixture.machine.sum).toBe(sum)
    expect(fixture.replica.snapshot()).toEqual({ ...(before as object), lastApplied: 7 })
  })

  test('C15: a session created after the last expired one was used can start, and an older unknown one counts as expired', () => {
    const fixture = new Fixture({ from: 2, count: 1, idle: Infinity })
    fixture.say(20, named(10), 1)
    fixture.say(30, named(25), 1)
    expect(fixture.replica.snapshot()).toMatchObject({ forgottenAt: 20 })
    expect(fixture.say(30, sessionName(20, 'other'), 1)).toBe('expired')
    expect(fixture.say(30, 'named-by-an-older-build', 1)).toBe('expired')
    expect(fixture.say(30, sessionName(21, 'other'), 2)).toBe('gap')
    expect(fixture.say(30, sessionName(21, 'other'), 1)).toBe('applied')
  })

  test('C15: a session whose creation time is ahead of log time cannot start, since it could start twice', () => {
    const fixture = new Fixture(FEW)
    expect(fixture.say(10, named(11), 1)).toBe('expired')
    expect(fixture.say(11, named(11), 1)).toBe('applied')
  })

  test('C15: a session name without a creation time is accepted until the first expiry', () => {
    expect(new Fixture(FEW).say(10, 'named-by-an-older-build', 1)).toBe('applied')
  })

  test('C14: sessions expire only from the configured state machine level on', () => {
    const isForgotten = (from: number, level: 1 | 2): boolean => {
      const fixture = new Fixture({ ...BRIEF, from }, level)
      fixture.say(1_000, named(1_000), 1)
      fixture.apply(1_200, { type: 'noop' })
      const copy = new Replica(new Adder(), { min: 1, max: 2 }, UNHASHED, { ...BRIEF, from })
      expect(copy.restore(fixture.replica.snapshot())).toBe(true)
      expect(copy.isExpired(named(1_000))).toBe(fixture.replica.isExpired(named(1_000)))
      return fixture.replica.isExpired(named(1_000))
    }
    expect([isForgotten(1, 1), isForgotten(2, 1), isForgotten(2, 2), isForgotten(3, 2)]).toEqual([
      true,
      false,
      true,
      false,
    ])
  })

  test('C14: a session is stale once half of its idle limit has passed', () => {
    const fixture = new Fixture(BRIEF)
    fixture.say(1_000, named(1_000), 1)
    const areStale = (): boolean[] => [named(1_000), named(1_020)].map((name) => fixture.replica.isStale(name))
    fixture.apply(1_050, { type: 'noop' })
    expect(areStale()).toEqual([false, false])
    fixture.apply(1_060, { type: 'noop' })
    expect(areStale()).toEqual([true, false])
    fixture.apply(1_071, { type: 'noop' })
    expect(areStale()).toEqual([true, true])
  })

  test('C14: a session evicted by the session limit is stale immediately', () => {
    const fixture = new Fixture(FEW)
    for (const time of [10, 20, 30]) fixture.say(time, named(time), 1)
    expect([10, 20].map((time) => fixture.replica.isStale(named(time)))).toEqual([true, false])
  })
})

describe('session expiry and levels', () => {
  test('C14: at level 1 no session expires, and snapshots have no forgottenAt', () => {
    const fixture = new Fixture({ from: 2, count: 1, idle: 1 }, 1)
    for (const time of [10, 20, 30]) expect(fixture.say(time, named(time), 1)).toBe('applied')
    expect(fixture.say(40, named(10), 2)).toBe('applied')
    expect(fixture.replica.snapshot()).not.toHaveProperty('forgottenAt')
    expect(fixture.replica.snapshot()).toMatchObject({
      sessions: [[named(10)], [named(20)], [named(30)]].map((one) => expect.arrayContaining(one)),
    })
  })

  test('C14: the level entry that enables expiry immediately evicts the least recently used excess sessions', () => {
    const fixture = new Fixture(FEW, 1)
    for (const [time, session] of [
      [10, 'a'],
      [20, 'b'],
      [30, 'c'],
    ] as const) {
      fixture.say(time, session, 1)
    }
    fixture.say(40, 'a', 2)
    fixture.apply(50, LEVEL_2)
    expect(fixture.replica.snapshot()).toMatchObject({
      forgottenAt: 20,
      sessions: [
        ['c', 1, 0, 30, [3]],
        ['a', 2, 0, 40, [1, 4]],
      ],
    })
  })
})

describe('snapshots with session expiry', () => {
  test('C14: a restored replica rejects the sessions that had expired before the snapshot', () => {
    const fixture = new Fixture(FEW)
    for (const time of [10, 20, 30]) fixture.say(time, named(time), 1)
    const other = new Fixture(FEW, 1)
    expect(other.replica.restore(structuredClone(fixture.replica.snapshot()))).toBe(true)
    expect([10, 20, 30].map((time) => other.replica.isExpired(named(time)))).toEqual([true, false, false])
    expect(other.say(40, named(10), 1)).toBe('expired')
    expect(other.say(40, named(40), 1)).toBe('applied')
    expect(other.replica.isExpired(named(20))).toBe(true)
  })

  test.each([[undefined], [-1], ['x'], [Number.NaN], [{}]])(
    'C14: a snapshot at a level with expiry is rejected if forgottenAt is %s',
    (forgottenAt) => {
      const fixture = new Fixture(FEW)
      const before = fixture.replica.snapshot()
      expect(fixture.replica.restore({ ...(before as object), forgottenAt })).toBe(false)
      expect(fixture.replica.snapshot()).toEqual(before)
    },
  )

  test('C14: a level 1 snapshot is rejected if it has forgottenAt', () => {
    const fixture = new Fixture(FEW, 1)
    expect(fixture.replica.restore({ ...(fixture.replica.snapshot() as object), forgottenAt: null })).toBe(false)
  })
})

/**
 * Session limits and commands in log order. Each command has a client, a delay since the previous one, and flags for a
 * duplicate and for a restore from a snapshot.
 */
const scenario = fc.record({
  limits: fc.record({
    from: fc.constant(2),
    count: fc.integer({ min: 1, max: 3 }),
    idle: fc.integer({ min: 5, max: 40 }),
  }),
  sayings: fc.array(
    fc.record({ who: fc.nat({ max: 4 }), pause: fc.nat({ max: 12 }), isRepeat: fc.boolean(), restarts: fc.boolean() }),
    {
      maxLength: 60,
    },
  ),
})

test('C15: no command is applied twice despite duplicates and expiry, and a replica restored from snapshots agrees', async () => {
  const outcomes = new Set<string>()
  await fc.assert(
    fc.property(scenario, ({ limits, sayings }) => {
      const one = new Fixture(limits)
      let other = new Fixture(limits)
      const [applied, sessions, seqs] = [new Set<string>(), new Map<number, string>(), new Map<string, number>()]
      let time = 0
      for (const { who, pause, isRepeat, restarts } of sayings) {
        time += pause
        if (!sessions.has(who) || (!isRepeat && one.replica.isStale(sessions.get(who)!))) {
          sessions.set(who, sessionName(one.replica.time, `own${who}`))
        }
        const session = sessions.get(who)!
        const seq = isRepeat ? 1 : (seqs.get(session) ?? 0) + 1
        seqs.set(session, Math.max(seq, seqs.get(session) ?? 0))
        if (restarts) {
          const anew = new Fixture(limits, 1)
          expect(anew.replica.restore(structuredClone(other.replica.snapshot()))).toBe(true)
          other = anew
        }
        const outcome = one.apply(time, command(session, seq, [1]))
        expect(other.apply(time, command(session, seq, [1]))).toEqual(outcome)
        outcomes.add(outcome.type)
        if (outcome.type !== 'applied') continue
        expect(applied.has(`${session}.${seq}`)).toBe(false)
        applied.add(`${session}.${seq}`)
      }
      expect(JSON.stringify(other.replica.snapshot())).toBe(JSON.stringify(one.replica.snapshot()))
    }),
    { seed: 3, numRuns: 300 },
  )
  expect([...outcomes].sort()).toEqual(['applied', 'expired', 'repeated'])
})
