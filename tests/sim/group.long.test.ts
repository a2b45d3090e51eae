/** Groups with devices that can make no direct link, in virtual time. The search has the other sizes. */
import { expect, test } from 'vitest'
import type { GroupOptions } from './group/group.ts'
import { measureGroup, missedAims, SLOW_WAIT } from './group/measure.ts'
import { frozenFirstTab, growAndShrink, joinBusyRoom, loseHolders } from './group/scenarios.ts'

test.each<GroupOptions>([
  { app: 'list', size: 30, blocked: 'all' },
  { app: 'kept list', size: 12, blocked: 'the first third' },
  { app: 'room', size: 12, blocked: 'a third' },
  { app: 'kept room', size: 12, blocked: 'all' },
])('N10, N15, N16: a $app meets every aim with $size devices, $blocked of them blocked', async (options) => {
  expect(missedAims(await measureGroup(options))).toEqual({})
})

test('I10c: blocked newcomers get the list from another tab if the first one is frozen', async () => {
  expect(await frozenFirstTab({ app: 'list', size: 12, blocked: 'all' })).toBeLessThanOrEqual(SLOW_WAIT)
})

test.each(['none', 'a third'] as const)(
  'N16c, N16e: no link is interrupted while a room grows and shrinks across nine tabs, %s of them blocked',
  async (blocked) => {
    expect(await growAndShrink({ app: 'list', blocked })).toMatchObject({ interruptions: 0 })
  },
)

test.each([
  ['none', [600, 150]],
  ['all', [600]],
] as const)(
  'I10d: a newcomer has a room within 3 s and 1.5 MiB after 600 commands of 5 kB, with %s of the devices blocked',
  async (blocked, counts) => {
    const { wait, bytes } = await joinBusyRoom(blocked, counts)
    expect(wait).toBeLessThanOrEqual(3_000)
    expect(bytes).toBeLessThanOrEqual(1.5 * 1024 * 1024)
  },
)

test('K40b: among twenty devices, an edit takes two or three seconds without the holder, and a busy one stays', async () => {
  const { takeovers, hidden, visible } = await loseHolders(20)
  expect(takeovers).toBe(0)
  expect(hidden).toBeLessThanOrEqual(2_000)
  expect(visible).toBeLessThanOrEqual(3_000)
})
