/**
 * One walk through the page and the examples in an old browser, beside a current Chromium. The gate runs it in a Chromium
 * without the newer features. If OLD_FIREFOX_PATH is set, it also runs in that Firefox.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { KEPT_STATUS } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import * as example from '../support/example-page.ts'
import { WIDE_WINDOW, type Driver, type DriverOptions } from '../support/old-browser/driver.ts'
import { OLD_FIREFOX_PATH, startOldFirefox } from '../support/old-browser/firefox.ts'
import { copyWithOldWorkers, startImitatedBrowser } from '../support/old-browser/imitated.ts'
import { FEATURE_PATHS, presentFeatures } from '../support/old-browser/newer-features.ts'
import { button, labelled, MENU, OldTab, SHEET, status } from '../support/old-browser/old-tab.ts'
import { builtPage, serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

interface Walk {
  readonly scenario: Scenario
  readonly old: OldTab
  /** A tab of the current Chromium, which has created the list. */
  readonly current: Tab
  /** A temporary folder with the served build in `dist`, and the old browser's `downloads`. */
  readonly folder: string
}

const WITH_ADDRESS = 'Map at https://example.org/islands'
const WITH_EMOJI = 'Apples 🍎'
/** The cluster panel's log cuts this text, at a point inside its emoji. */
const LONG = 'Rope, long enough to tie up every boat🛶 of the flotilla'
const LIST_MENU = labelled('List menu')
const ROWS = `${labelled('Items')}//*[@data-item]`
const NARROW_WINDOW = { width: 500, height: 900 }

test('the page and the examples work in Chromium without the features that the oldest supported browsers lack', () =>
  walkIn(startImitatedBrowser, (native) => expect(native).toEqual([])))

test.runIf(OLD_FIREFOX_PATH !== '')('the page and the examples work in a real old Firefox', () =>
  walkIn(startOldFirefox, (native) => expect(native).not.toContain('String.prototype.isWellFormed')),
)

/** `expectOld` gets the newer features that the browser has, and checks that it is as old as it should be. */
async function walkIn(
  start: (options: DriverOptions) => Promise<Driver>,
  expectOld: (native: readonly string[]) => void,
): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'flotilla-old-browser-'))
  const [dist, downloads] = [join(folder, 'dist'), join(folder, 'downloads')]
  mkdirSync(downloads)
  copyWithOldWorkers(await builtPage(), dist)
  const server = await serveKeeper({ DIST: dist })
  const environment = new TestEnvironment(() => Promise.resolve(server))
  onTestFinished(() => environment.close().finally(() => rmSync(folder, { recursive: true })))

  await environment.play(async (scenario) => {
    const old: OldTab = new OldTab(await start({ downloads, onError: (message) => old.problems.push(message) }))
    scenario.track(old)
    await old.driver.open(`${scenario.url}examples/style.css`) // A document without scripts.
    const native = await old.driver.evaluate(presentFeatures, FEATURE_PATHS)
    expectOld(native)

    const current = await scenario.createList('current', 'current', 'Trip')
    const { link } = current
    const walk = { scenario, old, current, folder }
    await old.driver.open(link)
    await scenario.untilJoined([old, current])
    await editList(walk)
    await useClusterPanel(walk)
    await importAndSave(walk)
    await openListMenus(walk)
    await openFrontPageMenus(walk)
    await expectNoPolyfillInCurrentBrowser(walk)
    await takeOver(walk)
    await keepEncrypted(walk)
    await practise(walk)
    for (const play of [playSeats, playBuzzer, playFour]) {
      await play(walk)
      expect(await old.driver.evaluate(presentFeatures, FEATURE_PATHS), 'room.js adds no polyfill').toEqual(native)
    }
    // The page registers its service worker after five seconds, and every visit so far may have been shorter.
    await old.driver.open(scenario.url)
    await expect.poll(() => old.driver.evaluate(() => navigator.serviceWorker.controller !== null, null)).toBe(true)
    await listExamples(walk)

    await server.kill()
    await old.driver.open(link)
    await old.untilVisible(labelled('Kept'))
    await old.add('Offline')
    await old.untilVisible(labelled('Offline'))
    await flushErrors(old)
  })
}

async function editList({ scenario, old, current }: Walk): Promise<void> {
  await current.add('Tent')
  await old.untilVisible(labelled('Tent'))
  for (const text of [WITH_ADDRESS, WITH_EMOJI]) await old.add(text)
  await old.untilVisible(labelled(WITH_EMOJI))
  expect(await scenario.agree()).toEqual(['Tent', WITH_ADDRESS, WITH_EMOJI])
  await old.untilVisible(`${ROWS}//a[@href="https://example.org/islands"]`)

  await old.driver.click(`${ROWS}//*[text()="Tent"]`)
  await old.untilVisible('//textarea[starts-with(@aria-label, "Edit")]')
  await old.driver.press('End')
  await old.driver.type(' pegs')
  await old.driver.press('Escape')
  await current.row('Tent pegs').waitFor()

  await old.choose(LIST_MENU, 'Sort A to Z')
  await expect.poll(() => scenario.agree()).toEqual([WITH_EMOJI, WITH_ADDRESS, 'Tent pegs'])

  await old.driver.click(button('Search'))
  await old.typeInto(labelled('Search this list'), 'PEGS')
  await expect.poll(() => old.visibleTexts(ROWS)).toEqual([expect.stringContaining('Tent pegs')])
  await old.driver.press('Escape')

  await old.driver.click(`${labelled('Tent pegs')}/ancestor::label`)
  await current.row('Tent pegs').getByRole('checkbox', { checked: true }).waitFor()
}

async function useClusterPanel({ old }: Walk): Promise<void> {
  await old.driver.click('//button[@aria-labelledby="cluster-status"]')
  await old.untilVisible(`//aside//button[@data-node]`)
  await old.add(LONG)
  await old.untilVisible(`//aside//*[contains(@title, "${LONG.slice(0, LONG.indexOf('🛶'))}…")]`)
  await old.driver.click(button('Close cluster'))
}

async function importAndSave({ scenario, old, current, folder }: Walk): Promise<void> {
  const file = join(folder, 'more.csv')
  writeFileSync(file, 'Item,Done\nStove,no\nCrème brûlée,no\n')
  await old.choose(LIST_MENU, 'Import')
  await old.driver.upload(`${SHEET}//input[@type="file"]`, file)
  await old.driver.click(SHEET + button('Add 2 items'))
  await current.row('Crème brûlée').waitFor()
  await scenario.agree()

  await old.choose(LIST_MENU, 'More', 'Save a copy')
  await old.driver.click(SHEET + button('Markdown'))
  await expect.poll(() => readFileSync(join(folder, 'downloads', 'Trip.md'), 'utf8')).toContain('Crème brûlée')
}

async function openListMenus({ old }: Walk): Promise<void> {
  const itemMenu = `${ROWS}[.${labelled(WITH_ADDRESS)}]${button('Actions for')}`
  await openAndCloseMenu(old, LIST_MENU)
  await openAndCloseMenu(old, itemMenu)
  await openAndCloseSheet(old, itemMenu, 'History')
  for (const entry of ['Deleted items', 'Clear suggestions', 'Forget this list']) {
    await openAndCloseSheet(old, LIST_MENU, 'More', entry)
  }
  for (const entry of ['Language', 'You are', 'Keyboard']) await openAndCloseSheet(old, LIST_MENU, 'Settings', entry)
  await old.driver.click(button('Share'))
  await old.driver.click(SHEET + button('Replace link'))
  await old.untilVisible(`${SHEET}//h2[contains(., "Replace the link?")]`)
  await old.driver.press('Escape')
  await old.untilHidden(SHEET)
}

async function openFrontPageMenus({ scenario, old, current }: Walk): Promise<void> {
  await scenario.settled([old, current])
  await old.driver.open(scenario.url)
  const [pageMenu, listMenu] = [labelled('Settings'), button('Actions for')]
  await openAndCloseMenu(old, listMenu)
  for (const entry of ['Share', 'Save a copy', 'Forget']) await openAndCloseSheet(old, listMenu, entry)
  for (const entry of ['Import', 'Move to another device']) await openAndCloseSheet(old, pageMenu, entry)
  for (const name of ['I have a link', 'Save a copy of everything']) await openAndCloseSheet(old, button(name))
}

/** Opens a menu twice, and closes it with Escape and with a click outside. */
async function openAndCloseMenu(old: OldTab, opener: string): Promise<void> {
  for (const close of [() => old.driver.press('Escape'), () => old.driver.clickAt({ x: 2, y: 2 })]) {
    expect(await old.visibleTexts(MENU)).toEqual([])
    await old.driver.click(opener)
    await old.untilVisible(MENU)
    expect(await old.driver.evaluate(isMenuOnTop, null), 'the menu is in the viewport and covers the page').toBe(true)
    await close()
    await old.untilHidden(MENU)
  }
}

function isMenuOnTop(): boolean {
  const menu = document.querySelector('[role=menu]')!
  const { left, top, width, height } = menu.getBoundingClientRect()
  return [top + 4, top + height / 2].every((y) => menu.contains(document.elementFromPoint(left + width / 2, y)))
}

async function openAndCloseSheet(old: OldTab, opener: string, ...entries: readonly string[]): Promise<void> {
  await old.choose(opener, ...entries)
  await old.untilVisible(SHEET)
  await old.driver.press('Escape')
  await old.untilHidden(`${SHEET} | ${MENU}`)
}

/** The current Chromium has no service worker here, so its page has requested every script that it has. */
async function expectNoPolyfillInCurrentBrowser({ current, folder }: Walk): Promise<void> {
  const assets = join(folder, 'dist', 'assets')
  const polyfills = readdirSync(assets).filter(
    (file) => file.endsWith('.js') && readFileSync(join(assets, file), 'utf8').includes('popover-polyfill'),
  )
  expect(polyfills).toHaveLength(1)
  expect(current.requests.filter((url) => url.endsWith(polyfills[0]!))).toEqual([])
  expect(await current.page.evaluate('String(document.body.showPopover)')).toContain('[native code]')
}

/** The old browser has been on the front page, so the current one leads. */
async function takeOver({ scenario, old, current }: Walk): Promise<void> {
  await old.driver.click('//a[contains(., "Trip")]')
  await scenario.untilJoined([old, current])
  await scenario.settled([old, current])
  await current.close()
  await scenario.until('the old browser leads', async () => (await old.status())?.role === 'leader')
  await old.add('Alone')
  await old.untilVisible(labelled('Alone'))
  expect(await scenario.agree()).toContain('Alone')
}

async function keepEncrypted({ scenario, old }: Walk): Promise<void> {
  await old.driver.click(button('Share'))
  await old.untilVisible(SHEET + button('Keep it on this server'))
  const isChecked = () => document.querySelector<HTMLInputElement>('dialog input[type=checkbox]')!.checked
  if (!(await old.driver.evaluate(isChecked, null))) {
    await old.driver.click(`${SHEET}//label[contains(., "Encrypt it")]`)
  }
  await old.driver.click(SHEET + button('Keep it on this server'))
  await old.untilVisible(`${SHEET}[contains(., "${KEPT_STATUS.encrypted}")]`)
  await old.driver.press('Escape')
  await old.add('Kept')
  await old.untilVisible(labelled('Kept'))
  expect(await scenario.agree()).toContain('Kept')
}

async function practise({ scenario, old }: Walk): Promise<void> {
  await old.driver.open(`${scenario.url}#practice`)
  const step = (nth: number): string => `${labelled('Scenario')}//h1//*[starts-with(., "${nth} of ")]`
  await old.untilVisible(step(1))
  await old.untilVisible('//*[@data-runs="no"]')
  await old.driver.click(button('Next'))
  await old.untilVisible(step(2))
  // Only a narrow window has the menu of scenarios.
  await old.driver.resize(NARROW_WINDOW)
  const scenarios = `${labelled('Scenario')}//h1/button`
  await old.untilVisible(scenarios)
  await openAndCloseMenu(old, scenarios)
  await old.driver.resize(WIDE_WINDOW)
}

/** Creates a room in the current Chromium, and joins it in the old browser. */
async function openExample({ scenario, old }: Walk, name: string): Promise<Tab> {
  const current = await scenario.open('current', name, `${scenario.url}examples/${name}.html`)
  await current.page.getByLabel('Your name').fill('Ada')
  await old.driver.open(current.link)
  await old.untilVisible(`${labelled('Who is here')}/li[contains(., "Ada")]`)
  return current
}

async function playSeats(walk: Walk): Promise<void> {
  const { old } = walk
  const current = await openExample(walk, 'seats')
  await old.typeInto('//input[@id="name"]', 'Ben🦊')
  await example.button(current.page, 'Seat 7, free').click()
  await old.driver.click(labelled('Seat 7, Ada'))
  await old.untilVisible(status('Ada was first.'))
  await old.driver.click(labelled('Seat 8, free'))
  await example.button(current.page, 'Seat 8, Ben🦊').waitFor()
  await current.close()
}

async function playBuzzer(walk: Walk): Promise<void> {
  const { old } = walk
  const current = await openExample(walk, 'buzzer')
  await current.page.getByLabel('Question').fill('What floats?')
  await example.button(current.page, 'Ask').click()
  await old.untilVisible(status('Buzz if you know it.'))
  await old.driver.click(button('Buzz'))
  await old.untilVisible(status('You were first'))
  await example.button(current.page, 'The answer is right').click()
  await old.untilVisible(status('You get a point.'))
  await current.close()
}

async function playFour(walk: Walk): Promise<void> {
  const { old } = walk
  const current = await openExample(walk, 'four')
  await example.reads(current.page, 'Drop a piece to play red.')
  await example.button(current.page, 'Column 1').click()
  await old.untilVisible(status('Drop a piece to play yellow.'))
  await old.driver.click(button('Column 2'))
  await example.button(current.page, 'Column 2: yellow').waitFor()
  await old.untilVisible(status('Waiting for red to move.'))
  await current.close()
}

/** The list of examples reads the game of Four in a row from the server. */
async function listExamples({ scenario, old }: Walk): Promise<void> {
  await old.driver.open(`${scenario.url}examples/index.html`)
  await old.untilVisible('//*[@id="games"]/li[contains(., "Waiting for red to move.")]')
}

/** Provokes an error and a rejection, and waits for both. So the driver reports errors, and earlier ones have arrived. */
async function flushErrors(old: OldTab): Promise<void> {
  await old.driver.evaluate(() => {
    setTimeout(() => {
      throw new Error('provoked')
    })
    void Promise.reject(new Error('provoked'))
  }, null)
  const isProvoked = (problem: string): boolean => problem.includes('provoked')
  await expect.poll(() => old.problems.filter(isProvoked)).toHaveLength(2)
  old.problems.splice(0, Infinity, ...old.problems.filter((problem) => !isProvoked(problem)))
}
