/** Checks that an untrusted recording file is either read completely or refused with a reason. */
import { beforeAll, describe, expect, test } from 'vitest'
import { LIMITS } from '../../../shared/limits.ts'
import {
  readRecording,
  anonymizeRecording,
  writeRecording,
} from '../../../client/visualizer/playback/recording-file.ts'
import { frameAt } from '../../../client/visualizer/playback/timeline.ts'
import { narrateAll } from '../../support/narrate.ts'
import type { Recording } from '../../../shared/trace/types.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import { recordPractice } from '../../../client/visualizer/practice/simulation.ts'
import { recordSeed } from '../../sim/harness/record.ts'
import { runSeed } from '../../sim/harness/run.ts'

let recording: Recording

beforeAll(async () => {
  const actions = [
    { at: 250, action: { do: 'add', node: 'ben', text: 'Rope <b>' } },
    { at: 300, action: { do: 'cut', some: ['ana'], others: ['ben'] } },
    { at: 320, action: { do: 'slow', node: 'dov', by: 30 } },
    { at: 330, action: { do: 'lose', share: 0.1 } },
    { at: 340, action: { do: 'leave', node: 'eve' } },
  ] as const
  recording = await recordPractice({ seed: 1, nodes: 5, rules: 'ours', actions }, 500)
})

const refusalOf = (value: unknown): string | null => {
  const read = readRecording(typeof value === 'string' ? value : JSON.stringify(value))
  return read.ok ? null : read.why
}

test('a recording is unchanged by writing and reading it', () => {
  expect(readRecording(writeRecording(recording))).toEqual({ ok: true, recording })
})

describe('invalid recording files', () => {
  test.each<readonly [string, (good: Recording) => unknown, string]>([
    ['an empty file', () => '', 'This file is no recording, or only a part of one.'],
    [
      'a truncated file',
      (good) => writeRecording(good).slice(0, 5_000),
      'This file is no recording, or only a part of one.',
    ],
    ['JSON of another format', () => ({ items: [] }), 'This file is no recording: version is wrong.'],
    ['JSON that is not an object', () => 7, 'This file is no recording.'],
    [
      'a recording of a newer version',
      (good) => ({ ...good, version: 3, more: 1 }),
      'A newer version of Flotilla wrote this recording.',
    ],
    ['an unknown field', (good) => ({ ...good, more: 1 }), 'This file is no recording: more is wrong.'],
    [
      'a time that is not a number',
      (good) => ({ ...good, from: { ...good.from, at: null } }),
      'This file is no recording: from.at is wrong.',
    ],
    [
      'an unknown role',
      (good) => withFirst(good, { role: 'king' }),
      'This file is no recording: events.0.now.role is wrong.',
    ],
    [
      'events out of order',
      (good) => ({ ...good, events: good.events.toReversed() }),
      'This file is no recording: events is wrong.',
    ],
    ['an oversized file', () => ' '.repeat(LIMITS.recordingText + 1), 'This file is too large for a recording.'],
  ])('readRecording refuses %s, and gives the reason', (_, change, why) => {
    expect(refusalOf(change(recording))).toBe(why)
  })
})

function withFirst(good: Recording, now: unknown): unknown {
  const { at } = good.events[0]!
  return { ...good, events: [{ at, is: 'turn', node: 'ana', heard: [], said: [], now }, ...good.events] }
}

test('a randomly damaged recording is either refused, or can be drawn and narrated without errors', () => {
  const text = writeRecording(recording)
  const prng = new Prng(1, 'damage')
  let opened = 0
  for (let round = 0; round < 300; round++) {
    const at = prng.below(text.length)
    const other = prng.below(text.length)
    const damaged =
      text.slice(0, at) + prng.pick(['', '0', '9', '-', 'x', '"', text.slice(other, other + 1)]) + text.slice(at + 1)
    const read = readRecording(damaged)
    if (!read.ok) continue
    opened++
    narrateAll(read.recording)
    for (const moment of [-1, 200, 400, Infinity]) frameAt(read.recording, moment)
  }
  expect(opened).toBeGreaterThan(20)
})

test('an anonymized recording contains no item texts or names, and can still be narrated', () => {
  const anonymized = anonymizeRecording(recording)
  const text = writeRecording(anonymized)
  expect(writeRecording(recording)).toMatch(/Rope|Ana/)
  expect(text).not.toMatch(/Rope|Ana/)
  expect(readRecording(text)).toEqual({ ok: true, recording: anonymized })
  expect(narrateAll(anonymized).map((sentence) => sentence.text)).toContain(
    'Node 2 receives an edit. Node 2 sends an edit to the leader, Node 1.',
  )
})

test('recording a simulation run does not change its result, and gives a valid recording file', async () => {
  const options = { seed: 5, profile: { chaos: 1_000, quiet: 1_000 } }
  const { verdict, recording: recorded } = await recordSeed(options)
  expect(verdict).toEqual(await runSeed(options))
  expect(readRecording(writeRecording(recorded))).toEqual({ ok: true, recording: recorded })
  expect(recorded.crew.length).toBeGreaterThan(1)
  expect(narrateAll(recorded).filter(({ kind }) => kind === 'elected').length).toBeGreaterThan(0)
})
