/** The list page in the gallery: keyboard, mouse and touch input, remote edits, and accessible names. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { Item, ItemStatus } from '../../client/view.ts'
import { animate, galleryPages } from './gallery-pages.ts'

const TEST_MS = 60_000

const openPage = galleryPages()
let page: Page

async function open(query: string, phone = false): Promise<void> {
  page = await openPage(query, phone)
}

const texts = () => page.locator('[data-item] .text').allInnerTexts()
const checkbox = (name: string) => page.getByRole('checkbox', { name, exact: true })
const actions = () => page.evaluate(() => window.fake.actions.map((action) => action.do))
/** Sets the status of the long item (s1.9), and waits until its row shows it. */
const setItemStatus = async (status: ItemStatus) => {
  await page.evaluate(
    (now) => window.fake.remote((items) => items.map((item) => (item.id === 's1.9' ? { ...item, status: now } : item))),
    status,
  )
  await page.locator(`[data-item="s1.9"][data-status=${status.is}]`).waitFor()
}
/** Inserts an item at the top, as a remote edit. */
const insertRemotelyAtTop = () =>
  page.evaluate(() => {
    const item: Item = { id: 'r.1', text: 'Rope', revision: 1, done: false, status: { is: 'agreed' } }
    window.fake.remote((items) => [item, ...items])
  })
const frames = () =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))))

describe('the cluster panel', { timeout: TEST_MS }, () => {
  test('the cluster table fits a phone even with long names', async () => {
    await open('state=cluster-long-names', true)
    await page.getByRole('complementary', { name: 'Cluster' }).waitFor()
    expect(await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth])).toEqual([390, 390])
  })
})

describe('UI 7 keyboard', { timeout: TEST_MS }, () => {
  test('Enter starts editing an item, further Enters save and add rows below, and Escape focuses the last item', async () => {
    await open('state=list')
    await checkbox('Tent, the big one').focus()
    await page.keyboard.press('Enter')
    await page.keyboard.type(' and pegs')
    await page.keyboard.press('Enter')
    await page.keyboard.type('Rope\nKite\n')
    await page.keyboard.press('Escape')
    await expect.poll(texts).toEqual(expect.arrayContaining(['Kite']))
    expect((await texts()).slice(0, 4)).toEqual([
      'Tent, the big one and pegs',
      'Rope',
      'Kite',
      'Camping stove and two gas cartridges',
    ])
    await expect.poll(() => checkbox('Kite').evaluate((box) => box === document.activeElement)).toBe(true)
  })

  test('the list has one tab stop; arrows move the focus, Alt+arrows move the item, and Ctrl+Z undoes Delete', async () => {
    await open('state=list')
    expect(await page.locator('[data-item] [tabindex="0"]').count()).toBe(1)
    await checkbox('Tent, the big one').focus()
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Alt+ArrowUp')
    await expect.poll(async () => (await texts())[0]).toBe('Camping stove and two gas cartridges')
    await expect
      .poll(() => checkbox('Camping stove and two gas cartridges').evaluate((box) => box === document.activeElement))
      .toBe(true)
    await page.keyboard.press('Delete')
    await page.getByRole('button', { name: 'Undo' }).waitFor()
    expect((await texts())[0]).toBe('Tent, the big one')
    await page.keyboard.press('Control+z')
    await expect.poll(async () => (await texts())[0]).toBe('Camping stove and two gas cartridges')
  })

  test('quickly typed items stay in order, and pasted lines become items', async () => {
    await open('state=empty')
    await page.getByRole('combobox', { name: 'Add an item' }).focus()
    await page.keyboard.type('One\nTwo\nThree\n', { delay: 0 })
    await expect.poll(texts).toEqual(['One', 'Two', 'Three'])
    await page.getByRole('combobox', { name: 'Add an item' }).evaluate((field) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', 'Four\n\n  Five ')
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    })
    await expect.poll(texts).toEqual(['One', 'Two', 'Three', 'Four', 'Five'])
  })

  test('S, ? and C open the Share sheet, the keyboard help and the cluster panel, and closing restores the focus', async () => {
    await open('state=list')
    await checkbox('Water filter').focus()
    await page.keyboard.press('s')
    await page
      .getByRole('dialog', { name: 'Share "Island weekend"' })
      .getByRole('link', { name: 'Open another tab' })
      .waitFor()
    await page.keyboard.press('Escape')
    await page.keyboard.press('?')
    await page.getByRole('dialog', { name: 'Keyboard' }).waitFor()
    await page.keyboard.press('Escape')
    await page.keyboard.press('c')
    await page
      .getByRole('complementary', { name: 'Cluster' })
      .getByRole('row', { name: /Ben Leader 7 55 53/ })
      .waitFor()
    await page.keyboard.press('c')
    await page.getByRole('complementary', { name: 'Cluster' }).waitFor({ state: 'detached' })
    await expect.poll(() => checkbox('Water filter').evaluate((box) => box === document.activeElement)).toBe(true)
  })
})

describe('UI 7 mouse and touch', { timeout: TEST_MS }, () => {
  test("a checkbox's default state follows its item, so that Firefox restores no tick to another row", async () => {
    await open('state=list')
    const state = () => checkbox('Water filter').evaluate((box: HTMLInputElement) => [box.checked, box.defaultChecked])
    await checkbox('Water filter').press('Space')
    await expect.poll(state).toEqual([true, true])
    await checkbox('Water filter').press('Space')
    await expect.poll(state).toEqual([false, false])
  })

  test('the native checkbox ticks an item, and a click in its text starts editing at that position', async () => {
    await open('state=list')
    await checkbox('Water filter').check()
    await expect.poll(() => checkbox('Water filter').isChecked()).toBe(true)
    await page.getByText('Playing cards').click({ position: { x: 2, y: 10 } })
    const field = page.getByRole('textbox', { name: 'Edit Playing cards' })
    await expect.poll(() => field.evaluate((area) => (area as HTMLTextAreaElement).selectionStart)).toBe(0)
  })

  test('dragging a row by its grip moves it, unless Escape cancels the drag', async () => {
    await open('state=list')
    for (const ending of ['Escape', 'drop'] as const) {
      await checkbox('Water filter').hover()
      const grip = page.getByRole('button', { name: 'Move Water filter' })
      const box = (await grip.boundingBox())!
      await page.mouse.move(box.x + 5, box.y + 20)
      await page.mouse.down()
      await page.mouse.move(box.x + 5, box.y - 100, { steps: 4 })
      await page.mouse.move(box.x + 5, box.y - 185, { steps: 4 })
      if (ending === 'Escape') await page.keyboard.press('Escape')
      await page.mouse.up()
      await frames()
      expect((await texts())[0]).toBe(ending === 'drop' ? 'Water filter' : 'Tent, the big one')
    }
    await expect.poll(actions).toEqual(['move'])
  })

  test('on a phone, the editing toolbar moves the item and the field keeps the focus', async () => {
    await open('state=list', true)
    await page.getByText('Water filter').tap()
    await page.getByRole('toolbar', { name: 'Water filter' }).getByRole('button', { name: 'Move up' }).tap()
    await expect.poll(async () => (await actions()).includes('move')).toBe(true)
    await frames()
    expect(
      await page
        .getByRole('textbox', { name: 'Edit Water filter' })
        .evaluate((area) => area === document.activeElement),
    ).toBe(true)
    await page.getByRole('button', { name: 'OK' }).tap()
    await expect.poll(() => page.getByRole('toolbar').count()).toBe(0)
  })

  test('on a phone, an added item is scrolled into view above the notice', async () => {
    await open('state=twin', true)
    const field = page.getByRole('combobox', { name: 'Add an item' })
    for (let k = 0; k < 12; k++) {
      await field.fill(`Rope ${k}`)
      await field.press('Enter')
      await checkbox(`Rope ${k}`).waitFor({ state: 'attached' })
    }
    const edgeOf = (selector: string, side: 'top' | 'bottom') =>
      page.evaluate(
        ([selector, side]) => [...document.querySelectorAll(selector!)].at(-1)!.getBoundingClientRect()[side as 'top'],
        [selector, side],
      )
    await expect
      .poll(async () => (await edgeOf('[data-item]', 'bottom')) <= (await edgeOf('.notice', 'top')))
      .toBe(true)
  })
})

describe('UI 10 stability guarantees', { timeout: TEST_MS }, () => {
  test('1: a remote insert does not move the row under the pointer', async () => {
    await open('state=list')
    await animate(page)
    const under = () =>
      page.evaluate(() => document.elementFromPoint(500, 400)?.closest<HTMLElement>('[data-item]')?.dataset['item'])
    await page.mouse.move(500, 400)
    const id = await under()
    await page.mouse.move(501, 400)
    await insertRemotelyAtTop()
    await frames()
    expect(await under()).toBe(id)
  })

  test.each([
    { scrolled: 0, meant: 'the row that was under the pointer' },
    { scrolled: 80, meant: 'the row now under the pointer if the user has scrolled' },
  ])('1: a click that began before the rows moved edits $meant', async ({ scrolled }) => {
    await open('state=list')
    await animate(page)
    const { under, edited } = await page.evaluate(async (scrolled) => {
      const framesOf = (): Promise<unknown> =>
        new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
      const itemOf = (id: string): Item => ({ id, text: id, revision: 1, done: false, status: { is: 'agreed' } })
      window.fake.remote((items) => [...items, ...Array.from({ length: 40 }, (_, i) => itemOf(`more.${i}`))])
      await framesOf()
      const idAt = (): string =>
        document.elementFromPoint(500, 400)!.closest<HTMLElement>('[data-item]')!.dataset['item']!
      let under = idAt()
      const press = new MouseEvent('click', { clientX: 500, clientY: 400, detail: 1, bubbles: true })
      window.fake.remote((items) => [itemOf('rope'), ...items])
      await framesOf()
      await Promise.all(document.getAnimations().map(({ finished }) => finished))
      if (idAt() === under) throw new Error('nothing moved')
      window.scrollBy({ top: scrolled, behavior: 'instant' })
      if (scrolled > 0) under = idAt()
      document.elementFromPoint(500, 400)!.dispatchEvent(press)
      await framesOf()
      return { under, edited: document.querySelector<HTMLElement>('.row.editing')?.dataset['item'] }
    }, scrolled)
    expect(edited).toBe(under)
  })

  test('2: an item that another user deletes during editing keeps its field and text, and can be added again', async () => {
    await open('state=list')
    await checkbox('Playing cards').focus()
    await page.keyboard.press('Enter')
    await page.keyboard.type(' and dice')
    await page.evaluate(() => window.fake.remote((items) => items.filter((item) => item.text !== 'Playing cards')))
    await frames()
    const field = page.getByRole('textbox', { name: 'Edit Playing cards' })
    await expect.poll(() => field.inputValue()).toBe('Playing cards and dice')
    expect(await field.evaluate((area) => area === document.activeElement)).toBe(true)
    await page.keyboard.press('Escape')
    await page.getByRole('button', { name: 'Add again' }).click()
    await expect.poll(texts).toEqual(expect.arrayContaining(['Playing cards and dice']))
  })

  test('2: remote reordering leaves the focus and the caret in place', async () => {
    await open('state=list')
    await checkbox('Tent, the big one').focus()
    await page.keyboard.press('Enter')
    await page.keyboard.press('ArrowLeft')
    await page.evaluate(() => window.fake.remote((items) => items.toReversed()))
    await frames()
    const caret = () => page.evaluate(() => (document.activeElement as HTMLTextAreaElement).selectionStart)
    expect(await caret()).toBe('Tent, the big one'.length - 1)
  })

  test('4: a row going from pending to agreed, or being hovered, causes no layout shift', async () => {
    await open('state=list&agree=never')
    await animate(page)
    await page.evaluate(() => {
      const seen = { shift: 0 }
      Object.assign(window, { seen })
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries()) seen.shift += (entry as PerformanceEntry & { value: number }).value
      }).observe({ type: 'layout-shift' })
    })
    const rain = page.locator('[data-item]', { hasText: 'Rain jackets' })
    await page.evaluate(() => window.fake.action({ do: 'check', id: 's1.9', done: true }))
    await rain.getByRole('img', { name: 'Not yet agreed, stored in 1 of 5 tabs' }).waitFor()
    await rain.getByText('not yet agreed', { exact: true }).waitFor()
    await setItemStatus({ is: 'agreed' })
    await rain.hover()
    await frames()
    expect(await page.evaluate(() => (window as unknown as { seen: { shift: number } }).seen.shift)).toBe(0)
    // A status that needs the user's decision gets a line of its own.
    await setItemStatus({ is: 'refused', why: 'too-long', by: null })
    await rain.getByText('Too long: 2,000 characters at most').waitFor()
  })
})

describe('UI 6 edits with an unknown outcome', { timeout: TEST_MS }, () => {
  test('C16: an edit with an unknown outcome stays visible, and the user can resend or dismiss it', async () => {
    await open('state=unknown')
    const row = page.locator('[data-item][data-status=refused]')
    await row.getByText('May not be agreed').waitFor()
    await page.getByText('2 changes of yours may not be agreed').first().waitFor()
    await page.locator('.toast').getByRole('button', { name: 'Send again' }).click()
    await row.getByRole('button', { name: 'Send again' }).waitFor()
    await row.getByRole('button', { name: 'OK', exact: true }).click()
    await row.waitFor({ state: 'detached' })
    await expect.poll(actions).toEqual(['send-again', 'dismiss-toast', 'dismiss'])
  })
})

describe('UI 12 accessible names', { timeout: TEST_MS }, () => {
  test("the cluster button's name gives the tab count, and its description the role, term and leader", async () => {
    await open('state=list')
    const cluster = page.getByRole('button', { name: 'Cluster: 5 tabs, all connected' })
    expect(await cluster.getAttribute('aria-describedby')).toBe('helm')
    expect(await page.locator('#helm').textContent()).toBe('This tab is a follower in term 7. Ben leads.')
  })

  test("a row's menu button is named after its item, and the menu has all item actions", async () => {
    await open('state=list')
    await page.getByRole('list', { name: 'Items' }).waitFor()
    await checkbox('Water filter').hover()
    await page.getByRole('button', { name: 'Actions for Water filter' }).click()
    for (const name of ['Edit', 'Done', 'Move up', 'Move down', 'Move to top', 'Move to end', 'Delete']) {
      await expect.poll(() => page.getByRole('menuitem', { name, exact: true }).count()).toBe(1)
    }
    await page.getByRole('menuitem', { name: 'Move to top', exact: true }).click()
    await expect.poll(async () => (await texts())[0]).toBe('Water filter')
  })

  test('a list is named on the front page and renamed on its own page, which updates the title', async () => {
    await open('state=first')
    await page.getByRole('textbox', { name: 'Name a new list' }).fill('Game night')
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: 'Game night', exact: true }).click()
    await page.getByRole('textbox', { name: 'Name of the list' }).fill('Chess night')
    await page.keyboard.press('Enter')
    await page.getByRole('heading', { name: 'Chess night' }).waitFor()
    await expect.poll(() => page.title()).toBe('Chess night · Flotilla')
  })
})
