/** State changes cause no layout shift, except for what a row's second line pushes down. */
import type { Page } from 'playwright-core'
import { beforeEach, describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 120_000
/** Longer than the page's delay before it shows a transient state. */
const DELAYS_MS = 2_500
/** Longer than any toast stays. */
const TOAST_MS = 11_000

interface Shift extends PerformanceEntry {
  readonly sources: readonly {
    readonly node: Node | null
    readonly previousRect: DOMRect
    readonly currentRect: DOMRect
  }[]
}

const openPage = galleryPages({ isAnimated: true })

/**
 * Opens a state and records layout shifts from the first frame, including those right after an input, which the browser
 * marks as expected.
 */
async function open(state: string, phone: boolean): Promise<Page> {
  const page = await openPage(`state=${state}`, phone)
  await page.evaluate(() => {
    const moved: string[] = []
    const read = (entries: PerformanceEntryList): void => {
      for (const { sources } of entries as unknown as readonly Shift[]) {
        for (const { node, previousRect: from, currentRect: to } of sources) {
          const element = node instanceof Element ? node : (node?.parentElement ?? null)
          const name = element?.closest<HTMLElement>('[data-item]')?.dataset['item'] ?? element?.className ?? 'gone'
          moved.push(`${name || element!.tagName} ${from.x},${from.y} -> ${to.x},${to.y}`)
        }
      }
    }
    const observer = new PerformanceObserver((list) => read(list.getEntries()))
    observer.observe({ type: 'layout-shift', buffered: true })
    window.moved = () => {
      read(observer.takeRecords())
      return moved.splice(0)
    }
  })
  // Paused, so that the page's timers fire only in `shiftsAfter`.
  const now = Date.now()
  await page.clock.install({ time: now })
  await page.clock.pauseAt(now + TEST_MS)
  return page
}

declare global {
  interface Window {
    /** The layout shifts since the last call. */
    moved: () => readonly string[]
  }
}

/** Advances the page's clock by `ms`, waits for its animations, and returns the layout shifts. */
async function shiftsAfter(page: Page, ms = DELAYS_MS): Promise<readonly string[]> {
  await page.clock.runFor(ms)
  return page.evaluate(async () => {
    const running = () => document.getAnimations().filter(({ playState }) => playState !== 'finished')
    let awaited: readonly Animation[]
    do {
      awaited = running()
      await Promise.allSettled(awaited.map((animation) => animation.finished))
      // `finished` resolves before the finish event, whose handler may start another animation, and the browser reports
      // a shift after the frame. Web Animations use real frames, whereas requestAnimationFrame follows the fake clock.
      await document.body.animate([], 50).finished
    } while (awaited.length > 0 || running().length > 0)
    return window.moved()
  })
}

async function show(page: Page, state: string): Promise<readonly string[]> {
  await page.evaluate((state) => window.fake.show(window.screens[state]!()), state)
  return shiftsAfter(page)
}

/** States in which some rows have a second line, which pushes down the content below. */
const SECOND_LINES = ['refused', 'replaced', 'unknown', 'was-first']
/** A sequence of recovery states. They show a different list from the other states. */
const RECOVERY_STATES = ['alone', 'go-on', 'alone', 'device-back', 'alone']
/** States that are not comparable: other pages, other lists, and states with a line about the list's name or a recovery. */
const ELSEWHERE = [
  'front',
  'front-class',
  'sections',
  'class',
  'first',
  'problem',
  'empty',
  'empty-together',
  'long',
  'met',
  'conflicts',
  'offers',
  'back',
]
/** States with the cluster panel open. Only a user action opens it, so its shift is expected. */
const PANEL = /^cluster|^who$/

describe.each([
  ['a desktop', false],
  ['a phone', true],
])('layout shift on %s', { timeout: TEST_MS }, (_, phone) => {
  let page: Page
  beforeEach(async () => {
    page = await open('list', phone)
  })

  /** Shows these states in order, and returns the layout shifts of each transition that had any. */
  async function shiftsThrough(states: readonly string[]): Promise<Readonly<Record<string, readonly string[]>>> {
    const moved: Record<string, readonly string[]> = {}
    for (const [at, state] of states.entries()) {
      const here = await show(page, state)
      if (here.length > 0) moved[`${states[at - 1] ?? 'list'} -> ${state}`] = here
    }
    return moved
  }

  test('neither the first render nor entering or leaving a state shifts the layout', async () => {
    expect(await shiftsAfter(page)).toEqual([])
    const others = [...SECOND_LINES, ...RECOVERY_STATES, ...ELSEWHERE]
    const states = (await page.evaluate(() => Object.keys(window.screens))).filter(
      (name) => !others.includes(name) && !PANEL.test(name),
    )
    expect(states.length).toBeGreaterThan(20)
    expect(await shiftsThrough(states.flatMap((state) => [state, 'list']))).toEqual({})
    expect(
      await shiftsThrough(['looking', 'waiting', 'copying', 'list', 'no-majority', 'choosing', 'sending', 'stopped']),
    ).toEqual({})
  })

  test('the states before and after forcing a new cluster cause no layout shift', async () => {
    await show(page, RECOVERY_STATES[0]!)
    expect(await shiftsThrough(RECOVERY_STATES)).toEqual({})
  })

  test('showing and hiding a toast causes no layout shift', async () => {
    expect(await show(page, 'deleted')).toEqual([])
    await page.locator('.toast').waitFor()
    expect(await shiftsAfter(page, TOAST_MS)).toEqual([])
    expect(await page.locator('.toast').count()).toBe(0)
  })

  test.each(SECOND_LINES)("in state %s, a row's second line shifts only the content below it", async (state) => {
    const moved = await show(page, state)
    expect(moved.length).toBeGreaterThan(0)
    expect(moved.filter((one) => !/^(?:s1\.|add |below |typed )/.test(one))).toEqual([])
  })

  test('remote adds, deletes and moves animate the rows without a layout shift', async () => {
    const change = (does: 'add' | 'delete' | 'move') =>
      page.evaluate((does) => {
        window.fake.remote((items) => {
          if (does === 'delete') return items.filter((item) => item.id !== 's1.4')
          if (does === 'move') return [...items.slice(0, 3), items.at(-1)!, ...items.slice(3, -1)]
          return [...items.slice(0, 2), { ...items[0]!, id: 'r.1', text: 'Rope' }, ...items.slice(2)]
        })
      }, does)
    for (const does of ['add', 'delete', 'move'] as const) {
      await change(does)
      expect([does, await shiftsAfter(page)]).toEqual([does, []])
    }
  })
})
