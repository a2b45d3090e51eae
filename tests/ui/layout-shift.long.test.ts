/** When the state of the page changes, nothing moves but what a row's second line pushes down. */
import type { Page } from 'playwright-core'
import { beforeEach, describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const TEST_MS = 120_000
/** Longer than the page waits before it tells of a short state. */
const DELAYS_MS = 2_500
/** Longer than any toast stays. */
const TOAST_MS = 11_000

interface Shift extends PerformanceEntry {
  readonly sources: readonly { readonly node: Node | null; readonly previousRect: DOMRect; readonly currentRect: DOMRect }[]
}

const openPage = galleryPages()

/** Watches from the first frame on. Shifts soon after an input count, too, although the browser marks them as expected. */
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
  await page.clock.install()
  return page
}

declare global {
  interface Window {
    /** What has moved since the last call. */
    moved: () => readonly string[]
  }
}

/** What has moved once the page is at rest, after its delays. */
async function movedIn(page: Page, ms = DELAYS_MS): Promise<readonly string[]> {
  await page.clock.runFor(ms)
  return page.evaluate(async () => {
    // The browser reports a shift after the frame. An animation waits for real frames, the page's own follow the test's clock.
    await document.body.animate([], 50).finished
    // One may follow another.
    const running = () => document.getAnimations().filter(({ playState }) => playState !== 'finished')
    for (let all = running(); all.length > 0; all = running()) await Promise.allSettled(all.map((animation) => animation.finished))
    return window.moved()
  })
}

async function show(page: Page, state: string): Promise<readonly string[]> {
  await page.evaluate((state) => window.fake.show(window.screens[state]!()), state)
  return movedIn(page)
}

/** Their rows have a second line, which pushes down what is below it. */
const SECOND_LINES = ['refused', 'replaced', 'unknown', 'was-first']
/** Two people who take turns, on another list. */
const TAKING_TURNS = ['alone', 'go-on', 'alone', 'device-back', 'alone']
/** Other pages, other lists, and states of TAKING_TURNS with second lines. */
const ELSEWHERE = [
  'front',
  'front-class',
  'class',
  'first',
  'problem',
  'empty',
  'empty-together',
  'long',
  'met',
  'conflicts',
  'back',
  'newcomer',
]
/** Only the user opens the panel beside the list. */
const PANEL = /^cluster|^who$/

describe.each([
  ['a desk', false],
  ['a phone', true],
])('layout shift on %s', { timeout: TEST_MS }, (_, phone) => {
  let page: Page
  beforeEach(async () => {
    page = await open('list', phone)
  })

  /** What moved on the way to each of these states. Empty if nothing did. */
  async function movedOn(states: readonly string[]): Promise<Readonly<Record<string, readonly string[]>>> {
    const moved: Record<string, readonly string[]> = {}
    for (const [at, state] of states.entries()) {
      const here = await show(page, state)
      if (here.length > 0) moved[`${states[at - 1] ?? 'list'} -> ${state}`] = here
    }
    return moved
  }

  test('the first drawing, and every state that comes and goes, moves nothing', async () => {
    expect(await movedIn(page)).toEqual([])
    const others = [...SECOND_LINES, ...TAKING_TURNS, ...ELSEWHERE]
    const states = (await page.evaluate(() => Object.keys(window.screens))).filter((name) => !others.includes(name) && !PANEL.test(name))
    expect(states.length).toBeGreaterThan(20)
    expect(await movedOn(states.flatMap((state) => [state, 'list']))).toEqual({})
    expect(await movedOn(['looking', 'waiting', 'copying', 'list', 'no-majority', 'choosing', 'sending', 'stopped'])).toEqual({})
  })

  test('going on without somebody moves nothing', async () => {
    await show(page, TAKING_TURNS[0]!)
    expect(await movedOn(TAKING_TURNS)).toEqual({})
  })

  test('a toast that comes and goes moves nothing', async () => {
    expect(await show(page, 'deleted')).toEqual([])
    await page.locator('.toast').waitFor()
    expect(await movedIn(page, TOAST_MS)).toEqual([])
    expect(await page.locator('.toast').count()).toBe(0)
  })

  test.each(SECOND_LINES)('second lines push down only what is below them: %s', async (state) => {
    const moved = await show(page, state)
    expect(moved.length).toBeGreaterThan(0)
    expect(moved.filter((one) => !/^(?:s1\.|add |below |typed )/.test(one))).toEqual([])
  })

  test('rows that others add, delete and move slide to their places', async () => {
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
      expect([does, await movedIn(page)]).toEqual([does, []])
    }
  })
})
