/** Taking items by pointer, by key, from the menu and from a phone's editing toolbar, and losing a race for an item. */
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { animate, galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const actions = (page: Page) =>
  page.evaluate(() => window.fake.actions.filter((action) => action.do === 'take' || action.do === 'unassign'))
const take = (id: string, from: string | null = null) => ({ do: 'take', id, from })

/** The item's accessible description (aria-describedby). */
const described = (page: Page, name: string) =>
  page.getByRole('checkbox', { name }).evaluate((box) => {
    const ids = box.getAttribute('aria-describedby')?.split(' ') ?? []
    return ids.map((id) => document.querySelector(`#${CSS.escape(id)}`)?.textContent ?? '')
  })

describe('UI 5 taking items', { timeout: 60_000 }, () => {
  test("the take button takes an item and the user's flag gives it back, without moving any text", async () => {
    const page = await openPage('state=list')
    await animate(page)
    const places = () =>
      page
        .locator('[data-item] .text')
        .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())))
    const before = await places()
    await page.getByRole('checkbox', { name: 'Water filter' }).hover()
    await button(page, 'I’m on it: Water filter').click()
    await button(page, 'Unassign: Water filter (Ana)').waitFor()
    await expect.poll(() => described(page, 'Water filter')).toContain('You’re on it')
    expect(await places()).toEqual(before)
    await button(page, 'Unassign: Water filter (Ana)').click()
    await expect.poll(() => described(page, 'Water filter')).not.toContain('You’re on it')
    await expect.poll(() => actions(page)).toEqual([take('s1.6'), { do: 'unassign', id: 's1.6', from: 'Ana.1' }])
  })

  test("T takes or gives back an item, and asks before taking over another user's", async () => {
    const page = await openPage('state=taken')
    await page.getByRole('checkbox', { name: 'Playing cards' }).press('t')
    await page.getByRole('checkbox', { name: 'Camping stove' }).press('t')
    await page.getByRole('checkbox', { name: 'Sleeping bags' }).press('t')
    await page.getByRole('checkbox', { name: 'Tent, the big one' }).press('t')
    const asked = [take('s1.10'), { do: 'unassign', id: 's1.2', from: 'Ana.1' }]
    await page.getByText('Ben is on “Tent, the big one”').first().waitFor()
    expect(await actions(page)).toEqual(asked)
    await button(page, 'Take over').click()
    await expect.poll(() => actions(page)).toEqual([...asked, take('s1.1', 'Ben.1')])
  })

  test('a user who loses a race for an item sees and hears who was first, until pressing OK', async () => {
    const page = await openPage('state=list')
    await page.evaluate(() => window.fake.show(window.screens['was-first']!()))
    const line = page.locator('[data-item="s1.6"]').getByText('Dov was first and is on “Water filter”')
    await line.waitFor()
    await page.getByRole('status').getByText('Dov was first and is on “Water filter”').waitFor({ state: 'attached' })
    await page.locator('[data-item="s1.6"]').getByRole('button', { name: 'OK', exact: true }).click()
    await line.waitFor({ state: 'detached' })
  })

  test("clicking another user's flag opens a menu that names the holder and offers to take over", async () => {
    const page = await openPage('state=taken')
    await page.locator('[data-item="s1.1"] [data-held]').click()
    await page
      .getByRole('menu')
      .getByText(/Ben. is on it$/)
      .waitFor()
    await page.getByRole('menuitem', { name: 'Take over' }).click()
    await expect.poll(() => actions(page)).toEqual([take('s1.1', 'Ben.1')])
  })

  test('on a phone, the editing toolbar can take an item', async () => {
    const page = await openPage('state=list', true)
    await page.locator('[data-item="s1.8"] .text').click()
    await page.getByRole('toolbar').getByRole('button', { name: 'I’m on it: Coffee, the good one' }).click()
    await page.getByRole('toolbar').getByRole('button', { name: 'Unassign: Coffee, the good one' }).waitFor()
    await expect.poll(() => actions(page)).toEqual([take('s1.8')])
  })

  test.each(['en-US', 'ar-EG'])(
    "on a phone, the holder's name appears and moves no text, with locale %s",
    async (locale) => {
      const page = await openPage('state=list', true, locale)
      const places = () =>
        page
          .locator('[data-item] .text')
          .evaluateAll((all) => all.map((one) => JSON.stringify(one.getBoundingClientRect())))
      const before = await places()
      const names = ['Ben', 'Maximiliane von Hohenberg', 'عبد الرحمن بن محمد', 'ليلى', 'Grandma', 'たかはし', 'Sophie']
      await page.evaluate((all) => {
        const flag = { hue: 'plum', pattern: 'disc' } as const
        window.fake.remote((items) =>
          items.map((item, at) => {
            const by = { id: `${at}`, name: all[at % all.length]!, flag }
            return { ...item, holder: { by, take: `t.${at}`, me: at === 3, asked: false, wasFirst: false } }
          }),
        )
      }, names)
      for (const [at, name] of names.entries()) {
        const row = page.locator('[data-item]').nth(at)
        const label = row.getByText(name, { exact: true }).filter({ visible: true })
        await expect.poll(() => label.count()).toBe(1)
        const [inner, outer] = [(await label.boundingBox())!, (await row.boundingBox())!]
        expect(inner.x).toBeGreaterThanOrEqual(outer.x)
        expect(inner.x + inner.width).toBeLessThanOrEqual(outer.x + outer.width)
        expect(inner.y + inner.height).toBeLessThanOrEqual(outer.y + outer.height)
      }
      expect(await places()).toEqual(before)
    },
  )

  test('no control offers to take an item while the list is at a level without takes', async () => {
    const page = await openPage('state=list')
    await page.evaluate(() => {
      const screen = window.screens['list']!()
      if (screen.at === 'list') {
        window.fake.show({ ...screen, view: { ...screen.view, can: { ...screen.view.can, take: false } } })
      }
    })
    await expect.poll(() => page.getByRole('button', { name: /^I’m on it/ }).count()).toBe(0)
    await page.getByRole('checkbox', { name: 'Water filter' }).press('t')
    await page.getByRole('checkbox', { name: 'Water filter' }).press('m')
    await page.getByRole('menuitem', { name: 'Delete' }).waitFor()
    expect(await page.getByRole('menuitem', { name: 'I’m on it' }).count()).toBe(0)
    expect(await actions(page)).toEqual([])
  })
})
