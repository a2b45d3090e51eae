import { onTestFinished, vi } from 'vitest'

/** Stops the wall clock until the test ends, and returns its time. */
export function stopClock(): number {
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  return Date.now()
}
