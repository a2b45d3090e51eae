import type { Clock, Millis } from './ports.ts'

/** Waits on the injected clock, so that simulations and hidden tabs keep their time. */
export const sleep = (clock: Pick<Clock, 'now' | 'wake'>, duration: Millis): Promise<void> =>
  new Promise((resolve) => clock.wake(clock.now() + duration, resolve))
