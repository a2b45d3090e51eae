/** Gallery pages for the tests of one file. After each test the page is closed, and the test fails if the page threw an error. */
import type { Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import { Gallery } from './gallery-site.ts'

const BUILD_MS = 120_000

export type OpenPage = (query: string, phone?: boolean, locale?: string) => Promise<Page>

/** Registers the setup and teardown hooks, so call it at the top level of a test file. Supports one open page at a time. */
export function galleryPages(): OpenPage {
  let gallery: Gallery
  let page: Page
  let errors: string[] = []

  beforeAll(async () => {
    gallery = await Gallery.serve()
  }, BUILD_MS)

  afterAll(() => gallery?.close())

  afterEach(async () => {
    await page.close()
    expect(errors).toEqual([])
  })

  return async (query, phone = false, locale) => {
    errors = []
    page = await gallery.open(query, phone, (error) => errors.push(error), locale)
    return page
  }
}

/** Pauses the page's clock, including animation frames, so that a test does not depend on how busy the machine is. */
export async function stopTime(page: Page): Promise<void> {
  await page.clock.install({ time: 0 })
  await page.clock.pauseAt(60_000)
}
