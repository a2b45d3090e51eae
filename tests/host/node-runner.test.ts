import { describe, expect, test } from 'vitest'
import type { Journal, Result, SaveError } from '../../shared/host/ports.ts'
import { NodeRunner } from '../../shared/host/node-runner.ts'
import type { RunnerEvents, Stopped } from '../../shared/host/node-runner.ts'
import type { Command, Entry } from '../../shared/raft/types.ts'
import { decodeRecord, encodeRecord } from '../../shared/wire/journal-record.ts'
import { replay } from '../../shared/wire/journal-replay.ts'
import type { Replayed } from '../../shared/wire/journal-replay.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { ROOMY } from '../support/settings.ts'

interface Write {
  readonly number: number
  readonly kind: string
  readonly end: (result: Result<null, SaveError>) => void
}

/** A journal whose writes complete when the test says so. */
class SlowJournal implements Journal {
  readonly writes: Write[] = []

  append(number: number, record: Uint8Array): Promise<Result<null, SaveError>> {
    const read = decodeRecord(number, record)
    return new Promise((end) => this.writes.push({ number, kind: read.ok ? read.value.kind : 'unreadable', end }))
  }

  async compact(): Promise<Result<null, SaveError>> {
    throw new Error('unexpected compaction')
  }

  close(): void {}

  get newest(): Write {
    return this.writes.at(-1)!
  }
}

/** The sole voter of its cluster, which has a learner. */
function soleVoter(): Replayed {
  const voter = { node: 'n1', machine: 'm1', levels: { min: 1, max: 1 }, votes: true }
  const configuration = { voters: [voter], learners: [{ ...voter, node: 'n2' }] }
  const first: Entry = { index: 1, term: 1, time: 0, body: { type: 'configuration', configuration } }
  const identity = { node: 'n1', machine: 'm1', cluster: '0'.repeat(32), nonce: 'x', createdAt: 0 }
  const bytes = encodeRecord(1, {
    kind: 'birth',
    incarnation: 1,
    ...identity,
    term: 1,
    votedFor: 'n1',
    commitIndex: 1,
    entries: [first],
  })
  const read = replay([{ number: 1, bytes }])
  if (!read.ok) throw new Error('the creation record cannot be replayed')
  return read.value
}

const OK = { ok: true, value: null } as const
const aborted = { ok: false, error: { type: 'aborted', why: 'test' } } as const
const command: Command = { header: { session: 's', seq: 1, settled: 0 }, bytes: Uint8Array.of(1) }

/** Flushes pending promises, then advances the clock. */
async function pass(clock: MemoryClock, ms: number): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve))
  await clock.pass(ms)
}

interface Running {
  readonly clock: MemoryClock
  readonly journal: SlowJournal
  readonly runner: NodeRunner
  readonly stopped: Stopped[]
}

/** Starts a leader and commits its first entry. */
async function leading(events: Partial<RunnerEvents> = {}): Promise<Running> {
  const clock = new MemoryClock()
  const journal = new SlowJournal()
  const stopped: Stopped[] = []
  const runner = new NodeRunner(soleVoter(), journal, ROOMY, clock, {
    admit: (_, inputs) => inputs,
    send: () => {},
    restore: () => {},
    apply: () => false,
    refused: () => {},
    read: () => {},
    changed: () => {},
    stopped: (why) => stopped.push(why),
    ...events,
  })
  await pass(clock, 300)
  for (let k = 0; k < 2; k++) {
    journal.newest.end(OK)
    await pass(clock, 10)
  }
  expect(runner.node.commitIndex).toBe(2)
  return { clock, journal, runner, stopped }
}

/** Starts a leader that has a commit hint in flight. */
async function hinting(): Promise<Running> {
  const running = await leading()
  const { clock, journal } = running
  await pass(clock, 1_000)
  expect(journal.writes.map(({ number, kind }) => `${number} ${kind}`)).toEqual(['2 save', '3 save', '4 hint'])
  return running
}

/** Waits for as many microtasks as lie between a result and its caller, without leaving the task. */
async function awaited(): Promise<void> {
  for (let k = 0; k < 10; k++) await Promise.resolve()
}

test('messages that need no save are sent before a save begins and before observers are called', async () => {
  const done: string[] = []
  const { clock, journal, runner } = await leading({
    send: (messages) =>
      messages.some((message) => message.type === 'AppendEntries' && message.entries.length > 0) && done.push('sent'),
    transition: ({ type }) => type === 'stepped' && done.push('seen'),
  })
  const write = journal.append.bind(journal)
  journal.append = (number, record) => (done.push('written'), write(number, record))
  const about = { from: 'n2', to: 'n1', term: runner.node.currentTerm, sentAt: clock.now(), commitIndex: 2, pace: 0 }
  runner.deliver([
    { type: 'message', message: { type: 'AppendEntriesReply', ...about, result: { success: true, matchIndex: 2 } } },
  ])
  await pass(clock, 0)
  done.length = 0
  runner.deliver([{ type: 'proposal', commands: [command] }])
  await pass(clock, 0)
  expect(done.slice(0, 3)).toEqual(['sent', 'seen', 'written'])
})

test.each([
  ['that a local client awaits is reported in the same step as the next edit of that client', true],
  ['that no local client awaits is reported to the core at once', false],
])('the applied index of a command %s', async (_, isAwaited) => {
  const steps: string[] = []
  let next: Command | null = null
  const { clock, journal, runner } = await leading({
    admit(_, inputs) {
      steps.push(inputs.map(({ type }) => type).join(' '))
      return inputs
    },
    apply() {
      const commands = next === null ? [] : [next]
      if (next !== null) void awaited().then(() => runner.deliver([{ type: 'proposal', commands }]))
      next = null
      return isAwaited
    },
  })
  steps.length = 0
  runner.deliver([{ type: 'proposal', commands: [command] }])
  await pass(clock, 0)
  next = { ...command, header: { ...command.header, seq: 2 } }
  for (let k = 0; k < 2; k++) {
    journal.newest.end(OK)
    await pass(clock, 0)
  }
  const second = isAwaited ? ['applied proposal'] : ['applied', 'proposal']
  expect(steps).toEqual(['proposal', 'saved', ...second, 'saved', 'applied'])
})

describe('D: journal record numbers have no gaps', () => {
  test('a save waits for a commit hint in flight, and reuses its record number if the hint failed', async () => {
    const { clock, journal, runner, stopped } = await hinting()
    runner.deliver([{ type: 'proposal', commands: [command] }])
    await pass(clock, 50)
    expect(journal.writes).toHaveLength(3)
    for (const writes of [4, 5]) {
      expect(journal.newest).toMatchObject({ number: 4, kind: 'hint' })
      journal.newest.end(aborted)
      await pass(clock, 50)
      expect(journal.writes).toHaveLength(writes)
    }
    expect(journal.newest).toMatchObject({ number: 4, kind: 'save' })
    expect(stopped).toEqual([])
  })

  test('a save takes the next record number after a commit hint that succeeded', async () => {
    const { clock, journal, runner } = await hinting()
    runner.deliver([{ type: 'proposal', commands: [command] }])
    journal.newest.end(OK)
    await pass(clock, 50)
    expect(journal.newest).toMatchObject({ number: 5, kind: 'save' })
  })
})
