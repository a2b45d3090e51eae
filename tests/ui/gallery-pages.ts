/**
 * Gallery pages for the tests of one file. After each test the page is unloaded, and the test fails if the page threw
 * an error.
 */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect, vi } from 'vitest'
import { Gallery } from './gallery-site.ts'

const BUILD_MS = 120_000

export type OpenPage = (query: string, phone?: boolean, locale?: string) => Promise<Page>

interface Tab {
  readonly page: Page
  readonly phone: boolean
  readonly locale: string
  readonly isReusable: () => boolean
}

/**
 * Registers the setup and teardown hooks, so call it at the top level of a test file. Opening a page unloads the
 * previous one. Pages have no animations unless `isAnimated` is set, or the test calls `animate`.
 *
 * Tests reuse a tab where they can, because a warm renderer loads the gallery in half the time.
 */
export function galleryPages({ isAnimated = false } = {}): OpenPage {
  let gallery: Gallery
  let current: Tab | null = null
  const spares: Tab[] = []
  const errors: string[] = []

  async function release(mayReuse: boolean): Promise<void> {
    const tab = current
    current = null
    if (tab === null) return
    if (!mayReuse || !tab.isReusable()) return tab.page.close()
    await gallery.reset(tab.page, tab.phone)
    spares.push(tab)
  }

  async function takeTab(phone: boolean, locale: string): Promise<Tab> {
    const at = spares.findIndex((tab) => tab.phone === phone && tab.locale === locale)
    if (at >= 0) return spares.splice(at, 1)[0]!
    const page = await gallery.newPage(phone, (error) => errors.push(error), locale)
    return { page, phone, locale, isReusable: watchLastingChanges(page) }
  }

  beforeAll(async () => {
    gallery = await Gallery.serve()
  }, BUILD_MS)

  afterAll(() => gallery?.close())

  afterEach(async ({ task }) => {
    await release(task.result?.state !== 'fail')
    expect(errors.splice(0)).toEqual([])
  })

  return async (query, phone = false, locale = 'en-US') => {
    await release(true)
    current = await takeTab(phone, locale)
    const { page } = current
    if (isAnimated) await animate(page)
    await gallery.load(page, query)
    return page
  }
}

/** Returns a function that is true until the page is closed or changed in a way that `Gallery.reset` does not undo. */
function watchLastingChanges(page: Page): () => boolean {
  const context = page.context()
  const spies = [
    vi.spyOn(context, 'grantPermissions'),
    vi.spyOn(context, 'newCDPSession'),
    vi.spyOn(context, 'route'),
    vi.spyOn(page, 'addInitScript'),
    vi.spyOn(page, 'route'),
    vi.spyOn(page.clock, 'install'),
    vi.spyOn(page.clock, 'setFixedTime'),
    vi.spyOn(page.keyboard, 'down'),
    vi.spyOn(page.mouse, 'down'),
  ]
  return () => !page.isClosed() && context.pages().length === 1 && spies.every(({ mock }) => mock.calls.length === 0)
}

/** Turns the page's animations and transitions on. */
export const animate = (page: Page): Promise<void> => page.emulateMedia({ reducedMotion: 'no-preference' })

/** Pauses the page's clock, including animation frames, so that a test does not depend on how busy the machine is. */
export async function stopTime(page: Page): Promise<void> {
  await page.clock.install({ time: 0 })
  await page.clock.pauseAt(60_000)
}
