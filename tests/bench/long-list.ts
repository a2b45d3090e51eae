/** A nearly full list on a slow phone: input latency, scrolling and memory. */
import type { CDPSession, Page } from 'playwright-core'
import { LIMITS } from '../../shared/limits.ts'
import { p50, p99, round } from './figures.ts'
import type { Figures } from './figures.ts'
import { untilRowsSettled } from './reopen.ts'
import { addItems, createList, inOneBrowser, pause } from './tabs.ts'

declare global {
  interface Window {
    /** In ms, from each key or click until the next frame has been rendered. */
    inputLatencies: number[]
  }
}

/** Leaves room for the items that the benchmark adds. */
const ITEMS = LIMITS.items - 10
const CPU_SLOWDOWN = 4
const PHONE = { width: 390, height: 800 }
const KEYS = { count: 15, gap: 120 }
const EDITS = { count: 9, gap: 500 }

export function longList(base: string): Promise<Figures> {
  return inOneBrowser(async (context) => {
    const author = await createList(context, base)
    await addItems(author, ITEMS)
    await author.close()
    const page = await context.newPage()
    await page.setViewportSize(PHONE)
    await page.addInitScript(recordInputLatencies)
    const cdp = await context.newCDPSession(page)
    await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
    await page.goto(author.url(), { waitUntil: 'commit' })
    return measureOpened(page, cdp)
  })
}

async function measureOpened(page: Page, cdp: CDPSession): Promise<Figures> {
  const repeat = async (
    name: string,
    { count, gap }: typeof KEYS,
    act: (nth: number) => Promise<unknown>,
  ): Promise<Figures> => {
    const before = await metricsOf(cdp)
    for (let nth = 0; nth < count; nth++) await act(nth).then(() => pause(gap))
    const busy = ((await metricsOf(cdp))['TaskDuration']! - before['TaskDuration']!) * 1_000
    const latencies = await page.evaluate(() => window.inputLatencies.splice(0))
    return {
      ...(latencies.length > 0 && { [`long_list_${name}_ms`]: round(p50(latencies), 1) }),
      [`long_list_${name}_busy_ms`]: round(busy / count, 1),
    }
  }
  const focusAddField = (): Promise<void> =>
    page.evaluate(() => document.querySelector<HTMLElement>('[data-add]')!.focus({ preventScroll: true }))

  const shown = await page.waitForFunction(
    () => document.querySelector('[data-item]') !== null && performance.now(),
    null,
    { polling: 50 },
  )
  await page.waitForSelector('.list:not([data-locked])')
  await focusAddField()
  const keyJustOpened = await repeat('key_just_opened', KEYS, () => page.keyboard.press('a'))
  await untilRowsSettled(page)
  await cdp.send('HeapProfiler.collectGarbage')
  const { Nodes, JSHeapUsedSize } = await metricsOf(cdp)
  const key = await repeat('key', KEYS, () => page.keyboard.press('b'))

  const boxes = await page.evaluate(firstCheckboxes, EDITS.count)
  const tick = await repeat('tick', EDITS, (nth) => page.mouse.click(boxes[nth]!.x, boxes[nth]!.y))
  const ticked = await page.evaluate(() => window.flotilla.items().filter(({ done }) => done).length)
  if (ticked !== EDITS.count) throw new Error(`${EDITS.count} clicks ticked ${ticked} items`)
  const frames = await page.evaluate(scrollFrames)
  await focusAddField()
  const add = await repeat('add', EDITS, () => page.keyboard.insertText('new').then(() => page.keyboard.press('Enter')))
  return {
    long_list_shown_ms: round(Number(await shown.jsonValue()), 0),
    ...keyJustOpened,
    ...key,
    ...tick,
    ...add,
    long_list_scroll_frame_ms_p50: round(p50(frames), 1),
    long_list_scroll_frame_ms_p99: round(p99(frames), 1),
    long_list_dom_nodes: Nodes!,
    long_list_heap_mb: round(JSHeapUsedSize! / 1e6, 1),
  }
}

async function metricsOf(cdp: CDPSession): Promise<Figures> {
  return Object.fromEntries((await cdp.send('Performance.getMetrics')).metrics.map(({ name, value }) => [name, value]))
}

function recordInputLatencies(): void {
  window.inputLatencies = []
  const record = ({ timeStamp }: Event): void =>
    void requestAnimationFrame(() => setTimeout(() => window.inputLatencies.push(performance.now() - timeStamp)))
  for (const type of ['keydown', 'pointerup']) addEventListener(type, record, true)
}

/** Scrolls to the top, and returns the centres of the first checkboxes. */
async function firstCheckboxes(count: number): Promise<{ x: number; y: number }[]> {
  scrollTo({ top: 0, behavior: 'instant' })
  await new Promise((resolve) => setTimeout(resolve, 500))
  return [...document.querySelectorAll('[data-item] .check')].slice(0, count).map((checkbox) => {
    const { x, y, width, height } = checkbox.getBoundingClientRect()
    return { x: x + width / 2, y: y + height / 2 }
  })
}

/** Scrolls 60 px a frame, and returns the duration of each frame. */
async function scrollFrames(): Promise<number[]> {
  const durations: number[] = []
  while (durations.length < 100) {
    const before = performance.now()
    scrollBy({ top: 60, behavior: 'instant' })
    await new Promise(requestAnimationFrame)
    durations.push(performance.now() - before)
  }
  return durations
}
