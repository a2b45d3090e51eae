/** The contract of every Clock. */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { check, same, within, type ContractScenario } from './scenario.ts'

export interface ClockEnvironment {
  readonly clock: Clock
  /** Lets at least this much time pass. */
  readonly later: (ms: Millis) => Promise<void>
}

const TIMEOUT_MS = 20_000

export const clockScenarios: readonly ContractScenario<ClockEnvironment>[] = [
  {
    title: 'the clock advances and never goes back',
    async play({ clock, later }) {
      const start = clock.now()
      let last = start
      for (let i = 0; i < 20_000; i++) {
        const now = clock.now()
        check(now >= last, `from ${last} back to ${now}`)
        last = now
      }
      await later(30)
      check(clock.now() - start >= 29, 'no time has passed')
    },
  },
  {
    title: 'reading the clock often does not make it run fast',
    async play({ clock }) {
      const wall = clock.wall()
      const time = clock.now()
      while (clock.wall() - wall < 150 && clock.now() - time < 1_000) clock.now()
      const passed = clock.now() - time
      const really = clock.wall() - wall
      check(passed < really + 30, `${passed} ms in ${really} ms`)
    },
  },
  {
    title: 'a callback never runs early, and never synchronously within wake()',
    async play(environment) {
      for (const delay of [-5, 0, 0.4, 1, 7.7, 30]) {
        const at = environment.clock.now() + delay
        let inside = true
        const woken = wakeAt(environment.clock, at, () => check(!inside, 'called back within wake'))
        inside = false
        await pass(environment, woken, delay)
        check((await woken) >= at, `woken ${at - (await woken)} ms early`)
      }
    },
  },
  {
    title: 'callbacks run in deadline order, whatever the order of scheduling',
    async play(environment) {
      const now = environment.clock.now()
      const order: number[] = []
      const wakes = [40, 5, 60, 20].map((delay) => wakeAt(environment.clock, now + delay, () => order.push(delay)))
      await pass(environment, Promise.all(wakes), 60)
      same(order, [5, 20, 40, 60], 'order')
    },
  },
  {
    title: 'a cancelled callback never runs, the others do, and cancelling twice is harmless',
    async play(environment) {
      const now = environment.clock.now()
      const came: string[] = []
      const cancel = environment.clock.wake(now + 10, () => came.push('cancelled at once'))
      const cancelLater = environment.clock.wake(now + 30, () => came.push('cancelled later'))
      const kept = wakeAt(environment.clock, now + 40, () => {})
      cancel()
      cancel()
      await environment.later(5)
      const before = [...came] // A page that was stalled may have been woken by now.
      cancelLater()
      await pass(environment, kept, 60)
      cancel()
      same(came, before, 'came')
      check(!came.includes('cancelled at once'), 'a cancelled wake came')
    },
  },
  {
    title: 'a callback that is already due runs in a task of its own, unless it is cancelled',
    async play(environment) {
      const { clock } = environment
      const came: string[] = []
      const due = [clock.now(), clock.now() - 50].map((at, k) => wakeAt(clock, at, () => came.push(`due ${k}`)))
      const cancel = clock.wake(clock.now(), () => came.push('cancelled'))
      cancel()
      await Promise.resolve()
      same(came, [], 'came within the task that asked')
      await pass(environment, Promise.all(due), 0)
      await pass(
        environment,
        wakeAt(clock, clock.now(), () => came.push('next')),
        0,
      )
      same([...came].sort(), ['due 0', 'due 1', 'next'], 'came')
    },
  },
  {
    title: 'a due callback can schedule another one while others are waiting',
    async play(environment) {
      const { clock } = environment
      const asked = new Promise<void>((resolve) => {
        clock.wake(clock.now(), () => clock.wake(clock.now(), resolve))
      })
      const other = wakeAt(clock, clock.now(), () => {})
      await pass(environment, Promise.all([asked, other]), 0)
      await pass(
        environment,
        wakeAt(clock, clock.now(), () => {}),
        0,
      )
    },
  },
  {
    title: 'a callback with an earlier deadline runs first although it was scheduled later',
    async play(environment) {
      const now = environment.clock.now()
      const order: string[] = []
      const late = wakeAt(environment.clock, now + 60, () => order.push('late'))
      const early = wakeAt(environment.clock, now + 10, () => order.push('early'))
      await pass(environment, Promise.all([late, early]), 60)
      await environment.later(30)
      same(order, ['early', 'late'], 'order')
    },
  },
  {
    title: 'after a deadline is postponed a hundred times, only the last callback runs, once',
    async play(environment) {
      const came: number[] = []
      const cancelled = new Set<number>()
      let cancel = (): void => {}
      const start = environment.clock.now()
      for (let i = 0; i < 100; i++) {
        cancel()
        if (!came.includes(i - 1)) cancelled.add(i - 1)
        cancel = environment.clock.wake(start + 30 + i / 2, () => came.push(i))
        if (i % 10 === 0) await environment.later(1)
      }
      await pass(
        environment,
        wakeAt(environment.clock, start + 120, () => {}),
        150,
      )
      same(
        came.filter((i) => cancelled.has(i)),
        [],
        'cancelled wakes that came',
      )
      same(came.filter((i) => i === 99).length, 1, 'times that the last one came')
    },
  },
  {
    title: 'a callback can schedule the next one',
    async play(environment) {
      const { clock } = environment
      const start = clock.now()
      const times: Millis[] = []
      const chain = new Promise<void>((resolve) => {
        const next = (): void => {
          times.push(clock.now())
          if (times.length === 4) resolve()
          else clock.wake(clock.now() + 5, next)
        }
        clock.wake(start + 5, next)
      })
      await pass(environment, chain, 40)
      const gaps = times.map((time, i) => time - (times[i - 1] ?? start))
      check(
        gaps.every((gap) => gap >= 5),
        `gaps ${gaps.join(' ')}`,
      )
    },
  },
  {
    title: 'a callback can cancel another one that is due at the same time',
    async play(environment) {
      const at = environment.clock.now() + 10
      const came: string[] = []
      const cancels: (() => void)[] = []
      const either = (name: string) => (): void => {
        came.push(name)
        for (const cancel of cancels) cancel()
      }
      cancels.push(environment.clock.wake(at, either('first')), environment.clock.wake(at, either('second')))
      const end = wakeAt(environment.clock, at + 20, () => {})
      await pass(environment, end, 40)
      same(came, ['first'], 'came')
    },
  },
  {
    title: 'random numbers lie in [0, 1) and cover that range',
    async play({ clock }) {
      const numbers = Array.from({ length: 400 }, () => clock.random())
      check(
        numbers.every((number) => number >= 0 && number < 1),
        'outside [0, 1)',
      )
      const tenths = new Set(numbers.map((number) => Math.floor(number * 10)))
      same(tenths.size, 10, 'tenths met')
    },
  },
]

/** Resolves with the time of the wake. */
function wakeAt(clock: Clock, at: Millis, also: () => void): Promise<Millis> {
  return new Promise((resolve, reject) => {
    clock.wake(at, () => {
      try {
        also()
        resolve(clock.now())
      } catch (error) {
        reject(error instanceof Error ? error : new Error(String(error)))
      }
    })
  })
}

async function pass(environment: ClockEnvironment, event: Promise<unknown>, ms: Millis): Promise<void> {
  await environment.later(Math.max(ms, 0))
  await within(TIMEOUT_MS, 'a wake', event)
}
