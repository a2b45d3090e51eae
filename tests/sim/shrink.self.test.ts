/** Tests the shrinking of failing simulation runs. */
import { expect, test } from 'vitest'
import { runSeed, scheduleOf } from './harness/run.ts'
import type { Schedule, FullStackResult } from './harness/run.ts'
import { asTest, shrink } from './harness/shrink.ts'
import { mutantNamed, inject } from '../mutants/inject.ts'

const EVENTS_MAX = 300_000

test("shrinks a mutant's failing run to fewer faults and milder parameters, and prints it as a test that can be pasted", async () => {
  const mutated = await inject(mutantNamed('every candidate gets a vote, however short its log (5.4.1)'))
  const run = (schedule: Schedule): Promise<FullStackResult> => mutated.runSeed(schedule)
  let seed = 1
  while ((await run(scheduleOf(seed))).violation === null) seed++
  const drawn = scheduleOf(seed)
  const small = (await shrink(drawn, run, EVENTS_MAX))!

  const [before, after] = [await run(drawn), await run(small.schedule)]
  expect(after.violation).toEqual(small.violation)
  expect(after.violation!.invariant).toBe(before.violation!.invariant)
  expect(small.schedule.faults.length).toBeLessThanOrEqual(drawn.faults.length / 2)
  expect(small.schedule.profile).not.toEqual(drawn.profile)

  // The printed test is complete: it gives the same schedule, and passes without the mutant.
  const text = asTest(small, drawn)
  const options = text.slice(text.indexOf('runSeed(') + 'runSeed('.length, text.lastIndexOf(')\n  expect'))
  const { pasted } = (await import(
    `data:text/javascript,${encodeURIComponent(`export const pasted = ${options}`)}`
  )) as {
    readonly pasted: Schedule
  }
  expect(scheduleOf(pasted.seed, pasted)).toEqual(small.schedule)
  expect(await runSeed(pasted)).toMatchObject({ seed, violation: null })
})

test('removing one fault from a schedule leaves the other faults unchanged', async () => {
  const inOrder = scheduleOf(11).faults.toSorted((a, b) => a.at - b.at)
  const injected = async (faults: Schedule['faults']): Promise<readonly string[]> => {
    const lines: string[] = []
    await runSeed({ seed: 11, faults, trace: (line) => lines.push(line) })
    return lines.filter((line) => /^ *[0-9.]+ fault /.test(line))
  }
  const [all, fewer] = [await injected(inOrder), await injected(inOrder.toSpliced(5, 1))]
  expect(all.length).toBeGreaterThan(8)
  expect(fewer).toEqual(all.toSpliced(5, 1))
})

test('shrink returns null for a run that violates no invariant', async () => {
  expect(await shrink(scheduleOf(1), runSeed, EVENTS_MAX)).toBeNull()
})
