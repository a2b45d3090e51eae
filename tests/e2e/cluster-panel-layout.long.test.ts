/** Layout of the cluster panel on a laptop, with large fonts, right to left, and in print. */
import type { Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { writeRecording } from '../../client/visualizer/playback/recording-file.ts'
import { drawn, frameOf } from '../visualizer/fixture.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Waits four frames, because the diagram measures sizes in one frame and uses them in the next. */
async function waitForLayout(page: Page): Promise<void> {
  for (let frames = 0; frames < 4; frames++) await page.evaluate(() => new Promise(requestAnimationFrame))
}

/** Finds words broken across lines, and parts of the diagram that overlap or overflow the window. */
const faultsIn = (page: Page) =>
  page.getByRole('complementary').evaluate((panel) => {
    const wrong: string[] = []
    const texts = document.createTreeWalker(panel, NodeFilter.SHOW_TEXT)
    while (texts.nextNode()) {
      for (const { 0: word, index } of texts.currentNode.textContent!.matchAll(/\p{L}+/gu)) {
        const range = new Range()
        range.setStart(texts.currentNode, index)
        range.setEnd(texts.currentNode, index + word.length)
        const lines = new Set([...range.getClientRects()].map(({ top }) => top))
        if (lines.size > 1 && texts.currentNode.parentElement!.closest('.hide, .brief') === null) {
          wrong.push(`broken: ${word}`)
        }
      }
    }
    const parts = [...panel.querySelectorAll('[role=timer], p.legend, [data-node], [data-node] b')]
    for (const part of parts) {
      const a = part.getBoundingClientRect()
      const covers = parts.some((other) => {
        const b = other.getBoundingClientRect()
        return other !== part && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
      })
      if (covers || a.left < 0 || a.right > innerWidth) wrong.push(`in the way: ${part.textContent}`)
    }
    return wrong
  })

test.each([
  ['one browser', ['S', 'S', 'S']],
  ['three browsers', ['A', 'B', 'C']],
])(
  'at 1280 × 800, the diagram and the logs of three tabs in %s fit beside the list, and the page does not scroll',
  (_, machines) =>
    environment.play(async (scenario) => {
      const [tab] = await scenario.cluster(machines, 'Trip')
      const { page } = tab!
      await page.bringToFront()
      await page.setViewportSize({ width: 1280, height: 800 })
      await tab!.cluster.click()
      await tab!.add('Tent')
      const logs = page.getByRole('complementary').locator('.strip', { hasText: 'Tent' })
      await expect.poll(() => logs.count()).toBe(3)
      await waitForLayout(page)
      const { y, height } = (await logs.last().boundingBox())!
      expect.soft(y + height).toBeLessThanOrEqual(800)
      expect.soft(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(800)
      expect(await page.getByRole('complementary').evaluate((panel) => panel.scrollTop)).toBe(0)
      expect(await faultsIn(page)).toEqual([])
    }),
)

test('the cluster panel has no broken words or overlaps on a phone at twice the font size', () =>
  environment.play(async (scenario) => {
    const [tab] = await scenario.cluster(['S', 'S', 'S'], 'Trip')
    const { page } = tab!
    await page.bringToFront()
    await tab!.setUserName('Vermilion')
    await page.setViewportSize({ width: 360, height: 740 })
    const browser = await page.context().newCDPSession(page)
    await browser.send('Page.enable')
    await browser.send('Page.setFontSizes', { fontSizes: { standard: 32 } })
    await tab!.cluster.click()
    await page.getByRole('button', { name: /^\W?Vermilion\W? 3,/ }).waitFor()
    await page.getByRole('button', { name: /^\W?Vermilion\W? 2,/ }).waitFor()
    await waitForLayout(page)
    expect(await faultsIn(page)).toEqual([])
  }))

test('the Now button keeps the focus when it becomes disabled', () =>
  environment.play(async (scenario) => {
    const tab = await scenario.createList('S', 'S1', 'Trip')
    const { page } = tab
    await tab.cluster.click()
    await page.getByRole('button', { name: 'Last election' }).click()
    const now = page.getByRole('button', { name: 'Now', exact: true })
    await now.and(page.getByRole('button', { disabled: false })).press('Enter')
    await now.and(page.getByRole('button', { disabled: true })).waitFor()
    await waitForLayout(page)
    expect(await page.evaluate(() => document.activeElement?.textContent)).toBe('Now')
  }))

test("each partition's label is on the side of its nodes in both text directions, and buttons are hidden in print", () =>
  environment.play(async (scenario) => {
    const { page } = await scenario.open('S', 'S1', `${scenario.url}#practice`)
    await page.setViewportSize({ width: 1280, height: 800 })
    await page.getByRole('button', { name: 'Next' }).waitFor()
    const ids = ['ana', 'ben', 'chi', 'dov', 'eve']
    const from = frameOf({
      nodes: ids.map((id) => drawn(id)),
      faults: [{ do: 'cut', some: ids.slice(0, 3), others: ids.slice(3) }],
    })
    const recording = writeRecording({
      version: 1,
      crew: ids.map((id) => ({ node: id, person: id, name: id })),
      from,
      events: [],
    })
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'cut.json', mimeType: 'application/json', buffer: Buffer.from(recording) })
    await page.getByRole('heading', { name: 'cut.json' }).waitFor()
    for (const dir of ['ltr', 'rtl']) {
      await page.evaluate((dir) => (document.documentElement.dir = dir), dir)
      await waitForLayout(page)
      const [most, few] = [
        await page.getByText('3 of 5 can').boundingBox(),
        await page.getByText('2 of 5 cannot').boundingBox(),
      ]
      const [ana, eve] = [
        await page.locator('button[data-node=ana]').boundingBox(),
        await page.locator('button[data-node=eve]').boundingBox(),
      ]
      expect(most!.x < few!.x, dir).toBe(ana!.x < eve!.x)
    }
    await page.emulateMedia({ media: 'print' })
    await expect.poll(() => page.getByRole('button', { name: 'Next' }).isVisible()).toBe(false)
  }))
