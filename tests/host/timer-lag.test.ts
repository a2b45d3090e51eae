import { expect, test } from 'vitest'
import { TimerLag } from '../../shared/host/timer-lag.ts'
import { Ticks } from '../../shared/host/ticker.ts'
import { MemoryClock } from '../support/memory-clock.ts'

/**
 * Fires timers with these delays. Returns whether the tab counted as late after each, and the number of change
 * notifications.
 */
async function runTimers(
  ...late: readonly number[]
): Promise<{ readonly seen: readonly boolean[]; readonly reported: number }> {
  const clock = new MemoryClock()
  let reported = 0
  const timerLag = new TimerLag(clock, new Ticks(clock), () => {
    reported++
  })
  const seen: boolean[] = []
  for (const ms of late) {
    clock.jump(250 + ms)
    await clock.pass(0)
    seen.push(timerLag.isLate)
  }
  return { seen, reported }
}

const times = (count: number, ms: number): readonly number[] => Array.from({ length: count }, () => ms)
const firstLate = (seen: readonly boolean[]): number => seen.indexOf(true) + 1

test('L11: a tab is late when its timers lag by more than a heartbeat for most of three seconds', async () => {
  expect(firstLate((await runTimers(...times(20, 51))).seen)).toBe(7)
  expect(firstLate((await runTimers(...times(20, 50))).seen)).toBe(0)
})

test('L11: one long stall, or a few slow timers, do not make a tab late', async () => {
  expect(
    firstLate((await runTimers(...times(8, 0), 4_000, ...times(8, 0), ...times(6, 300), ...times(20, 0))).seen),
  ).toBe(0)
})

test('L12: a tab stays late for thirty seconds, and reports each change once', async () => {
  const { seen, reported } = await runTimers(...times(12, 100), ...times(140, 0))
  const isOver = seen.indexOf(false, firstLate(seen))
  // The tab counts as lagging until half of the window is on time again. The thirty seconds start then.
  expect(isOver).toBeGreaterThan(12 + 120)
  expect(seen.slice(isOver)).not.toContain(true)
  expect(reported).toBe(2)
  // With seven late samples in a window of twelve, the thirteenth sample ends the lag. Thirty seconds are 120 more
  // timers.
  expect((await runTimers(...times(7, 51), ...times(140, 0))).seen.indexOf(false, 7)).toBe(12 + 120 - 1)
})

test('L11 K8: timer lag in idle mode is ignored', async () => {
  const clock = new MemoryClock()
  const ticks = new Ticks(clock)
  const timerLag = new TimerLag(clock, ticks, () => {})
  ticks.setIdle(true)
  for (let k = 0; k < 20; k++) {
    clock.jump(5_000 + 400)
    await clock.pass(0)
  }
  expect(timerLag.isLate).toBe(false)
})
