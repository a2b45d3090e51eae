/** Layout of a list with some thirty users. */
import { expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

test.each(['en-US', 'de-DE', 'fr-FR', 'ar-EG'])(
  'the masthead does not clip the tab count of a large room, with locale %s',
  async (locale) => {
    const page = await openPage('state=class', false, locale)
    for (const width of [1280, 1024, 820, 660]) {
      await page.setViewportSize({ width, height: 800 })
      const isWhole = await page
        .getByRole('banner')
        .locator('[aria-expanded] b')
        .evaluate((bold) => {
          const text = bold.parentElement!
          const [box, button] = [text.getBoundingClientRect(), text.parentElement!.getBoundingClientRect()]
          const isInside = box.top >= button.top && box.left >= button.left && box.right <= button.right
          // A tall font's glyph boxes overflow their line by a pixel or two. A clipped line overflows by its height.
          const hasAllLines = text.scrollHeight - text.clientHeight < parseFloat(getComputedStyle(text).lineHeight) / 2
          return !text.checkVisibility() || (isInside && text.scrollWidth <= text.clientWidth && hasAllLines)
        })
      expect(isWhole, `${width} px`).toBe(true)
    }
  },
)

test('the front page names three of thirty users, and keeps the list name on one line', async () => {
  const page = await openPage('state=front-class')
  const entry = page.getByRole('link', { name: /Class trip/ })
  expect((await entry.innerText()).replaceAll(/[\u2066-\u2069]/g, '')).toMatch(
    /with Pupil 1, Pupil 2, Pupil 3 and 27 others/,
  )
  expect(await entry.getByText('Class trip').evaluate((name) => name.clientHeight)).toBeLessThan(40)
})
