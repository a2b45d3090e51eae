/** RenderScheduler on a simulated clock. */
import { describe, expect, test } from 'vitest'
import { RenderScheduler } from '../../client/state/render-scheduler.ts'
import type { Frames } from '../../client/state/render-scheduler.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const FRAME = 16

/** A scheduler whose renders each take `cost` ms of simulated time. */
function setUp({ cost = 0, isHidden = false, hasList = true } = {}) {
  const clock = new MemoryClock()
  const renders: number[] = []
  const state = { isElecting: false, tabs: 3, commands: 0 }
  let spent = 0
  const now = (): number => clock.now() + spent
  const frames: Frames = {
    now,
    isHidden: () => isHidden,
    later: (delay, run) => clock.wake(clock.now() + delay, run),
    atNextFrame: (run) => void clock.wake(isHidden ? clock.now() : (Math.floor(clock.now() / FRAME) + 1) * FRAME, run),
  }
  const scheduler = new RenderScheduler(
    frames,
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
    for (const [k, at] of renders.slice(1).entries()) expect(at - (renders[k]! + 100)).toBeLessThanOrEqual(250 + 2 * FRAME)
  })

  test('pauses for longer than 250 ms after a slow render in a list with forty tabs', async () => {
    const { drawn: renders, state, pour: changeContinuously } = setUp({ cost: 100 })
    state.tabs = 40
    await changeContinuously(2_000)
    expect(renders).toHaveLength(3)
  })

  test.each([
    ['if no render was requested yet', (scheduler: RenderScheduler) => (scheduler.skipPause(), scheduler.requestRender())],
    ['if a render is already waiting', (scheduler: RenderScheduler) => (scheduler.requestRender(), scheduler.skipPause())],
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
