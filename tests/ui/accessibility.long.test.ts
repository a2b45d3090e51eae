/** Checks every state, sheet and menu of the page with axe, against the automatable rules of WCAG 2.2 AA. */
import { createRequire } from 'node:module'
import type { Locator, Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'
import { frame } from './long-gallery.ts'

interface Axe {
  run(
    context: Document,
    options: object,
  ): Promise<{
    readonly violations: readonly { readonly id: string; readonly nodes: readonly { readonly html: string }[] }[]
  }>
}

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js')
const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa']
/** The menu entries that lead from the list menu to each sheet. */
const SHEETS = [
  ['Import…'],
  ['More', 'Deleted items…'],
  ['More', 'Save a copy'],
  ['More', 'Forget this list…'],
  ['Settings', 'You are'],
  ['Settings', 'Keyboard'],
]
const openPage = galleryPages()

/** Each violated rule, with the first offending element. */
async function violations(page: Page): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.addScriptTag({ path: AXE })
  return page.evaluate(async (tags) => {
    const { axe } = window as unknown as { axe: Axe }
    // Wait for animations, because contrast cannot be measured during a colour transition.
    await Promise.all(document.getAnimations().map((animation) => animation.finished.catch(() => {})))
    const found = await axe.run(document, { runOnly: { type: 'tag', values: tags }, resultTypes: ['violations'] })
    return found.violations.map(({ id, nodes }) => `${id}: ${nodes[0]!.html.slice(0, 200)}`)
  }, TAGS)
}

describe.each([
  ['light theme on a desktop', 'light', false],
  ['dark theme on a phone', 'dark', true],
] as const)('%s', (_, colorScheme, phone) => {
  test('every gallery state has no axe violations', { timeout: 300_000 }, async () => {
    const page = await openPage('state=list', phone)
    await page.emulateMedia({ colorScheme })
    const names = await page.evaluate(() => Object.keys(window.screens))
    expect(names.length).toBeGreaterThan(40)
    const found: Record<string, readonly string[]> = {}
    for (const name of names) {
      await page.evaluate((state) => window.fake.show(window.screens[state]!()), name)
      await frame(page)
      const here = await violations(page)
      if (here.length > 0) found[name] = here
    }
    expect(found).toEqual({})
  })

  test('the list menu, its submenus and their sheets have no axe violations', { timeout: 120_000 }, async () => {
    const page = await openPage('state=list', phone)
    await page.emulateMedia({ colorScheme })
    const found: Record<string, readonly string[]> = {}
    const checkOnce = async (name: string): Promise<void> => {
      found[name] ??= await violations(page)
    }
    for (const path of SHEETS) {
      await page.getByRole('button', { name: 'List menu' }).click()
      for (const [at, name] of path.entries()) {
        const entry = page.getByRole('menuitem', { name })
        await entry.waitFor()
        await checkOnce(path[at - 1] ?? 'List menu')
        await entry.click()
      }
      await page.getByRole('dialog').waitFor()
      await checkOnce(path.at(-1)!)
      await page.keyboard.press('Escape')
      await page.getByRole('dialog').waitFor({ state: 'detached' })
    }
    expect(Object.entries(found).filter(([, broken]) => broken.length > 0)).toEqual([])
  })

  test(
    'the sheets of the front page have no axe violations, and return the focus when closed',
    { timeout: 60_000 },
    async () => {
      const page = await openPage('state=front', phone)
      await page.emulateMedia({ colorScheme })
      const checkSheet = async (opener: Locator, entry: string | null, sheet: string): Promise<void> => {
        await opener.focus()
        await page.keyboard.press('Enter')
        if (entry !== null) await page.getByRole('menuitem', { name: entry }).press('Enter')
        await page.getByRole('dialog', { name: sheet, exact: true }).waitFor()
        expect(await violations(page)).toEqual([])
        await page.keyboard.press('Escape')
        await page.getByRole('dialog').waitFor({ state: 'detached' })
        await expect.poll(() => opener.evaluate((button) => button === document.activeElement)).toBe(true)
      }
      await checkSheet(page.getByRole('button', { name: 'Actions for Flat chores' }), 'Save a copy…', 'Save a copy')
      await checkSheet(page.getByRole('button', { name: 'Settings' }), 'Import…', 'Import')
      await checkSheet(
        page.getByRole('button', { name: 'Save a copy of everything' }),
        null,
        'Save a copy of everything',
      )
    },
  )

  test(
    'the Share sheet, the History sheet and an item being edited have no axe violations',
    { timeout: 60_000 },
    async () => {
      const page = await openPage('state=list', phone)
      await page.emulateMedia({ colorScheme })
      await page.getByRole('button', { name: 'Share' }).click()
      await page.getByRole('dialog').waitFor()
      expect(await violations(page)).toEqual([])
      await page.keyboard.press('Escape')
      await page.getByRole('checkbox').first().press('m')
      await page.getByRole('menuitem', { name: 'History…' }).click()
      await page.getByRole('dialog', { name: 'History' }).getByRole('listitem').first().waitFor()
      expect(await violations(page)).toEqual([])
      await page.keyboard.press('Escape')
      await page.locator('[data-item] .text').first().click()
      await page.locator('textarea:focus').waitFor()
      expect(await violations(page)).toEqual([])
    },
  )
})
