/** Groups of thirty devices, and full rooms, in virtual time. */
import { describe, expect, test } from 'vitest'
import { APPS, fullSizeOf } from './group/group.ts'
import { measureGroup, missedAims, SLOW_WAIT } from './group/measure.ts'
import { arriveAndEdit, frozenFirstTab, loseHolders } from './group/scenarios.ts'

describe.each(APPS)('a %s', (app) => {
  const thirty = { app, size: 30, blocked: 'all' } as const

  test.each(['none', 'one', 'a third', 'the first third', 'all'] as const)(
    'meets every aim with thirty devices, %s of them blocked',
    async (blocked) => expect(missedAims(await measureGroup({ ...thirty, blocked }))).toEqual({}),
  )

  test('of 300 items reaches thirty blocked devices within five seconds', async () => {
    expect((await arriveAndEdit({ ...thirty, items: 300 })).wait).toBeLessThanOrEqual(SLOW_WAIT)
  })

  test('reaches thirty blocked devices within five seconds if the first tab is frozen', async () => {
    expect(await frozenFirstTab(thirty)).toBeLessThanOrEqual(SLOW_WAIT)
  })

  test('reaches a full room of blocked devices, which then agree on an edit', async () => {
    const { wait, firstEdit } = await arriveAndEdit({ ...thirty, size: fullSizeOf(app) })
    expect(wait + firstEdit).toBeLessThanOrEqual(15_000)
  })
})

test('K40b: among thirty devices, an edit takes two or three seconds without the holder, and a busy one stays', async () => {
  const { takeovers, hidden, visible } = await loseHolders(30)
  expect(takeovers).toBe(0)
  expect(hidden).toBeLessThanOrEqual(2_000)
  expect(visible).toBeLessThanOrEqual(3_000)
})
