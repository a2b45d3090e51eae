/** A list opens with the frame that it last showed, and at the tab's last place. */
import type { BrowserContext, Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../support/browser.ts'
import { replaceLink } from '../support/replace-link.ts'
import { serveSite, type Site } from '../support/site.ts'
import { Tab } from '../support/tab.ts'

declare global {
  interface Window {
    /** The frame's closed shadow root. */
    frameRoot?: ShadowRoot
  }
}

const MARKUP = '<img src=x onerror=alert(1)> & </div>'

let site: Site
let browser: Awaited<ReturnType<typeof launchChromium>>
beforeAll(async () => void ([site, browser] = await Promise.all([serveSite(), launchChromium()])))
afterAll(() => Promise.all([browser?.close(), site?.close()]))

async function newContext(): Promise<BrowserContext> {
  const context = await browser.newContext({ serviceWorkers: 'block', reducedMotion: 'reduce' })
  onTestFinished(() => context.close())
  await context.addInitScript(() => {
    const attach = Reflect.get(Element.prototype, 'attachShadow')
    Element.prototype.attachShadow = function (options) {
      return (window.frameRoot = attach.call(this, options))
    }
  })
  return context
}

async function createList(count: number): Promise<Tab> {
  const tab = new Tab('A', await (await newContext()).newPage())
  await tab.page.goto(site.url)
  await tab.createList('Groceries')
  await tab.add(MARKUP)
  // Every seventh row wraps, so that no height can be calculated.
  const texts = Array.from({ length: count - 1 }, (_, k) => `item ${k}${' and more'.repeat(k % 7 === 0 ? 12 : 0)}`)
  await tab.page.evaluate((all) => Promise.all(all.map((text) => window.flotilla.add(text))), texts)
  await tab.page.getByText(`${count.toLocaleString('en')} items`, { exact: true }).waitFor()
  // The render that shows them as agreed would delete a frame.
  await expect.poll(() => tab.page.locator('[data-status=pending]').count()).toBe(0)
  return tab
}

const storedFrames = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    Object.entries<string>(localStorage).flatMap(([key, text]) => (key.startsWith('flotilla-frame:') ? [text] : [])),
  )

/** Hides the page and shows it again. Resolves to the frames that are stored then. */
async function hide(page: Page): Promise<string[]> {
  await page.evaluate(() => {
    for (const value of [true, false]) {
      Object.defineProperty(document, 'hidden', { value, configurable: true })
      document.dispatchEvent(new Event('visibilitychange'))
    }
  })
  return storedFrames(page)
}

/** The code that captures a frame loads after the list. */
const untilFrameIsStored = (page: Page) => expect.poll(() => hide(page)).toHaveLength(1)

/** The texts and boxes of the title, the rows on screen and the add box, in the frame or in the page. */
const layoutOf = (page: Page, part: 'frame' | 'page'): Promise<string[]> =>
  page.evaluate(
    (isFrame) =>
      [...((isFrame ? window.frameRoot : document)?.querySelectorAll('h1, .row .text, .add .plus') ?? [])].flatMap(
        (element) => {
          const { x, y, width, height } = element.getBoundingClientRect()
          const isOnScreen = y > 56 && y < innerHeight
          return isOnScreen ? [`${element.textContent.trim()} at ${[x, y, width, height].map(Math.round).join()}`] : []
        },
      ),
    part === 'frame',
  )

/** Navigates while no script or stylesheet arrives. Resolves to the function that lets them arrive, or fail. */
async function stall(page: Page, navigate: () => Promise<unknown>) {
  let resolve!: (how: 'continue' | 'abort') => void
  const promise = new Promise<'continue' | 'abort'>((settle) => (resolve = settle))
  await page.route('**/assets/*', async (route) => route[await promise]().catch(() => {}))
  await navigate()
  await page.locator('#page').waitFor({ state: 'attached' })
  return resolve
}

const frameIn = (page: Page) => page.locator('#last-frame')

/** Opens an address in a new tab that loads nothing else, and says whether it shows a frame. */
async function showsFrame(context: BrowserContext, url: string, prepare?: () => void): Promise<boolean> {
  const page = await context.newPage()
  if (prepare !== undefined) await page.addInitScript(prepare)
  await stall(page, () => page.goto(url, { waitUntil: 'commit' }))
  return frameIn(page)
    .isVisible()
    .finally(() => page.close())
}

test('K70: a list that was left opens with a faded, inert frame that needs no other file and matches the page', async () => {
  const tab = await createList(30)
  const { page } = tab
  const link = page.url()
  await untilFrameIsStored(page)
  await tab.check('item 1')
  await expect.poll(() => storedFrames(page)).toEqual([])
  await page.getByRole('link', { name: 'All lists' }).click()
  await page.getByRole('textbox', { name: 'Name a new list' }).waitFor()

  const release = await stall(page, () => page.goto('about:blank').then(() => page.goto(link, { waitUntil: 'commit' })))
  const layout = await layoutOf(page, 'frame')
  expect(layout[1]).toContain(MARKUP)
  expect(
    await page.evaluate(() => ({
      isInert: (window.frameRoot!.host as HTMLElement).inert,
      opacity: getComputedStyle(window.frameRoot!.querySelector('main')!).opacity,
      images: window.frameRoot!.querySelectorAll('img').length,
      done: window.frameRoot!.querySelectorAll('.row.done').length,
    })),
  ).toEqual({ isInert: true, opacity: '0.6', images: 0, done: 1 })
  expect(await page.getByText('Groceries').or(page.locator('h1, [data-item], #opening')).count()).toBe(0)
  release('continue')
  await frameIn(page).waitFor({ state: 'detached' })
  await expect.poll(() => layoutOf(page, 'page')).toEqual(layout)
  expect(tab.problems).toEqual([])
})

test('K70: a frame has no secret, draft, notice or pending mark, and none is stored of a search or an editor', async () => {
  const tab = await createList(3)
  const { page } = tab
  await untilFrameIsStored(page)
  const other = await (await newContext()).newPage()
  await other.goto(page.url())
  await page.waitForFunction(
    () => window.flotilla.status()!.voters.length + window.flotilla.status()!.learners.length > 1,
  )
  await page.locator('.notice').waitFor()
  await page.evaluate(() => {
    // No real edit stays pending while this tab alone is a majority.
    document.querySelector('.row .check')!.insertAdjacentHTML('beforeend', '<span class="commit-progress"></span>')
    document.querySelector('.row')!.insertAdjacentHTML('beforeend', '<span class="say">Not agreed</span>')
  })
  await page.getByLabel('Add an item', { exact: true }).fill('item half typed')
  const [frame] = await hide(page)
  const html = (JSON.parse(frame!) as { screens: Record<string, string> }).screens['']
  expect(html).toContain('item 1')
  expect(html).not.toMatch(/half typed|notice|commit-progress|Not agreed|Cluster/)
  expect(frame).not.toContain(new URL(page.url()).hash.slice(1))

  await page.getByText('item 1', { exact: true }).click()
  await page.getByRole('textbox', { name: 'Edit item 1' }).waitFor()
  expect(await hide(page)).toEqual([])
  await page.keyboard.press('Escape')
  await untilFrameIsStored(page)
  await page.getByRole('button', { name: 'Search' }).click()
  await page.getByRole('searchbox').fill('item')
  expect(await hide(page)).toEqual([])
})

test('K70: a frame shows at the start of the installed app, but not in another language, with the panel, or after a failure', async () => {
  const { page, context } = await createList(3)
  const link = page.url()
  await untilFrameIsStored(page)
  const asApp = (): void => {
    const match = window.matchMedia.bind(window)
    window.matchMedia = (query) => match(query === '(display-mode: standalone)' ? 'all' : query)
  }
  const inGerman = () => void Object.defineProperty(navigator, 'languages', { value: ['de'] })
  const asTooOld = () => void Reflect.deleteProperty(Array.prototype, 'toSorted')
  await expect.poll(() => page.evaluate(() => localStorage.getItem('flotilla-last-shown'))).not.toBeNull()
  expect(await showsFrame(context, site.url, asApp)).toBe(true)
  expect(await showsFrame(context, site.url)).toBe(false)
  expect(await showsFrame(context, link, inGerman)).toBe(false)
  expect(await showsFrame(context, `${link}/cluster`)).toBe(false)

  const old = await context.newPage()
  await old.addInitScript(asTooOld)
  await old.goto(link)
  await old.getByRole('heading', { name: 'This browser is too old' }).waitFor()
  expect(await frameIn(old).count()).toBe(0)

  const failing = await context.newPage()
  const release = await stall(failing, () => failing.goto(link, { waitUntil: 'commit' }))
  expect(await frameIn(failing).isVisible()).toBe(true)
  release('abort')
  await frameIn(failing).waitFor({ state: 'detached' })
})

test('K70: a frame is not printed, and is not shown by another build', async () => {
  const { page, context } = await createList(3)
  const link = page.url()
  await untilFrameIsStored(page)

  const printed = await context.newPage()
  await stall(printed, () => printed.goto(link, { waitUntil: 'commit' }))
  expect(await frameIn(printed).isVisible()).toBe(true)
  await printed.emulateMedia({ media: 'print' })
  expect(await frameIn(printed).isVisible()).toBe(false)

  const html = await (await fetch(site.url)).text()
  const body = html.replaceAll(/assets\/index-[\w-]+\.js/g, 'assets/index-another.js')
  await context.route(site.url, (route) => route.fulfill({ contentType: 'text/html', body }))
  expect(await showsFrame(context, link)).toBe(false)
})

test('K70: a guest stores no frame', async () => {
  const { page } = await createList(3)
  const context = await newContext()
  await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'locks'))
  const guest = await context.newPage()
  await guest.clock.install()
  const requested: string[] = []
  guest.on('request', (request) => requested.push(request.url()))
  await guest.goto(page.url())
  await guest.getByText('item 1', { exact: true }).waitFor()
  await guest.clock.runFor(1_000)
  // Requests are reported in order.
  await guest.evaluate(() => fetch('./').then(() => {}))
  expect(requested.filter((url) => url.includes('frame-capture'))).toEqual([])
  expect(await hide(guest)).toEqual([])
})

test('a list opens with one screen of rows, and an item typed before the browser is idle is scrolled to', async () => {
  const { page, context } = await createList(100)
  await context.addInitScript(() => (window.requestIdleCallback = () => 0))
  await page.getByLabel('Add an item', { exact: true }).blur()
  await page.evaluate(() => scrollTo(0, 0))
  await page.reload()
  await page.waitForFunction(() => window.flotilla.status()?.role === 'leader')
  await page.getByText('100 items', { exact: true }).waitFor()
  expect(await page.locator('[data-item]').count()).toBeLessThan(30)

  await page.getByLabel('Add an item', { exact: true }).fill('Milk')
  await page.keyboard.press('Enter')
  await expect.poll(async () => (await layoutOf(page, 'page')).at(-2)).toMatch(/^Milk /)
  expect(await page.locator('[data-item]').count()).toBe(101)
})

test('K70: Replace link and Forget delete the frame', async () => {
  const tab = await createList(3)
  const { page } = tab
  await untilFrameIsStored(page)
  const [old] = await storedFrames(page)
  await replaceLink(tab)
  expect(await storedFrames(page)).toEqual([])
  await untilFrameIsStored(page)
  expect(await storedFrames(page)).not.toContain(old)
  await page.getByRole('button', { name: 'List menu' }).click()
  await page.getByRole('menuitem', { name: 'More' }).click()
  await page.getByRole('menuitem', { name: /^Forget/ }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Forget', exact: true }).press('Enter')
  await page.getByRole('textbox', { name: 'Name a new list' }).waitFor()
  await expect.poll(() => storedFrames(page)).toEqual([])
})

test.each([
  [100, 390],
  [5_000, 1_280],
])(
  'K71: %i items at %i px keep their place, also in the frame, after a reload and Back, while a new tab starts at the top',
  async (count, width) => {
    const tab = await createList(count)
    const { page } = tab
    await page.setViewportSize({ width, height: 720 })
    const link = page.url()
    await untilFrameIsStored(page)
    await page.getByLabel('Add an item', { exact: true }).blur()
    await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight / 2))
    await expect.poll(async () => (await layoutOf(page, 'page'))[0]).toMatch(/^item (?:[3-6]\d|2\d{3}) /)
    const layout = await layoutOf(page, 'page')

    const release = await stall(page, () => page.reload({ waitUntil: 'commit' }))
    expect(await layoutOf(page, 'frame')).toEqual(layout)
    release('continue')
    await frameIn(page).waitFor({ state: 'detached' })
    expect(await layoutOf(page, 'page')).toEqual(layout)

    // Another list has a place of its own.
    // A locator would scroll the page before it clicks in the header.
    await page.mouse.click(36, 28)
    await tab.createList('Other')
    await page.getByRole('heading', { name: 'Other' }).waitFor()
    await page.evaluate((url) => location.assign(url), link)
    await expect.poll(() => layoutOf(page, 'page')).toEqual(layout)
    await page.goBack()
    await page.getByRole('heading', { name: 'Other' }).waitFor()
    await page.goForward()
    await expect.poll(() => layoutOf(page, 'page')).toEqual(layout)

    const other = await tab.context.newPage()
    await stall(other, () => other.goto(link, { waitUntil: 'commit' }))
    expect((await layoutOf(other, 'frame'))[0]).toContain('Groceries')
  },
)
