/**
 * Common list interactions in the gallery: bulk actions on done items, the add field, web links, printing and dragging.
 */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { ListScreen, Screen } from '../../client/view.ts'
import { galleryPages, stopTime } from './gallery-pages.ts'
import { frame } from './long-gallery.ts'

const openPage = galleryPages()
const texts = (page: Page) => page.locator('[data-item] .text').allInnerTexts()

describe('common list interactions', { timeout: 60_000 }, () => {
  test('all done items, including hidden ones, can be deleted from below the list and unticked from the menu', async () => {
    const page = await openPage('state=list')
    await page.getByRole('button', { name: 'Hide 4 done' }).click()
    await page.getByRole('button', { name: 'Delete 4 done' }).click()
    await expect.poll(() => texts(page)).toHaveLength(8)
    await page.keyboard.press('Control+z')
    await page.getByRole('button', { name: 'List menu' }).click()
    await page.getByRole('menuitem', { name: 'Untick 4 done' }).click()
    await expect.poll(() => texts(page)).toHaveLength(12)
    await expect.poll(() => page.getByRole('checkbox', { checked: true }).count()).toBe(0)
    await expect.poll(() => page.getByRole('button', { name: /done$/ }).count()).toBe(0)
  })

  test('on a first visit the front page introduces itself, and the focused name field does not move', async () => {
    const page = await openPage('state=list')
    const field = page.getByRole('textbox', { name: 'Name a new list' })
    await page.evaluate(() => window.fake.show({ ...window.screens['first']!(), lists: null } as Screen))
    const before = await field.boundingBox()
    await page.evaluate(() => window.fake.show(window.screens['first']!()))
    await page.getByRole('heading', { name: 'A list you share by link' }).waitFor()
    expect(await field.boundingBox()).toEqual(before)
    await page.keyboard.type('Picnic')
    expect(await field.inputValue()).toBe('Picnic')
  })

  test('a new list shows the same text before and after its first leader is elected', async () => {
    const page = await openPage('state=empty')
    const text = () => page.getByRole('main').innerText()
    const settled = await text()
    await page.evaluate(() => {
      const screen = window.screens['empty']!() as ListScreen
      window.fake.show({
        ...screen,
        view: { ...screen.view, clusterView: { ...screen.view.clusterView, health: 'electing' } },
      })
      return new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
    })
    expect(settled).toContain('Only you have this list.')
    expect(await text()).toBe(settled)
  })

  test('the focused row is not highlighted in print', async () => {
    const page = await openPage('state=list')
    await page.getByRole('checkbox').first().focus()
    await page.keyboard.press('ArrowDown')
    const shadows = () =>
      page
        .locator('[data-item]')
        .evaluateAll((rows) => new Set(rows.map((row) => getComputedStyle(row).boxShadow)).size)
    await expect.poll(shadows).toBe(2)
    await page.emulateMedia({ media: 'print' })
    await expect.poll(shadows).toBe(1)
  })

  test('a printed list names the holder of each taken item', async () => {
    const page = await openPage('state=taken')
    await page.emulateMedia({ media: 'print' })
    const names = await page
      .locator('.held')
      .evaluateAll((flags) => flags.map((flag) => getComputedStyle(flag, '::after').content))
    expect(names.map((name) => /\w+/.exec(name)?.[0])).toEqual(['Ben', 'Ana', 'Chi', 'Ana', 'Somebody'])
  })

  test('the add field warns about a duplicate item, but still adds it', async () => {
    const page = await openPage('state=list')
    const box = page.getByRole('combobox', { name: 'Add an item', exact: true })
    const warning = page.getByText('already on the list', { exact: true })
    await box.fill('playing')
    await frame(page)
    expect(await warning.count()).toBe(0)
    await box.fill(' playing  cards ')
    await warning.waitFor()
    await box.press('Enter')
    await expect.poll(() => texts(page)).toHaveLength(13)
    await expect.poll(() => warning.count()).toBe(0)
  })

  test('typing the text of a hidden done item offers to untick that item instead', async () => {
    const page = await openPage('state=list')
    await page.clock.install()
    await page.getByRole('button', { name: 'Hide 4 done' }).click()
    const box = page.getByRole('combobox', { name: 'Add an item', exact: true })
    await box.fill('sunscreen')
    await page.getByText('already done', { exact: true }).waitFor()
    await page.getByRole('button', { name: 'Untick: Sunscreen' }).click()
    await expect.poll(() => texts(page)).toContain('Sunscreen')
    expect(await texts(page)).toHaveLength(9)
    await expect.poll(() => box.inputValue()).toBe('')
    await page.getByRole('button', { name: 'Show', exact: true }).last().click()
    // Longer than the delay after which a ticked item moves.
    await page.clock.runFor(2_000)
    expect(
      await page.getByRole('checkbox', { name: 'Sunscreen' }).evaluate((row) => row === document.activeElement),
    ).toBe(true)
  })

  test('a web link in an item opens in a new tab by click or menu, and clicking the text beside it edits the item', async () => {
    const page = await openPage('state=list')
    await page.context().route('https://isle.example/**', (route) => route.fulfill({ body: 'Packing' }))
    const box = page.getByRole('combobox', { name: 'Add an item', exact: true })
    await box.fill('Filter, see https://isle.example/pack.')
    await box.press('Enter')
    const link = page.getByRole('link', { name: 'https://isle.example/pack', exact: true })
    const open = async (press: () => Promise<void>) => {
      const [opened] = await Promise.all([page.context().waitForEvent('page'), press()])
      await opened.waitForURL('https://isle.example/pack')
      expect(await opened.evaluate(() => window.opener)).toBeNull()
      await opened.close()
    }
    await open(() => link.click())
    await frame(page)
    expect(await page.getByRole('textbox', { name: /^Edit/ }).count()).toBe(0)
    await page.getByRole('checkbox', { name: 'Filter, see https://isle.example/pack.' }).press('m')
    await open(() => page.getByRole('menuitem', { name: 'Open link' }).click())
    await page.getByText('Filter, see').click({ position: { x: 5, y: 5 } })
    await expect
      .poll(() => page.getByRole('textbox', { name: /^Edit Filter/ }).inputValue())
      .toBe('Filter, see https://isle.example/pack.')
  })

  test.each([
    ['the end', false],
    ['done items at the end', true],
  ])('in a long list the add field stays visible, and the added item is scrolled into view (%s)', async (_, atEnd) => {
    const page = await openPage('many=60')
    if (atEnd) {
      await page.getByRole('button', { name: 'List menu' }).click()
      await page.getByRole('menuitem', { name: 'Settings' }).click()
      await page.getByRole('menuitemcheckbox', { name: 'Done items at the end' }).click()
      await page.evaluate(() =>
        window.fake.remote((items) => items.map((item, at) => ({ ...item, done: at % 2 === 1 }))),
      )
    }
    const box = page.getByRole('combobox', { name: 'Add an item', exact: true })
    await page.keyboard.press('n')
    await page.keyboard.type('Rope')
    expect(await page.evaluate(() => window.scrollY)).toBe(0)
    await page.keyboard.press('Enter')
    const isSeen = async () => {
      const [row, field] = [await page.getByText('Rope', { exact: true }).boundingBox(), await box.boundingBox()]
      return row !== null && row.y + row.height <= field!.y && field!.y + field!.height <= 900
    }
    await expect.poll(isSeen).toBe(true)
  })

  test('"Done items at the end" moves done items shortly after the last tick, persists, and leaves the shared order unchanged', async () => {
    const page = await openPage('state=list')
    const order = () =>
      page.evaluate(() =>
        [...document.querySelectorAll<HTMLElement>('[data-item]')].map((row) => row.dataset['item']!.slice(3)),
      )
    const choose = async () => {
      await page.getByRole('button', { name: 'List menu' }).click()
      await page.getByRole('menuitem', { name: 'Settings' }).click()
      await page.getByRole('menuitemcheckbox', { name: 'Done items at the end' }).click()
    }
    await choose()
    await expect.poll(order).toEqual(['1', '2', '3', '6', '8', '9', '10', '12', '4', '5', '7', '11'])
    await stopTime(page)
    await page.getByRole('checkbox', { name: 'Head torches, one each' }).press('Space')
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Space')
    await page.clock.runFor(900)
    expect((await order()).slice(0, 4)).toEqual(['1', '2', '3', '6'])
    await page.clock.resume()
    await expect.poll(order).toEqual(['1', '2', '8', '9', '10', '12', '3', '4', '5', '6', '7', '11'])
    // The focus stays at the same position in the list.
    await expect.poll(() => page.evaluate(() => document.activeElement?.ariaLabel)).toBe('Coffee, the good one')
    await page.keyboard.press('Alt+ArrowDown')
    await page.getByRole('checkbox', { name: 'Ferry tickets, Friday 17:40' }).press('Alt+Home')
    await expect.poll(order).toEqual(['1', '2', '9', '8', '10', '12', '5', '3', '4', '6', '7', '11'])
    const moves = await page.evaluate(() => window.fake.actions.filter((action) => action.do === 'move'))
    expect(moves).toEqual([
      { do: 'move', id: 's1.8', after: 's1.9' },
      { do: 'move', id: 's1.5', after: null },
    ])
    await page.reload()
    await expect.poll(order).toEqual(['1', '2', '3', '6', '8', '9', '10', '12', '4', '5', '7', '11'])
    await choose()
    await expect.poll(order).toEqual(Array.from({ length: 12 }, (_, k) => String(k + 1)))
  })

  test('dragging a row opens a gap at the drop position, and no row moves on the drop', async () => {
    const page = await openPage('state=list')
    const tops = () =>
      page.evaluate(() =>
        [...document.querySelectorAll('[data-item]:not(.dragged)')].map((row) => row.getBoundingClientRect().top),
      )
    const grip = page.getByRole('button', { name: 'Move Water filter' })
    await page.getByRole('checkbox', { name: 'Water filter' }).hover()
    const from = (await grip.boundingBox())!
    const goal = (await page.getByRole('checkbox', { name: 'Camping stove' }).boundingBox())!
    const before = await tops()
    await page.mouse.move(from.x + 5, from.y + 20)
    await page.mouse.down()
    await page.mouse.move(from.x + 5, goal.y + 5, { steps: 8 })
    const gap = await page.locator('.berth').boundingBox()
    const made = await tops()
    expect(gap!.y).toBe(before[1])
    expect(made).toEqual(before.filter((_, at) => at !== 1))
    await page.mouse.up()
    await expect.poll(() => texts(page)).toEqual(expect.arrayContaining(['Water filter']))
    await expect.poll(async () => (await texts(page))[1]).toBe('Water filter')
    expect(await tops()).toEqual(before)
  })
})
