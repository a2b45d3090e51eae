/** Adding tabs to a cluster: by duplicating a tab, from the share sheet, and beyond the limit of five voters. */
import { afterAll, expect, test } from 'vitest'
import type { Flotilla } from '../../client/tab/console.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

declare const flotilla: Flotilla
declare global {
  interface Window {
    /** Reports a learner's node id to the test. */
    learns?: (id: string) => Promise<void>
  }
}

const environment = new TestEnvironment()
afterAll(() => environment.close())

/** Duplicates the tab, and asserts that the duplicate becomes a separate node. */
async function duplicate(scenario: Scenario, first: Tab): Promise<Tab> {
  const original = await first.page.evaluate(() => JSON.stringify(sessionStorage))
  const opened = first.context.waitForEvent('page')
  // A duplicated tab begins with the session storage of the original.
  await first.page.evaluate(() => void window.open(location.href))
  const twin = scenario.adopt(await opened, 'twin')
  await scenario.untilJoined(scenario.tabs)
  const [before, after] = [(await first.status())!, (await twin.status())!]
  expect(original).toContain(before.id)
  expect(after.id).not.toBe(before.id)
  expect((await scenario.statuses(scenario.tabs)).flatMap(({ hosted }) => hosted).toSorted()).toEqual(
    [...after.voters].toSorted(),
  )
  return twin
}

/** Opens another tab from the share sheet, and asserts that "Copy link" copies the share link. */
async function openFromShareSheet(scenario: Scenario, first: Tab): Promise<Tab> {
  await first.context.grantPermissions(['clipboard-read', 'clipboard-write'], { origin: new URL(scenario.url).origin })
  await first.page.getByRole('button', { name: 'Share' }).click()
  const sheet = first.page.getByRole('dialog', { name: 'Share "Regatta"' })
  await sheet.getByRole('button', { name: 'Copy link' }).click()
  await sheet.getByText('Copied').waitFor()
  expect(new URL(await first.page.evaluate(() => navigator.clipboard.readText())).hash).toBe(new URL(first.link).hash)
  const opened = first.context.waitForEvent('page')
  await sheet.getByRole('link', { name: 'Open another tab' }).click()
  const second = scenario.adopt(await opened, 'A2')
  await scenario.untilJoined([first, second])
  await first.page.keyboard.press('Escape')
  return second
}

test('tabs that are opened from the share sheet, duplicated or opened by link become voters, and the sixth stays a learner', () =>
  environment.play(async (scenario) => {
    const first = await scenario.createList('A', 'A1', 'Regatta')
    const tabs = [first, await openFromShareSheet(scenario, first), await duplicate(scenario, first)]
    for (const tab of tabs) await tab.add(`Boat of ${tab.name}`)
    expect((await scenario.agree()).toSorted()).toEqual(['Boat of A1', 'Boat of A2', 'Boat of twin'])

    // Collect learners from every step, because a fast learner is promoted between two polls of the page.
    const learners = new Set<string>()
    await tabs[0]!.page.exposeFunction('learns', (id: string) => learners.add(id))
    await tabs[0]!.page.evaluate(() =>
      flotilla.transitions((transition) => {
        if (transition.type !== 'stepped') return
        for (const { configuration } of transition.after.configurations) {
          for (const { node } of configuration.learners) void window.learns!(node)
        }
      }),
    )
    for (const name of ['A4', 'A5']) {
      const tab = await scenario.open('A', name, tabs[0]!.link)
      await scenario.until(`${name} votes`, async () => {
        const own = await tab.status()
        return own !== null && own.id !== null && own.voters.includes(own.id)
      })
      const id = (await tab.status())!.id!
      await scenario.until(`${name} learned before`, async () => learners.has(id))
      tabs.push(tab)
    }
    await scenario.untilJoined(tabs)
    const sixth = await scenario.open('A', 'A6', tabs[0]!.link)
    await scenario.until('the sixth is a learner', async () => {
      const status = await sixth.status()
      return status !== null && status.id !== null && status.learners.includes(status.id) && status.voters.length === 5
    })
    await sixth.add('Boat of the sixth')
    expect(await scenario.agree()).toHaveLength(4)
    expect((await sixth.status())!.voters).toHaveLength(5)
    await sixth.page.getByRole('button', { name: 'Cluster: 6 tabs, all connected' }).click()
    const panel = sixth.page.getByRole('complementary', { name: 'Cluster' })
    await scenario.until(
      'the panel has a header row and a row for each tab',
      async () => (await panel.getByRole('row').count()) === 7,
    )
    await scenario.until(
      'the panel shows one learner',
      async () => (await panel.getByRole('cell', { name: 'Learner' }).count()) === 1,
    )
  }))
