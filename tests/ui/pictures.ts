/**
 * `npm run pictures [-- <folder>]`: saves a screenshot of every gallery state to artefacts/pictures, in light and dark,
 * on a desktop and a phone. Given a folder of design drawings, the generated `index.html` shows each beside the
 * screenshot of the same name.
 */
import { copyFileSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { Gallery } from './gallery-site.ts'

const OUT_DIR = join(import.meta.dirname, '../../artefacts/pictures')

const press = (role: 'button' | 'menuitem', name: string) => async (page: Page) =>
  page.getByRole(role, { name }).first().click()
const menu = async (page: Page, ...entries: readonly string[]): Promise<void> => {
  await press('button', 'List menu')(page)
  for (const entry of entries) await press('menuitem', entry)(page)
}

/** Screenshots that need an interaction: the gallery state, and what to do in it. */
const INTERACTIONS: Readonly<Record<string, readonly [state: string, act: (page: Page) => Promise<void>]>> = {
  'bring-in': ['list', (page) => menu(page, 'Import')],
  'deleted-items': ['list', (page) => menu(page, 'More', 'Deleted items')],
  history: [
    'list',
    (page) =>
      page
        .getByRole('checkbox', { name: 'Tent' })
        .press('m')
        .then(() => press('menuitem', 'History')(page)),
  ],
  'go-on-asked': ['go-on', press('button', 'Go on without it')],
  keyboard: ['list', (page) => page.keyboard.press('?')],
  menu: ['list', press('button', 'List menu')],
  more: ['list', (page) => menu(page, 'More')],
  'item-menu': ['list', (page) => page.getByRole('checkbox', { name: 'Head torches' }).press('m')],
  'phone-edit': ['list', (page) => page.locator('[data-item] .text').nth(4).click()],
  save: ['list', (page) => menu(page, 'More', 'Save a copy')],
  search: ['list', async (page) => page.keyboard.press('/').then(() => page.keyboard.type('a'))],
  share: ['list', press('button', 'Share')],
}

const SIZES = {
  '': { width: 1280, height: 900 },
  '-phone': { width: 390, height: 844 },
  '-tablet': { width: 820, height: 1_100 },
  '-low': { width: 740, height: 360 },
} as const

async function take(
  gallery: Gallery,
  name: string,
  state: string,
  act: ((page: Page) => Promise<void>) | null,
): Promise<void> {
  for (const [size, viewport] of Object.entries(SIZES)) {
    // The tablet and the short window differ only in layout, so one state is enough.
    if ((size === '-tablet' || size === '-low') && name !== 'list') continue
    const page = await gallery.open(`state=${state}`, size === '-phone', (error) =>
      console.error(`${name}${size}: ${error}`),
    )
    await page.setViewportSize(viewport)
    await act?.(page)
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
      await page.evaluate(() => Promise.allSettled(document.getAnimations().map((animation) => animation.finished)))
      await page.screenshot({ path: join(OUT_DIR, `${name}${size}${colorScheme === 'dark' ? '-dark' : ''}.png`) })
    }
    await page.close()
  }
}

rmSync(OUT_DIR, { recursive: true, force: true })
mkdirSync(OUT_DIR, { recursive: true })
const gallery = await Gallery.serve()
const first = await gallery.open('state=list', false, () => {})
const states = await first.evaluate(() => Object.keys(window.screens))
await first.close()
const wanted = process.argv.slice(3)
for (const name of [...states, ...Object.keys(INTERACTIONS)]) {
  if (wanted.length > 0 && !wanted.includes(name)) continue
  const [state, act] = INTERACTIONS[name] ?? [name, null]
  await take(gallery, name, state, act)
}
await gallery.close()

const drawings = process.argv[2]
const pictures = readdirSync(OUT_DIR).toSorted()
const rows = pictures.map((picture) => {
  const names = [picture, picture.replace('.png', '-light.png')]
  const drawing =
    drawings === undefined ? undefined : names.map((name) => join(drawings, name)).find((path) => existsSync(path))
  const drawn = drawing === undefined ? null : `drawn/${picture}`
  if (drawing !== undefined && drawn !== null) {
    mkdirSync(join(OUT_DIR, 'drawn'), { recursive: true })
    copyFileSync(drawing, join(OUT_DIR, drawn))
  }
  return `<h2>${picture}</h2><img src="${picture}" alt="" />${drawn === null ? '' : `<img src="${drawn}" alt="" />`}`
})
writeFileSync(
  join(OUT_DIR, 'index.html'),
  `<!doctype html><meta charset="utf-8" /><style>img { max-width: 49% }</style>${rows.join('\n')}\n`,
)
console.log(`${pictures.length} pictures: ${join(OUT_DIR, 'index.html')}`)
