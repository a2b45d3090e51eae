/** A full session without a mouse: once by keyboard only, and once by the roles and names that a screen reader uses. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()

const shown = (page: Page) =>
  page
    .getByRole('list', { name: 'Items', exact: true })
    .getByRole('checkbox')
    .evaluateAll((boxes) =>
      (boxes as HTMLInputElement[]).map(
        (box) => `${box.checked ? '✓' : ''}${box.closest('[data-item]')!.querySelector('.text')!.textContent.trim()}`,
      ),
    )

test(
  'a keyboard-only user can add, tick, edit, reorder, delete, undo, search and share',
  { timeout: 60_000 },
  async () => {
    const page = await openPage('state=empty')
    const { keyboard } = page
    const press = async (...keys: readonly string[]) => {
      for (const key of keys) await keyboard.press(key)
    }
    for (const item of ['Milk', 'Bread', 'Rice', 'Tea']) {
      await keyboard.type(item)
      await press('Enter')
    }
    await expect.poll(() => shown(page)).toEqual(['Milk', 'Bread', 'Rice', 'Tea'])
    // Go up from the empty add field, tick the last item, and append a word to the one above it.
    await press('ArrowUp', 'Space', 'ArrowUp', 'Enter', 'End')
    await keyboard.type(', brown')
    await press('Escape')
    await expect.poll(() => shown(page)).toEqual(['Milk', 'Bread', 'Rice, brown', '✓Tea'])
    await press('Alt+Home')
    await expect.poll(() => shown(page)).toEqual(['Rice, brown', 'Milk', 'Bread', '✓Tea'])
    await press('ArrowDown', 'Delete')
    await expect.poll(() => shown(page)).toEqual(['Rice, brown', 'Bread', '✓Tea'])
    await press('Control+z')
    await expect.poll(() => shown(page)).toEqual(['Rice, brown', 'Milk', 'Bread', '✓Tea'])
    await press('/')
    await keyboard.type('brea')
    await expect.poll(() => shown(page)).toEqual(['Bread'])
    await press('Escape')
    await expect.poll(() => shown(page)).toHaveLength(4)
    for (const [key, name] of [
      ['s', /^Share/],
      ['?', 'Keyboard'],
    ] as const) {
      await press(key)
      await page.getByRole('dialog', { name }).waitFor()
      await press('Escape')
      await expect.poll(() => page.getByRole('dialog').count()).toBe(0)
    }
    await expect.poll(() => page.evaluate(() => document.activeElement?.tagName)).not.toBe('BODY')
  },
)

test('items can be added, ticked, moved and deleted using only ARIA roles and names', { timeout: 60_000 }, async () => {
  const page = await openPage('state=empty')
  const field = page.getByRole('combobox', { name: 'Add an item' })
  for (const item of ['Milk', 'Bread', 'Tea']) {
    await field.fill(item)
    await field.press('Enter')
  }
  const list = page.getByRole('list', { name: 'Items', exact: true })
  await expect.poll(() => list.getByRole('listitem').count()).toBe(3)
  await list.getByRole('checkbox', { name: 'Bread' }).check()
  await list.getByRole('button', { name: 'Actions for Tea' }).press('Enter')
  await page.getByRole('menuitem', { name: 'Move to top' }).press('Enter')
  await expect.poll(() => shown(page)).toEqual(['Tea', 'Milk', '✓Bread'])
  await list.getByRole('button', { name: 'Actions for Milk' }).press('Enter')
  await page.getByRole('menuitem', { name: 'Delete' }).press('Enter')
  await page.getByRole('status').filter({ hasText: 'Deleted' }).first().waitFor()
  await expect.poll(() => list.ariaSnapshot()).toMatch(/checkbox "Tea"[^]*checkbox "Bread" \[checked\]/)
  await page.getByRole('button', { name: 'List menu' }).press('Enter')
  await page.getByRole('menuitem', { name: 'Delete 1 done' }).press('Enter')
  await expect.poll(() => shown(page)).toEqual(['Tea'])
  await expect.poll(() => page.getByRole('heading', { level: 1 }).innerText()).toBe('Game night')
})
