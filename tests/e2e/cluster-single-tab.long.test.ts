/** One tab: from the front page to a list that survives a reload, with the keyboard and the mouse. */
import { afterAll, describe, expect, test } from 'vitest'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

describe('one tab', () => {
  test('a single tab creates a list, edits it, and reopens it as the same node after a reload', () =>
    environment.play(async (scenario) => {
      const tab = await scenario.open('A', 'A1')
      await tab.createList('Island weekend')
      await tab.page.getByRole('heading', { name: 'Island weekend' }).waitFor()
      expect(new URL(tab.link).hash).toMatch(/^#[\w-]{22}$/)
      await tab.page.getByText('Only you have this list.').waitFor()

      for (const text of ['Tent', 'Stove', 'Cofee', 'Sunscreen']) await tab.add(text)
      expect(await scenario.agree()).toEqual(['Tent', 'Stove', 'Cofee', 'Sunscreen'])
      await tab.edit('Cofee', 'Coffee')
      await tab.check('Stove')
      await tab.choose('Coffee', 'Move to top')
      await tab.press('Tent', 'Alt+ArrowDown')
      await tab.rename('Island week')
      await scenario.until('all edits are agreed', async () => (await tab.status())!.pending === 0)
      expect(await scenario.agree()).toEqual(['Coffee', 'Stove', 'Tent', 'Sunscreen'])
      expect((await tab.shown()).map(({ done }) => done)).toEqual([false, true, false, false])

      await tab.choose('Sunscreen', 'Delete')
      await tab.page.getByText('Deleted “Sunscreen”').first().waitFor()
      expect(await scenario.agree()).toEqual(['Coffee', 'Stove', 'Tent'])
      await tab.page.getByRole('button', { name: 'Undo' }).click()
      await scenario.until('Sunscreen is back', async () => (await tab.items()).length === 4)
      expect(await scenario.agree()).toEqual(['Coffee', 'Stove', 'Tent', 'Sunscreen'])

      const before = (await tab.status())!
      await tab.page.addInitScript(() => {
        const looked = Object.assign(window, { hasSeenFront: false })
        const look = () => (looked.hasSeenFront ||= document.querySelector('[aria-label="Name a new list"]') !== null)
        new MutationObserver(look).observe(document, { childList: true, subtree: true })
      })
      const hasSeenFront = () => tab.page.evaluate(() => (window as unknown as { hasSeenFront: boolean }).hasSeenFront)
      await tab.reload()
      await tab.page.getByRole('heading', { name: 'Island week' }).waitFor()
      await scenario.until('the tab is leader again', async () => (await tab.status())?.role === 'leader')
      const after = (await tab.status())!
      expect(after.id).toBe(before.id)
      expect(after.commitIndex).toBeGreaterThanOrEqual(before.commitIndex)
      expect(await scenario.agree()).toEqual(['Coffee', 'Stove', 'Tent', 'Sunscreen'])
      expect(await tab.page.title()).toBe('Island week · Flotilla')
      expect(await hasSeenFront()).toBe(false)

      await tab.page.getByRole('link', { name: 'All lists' }).click()
      await scenario.until('the front page is seen', hasSeenFront)
      await tab.page.getByRole('link', { name: /Island week/ }).click()
      await tab.page.getByRole('heading', { name: 'Island week' }).waitFor()
      await scenario.until('the tab has its old node id', async () => (await tab.status())?.id === before.id)
    }))
})
