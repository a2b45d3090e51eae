/** RenderScheduler on a simulated clock. */
import { describe, expect, test } from 'vitest'
import { RenderScheduler } from '../../client/state/render-scheduler.ts'
import type { Frames } from '../../client/state/render-scheduler.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const FRAME = 16

function framesOf(clock: MemoryClock, isHidden: boolean): Frames {
  return {
    now: () => clock.now(),
    isHidden: () => isHidden,
    later: (delay, run) => clock.wake(clock.now() + delay, run),
    atNextFrame: (run) => void clock.wake(isHidden ? clock.now() : (Math.floor(clock.now() / FRAME) + 1) * FRAME, run),
  }
}

/** A scheduler whose renders each take `cost` ms of simulated time. */
function setUp({ cost = 0, isHidden = false, hasList = true } = {}) {
  const clock = new MemoryClock()
  const renders: number[] = []
  const state = { isElecting: false, tabs: 3, commands: 0 }
  let spent = 0
  const now = (): number => clock.now() + spent
  const scheduler = new RenderScheduler(
    { ...framesOf(clock, isHidden), now },
    () => {
      renders.push(now())
      spent += cost
    },
    () => (hasList ? state : null),
  )
  /** Requests a render every millisecond for `ms`. */
  const changeContinuously = async (ms: number): Promise<void> => {
    for (let k = 0; k < ms; k++) {
      scheduler.requestRender()
      await clock.pass(1)
      await clock.pass(0) // Run the timers that a render has just scheduled.
    }
  }
  return { clock, now, pacer: scheduler, drawn: renders, state, pour: changeContinuously }
}

describe('RenderScheduler', () => {
  test('does not pause after a slow render while there is no list yet', async () => {
    const { drawn: renders, pour: changeContinuously } = setUp({ cost: 30, hasList: false })
    await changeContinuously(3 * FRAME)
    expect(renders.length).toBeGreaterThan(1)
  })

  test('renders once per animation frame under continuous changes', async () => {
    const { drawn: renders, pour: changeContinuously } = setUp()
    await changeContinuously(10 * FRAME)
    expect(renders).toEqual(Array.from({ length: renders.length }, (_, k) => (k + 1) * FRAME))
    expect(renders.length).toBe(10)
  })

  test('spends at most a tenth of the time rendering under continuous changes', async () => {
    const { drawn: renders, now, pour: changeContinuously } = setUp({ cost: 10 })
    await changeContinuously(2_000)
    expect(renders.length * 10).toBeLessThanOrEqual(now() / 10 + 10)
    expect(renders.length).toBeGreaterThan(10)
  })

  test('pauses for at most 250 ms plus frame alignment after a slow render', async () => {
    const { drawn: renders, pour: changeContinuously } = setUp({ cost: 100 })
    await changeContinuously(2_000)
    for (const [k, at] of renders.slice(1).entries()) {
      expect(at - (renders[k]! + 100)).toBeLessThanOrEqual(250 + 2 * FRAME)
    }
  })

  test('pauses for longer than 250 ms after a slow render in a list with forty tabs', async () => {
    const { drawn: renders, state, pour: changeContinuously } = setUp({ cost: 100 })
    state.tabs = 40
    await changeContinuously(2_000)
    expect(renders).toHaveLength(3)
  })

  test.each([
    [
      'if no render was requested yet',
      (scheduler: RenderScheduler) => (scheduler.skipPause(), scheduler.requestRender()),
    ],
    [
      'if a render is already waiting',
      (scheduler: RenderScheduler) => (scheduler.requestRender(), scheduler.skipPause()),
    ],
  ])("renders the user's own change in the next frame despite a pause, %s", async (_, action) => {
    const { clock, now, pacer: scheduler, drawn: renders } = setUp({ cost: 20 })
    scheduler.requestRender()
    await clock.pass(FRAME)
    await clock.pass(5)
    expect(renders.length).toBe(1)
    const before = now()
    action(scheduler)
    await clock.pass(2 * FRAME)
    expect(renders[1]! - before).toBeLessThanOrEqual(FRAME)
  })

  test('delays rendering during a short election, but not for a long one', async () => {
    const { clock, drawn: renders, state, pour: changeContinuously } = setUp()
    state.isElecting = true
    await changeContinuously(100)
    expect(renders).toEqual([])
    state.isElecting = false
    await changeContinuously(2 * FRAME)
    expect(renders.length).toBeGreaterThan(0)
    renders.length = 0
    state.isElecting = true
    const before = clock.now()
    await changeContinuously(1_000)
    expect(renders[0]! - before).toBeLessThan(250)
    expect(renders.length).toBeGreaterThan(40)
  })

  test("renders the user's own change in the next frame even during an election", async () => {
    const { clock, pacer: scheduler, drawn: renders, state } = setUp()
    state.isElecting = true
    scheduler.requestRender()
    await clock.pass(1)
    scheduler.skipPause()
    await clock.pass(FRAME)
    expect(renders.length).toBe(1)
  })

  test('renders once a second during a burst of commands, and soon after its end', async () => {
    const { clock, pacer: scheduler, drawn: renders, state } = setUp()
    for (let k = 0; k < 30; k++) {
      state.commands += 100
      scheduler.requestRender()
      await clock.pass(50)
    }
    expect(renders).toHaveLength(1)
    await clock.pass(200 + FRAME)
    expect(renders).toHaveLength(2)
  })

  test("renders the user's own change in the next frame even if it is a burst of commands", async () => {
    const { clock, pacer: scheduler, drawn: renders, state } = setUp()
    scheduler.skipPause()
    state.commands += 1_000
    scheduler.requestRender()
    await clock.pass(FRAME)
    expect(renders).toHaveLength(1)
  })

  test('renders at most four times a second in a hidden page', async () => {
    const { drawn: renders, pour: changeContinuously } = setUp({ isHidden: true })
    await changeContinuously(1_000)
    expect(renders.length).toBeGreaterThanOrEqual(3)
    expect(renders.length).toBeLessThanOrEqual(4)
  })
})

/** A page whose renders block it for `cost` ms, while edits keep arriving on their own schedule. */
function setUpEdits({ cost = 20, tabs = 3, isHidden = false } = {}) {
  const clock = new MemoryClock()
  const work = { isElecting: false, tabs, commands: 0 }
  const renders: number[] = []
  const unrendered: number[] = []
  /** For each edit, the time from applying it until its render begins. */
  const delays: number[] = []
  const publish = (): void => {
    renders.push(clock.now())
    delays.push(...unrendered.splice(0).map((at) => clock.now() - at))
    clock.jump(cost)
  }
  const scheduler = new RenderScheduler(framesOf(clock, isHidden), publish, () => work)
  const apply = (): void => {
    work.commands++
    unrendered.push(clock.now())
    scheduler.requestRender()
  }
  /**
   * Applies an edit at each of these times. As in a real tab, its arrival and the peers' progress request renders too.
   */
  const play = async (times: readonly number[]): Promise<void> => {
    for (const at of times) {
      clock.wake(at, apply)
      for (const offset of [-10, 100]) clock.wake(at + offset, () => scheduler.requestRender())
    }
    await clock.pass(times.at(-1)! + 5_000)
    expect(delays).toHaveLength(times.length)
  }
  const pauses = (): number[] => renders.slice(1).map((at, k) => at - renders[k]! - cost)
  return { clock, scheduler, work, renders, delays, pauses, play }
}

function every(gap: number, count: number, from = 100): number[] {
  return Array.from({ length: count }, (_, k) => from + k * gap)
}

describe('RenderScheduler with agreed edits', () => {
  test.each([
    { gap: 200, cost: 15, tabs: 3 },
    { gap: 200, cost: 45, tabs: 3 },
    { gap: 190, cost: 25, tabs: 5 },
    { gap: 200, cost: 15, tabs: 40 },
    { gap: 450, cost: 25, tabs: 3 },
  ])(
    'renders edits $gap ms apart within two frames, with $tabs tabs and renders of $cost ms',
    async ({ gap, ...page }) => {
      const { delays, play } = setUpEdits(page)
      await play(every(gap, 30))
      expect(Math.max(...delays)).toBeLessThanOrEqual(2 * FRAME)
    },
  )

  test('renders five edits a second within two frames when they arrive unevenly', async () => {
    const { delays, play } = setUpEdits()
    await play(every(1_000, 5).flatMap((from) => every(40, 5, from)))
    expect(Math.max(...delays)).toBeLessThanOrEqual(2 * FRAME)
  })

  test("renders the agreement of the user's own five edits a second within two frames", async () => {
    const { clock, scheduler, work, delays, play } = setUpEdits()
    const submit = (): void => {
      scheduler.skipPause()
      work.commands++
      scheduler.requestRender()
    }
    for (const at of every(200, 20, 0)) clock.wake(at, submit)
    await play(every(200, 20))
    expect(Math.max(...delays)).toBeLessThanOrEqual(2 * FRAME)
  })

  test('renders edits within two frames again a second after a burst', async () => {
    const { delays, play } = setUpEdits()
    await play([...every(0, 200), ...every(200, 10, 1_100)])
    expect(Math.max(...delays.slice(200))).toBeLessThanOrEqual(2 * FRAME)
  })

  test.each([
    { gap: 50, cost: 20, tabs: 3 },
    { gap: 200, cost: 15, tabs: 40 },
  ])(
    'spends a tenth of the time on edits $gap ms apart, with $tabs tabs and renders of $cost ms',
    async ({ gap, ...page }) => {
      const { renders, play } = setUpEdits(page)
      await play(every(gap, 6_000 / gap))
      const steady = renders.filter((at) => at >= 1_000 && at < 6_000)
      expect(steady.length * page.cost).toBeLessThanOrEqual(5_000 / 10 + page.cost)
    },
  )

  test.each([
    ['renders are slow', { cost: 120 }],
    ['forty tabs may share the processor', { cost: 30, tabs: 40 }],
    ['the page is hidden', { isHidden: true }],
  ])('pauses after every render at five edits a second if %s', async (_, page) => {
    const { pauses, play } = setUpEdits(page)
    await play(every(200, 30))
    expect(Math.min(...pauses())).toBeGreaterThanOrEqual(250)
  })

  test('does not end a pause for the first of many edits that are applied together', async () => {
    const { pauses, play } = setUpEdits({ cost: 30 })
    await play([110, ...every(0, 20, 200)])
    expect(Math.min(...pauses())).toBeGreaterThanOrEqual(250)
  })

  test('delays the render of an edit during an election', async () => {
    const { clock, work, delays, play } = setUpEdits()
    clock.wake(190, () => (work.isElecting = true))
    await play([100, 210])
    expect(delays[1]).toBeGreaterThanOrEqual(150)
  })
})
