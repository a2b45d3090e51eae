/**
 * The practice tutorial end to end, starting at the front page: by mouse, by keyboard and on a phone. Only the first
 * test animates.
 */
import { readFile } from 'node:fs/promises'
import type { Locator, Page } from 'playwright-core'
import { afterAll, describe, expect, test } from 'vitest'
import { SCENARIOS } from '../../client/visualizer/practice/scenarios.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const PHONE = { width: 390, height: 844 }
/** These scenarios open the inspector and have longer texts, so a phone may have to scroll to the logs. */
const WITH_INSPECTOR = SCENARIOS.filter(({ steps }) => steps.some(({ inspect }) => inspect !== undefined)).map(
  ({ id }) => id,
)
const WITHOUT_INSPECTOR = SCENARIOS.map(({ id }) => id).filter((id) => !WITH_INSPECTOR.includes(id))
/** A polling timeout that is long enough for a busy machine. */
const SOON = { timeout: 60_000 }

async function openPractice(fixture: Scenario, scenario = ''): Promise<Page> {
  const { page } = await fixture.open('S', 'S1', `${fixture.url}#practice${scenario}`)
  await page.getByRole('button', { name: 'Next' }).waitFor()
  return page
}

const scenarioOf = (page: Page): Locator => page.getByRole('region', { name: 'Scenario' })
const mesh = (page: Page): Locator => page.getByRole('region', { name: 'Network' })

/** Returns which text of the scenario is on screen, as "4 of 6". */
const chapter = (page: Page): Promise<string> =>
  scenarioOf(page)
    .getByRole('heading')
    .getByText(/^\d+ of \d+$/)
    .innerText()

async function isAtEnd(page: Page): Promise<boolean> {
  const [nth, all] = (await chapter(page)).split(' of ')
  return nth === all
}

/** An input method: how to advance, and how to press the action that a text offers. */
interface InputMethod {
  readonly next: (page: Page) => Promise<void>
  readonly take: (page: Page, offer: Locator) => Promise<void>
}

const MOUSE: InputMethod = {
  next: (page) => page.getByRole('button', { name: 'Next' }).click(),
  take: (_, offer) => offer.click(),
}

/** The focus is on the lesson text, so one Tab reaches its first button. */
const KEYS: InputMethod = {
  next: (page) => page.keyboard.press('ArrowRight'),
  take: async (page, offer) => {
    const text = await offer.innerText()
    await page.keyboard.press('Tab')
    await expect.poll(() => page.locator(':focus').innerText()).toBe(text)
    await page.keyboard.press('Enter')
  },
}

/**
 * Presses the offered action, or else Next, until the last text is shown. Calls `onStep` before each press and at the
 * end.
 */
async function toTheEnd(page: Page, input = MOUSE, onStep = async (): Promise<void> => {}): Promise<void> {
  const offered = scenarioOf(page).getByRole('paragraph').getByRole('button', { disabled: false })
  for (let presses = 0; presses < 200; presses++) {
    // Wait for the animation to stop: Next would otherwise trigger the action of a text that appears at that moment.
    await page.locator('[data-runs=no]').waitFor()
    await onStep()
    if (await isAtEnd(page)) return
    if ((await offered.count()) === 0) await input.next(page)
    else {
      const text = await offered.first().innerText()
      await input.take(page, offered.first())
      await expect.poll(async () => (await offered.allInnerTexts()).includes(text), SOON).toBe(false)
    }
  }
  throw new Error(`Not at its end after 200 presses: ${await chapter(page)}`)
}

describe('practice', () => {
  test('the front page links to practice, where pressing Next animates an election to its end', () =>
    environment.play(async (fixture) => {
      const { page, requests } = await fixture.open('S', 'S1')
      await page.emulateMedia({ reducedMotion: 'no-preference' })
      const link = page.getByRole('link', { name: 'See how tabs agree' })
      await link.click()
      await page.getByText('All start as followers.').waitFor()
      expect(requests.filter((url) => /practice/i.test(url)).length).toBeGreaterThan(0)
      expect(await page.title()).toBe('Election · Practice · Flotilla')
      await toTheEnd(page)
      await mesh(page)
        .getByRole('button', { name: /Leader, term 1$/ })
        .waitFor()
      await page
        .getByRole('region', { name: 'Logs' })
        .getByRole('row', { name: /Leader 1 1/ })
        .waitFor()
      await page.goBack()
      await link.waitFor()
    }))

  test('the narration code is not loaded by the front page or a list until the cluster panel opens', () =>
    environment.play(async (fixture) => {
      const tab = await fixture.createList('S', 'S1', 'Quick')
      await tab.add('Rope')
      await fixture.agree()
      /** The loaded scripts that contain the narrator. */
      const narratorScripts = async (urls: readonly string[]): Promise<readonly string[]> => {
        const scripts = [...new Set(urls)].filter((url) => url.endsWith('.js'))
        const texts = await Promise.all(scripts.map(async (url) => (await fetch(url)).text()))
        return scripts.filter((_, nth) => texts[nth]!.includes('has not heard from a leader'))
      }
      expect(await narratorScripts(tab.requests)).toEqual([])
      await tab.cluster.click()
      await tab.page.getByRole('button', { name: 'Back' }).waitFor()
      await expect.poll(() => narratorScripts(tab.requests)).toHaveLength(1)
    }))

  test('in practice, Home jumps to the start and End returns to the same last moment', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture)
      const narration = async (): Promise<readonly string[]> => [
        await page.getByRole('status', { name: 'Now' }).innerText(),
        await mesh(page).getByRole('timer').innerText(),
      ]
      await toTheEnd(page, KEYS)
      await page.keyboard.press('ArrowLeft')
      await page.keyboard.press('End')
      const end = await narration()
      await page.keyboard.press('Home')
      expect([await chapter(page), ...(await narration())]).toEqual([
        '1 of 6',
        'Five nodes are followers in term 0. There is no leader.',
        '0.000 s',
      ])
      await page.keyboard.press('End')
      expect(await narration()).toEqual(end)
    }))

  test('the Words view of practice lists every sentence, and clicking one jumps to its moment', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture, '/one-edit')
      const now = page.getByRole('status', { name: 'Now' })
      const narration: string[] = []
      await toTheEnd(page, MOUSE, async () => void narration.push(await now.innerText()))
      await page.getByText('Text', { exact: true }).click()
      const sentences = page.getByRole('list', { name: 'Events' }).getByRole('button')
      const all = await sentences.allInnerTexts()
      for (const text of narration) {
        expect(all.filter((sentence) => sentence.endsWith(text)).length, text).toBeGreaterThan(0)
      }
      const written = /^\w+ writes “Rope” to its log and sends it to the others\.$/
      await sentences.filter({ hasText: 'to its log' }).click()
      await page.getByText('Diagram', { exact: true }).click()
      await expect.poll(() => now.innerText()).toMatch(written)
    }))

  test('crashing the candidate after stepping back in practice makes another node the leader', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture)
      await toTheEnd(page)
      const candidate = mesh(page).getByRole('button', { name: /Candidate, term 1$/ })
      while ((await candidate.count()) === 0) await page.getByRole('button', { name: 'Back' }).click()
      const name = (await candidate.innerText()).split('\n')[0]!
      await candidate.click()
      await page.getByRole('button', { name: 'Crash' }).click()
      await mesh(page)
        .getByRole('button', { name: `${name}, Gone` })
        .waitFor()
      const leader = mesh(page).getByRole('button', { name: /Leader, term/ })
      while ((await leader.count()) === 0) await page.getByRole('button', { name: 'Next' }).click()
      expect(await leader.innerText()).not.toContain(name)
    }))

  test('a saved recording opens by drop and by file chooser, and any other file shows an error', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture)
      await toTheEnd(page)
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('button', { name: 'Save recording' }).click(),
      ])
      const saved = await readFile(await download.path(), 'utf8')
      const drop = async (text: string): Promise<void> => {
        const dataTransfer = await page.evaluateHandle((text) => {
          const transfer = new DataTransfer()
          transfer.items.add(new File([text], 'dropped.txt', { type: 'text/plain' }))
          return transfer
        }, text)
        await page.dispatchEvent('body', 'drop', { dataTransfer })
      }
      await drop('A shopping list')
      await page.getByRole('alert').getByText('This file is no recording').waitFor()
      await drop(saved)
      await page.getByRole('heading', { name: 'dropped.txt' }).waitFor()
      await page.keyboard.press('End')
      await mesh(page)
        .getByRole('button', { name: /Leader, term 1$/ })
        .waitFor()
      await page.getByRole('button', { name: 'Back to practice' }).click()
      expect(await isAtEnd(page)).toBe(true)
      const [chooser] = await Promise.all([
        page.waitForEvent('filechooser'),
        page.getByRole('button', { name: 'Open recording…' }).click(),
      ])
      await chooser.setFiles({ name: 'chosen.txt', mimeType: 'text/plain', buffer: Buffer.from(saved) })
      await page.getByRole('heading', { name: 'chosen.txt' }).waitFor()
    }))

  test.each(WITHOUT_INSPECTOR)(
    'on a phone, the practice scenario %s can be finished by keyboard, each text fits one screen and the diagram does not move',
    (scenario) =>
      environment.play(async (fixture) => {
        const page = await openPractice(fixture, `/${scenario}`)
        await page.setViewportSize(PHONE)
        const measure = async (): Promise<readonly (number | undefined)[]> => {
          const [width, height] = await page.evaluate(() => [
            document.documentElement.scrollWidth,
            document.documentElement.scrollHeight,
          ])
          return [width, height, (await mesh(page).boundingBox())!.y]
        }
        const [, , top] = await measure()
        await toTheEnd(page, KEYS, async () =>
          expect(await measure(), await chapter(page)).toEqual([PHONE.width, PHONE.height, top]),
        )
      }),
  )

  test.each(WITH_INSPECTOR)(
    'on a phone, each text and question of the practice scenario %s is readable above the Next button',
    (scenario) =>
      environment.play(async (fixture) => {
        const page = await openPractice(fixture, `/${scenario}`)
        await page.setViewportSize(PHONE)
        await toTheEnd(page, KEYS, async () => {
          const [guide, next] = [
            await scenarioOf(page).boundingBox(),
            await page.getByRole('button', { name: 'Next' }).boundingBox(),
          ]
          expect(guide!.y, await chapter(page)).toBeGreaterThan(0)
          expect(guide!.y + guide!.height, await chapter(page)).toBeLessThan(next!.y)
          expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width)
        })
      }),
  )

  test('an action after stepping back in practice replaces the action taken at that moment', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture, '/leader-gone')
      const crash = page.getByRole('button', { name: /^Crash \w/ })
      const leader = (await crash.innerText()).slice('Crash '.length)
      await crash.click()
      await mesh(page)
        .getByRole('button', { name: `${leader}, Gone` })
        .waitFor()
      while ((await chapter(page)) !== '1 of 5') await page.getByRole('button', { name: 'Back' }).click()
      await mesh(page)
        .getByRole('button', { name: /Follower/ })
        .first()
        .click()
      await page.getByRole('button', { name: 'Add an item' }).click()
      await mesh(page).getByText('“Rope”').waitFor()
      await mesh(page)
        .getByRole('button', { name: `${leader}, Leader, term 1` })
        .waitFor()
      expect(await chapter(page)).toBe('1 of 5')
    }))

  test('on a phone, a fault that the practice scenario did not ask for replaces its text, and Start over works by keyboard', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture, '/cut-in-two/3')
      await page.setViewportSize({ width: 390, height: 720 })
      const focused = page.locator(':focus')
      await mesh(page)
        .getByRole('button', { name: /^Ana, Leader/ })
        .press('Enter')
      await page.getByRole('button', { name: 'Tools' }).press('Enter')
      await page.getByRole('button', { name: 'Crash' }).press('Enter')
      await scenarioOf(page).getByRole('status').getByText('The run has changed').waitFor()
      await page.getByRole('status', { name: 'Now' }).getByText('Ana crashes.').waitFor()
      await scenarioOf(page).getByRole('button', { name: 'Start over' }).press('Enter')
      await expect.poll(() => focused.innerText(), SOON).toMatch(/^Split the network/)
      await page.waitForURL(/#practice\/cut-in-two$/)
      await mesh(page).getByRole('button', { name: 'Ana, Leader, term 1' }).waitFor()
    }))

  test('choosing the current practice scenario again restarts it', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture)
      await toTheEnd(page)
      await scenarioOf(page).getByRole('link', { name: 'Election', exact: true }).click()
      await expect.poll(() => chapter(page), SOON).toBe('1 of 6')
    }))

  test('in practice, the focus returns to the lesson after its button is pressed, and arrow keys move within the toolbar', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture, '/leader-gone')
      const focused = page.locator(':focus')
      await expect.poll(() => focused.innerText(), SOON).toContain('Stop it.')
      await page.keyboard.press('Tab')
      await page.keyboard.press('Enter')
      await expect.poll(() => focused.innerText(), SOON).toContain('One will expire.')
      const tools = page.getByRole('toolbar', { name: 'Practice tools' })
      await tools.getByRole('button', { name: 'Partition' }).focus()
      const at = await mesh(page).getByRole('timer').innerText()
      for (const name of ['Cut a link', 'Pause']) {
        await page.keyboard.press('ArrowRight')
        await expect.poll(() => focused.innerText()).toBe(name)
      }
      await page.keyboard.press('Tab')
      expect(await tools.locator(':focus').count()).toBe(0)
      expect(await mesh(page).getByRole('timer').innerText()).toBe(at)
    }))

  test('with reduced motion, practice draws each message in place with a line from its sender', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture)
      while ((await chapter(page)) !== '3 of 6') await page.getByRole('button', { name: 'Next' }).click()
      const asked = mesh(page).locator('path.ballot')
      expect([await asked.count(), await mesh(page).locator('line.ballot').count()]).toEqual([4, 4])
      await expect.poll(() => asked.first().isVisible()).toBe(true)
      await mesh(page).getByText('vote request').waitFor()
    }))

  test('on a phone, node labels stay on screen when the practice network is partitioned', () =>
    environment.play(async (fixture) => {
      const page = await openPractice(fixture, '/leader-gone')
      await page.setViewportSize(PHONE)
      await mesh(page)
        .getByRole('button', { name: /Leader/ })
        .click()
      await page.getByRole('button', { name: 'Tools' }).click()
      await page.getByRole('button', { name: 'Partition' }).click()
      await page.getByRole('button', { name: 'Tools' }).click()
      const candidate = mesh(page).getByText('Candidate, term 2').first()
      while ((await candidate.count()) === 0) await page.getByRole('button', { name: 'Next' }).click()
      await expect
        .poll(async () => {
          const { x, width } = (await candidate.boundingBox())!
          return x >= 0 && x + width <= PHONE.width
        }, SOON)
        .toBe(true)
    }))
})
