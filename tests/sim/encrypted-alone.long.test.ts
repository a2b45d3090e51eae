/** An encrypted list whose devices are not open together. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Alone from './encrypted/alone.ts'

const sim = await buildWithMutant<typeof Alone>('tests/sim/encrypted/alone.ts')

test('A8: any number of short visits by guests leaves no departed member in the cluster', async () => {
  expect(await sim.manyGuests()).toBe(1)
})

test('G5c: an offline phone does not return to a cluster that it has merged', async () => {
  expect(await sim.offlineAfterRestore()).toBe('follower')
})

test("K13: Stop fetches a guest's agreed edit that only the server has", async () => {
  expect(await sim.stopAfterGuest(false)).toEqual({ missing: [], questions: 0, keeps: false })
})

test('K13: Stop asks first if only guests could take the list over', async () => {
  expect(await sim.stopAfterGuest(true)).toMatchObject({ questions: 1, keeps: false })
})

test.each([150, 450, 600, 900, 1_200])(
  'K12: the other phone goes on alone if the page closes %i ms after Keep',
  async (delay) => {
    expect(await sim.closedAfterKeep(delay)).toBeLessThan(8_000)
  },
)

test('K46: a phone that knows the keeper replaces a damaged checkpoint without a press', async () => {
  expect(await sim.damagedCheckpoint(false)).toEqual({ problem: null, isReplaced: true, presses: 0 })
})

test('K46: a newcomer leaves a damaged checkpoint alone', async () => {
  expect(await sim.damagedCheckpoint(true)).toEqual({ problem: 'unreadable', isReplaced: false, presses: 0 })
})
