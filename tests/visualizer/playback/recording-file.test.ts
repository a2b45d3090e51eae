/** A recording from anybody is read completely, or refused with a reason. */
import { beforeAll, describe, expect, test } from 'vitest'
import { LIMITS } from '../../../shared/limits.ts'
import { readRecording, withoutWords, writeRecording } from '../../../client/visualizer/playback/recording-file.ts'
import { pictureAt } from '../../../client/visualizer/playback/timeline.ts'
import { tellAll } from '../../support/told.ts'
import type { Recording } from '../../../shared/trace/types.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import { recordPractice } from '../../../client/visualizer/practice/simulation.ts'
import { recordSeed } from '../../sim/harness/record.ts'
import { runSeed } from '../../sim/harness/run.ts'

let recording: Recording

beforeAll(async () => {
  const deeds = [
    { at: 250, deed: { do: 'add', node: 'ben', text: 'Rope <b>' } },
    { at: 300, deed: { do: 'cut', some: ['ana'], others: ['ben'] } },
    { at: 320, deed: { do: 'slow', node: 'dov', by: 30 } },
    { at: 330, deed: { do: 'lose', share: 0.1 } },
    { at: 340, deed: { do: 'leave', node: 'eve' } },
  ] as const
  recording = await recordPractice({ seed: 1, nodes: 5, rules: 'ours', deeds }, 500)
})

const whyNot = (value: unknown): string | null => {
  const read = readRecording(typeof value === 'string' ? value : JSON.stringify(value))
  return read.ok ? null : read.why
}

test('a file is read as it was written', () => {
  expect(readRecording(writeRecording(recording))).toEqual({ ok: true, recording })
})

describe('anything else is refused, and a person is told why', () => {
  test.each<readonly [string, (good: Recording) => unknown, string]>([
    ['nothing', () => '', 'This file is no recording, or only a part of one.'],
    ['half of one', (good) => writeRecording(good).slice(0, 5_000), 'This file is no recording, or only a part of one.'],
    ['another file', () => ({ items: [] }), 'This file is no recording: version is wrong.'],
    ['no object', () => 7, 'This file is no recording.'],
    ['a newer one', (good) => ({ ...good, version: 2, more: 1 }), 'A newer version of Flotilla wrote this recording.'],
    ['one field more', (good) => ({ ...good, more: 1 }), 'This file is no recording: more is wrong.'],
    ['no number', (good) => ({ ...good, from: { ...good.from, at: null } }), 'This file is no recording: from.at is wrong.'],
    ['a role that there is not', (good) => withFirst(good, { role: 'king' }), 'This file is no recording: events.0.now.role is wrong.'],
    ['events in disorder', (good) => ({ ...good, events: good.events.toReversed() }), 'This file is no recording: events is wrong.'],
    ['an endless text', () => ' '.repeat(LIMITS.recordingText + 1), 'This file is too large for a recording.'],
  ])('%s', (_, change, why) => {
    expect(whyNot(change(recording))).toBe(why)
  })
})

function withFirst(good: Recording, now: unknown): unknown {
  const { at } = good.events[0]!
  return { ...good, events: [{ at, is: 'turn', node: 'ana', heard: [], said: [], now }, ...good.events] }
}

test('a damaged file is refused, or can be shown and told like any', () => {
  const text = writeRecording(recording)
  const prng = new Prng(1, 'damage')
  let opened = 0
  for (let round = 0; round < 300; round++) {
    const at = prng.below(text.length)
    const other = prng.below(text.length)
    const damaged = text.slice(0, at) + prng.pick(['', '0', '9', '-', 'x', '"', text.slice(other, other + 1)]) + text.slice(at + 1)
    const read = readRecording(damaged)
    if (!read.ok) continue
    opened++
    tellAll(read.recording)
    for (const moment of [-1, 200, 400, Infinity]) pictureAt(read.recording, moment)
  }
  expect(opened).toBeGreaterThan(20)
})

test('a file for strangers holds nothing that people typed', () => {
  const silent = withoutWords(recording)
  const text = writeRecording(silent)
  expect(writeRecording(recording)).toMatch(/Rope|Ana/)
  expect(text).not.toMatch(/Rope|Ana/)
  expect(readRecording(text)).toEqual({ ok: true, recording: silent })
  expect(tellAll(silent).map((sentence) => sentence.text)).toContain('Node 2 is given an edit. Node 2 sends an edit to the leader, Node 1.')
})

test('a simulated seed is recorded whole, and ends as it does when nobody looks', async () => {
  const options = { seed: 5, profile: { chaos: 1_000, quiet: 1_000 } }
  const { verdict, recording: wild } = await recordSeed(options)
  expect(verdict).toEqual(await runSeed(options))
  expect(readRecording(writeRecording(wild))).toEqual({ ok: true, recording: wild })
  expect(wild.crew.length).toBeGreaterThan(1)
  expect(tellAll(wild).filter(({ kind }) => kind === 'elected').length).toBeGreaterThan(0)
})
