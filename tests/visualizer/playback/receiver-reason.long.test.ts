/** Checks recorded fields and reasons against the real core, in a few practice runs that together have every reason. */
import { beforeAll, expect, test } from 'vitest'
import { fieldsOf } from '../../../client/visualizer/playback/message-fields.ts'
import { reasonOf } from '../../../client/visualizer/playback/reason.ts'
import type { Reason } from '../../../client/visualizer/playback/reason-types.ts'
import { readRecording, writeRecording } from '../../../client/visualizer/playback/recording-file.ts'
import { nameOf } from '../../../shared/trace/message-summary.ts'
import { checkReasons, directedPractices, drawn, practiceOf, recordRun, type Run } from './receiver-reason.ts'

/** Seed 15 adds the reasons that the directed runs lack. `receiver-reason.search.test.ts` checks more seeds. */
const SEEDS = [1, 2, 15]

const runs: Run[] = []

beforeAll(async () => {
  for (const practice of await directedPractices()) runs.push(await recordRun(practice))
  for (const seed of SEEDS) runs.push(await recordRun(practiceOf(seed)))
})

test('in practice runs with faults, each reason of the paper occurs and is what the receiver did', () => {
  const counts = checkReasons('timeline', runs)
  const expected: readonly Reason['is'][] = [
    ...(['lost', 'stale-term', 'granted', 'already-voted', 'log-behind', 'has-leader'] as const),
    ...(['no-entry', 'other-term', 'heartbeat', 'appended', 'overwrote', 'had-entries'] as const),
    ...([
      'snapshot-installed',
      'snapshot-incomplete',
      'stepped-down',
      'outdated',
      'vote-refused',
      'vote-counted',
      'majority',
    ] as const),
    ...(['matched', 'committed', 'earlier-term', 'confirmed', 'stepped-back', 'rejection-ignored', 'refused'] as const),
  ]
  expect(expected.filter((is) => !counts.has(is))).toEqual([])
  expect(counts.get('unknown') ?? 0).toBe(0)
})

test('in a recording without fields, as real tabs make it, the reasons are still true', () => {
  const counts = checkReasons('plain', runs.slice(0, 4))
  const expected = [
    'granted',
    'log-behind',
    'no-entry',
    'other-term',
    'overwrote',
    'committed',
    'stepped-back',
  ] as const
  expect(expected.filter((is) => !counts.has(is))).toEqual([])
})

test('recorded fields are those of the real message, and derived fields agree with them', () => {
  const derivedNames = new Set<string>()
  for (const { flights, handled, plain } of runs.slice(0, 6)) {
    for (const { fields, ...flight } of flights) {
      const derived = fieldsOf(plain, flight)
      expect(fields).toMatchObject(derived)
      for (const name of Object.keys(derived)) derivedNames.add(name)
      const [{ message } = { message: null }, ...repeats] = handled.get(nameOf(flight)) ?? []
      if (repeats.length > 0) continue
      if (message?.type === 'RequestVote') {
        expect(fields).toMatchObject({ lastLogIndex: drawn(message.lastLogIndex), lastLogTerm: message.lastLogTerm })
      } else if (message?.type === 'AppendEntries') {
        const { prevLogIndex, prevLogTerm, leaderCommit } = message
        const entries = message.entries.map(({ index, term }) => ({ index: drawn(index), term }))
        expect(fields).toMatchObject({
          prevLogIndex: drawn(prevLogIndex),
          prevLogTerm,
          entries,
          leaderCommit: drawn(leaderCommit),
        })
      } else if (message?.type === 'InstallSnapshot') {
        const done = message.offset + message.bytes.length === message.size
        expect(fields).toMatchObject({
          lastIncludedIndex: drawn(message.index),
          lastIncludedTerm: message.lastTerm,
          done,
        })
      }
    }
  }
  expect([...derivedNames]).toEqual(
    expect.arrayContaining(['lastLogIndex', 'lastLogTerm', 'prevLogTerm', 'entries', 'leaderCommit']),
  )
})

test('a message has no reason before it arrives', () => {
  const { timeline, flights } = runs[0]!
  const flight = flights.find(({ arrives }) => arrives !== null)!
  expect(reasonOf(timeline, flight, flight.left)).toEqual({ is: 'in-flight' })
  expect(reasonOf(timeline, flight, flight.arrives!)).toEqual({ is: 'granted' })
})

test('a file with fields has version 2 and keeps them; a file without has version 1, which released builds open', () => {
  const { timeline, plain } = runs[2]!
  for (const [{ recording }, version] of [
    [timeline, 2],
    [plain, 1],
  ] as const) {
    const text = writeRecording(recording)
    expect(JSON.parse(text)).toMatchObject({ version })
    expect(readRecording(text)).toEqual({ ok: true, recording })
  }
})
