/** Files and text that are dropped on a field or an open sheet. The drags are real, so default actions happen too. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { addBox, FIELDS } from './fields.ts'
import { galleryPages } from './gallery-pages.ts'

const openPage = galleryPages()
const folder = mkdtempSync(join(tmpdir(), 'flotilla-drop-'))
afterAll(() => rmSync(folder, { recursive: true }))

const focusedField = (page: Page) => page.locator('input:focus, textarea:focus')
const importSheet = (page: Page) => page.getByRole('dialog', { name: 'Import' })

/** A file has `text` as its name and as its only line. */
function drop(target: Locator, kind: 'file' | 'text', text: string): Promise<void> {
  const file = join(folder, `${text}.txt`)
  writeFileSync(file, text)
  const items = [{ mimeType: 'text/plain', data: text }]
  return dropContent(target, kind === 'file' ? { items: [], files: [file] } : { items })
}

async function dropContent(
  target: Locator,
  content: { items: { mimeType: string; data: string }[]; files?: string[] },
): Promise<void> {
  await target.hover()
  const { x, y, width, height } = (await target.boundingBox())!
  const drag = { x: x + width / 2, y: y + height / 2, data: { ...content, dragOperationsMask: 1 } }
  const session = await target.page().context().newCDPSession(target.page())
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
    await session.send('Input.dispatchDragEvent', { type, ...drag })
  }
}

const expectPreview = (page: Page, text: string) =>
  expect.poll(() => importSheet(page).getByRole('listitem').first().textContent()).toContain(text)

const choose = (entries: readonly string[]) => async (page: Page) => {
  await page.getByRole('button', { name: 'List menu' }).click()
  for (const name of entries) await page.getByRole('menuitem', { name }).click()
  await page.getByRole('dialog').waitFor()
}

test.each(
  Object.entries({
    ...FIELDS,
    "the sheet for the user's name": choose(['Settings', 'You are']),
    'the import sheet': choose(['Import…']),
  }),
)('a file that is dropped on a field of a list opens the import preview (%s)', async (_, focus) => {
  const page = await openPage('state=list')
  await focus(page)
  await drop(focusedField(page), 'file', 'Kite')
  await expectPreview(page, 'Kite')
  expect(await page.locator('dialog[open]').count()).toBe(1)
})

test.each([
  ['list', addBox],
  ['front', (page: Page) => page.getByRole('textbox')],
])('a second file that is dropped on the import preview of the %s page replaces the first', async (state, field) => {
  const page = await openPage(`state=${state}`)
  await drop(field(page), 'file', 'Kite')
  await expectPreview(page, 'Kite')
  await drop(importSheet(page), 'file', 'Sail')
  await expectPreview(page, 'Sail')
})

test('text that is dropped on the add box goes into that field', async () => {
  const page = await openPage('state=list')
  await drop(addBox(page), 'text', 'Kite')
  await expect.poll(() => addBox(page).inputValue()).toBe('Kite')
  expect(await importSheet(page).count()).toBe(0)
})

test("a linked picture that is dragged from a web page to the add box is left to that field's default action", async () => {
  const page = await openPage('state=list')
  const address = 'https://example.com/kite'
  const picture = join(folder, 'kite.png')
  writeFileSync(picture, Buffer.from('89504e470d0a1a0a', 'hex'))
  // A real drag has the picture's bytes, and DevTools can give only a path, which Chromium would open.
  const drops = await page.evaluateHandle(() => {
    const drops: { types: string[]; isTaken: boolean }[] = []
    addEventListener('drop', (event) => {
      drops.push({ types: event.dataTransfer!.types.toSorted(), isTaken: event.defaultPrevented })
      event.preventDefault()
    })
    return drops
  })
  const items = [
    { mimeType: 'text/plain', data: address },
    { mimeType: 'text/html', data: `<a href="${address}"><img src="${address}.png"></a>` },
  ]
  await dropContent(addBox(page), { items, files: [picture] })
  await expect.poll(() => drops.jsonValue()).toEqual([{ types: ['Files', 'text/html', 'text/plain'], isTaken: false }])
})

test('a list that has not arrived yet refuses a dragged file, so that the browser does not open it', async () => {
  const page = await openPage('state=waiting')
  const effects = await page.evaluateHandle(() => {
    const effects: string[] = []
    addEventListener('dragover', (event) => event.defaultPrevented && effects.push(event.dataTransfer!.dropEffect))
    return effects
  })
  await drop(page.getByRole('main'), 'file', 'Kite')
  await expect.poll(() => effects.jsonValue()).toContain('none')
})

test('a file that is dropped on the question whether to stop anyway cancels the Stop', async () => {
  const page = await openPage('state=list')
  await page.evaluate(() => {
    const { screen } = window.fake
    const onServer = { is: 'on', problem: null, needsConfirmation: true } as const
    if (screen.at === 'list') window.fake.show({ ...screen, view: { ...screen.view, onServer } })
  })
  await drop(page.getByRole('dialog'), 'file', 'Kite')
  await expectPreview(page, 'Kite')
  expect(await page.evaluate(() => window.fake.actions)).toEqual([{ do: 'answer-stop', isConfirmed: false }])
})

test('the front page takes a dropped file before it has read its lists', async () => {
  const page = await openPage('state=front')
  await page.evaluate(() => {
    const { screen } = window.fake
    if (screen.at === 'front') window.fake.show({ ...screen, lists: null })
  })
  await drop(page.getByRole('textbox'), 'file', 'Kite')
  await expectPreview(page, 'Kite')
})
