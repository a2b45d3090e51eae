import { describe, expect, test } from 'vitest'
import { Admission } from '../../shared/host/admission.ts'
import { Log } from '../../shared/raft/log.ts'
import { start, NO_READS, NOT_IDLE, type RaftNode } from '../../shared/raft/node.ts'
import type { Input } from '../../shared/raft/step.ts'
import type { Command, Entry } from '../../shared/raft/types.ts'
import { NOTHING_DURABLE, ROOMY } from '../support/settings.ts'

const command = (session: string, seq: number, bytes = Uint8Array.of(1)): Command => ({
  header: { session, seq, settled: 0 },
  bytes,
})
const entry = (index: number, body: Command): Entry => ({
  index,
  term: 1,
  time: 0,
  body: { type: 'command', command: body },
})

function leader(term: number, commands: readonly Command[] = []): RaftNode {
  const follower = start('L', NOTHING_DURABLE, ROOMY, { now: 0, random: 0 })
  const log = Log.of(commands.map((one, k) => entry(k + 1, one)))
  return {
    ...follower,
    currentTerm: term,
    log,
    role: {
      name: 'leader',
      progress: new Map(),
      heartbeatDue: 0,
      beats: [],
      asksSince: 0,
      stampedAt: 0,
      transfer: null,
      reads: NO_READS,
      rest: NOT_IDLE,
      deadline: 2_000,
      graced: false,
    },
  }
}

const admission = (
  applied: Record<string, number> = {},
  lastApplied = 0,
  expired: readonly string[] = [],
  time = Infinity,
): Admission =>
  new Admission({
    lastSeq: (session) => applied[session] ?? 0,
    isExpired: (session) => expired.includes(session),
    lastApplied,
    level: 1,
    levels: { min: 1, max: 1 },
    oldestLevel: 1,
    time,
    isValid: (bytes) => bytes[0] !== 0,
  })
const proposal = (...commands: Command[]): Input => ({ type: 'proposal', commands })
const admitted = (inputs: readonly Input[]): string[] =>
  inputs.flatMap((input) => {
    const commands =
      input.type === 'proposal'
        ? input.commands
        : input.type === 'message' && input.message.type === 'Propose'
          ? input.message.commands
          : []
    return commands.map(({ header }) => `${header.session}.${header.seq}`)
  })

describe('C2: command admission on the leader', () => {
  test('admits commands in seq order, also several in one step and from several sessions', () => {
    const { inputs, refusals } = admission().admit(leader(1), [
      proposal(command('a', 1), command('a', 2), command('b', 1)),
    ])
    expect(admitted(inputs)).toEqual(['a.1', 'a.2', 'b.1'])
    expect(refusals).toEqual([])
  })

  test('refuses a command after a gap in seq, and reports the expected seq', () => {
    const { inputs, refusals } = admission({ a: 4 }).admit(leader(1), [proposal(command('a', 6), command('a', 5))])
    expect(admitted(inputs)).toEqual(['a.5'])
    expect(refusals).toEqual([{ to: null, refusal: { session: 'a', seq: 6, reason: 'gap', expected: 5 } }])
  })

  test('does not append a command that is already in the log, applied or not', () => {
    const node = leader(1, [command('a', 3)])
    const { inputs, refusals } = admission({ a: 2 }).admit(node, [
      proposal(command('a', 1), command('a', 2), command('a', 3), command('a', 4)),
    ])
    expect(admitted(inputs)).toEqual(['a.4'])
    expect(refusals).toEqual([])
  })

  test('rescans the log in a new term, and admits a command that the previous term appended and lost', () => {
    const one = admission({ a: 2 })
    one.admit(leader(1, [command('a', 3)]), [proposal(command('a', 4))])
    const { inputs } = one.admit(leader(2), [proposal(command('a', 3))])
    expect(admitted(inputs)).toEqual(['a.3'])
  })

  test('addresses a refusal to the node that sent the command', () => {
    const message = { type: 'Propose', from: 'F', to: 'L', term: 1, commands: [command('a', 2)] } as const
    const { refusals } = admission().admit(leader(1), [{ type: 'message', message }])
    expect(refusals.map(({ to }) => to)).toEqual(['F'])
  })

  test('refuses a command that is invalid at the current level, and leaves its seq free', () => {
    const unknown = command('b', 1, Uint8Array.of(0))
    const { inputs, refusals } = admission({ a: 1 }, 1).admit(leader(1, [command('a', 1)]), [
      proposal(unknown, command('b', 1)),
    ])
    expect(admitted(inputs)).toEqual(['b.1'])
    expect(refusals.map(({ refusal }) => refusal.reason)).toEqual(['invalid'])
  })

  test('answers busy instead of invalid while a new leader has applied nothing of its term', () => {
    const unknown = command('b', 1, Uint8Array.of(0))
    const { refusals } = admission({ a: 1 }, 1).admit(leader(2, [command('a', 1)]), [proposal(unknown)])
    expect(refusals.map(({ refusal }) => refusal.reason)).toEqual(['busy'])
  })

  test('R23: answers busy instead of invalid until the leader has applied a level entry, which a follower may apply first', () => {
    const level: Entry = { index: 2, term: 1, time: 0, body: { type: 'level', level: 2 } }
    const node = { ...leader(1), log: Log.of([entry(1, command('a', 1)), level]) }
    const reasonAt = (lastApplied: number): string | undefined =>
      admission({ a: 1 }, lastApplied).admit(node, [proposal(command('b', 1, Uint8Array.of(0)))]).refusals[0]?.refusal
        .reason
    expect([reasonAt(1), reasonAt(2)]).toEqual(['busy', 'invalid'])
  })

  test('passes inputs through unchecked on a node that is not the leader', () => {
    const follower = start('F', NOTHING_DURABLE, ROOMY, { now: 0, random: 0 })
    const inputs = [proposal(command('a', 9))]
    expect(admission().admit(follower, inputs).inputs).toBe(inputs)
  })
})

test('G8: refuses a command until the log time reaches the creation time of its session', () => {
  const early = admission({}, 0, [], 35).admit(leader(1), [proposal(command('t10_a', 1), command('tz_a', 1))])
  expect(admitted(early.inputs)).toEqual(['tz_a.1'])
  expect(early.refusals.map(({ refusal }) => refusal)).toEqual([
    { session: 't10_a', seq: 1, reason: 'not-leader', expected: 1 },
  ])
  expect(admitted(admission({}, 0, [], 36).admit(leader(1), [proposal(command('t10_a', 1))]).inputs)).toEqual([
    't10_a.1',
  ])
})

test('C2: sends one refusal per session for a gap, however many commands follow it', () => {
  const { inputs, refusals } = admission().admit(leader(1), [
    proposal(command('s', 5), command('s', 6), command('t', 2), command('s', 7)),
  ])
  expect(admitted(inputs)).toEqual([])
  expect(refusals.map(({ refusal }) => [refusal.session, refusal.expected])).toEqual([
    ['s', 1],
    ['t', 1],
  ])
})

test('C16: drops commands of an expired session without a refusal', () => {
  const { inputs, refusals } = admission({}, 0, ['s']).admit(leader(1), [
    proposal(command('s', 1), command('s', 5), command('t', 1)),
  ])
  expect(admitted(inputs)).toEqual(['t.1'])
  expect(refusals).toEqual([])
})

describe('admission with leader execution', () => {
  /** A state machine whose state is a string, to which each command appends one letter. */
  const leaderExecution = (applied: string, uncommittedBytesMax?: number): Admission =>
    new Admission({
      lastSeq: () => 0,
      isExpired: () => false,
      lastApplied: applied.length,
      level: 1,
      levels: { min: 1, max: 1 },
      oldestLevel: 1,
      time: Infinity,
      isValid: (bytes) => bytes[0] !== 0,
      leaderExecution: {
        applied: () => applied,
        uncommittedBytesMax: () => uncommittedBytesMax,
        follow: (state, bytes) => `${String(state)}${letters(bytes)}`,
        complete: (state, bytes) => ({
          state: `${String(state)}${letters(bytes)}`,
          bytes: new TextEncoder().encode(`${String(state)}+${letters(bytes)}`),
        }),
      },
    })
  const letters = (bytes: Uint8Array): string => new TextDecoder().decode(bytes)
  const of = (session: string, seq: number, letter: string): Command =>
    command(session, seq, new TextEncoder().encode(letter))
  const entered = (inputs: readonly Input[]): string[] =>
    inputs.flatMap((input) => (input.type === 'proposal' ? input.commands.map(({ bytes }) => letters(bytes)) : []))

  test('completes each command against the state after all earlier commands, applied or not', () => {
    const node = leader(1, [of('x', 1, 'a'), of('z', 1, 'b')])
    const { inputs } = leaderExecution('a').admit(node, [proposal(of('y', 1, 'c'), of('y', 2, 'd'))])
    expect(entered(inputs)).toEqual(['ab+c', 'abc+d'])
  })

  test('discards the effect of a completed command that did not enter the log', () => {
    const one = leaderExecution('')
    expect(entered(one.admit(leader(1), [proposal(of('x', 1, 'a'))]).inputs)).toEqual(['+a'])
    expect(entered(one.admit(leader(1), [proposal(of('x', 1, 'a'))]).inputs)).toEqual(['+a'])
    expect(entered(one.admit(leader(2), [proposal(of('y', 1, 'b'))]).inputs)).toEqual(['+b'])
  })

  test('O28c: answers busy once the uncommitted entries have reached their limit of bytes', () => {
    const burst = proposal(of('y', 1, 'c'.repeat(60)), of('y', 2, 'd'.repeat(60)), of('y', 3, 'e'))
    const { inputs, refusals } = leaderExecution('', 100).admit(leader(1), [burst])
    expect([admitted(inputs), refusals.map(({ refusal }) => refusal.reason)]).toEqual([['y.1', 'y.2'], ['busy']])
    const full = leader(1, [of('x', 1, 'a'.repeat(100))])
    expect(admitted(leaderExecution('', 100).admit(full, [burst]).inputs)).toEqual([])
  })

  test('answers busy to an invalid command under leader execution, so that it waits for another leader', () => {
    const { refusals } = leaderExecution('').admit(leader(1), [proposal(command('x', 1, Uint8Array.of(0)))])
    expect(refusals.map(({ refusal }) => refusal.reason)).toEqual(['busy'])
  })
})
