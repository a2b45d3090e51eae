/** When a row, button or notice disappears, focus passes to a neighbour and the page stays in place. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages, stopTime } from './gallery-pages.ts'
import { frame } from './long-gallery.ts'

const TEST_MS = 60_000
const PATIENT = { timeout: 15_000 }
const openPage = galleryPages()

const row = (page: Page, at: number) => page.locator(`[data-item="m.${at}"]`)
const topOf = async (page: Page, at: number) => Math.round((await row(page, at).boundingBox())!.y)
const scrollOf = (page: Page) => page.evaluate(() => Math.round(window.scrollY))
/** The item whose checkbox has focus, or else the focused element's tag. */
const focused = (page: Page) =>
  page.evaluate(() => {
    const element = document.activeElement!
    return element.matches('[data-item] input')
      ? element.closest<HTMLElement>('[data-item]')!.dataset['item']
      : element.localName
  })

/** Opens a page without CSS scroll anchoring, as in Safari. */
async function open(query: string, phone = true, anchoring = 'none'): Promise<Page> {
  const page = await openPage(query, phone)
  await page.addStyleTag({ content: `html, body { overflow-anchor: ${anchoring} }` })
  return page
}

async function settled(page: Page): Promise<void> {
  await frame(page)
  await frame(page)
  await frame(page)
}

/** Scrolls a row to the middle of the screen. In a virtualized list, it is rendered only once the page is near it. */
async function scrollToRow(page: Page, at: number): Promise<void> {
  await row(page, 1).waitFor()
  const height = (await row(page, 1).boundingBox())!.height
  // Every seventh item is done, and may be hidden or at the end.
  for (const position of [at, (at * 6) / 7]) {
    if ((await row(page, at).count()) > 0) break
    await page.evaluate((top) => window.scrollTo(0, top), position * height)
    await settled(page)
  }
  await row(page, at).evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await settled(page)
}

async function openScrolled(
  count: number,
  at: number,
  setting?: 'hides-done' | 'done-at-end',
  phone = true,
): Promise<Page> {
  const page = await open(`many=${count}`, phone)
  if (setting === 'hides-done') await page.locator('[data-below] button').first().dispatchEvent('click')
  if (setting === 'done-at-end') await toggleDoneAtEnd(page)
  await scrollToRow(page, at)
  return page
}

async function toggleDoneAtEnd(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'List menu' }).dispatchEvent('click')
  await page.getByRole('menuitem', { name: 'Settings' }).dispatchEvent('click')
  await page.getByRole('menuitemcheckbox', { name: 'Done items at the end' }).dispatchEvent('click')
}

/** Another user deletes or ticks the items from `from` to `to`, inclusive. */
async function remotely(page: Page, act: 'delete' | 'tick', from: number, to = from): Promise<void> {
  await page.evaluate(
    ([act, from, to]) => {
      const isHit = ({ id }: { id: string }): boolean => Number(id.slice(2)) >= from && Number(id.slice(2)) <= to
      window.fake.remote((items) =>
        act === 'delete'
          ? items.filter((item) => !isHit(item))
          : items.map((item) => (isHit(item) ? { ...item, done: true } : item)),
      )
    },
    [act, from, to] as const,
  )
}

async function checkboxCentre(page: Page, at: number): Promise<[number, number]> {
  const { x, y, width, height } = (await row(page, at).locator('.check').boundingBox())!
  return [x + width / 2, y + height / 2]
}

describe.each(['hides-done', 'done-at-end'] as const)(
  'with the setting %s on a phone',
  { timeout: TEST_MS },
  (setting) => {
    test.each([60, 3_000])(
      'a tick among %i items keeps the scroll position, and focus passes to the next row',
      async (count) => {
        const page = await openScrolled(count, 30, setting)
        const before = [await scrollOf(page), await topOf(page, 29)]
        const place = await topOf(page, 30)
        await page.touchscreen.tap(...(await checkboxCentre(page, 30)))
        await expect.poll(() => topOf(page, 31), PATIENT).toBe(place)
        await settled(page)
        expect([await scrollOf(page), await topOf(page, 29)]).toEqual(before)
        expect(await focused(page)).toBe('m.31')
      },
    )

    test('rows close up only after the last of several taps that are 1.2 s apart', async () => {
      const page = await openScrolled(60, 30, setting)
      const place = await topOf(page, 30)
      const targets = [await checkboxCentre(page, 30), await checkboxCentre(page, 32), await checkboxCentre(page, 33)]
      await stopTime(page)
      for (const target of targets) {
        await page.touchscreen.tap(...target)
        await page.clock.runFor(1_200)
        expect(await topOf(page, 30)).toBe(place)
      }
      expect(
        await page.evaluate(() => window.fake.actions.flatMap((one) => (one.do === 'check' ? one.id : []))),
      ).toEqual(['m.30', 'm.32', 'm.33'])
      await page.clock.runFor(3_000)
      expect(await topOf(page, 31)).toBe(place)
    })

    test('when another user ticks the focused row and the rows at the top edge, the other rows stay', async () => {
      const page = await openScrolled(60, 30, setting)
      await row(page, 24).getByRole('checkbox').focus()
      await scrollToRow(page, 30)
      const place = await topOf(page, 30)
      await remotely(page, 'tick', 10, 24)
      await expect.poll(() => focused(page), PATIENT).toBe('m.25')
      expect(await topOf(page, 30)).toBe(place)
    })

    test('a row that another user ticks during editing stays until the edit ends, and then focus passes to the next row', async () => {
      const page = await openScrolled(60, 30, setting)
      await row(page, 30).getByRole('checkbox').press('Enter')
      await settled(page)
      const place = await topOf(page, 30)
      await stopTime(page)
      await remotely(page, 'tick', 30)
      await page.clock.runFor(5_000)
      expect([await focused(page), await topOf(page, 30)]).toEqual(['textarea', place])
      await page.keyboard.press('Escape')
      await page.clock.runFor(5_000)
      expect([await focused(page), await topOf(page, 31)]).toEqual(['m.31', place])
    })
  },
)

describe.each([
  [60, 30],
  [3_000, 1_500],
])('in a list of %i items', { timeout: TEST_MS }, (count, at) => {
  test('when another user deletes the focused row and many above it, the next row takes focus and stays in place', async () => {
    const page = await openScrolled(count, at)
    await row(page, at).getByRole('checkbox').focus()
    const place = await topOf(page, at + 1)
    await remotely(page, 'delete', at / 2, at)
    await settled(page)
    expect([await focused(page), await topOf(page, at + 1)]).toEqual([`m.${at + 1}`, place])
  })

  test('when another user deletes every visible row, the following rows take their place', async () => {
    const page = await openScrolled(count + 60, at)
    await row(page, at).getByRole('checkbox').focus()
    const last = at + count / 4
    await remotely(page, 'delete', at / 3, last)
    await settled(page)
    expect(await focused(page)).toBe(`m.${last + 1}`)
    expect(await topOf(page, last + 1)).toBeGreaterThan(0)
    expect(await topOf(page, last + 1)).toBeLessThan(100)
  })

  test('undo of an added row passes focus on, and the other rows stay', async () => {
    const page = await openScrolled(count, at)
    await page.evaluate(
      (at) => window.fake.action({ do: 'add', after: `m.${at}`, items: [{ text: 'Rope', done: false }] }),
      at,
    )
    await page.getByRole('checkbox', { name: 'Rope' }).focus()
    const place = await topOf(page, at)
    await page.keyboard.press('Control+z')
    await settled(page)
    expect([await focused(page), await topOf(page, at)]).toEqual([`m.${at + 1}`, place])
  })

  test.each(['delete-done', 'untick-done'] as const)(
    '%s with done items at the end keeps the visible rows in place',
    async (act) => {
      const page = await openScrolled(count, at, 'done-at-end')
      await row(page, at).getByRole('checkbox').focus()
      const place = await topOf(page, at)
      await page.evaluate((act) => window.fake.action({ do: act }), act)
      await settled(page)
      // Two rows above is a done item, which returns to its place after a delay.
      if (act === 'untick-done') {
        await expect
          .poll(
            () => row(page, at - 2).evaluateAll(([one]) => one?.nextElementSibling?.getAttribute('data-item')),
            PATIENT,
          )
          .toBe(`m.${at - 1}`)
      }
      expect([await focused(page), await topOf(page, at)]).toEqual([`m.${at}`, place])
    },
  )

  test('closing the menu of a row that another user deleted focuses the next row', async () => {
    const page = await openScrolled(count, at)
    await row(page, at).locator('.more').dispatchEvent('click')
    await page.getByRole('menu').waitFor()
    const scroll = await scrollOf(page)
    await remotely(page, 'delete', at)
    await row(page, at).waitFor({ state: 'detached' })
    await page.keyboard.press('Escape')
    await settled(page)
    expect([await focused(page), await scrollOf(page)]).toEqual([`m.${at + 1}`, scroll])
  })
})

describe('rows', { timeout: TEST_MS }, () => {
  test('a row that another user deletes between two taps closes up only after the taps', async () => {
    const page = await openScrolled(60, 30)
    const place = await topOf(page, 33)
    await stopTime(page)
    await page.touchscreen.tap(...(await checkboxCentre(page, 30)))
    await remotely(page, 'delete', 31)
    await page.clock.runFor(1_200)
    expect(await topOf(page, 33)).toBe(place)
    await page.clock.runFor(3_000)
    expect(await row(page, 31).count()).toBe(0)
  })

  test('moving done items to the end does not follow the first visible row there', async () => {
    const page = await openScrolled(60, 35)
    const place = await topOf(page, 29)
    await row(page, 28).evaluate((element) => window.scrollBy(0, element.getBoundingClientRect().top - 50))
    await settled(page)
    const scrolled = await topOf(page, 29)
    expect(scrolled).not.toBe(place)
    await toggleDoneAtEnd(page)
    await settled(page)
    expect(await topOf(page, 29)).toBe(scrolled)
  })

  test('deleting the only row on a phone does not open the keyboard', async () => {
    const page = await open('many=1')
    await row(page, 0).getByRole('checkbox').press('Delete')
    await row(page, 0).waitFor({ state: 'detached' })
    await expect.poll(() => focused(page)).toBe('button')
  })

  test.each(['Share', 'search'])('closing %s after its row was deleted focuses the next row', async (what) => {
    const page = await openScrolled(60, 30, undefined, false)
    await row(page, 30)
      .getByRole('checkbox')
      .press(what === 'Share' ? 's' : '/')
    await page.getByRole(what === 'Share' ? 'dialog' : 'searchbox').waitFor()
    if (what === 'search') await page.keyboard.type('number 5')
    await remotely(page, 'delete', 30)
    await settled(page)
    await page.keyboard.press('Escape')
    await expect.poll(() => focused(page)).toBe('m.31')
  })

  test('a search result that stops matching passes focus to the next result', async () => {
    const page = await open('many=60', false)
    await page.keyboard.press('/')
    await page.keyboard.type('number 3')
    await row(page, 31).getByRole('checkbox').focus()
    await page.evaluate(() =>
      window.fake.remote((items) => items.map((item) => (item.id === 'm.31' ? { ...item, text: 'Rope' } : item))),
    )
    await expect.poll(() => focused(page)).toBe('m.32')
  })
})

describe('other elements', { timeout: TEST_MS }, () => {
  /** Shows a conflict line below the title and below each of these rows. */
  async function showConflicts(page: Page, rows: readonly number[]): Promise<void> {
    await page.evaluate((rows) => {
      const { screen } = window.fake
      if (screen.at !== 'list') throw new Error('No list is open.')
      const inRows = rows.map((at) => ({ id: `${at}`, is: 'place', item: `m.${at}`, text: 'Rope' }) as const)
      const conflicts = [{ id: 'name', is: 'name', had: 'Market' } as const, ...inRows]
      const recovery = { copy: null, offer: null, isUnderWay: false, back: null, conflicts }
      window.fake.show({ ...screen, view: { ...screen.view, recovery } })
    }, rows)
    await settled(page)
  }

  test.each(['none', 'auto'])(
    'conflict lines above the viewport come and go without a shift (overflow-anchor: %s)',
    async (anchoring) => {
      const page = await open('many=60', true, anchoring)
      await scrollToRow(page, 30)
      const place = await topOf(page, 30)
      await showConflicts(page, [3])
      expect(await topOf(page, 30)).toBe(place)
      for (const conflict of ['3', 'name']) {
        await page.evaluate((conflict) => window.fake.action({ do: 'dismiss-conflict', conflict }), conflict)
        await settled(page)
        expect(await topOf(page, 30)).toBe(place)
      }
    },
  )

  test('a tapped conflict button passes focus to its own row', async () => {
    const page = await openScrolled(60, 30)
    await showConflicts(page, [30, 31])
    const scroll = await scrollOf(page)
    await row(page, 30).locator('.decide button').last().tap()
    await expect.poll(() => focused(page)).toBe('m.30')
    expect(await scrollOf(page)).toBe(scroll)
  })

  test.each([
    ['toast', 'deleted', '.toast button'],
    ['notice', 'own-tabs', '.notice button:visible'],
    ['bar of done items', 'list', '[data-below] button'],
  ])('a tapped %s passes focus on without scrolling or opening the keyboard', async (_, state, buttons) => {
    const page = await open(`state=${state}`)
    await page.evaluate(() =>
      window.fake.remote((items) => [...items, ...items.map((item, at) => ({ ...item, id: `m.${at}` }))]),
    )
    await settled(page)
    const button = page.locator(buttons).nth(state === 'list' ? 1 : -1)
    await page.evaluate(() => window.scrollTo(0, 200))
    await button.scrollIntoViewIfNeeded()
    await settled(page)
    const scroll = await scrollOf(page)
    await button.tap()
    if (state === 'own-tabs') {
      await page.evaluate(() => window.fake.action({ do: 'dismiss-notice', notice: 'own-tabs' }))
    }
    await page.locator(buttons).first().waitFor({ state: 'detached' })
    await settled(page)
    expect(['body', 'textarea']).not.toContain(await focused(page))
    // The page is shorter without the bar, and may have been scrolled to its end.
    const end = await page.evaluate(() => document.documentElement.scrollHeight - window.innerHeight)
    expect(await scrollOf(page)).toBe(Math.min(scroll, end))
  })

  test('closing the cluster panel on a phone returns to the same rows', async () => {
    const page = await openScrolled(60, 30)
    const place = await topOf(page, 30)
    for (const open of [true, false]) {
      await page.evaluate((open) => window.fake.action({ do: 'panel', open }), open)
      await settled(page)
    }
    expect(await topOf(page, 30)).toBe(place)
  })

  test('front-page entries that disappear pass focus to the next one, and those above the viewport shift nothing', async () => {
    const page = await open('state=front')
    const showLists = async (without: readonly number[]): Promise<void> => {
      await page.evaluate((without) => {
        const screen = window.screens['front']!()
        if (screen.at !== 'front') throw new Error('Not the front page.')
        const lists = Array.from({ length: 40 }, (_, at) => ({
          ...screen.lists![0]!,
          id: `${at}`,
          name: `List ${at}.`,
        }))
        window.fake.show({ ...screen, lists: lists.filter((_, at) => !without.includes(at)) })
      }, without)
      await settled(page)
    }
    const entry = (at: number) => page.getByRole('link', { name: `List ${at}.` })
    await showLists([])
    await entry(20).evaluate((link) => link.scrollIntoView({ block: 'center' }))
    await entry(20).focus()
    await settled(page)
    const place = (await entry(19).boundingBox())!.y
    await showLists([2, 3, 20])
    expect(Math.abs((await entry(19).boundingBox())!.y - place)).toBeLessThan(2)
    expect(await entry(21).evaluate((link) => link === document.activeElement)).toBe(true)
  })
})
