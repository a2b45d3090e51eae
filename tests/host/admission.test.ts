import { describe, expect, test } from 'vitest'
import { Admission } from '../../shared/host/admission.ts'
import { Log } from '../../shared/raft/log.ts'
import { start, NO_READS, NO_REST, type RaftNode } from '../../shared/raft/node.ts'
import type { Input } from '../../shared/raft/step.ts'
import type { Command, Entry } from '../../shared/raft/types.ts'
import { NOTHING_DURABLE, ROOMY } from '../support/settings.ts'

const command = (session: string, seq: number, bytes = Uint8Array.of(1)): Command => ({
  header: { session, seq, settled: 0 },
  bytes,
})
const entry = (index: number, body: Command): Entry => ({ index, term: 1, time: 0, body: { type: 'command', command: body } })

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
      rest: NO_REST,
      deadline: 2_000,
      graced: false,
    },
  }
}

const gate = (applied: Record<string, number> = {}, lastApplied = 0, expired: readonly string[] = [], time = Infinity): Admission =>
  new Admission({
    lastSeq: (session) => applied[session] ?? 0,
    isExpired: (session) => expired.includes(session),
    lastApplied,
    time,
    isValid: (bytes) => bytes[0] !== 0,
  })
const proposal = (...commands: Command[]): Input => ({ type: 'proposal', commands })
const kept = (inputs: readonly Input[]): string[] =>
  inputs.flatMap((input) => {
    const commands =
      input.type === 'proposal'
        ? input.commands
        : input.type === 'message' && input.message.type === 'Propose'
          ? input.message.commands
          : []
    return commands.map(({ header }) => `${header.session}.${header.seq}`)
  })

describe('C2: the leader appends the commands of a session in order, each once', () => {
  test('numbers in order pass, also several in one turn and from several sessions', () => {
    const { inputs, refusals } = gate().admit(leader(1), [proposal(command('a', 1), command('a', 2), command('b', 1))])
    expect(kept(inputs)).toEqual(['a.1', 'a.2', 'b.1'])
    expect(refusals).toEqual([])
  })

  test('a gap is refused before it is appended, and told what is expected', () => {
    const { inputs, refusals } = gate({ a: 4 }).admit(leader(1), [proposal(command('a', 6), command('a', 5))])
    expect(kept(inputs)).toEqual(['a.5'])
    expect(refusals).toEqual([{ to: null, refusal: { session: 'a', seq: 6, reason: 'gap', expected: 5 } }])
  })

  test('a command that is in the log already is not appended again, applied or not', () => {
    const node = leader(1, [command('a', 3)])
    const { inputs, refusals } = gate({ a: 2 }).admit(node, [proposal(command('a', 1), command('a', 2), command('a', 3), command('a', 4))])
    expect(kept(inputs)).toEqual(['a.4'])
    expect(refusals).toEqual([])
  })

  test('another term reads the log anew: what an old leader had appended and lost is expected again', () => {
    const one = gate({ a: 2 })
    one.admit(leader(1, [command('a', 3)]), [proposal(command('a', 4))])
    const { inputs } = one.admit(leader(2), [proposal(command('a', 3))])
    expect(kept(inputs)).toEqual(['a.3'])
  })

  test('a refusal goes to whoever sent the command', () => {
    const message = { type: 'Propose', from: 'F', to: 'L', term: 1, commands: [command('a', 2)] } as const
    const { refusals } = gate().admit(leader(1), [{ type: 'message', message }])
    expect(refusals.map(({ to }) => to)).toEqual(['F'])
  })

  test('bytes that are no command of this level are refused, and their number stays free', () => {
    const unknown = command('b', 1, Uint8Array.of(0))
    const { inputs, refusals } = gate({ a: 1 }, 1).admit(leader(1, [command('a', 1)]), [proposal(unknown, command('b', 1))])
    expect(kept(inputs)).toEqual(['b.1'])
    expect(refusals.map(({ refusal }) => refusal.reason)).toEqual(['invalid'])
  })

  test('but not by a new leader that has applied nothing of its term: its clients may know a newer level', () => {
    const unknown = command('b', 1, Uint8Array.of(0))
    const { refusals } = gate({ a: 1 }, 1).admit(leader(2, [command('a', 1)]), [proposal(unknown)])
    expect(refusals.map(({ refusal }) => refusal.reason)).toEqual(['busy'])
  })

  test('a node that is not the leader judges no command: the core refuses it or sends it on', () => {
    const follower = start('F', NOTHING_DURABLE, ROOMY, { now: 0, random: 0 })
    const inputs = [proposal(command('a', 9))]
    expect(gate().admit(follower, inputs).inputs).toBe(inputs)
  })
})

test('G8: a command of a session that is younger than this log waits until log time has reached it', () => {
  const early = gate({}, 0, [], 35).admit(leader(1), [proposal(command('t10_a', 1), command('tz_a', 1))])
  expect(kept(early.inputs)).toEqual(['tz_a.1'])
  expect(early.refusals.map(({ refusal }) => refusal)).toEqual([{ session: 't10_a', seq: 1, reason: 'not-leader', expected: 1 }])
  expect(kept(gate({}, 0, [], 36).admit(leader(1), [proposal(command('t10_a', 1))]).inputs)).toEqual(['t10_a.1'])
})

test('C2: the sender of a gap is told once, however many commands come after the gap', () => {
  const { inputs, refusals } = gate().admit(leader(1), [proposal(command('s', 5), command('s', 6), command('t', 2), command('s', 7))])
  expect(kept(inputs)).toEqual([])
  expect(refusals.map(({ refusal }) => [refusal.session, refusal.expected])).toEqual([
    ['s', 1],
    ['t', 1],
  ])
})

test('C16: commands of an expired session are neither appended nor refused: the client learns from the log that it expired', () => {
  const { inputs, refusals } = gate({}, 0, ['s']).admit(leader(1), [proposal(command('s', 1), command('s', 5), command('t', 1))])
  expect(kept(inputs)).toEqual(['t.1'])
  expect(refusals).toEqual([])
})

describe('a state machine whose leader completes commands', () => {
  /** The state is a text, and each command has a letter. */
  const completing = (applied: string): Admission =>
    new Admission({
      lastSeq: () => 0,
      isExpired: () => false,
      lastApplied: applied.length,
      time: Infinity,
      isValid: (bytes) => bytes[0] !== 0,
      completing: {
        applied: () => applied,
        follow: (state, bytes) => `${String(state)}${letters(bytes)}`,
        complete: (state, bytes) => ({
          state: `${String(state)}${letters(bytes)}`,
          bytes: new TextEncoder().encode(`${String(state)}+${letters(bytes)}`),
        }),
      },
    })
  const letters = (bytes: Uint8Array): string => new TextDecoder().decode(bytes)
  const of = (session: string, seq: number, letter: string): Command => command(session, seq, new TextEncoder().encode(letter))
  const entered = (inputs: readonly Input[]): string[] =>
    inputs.flatMap((input) => (input.type === 'proposal' ? input.commands.map(({ bytes }) => letters(bytes)) : []))

  test('each is completed on the state after everything before it, applied or not', () => {
    const node = leader(1, [of('x', 1, 'a'), of('z', 1, 'b')])
    const { inputs } = completing('a').admit(node, [proposal(of('y', 1, 'c'), of('y', 2, 'd'))])
    expect(entered(inputs)).toEqual(['ab+c', 'abc+d'])
  })

  test('what was completed but did not enter the log is forgotten', () => {
    const one = completing('')
    expect(entered(one.admit(leader(1), [proposal(of('x', 1, 'a'))]).inputs)).toEqual(['+a'])
    expect(entered(one.admit(leader(1), [proposal(of('x', 1, 'a'))]).inputs)).toEqual(['+a'])
    expect(entered(one.admit(leader(2), [proposal(of('y', 1, 'b'))]).inputs)).toEqual(['+b'])
  })

  test('one that is not valid waits for another leader', () => {
    const { refusals } = completing('').admit(leader(1), [proposal(command('x', 1, Uint8Array.of(0)))])
    expect(refusals.map(({ refusal }) => refusal.reason)).toEqual(['busy'])
  })
})
