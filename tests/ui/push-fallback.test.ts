import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { showUnlessPushed } from '../../client/ui/list/push-fallback.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test.each([
  ['comes after the author has collected items', 33_000, Infinity, 0],
  ['comes at once and is dismissed', 1_000, 9_000, 0],
  ['never comes', Infinity, Infinity, 1],
])('K17c: a hidden page leaves the user with one notification if the push message %s', async (_, from, to, own) => {
  const [start, show] = [Date.now(), vi.fn<() => void>()]
  showUnlessPushed(async () => Date.now() >= start + from && Date.now() < start + to, show)
  await vi.runAllTimersAsync()
  expect(show).toHaveBeenCalledTimes(own)
})
