/** The moments at which a page draws. */
import { describe, expect, test } from 'vitest'
import { RenderScheduler } from '../../client/state/render-scheduler.ts'
import type { Frames } from '../../client/state/render-scheduler.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const FRAME = 16

/** A drawing takes `cost` ms of the simulated time. */
function played({ cost = 0, isHidden = false } = {}) {
  const clock = new MemoryClock()
  const drawn: number[] = []
  const state = { isElecting: false, tabs: 3 }
  let spent = 0
  const now = (): number => clock.now() + spent
  const frames: Frames = {
    now,
    isHidden: () => isHidden,
    later: (delay, run) => clock.wake(clock.now() + delay, run),
    atNextFrame: (run) => void clock.wake(isHidden ? clock.now() : (Math.floor(clock.now() / FRAME) + 1) * FRAME, run),
  }
  const pacer = new RenderScheduler(
    frames,
    () => {
      drawn.push(now())
      spent += cost
    },
    () => state,
  )
  /** Something changes every millisecond. */
  const pour = async (ms: number): Promise<void> => {
    for (let k = 0; k < ms; k++) {
      pacer.drawSoon()
      await clock.pass(1)
      await clock.pass(0) // Tasks that a drawing left behind run first.
    }
  }
  return { clock, now, pacer, drawn, state, pour }
}

describe('a page draws', () => {
  test('once an animation frame, however often something changes', async () => {
    const { drawn, pour } = played()
    await pour(10 * FRAME)
    expect(drawn).toEqual(Array.from({ length: drawn.length }, (_, k) => (k + 1) * FRAME))
    expect(drawn.length).toBe(10)
  })

  test('a tenth of the time at most while changes pour in', async () => {
    const { drawn, now, pour } = played({ cost: 10 })
    await pour(2_000)
    expect(drawn.length * 10).toBeLessThanOrEqual(now() / 10 + 10)
    expect(drawn.length).toBeGreaterThan(10)
  })

  test('no later than a quarter of a second and a frame after one that took long', async () => {
    const { drawn, pour } = played({ cost: 100 })
    await pour(2_000)
    for (const [k, at] of drawn.slice(1).entries()) expect(at - (drawn[k]! + 100)).toBeLessThanOrEqual(250 + 2 * FRAME)
  })

  test('a tenth of the time among forty tabs, also if a drawing takes long', async () => {
    const { drawn, state, pour } = played({ cost: 100 })
    state.tabs = 40
    await pour(2_000)
    expect(drawn).toHaveLength(3)
  })

  test.each([
    ['that is new', (pacer: RenderScheduler) => (pacer.hurry(), pacer.drawSoon())],
    ['after something that waits', (pacer: RenderScheduler) => (pacer.drawSoon(), pacer.hurry())],
  ])('one’s own change is drawn at the next frame, whatever rest is left: %s', async (_, action) => {
    const { clock, now, pacer, drawn } = played({ cost: 20 })
    pacer.drawSoon()
    await clock.pass(FRAME)
    await clock.pass(5)
    expect(drawn.length).toBe(1)
    const before = now()
    action(pacer)
    await clock.pass(2 * FRAME)
    expect(drawn[1]! - before).toBeLessThanOrEqual(FRAME)
  })

  test('after the vote that others may wait for, but an election that goes on holds nothing up', async () => {
    const { clock, drawn, state, pour } = played()
    state.isElecting = true
    await pour(100)
    expect(drawn).toEqual([])
    state.isElecting = false
    await pour(2 * FRAME)
    expect(drawn.length).toBeGreaterThan(0)
    drawn.length = 0
    state.isElecting = true
    const before = clock.now()
    await pour(1_000)
    expect(drawn[0]! - before).toBeLessThan(250)
    expect(drawn.length).toBeGreaterThan(40)
  })

  test('also while there is no leader', async () => {
    const { clock, pacer, drawn, state } = played()
    state.isElecting = true
    pacer.drawSoon()
    await clock.pass(1)
    pacer.hurry()
    await clock.pass(FRAME)
    expect(drawn.length).toBe(1)
  })

  test('four times a second where nobody sees it', async () => {
    const { drawn, pour } = played({ isHidden: true })
    await pour(1_000)
    expect(drawn.length).toBeGreaterThanOrEqual(3)
    expect(drawn.length).toBeLessThanOrEqual(4)
  })
})
