/** Tabs of released builds and of the current build either share a list, or the older page asks for a reload. */
import type { BrowserContext } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { forceNewCluster } from '../support/force-new-cluster.ts'
import { killMachine } from '../support/kill.ts'
import { isPosix } from '../support/platform.ts'
import { releasedPage } from '../support/released-page.ts'
import { IS_RELEASE_RUN } from '../support/release-cases.ts'
import type { Version } from '../support/releases.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment()
/**
 * For a page that a route served, Chromium's local network access check blocks the WebSocket, and the tab starts with
 * polling.
 */
const UNKNOWN_PAGE = /LOCAL_NETWORK_ACCESS_CHECKS/
afterAll(() => environment.close())

/** Makes this browser load the page of `build` from now on, whichever page it loaded in an earlier test. */
async function useBuild(machine: string, build: Version | 'current'): Promise<BrowserContext> {
  const { context } = await environment.machine(machine)
  await context.unrouteAll()
  if (build !== 'current') await releasedPage(context, build)
  return context
}

test('N12: a page of 0.1.0 that a newcomer cannot authenticate asks for a reload, and shares its list after the reload', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(UNKNOWN_PAGE)
    const [context] = await Promise.all([useBuild('A', '0.1.0'), useBuild('B', 'current')])
    const older = await scenario.createList('A', 'Older', 'From before')
    await older.add('Tent')
    const newcomer = await scenario.open('B', 'Newcomer', older.link)
    await newcomer.page.getByRole('heading', { name: 'Somebody is here with an older version' }).waitFor()
    await older.notice('This tab is too old for the others').waitFor()
    await context.unrouteAll()
    await older.notice('Reload to join them').getByRole('button', { name: 'Reload' }).click()
    await scenario.untilJoined([older, newcomer])
    await newcomer.add('Stove')
    expect(await scenario.agree()).toEqual(['Tent', 'Stove'])
  }))

test('N12: members on 0.1.0 keep agreeing edits while they reload to the current build one by one', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(UNKNOWN_PAGE)
    const [first, second] = await Promise.all([useBuild('A', '0.1.0'), useBuild('B', '0.1.0')])
    const a = await scenario.createList('A', 'A', 'Both ages')
    const b = await scenario.open('B', 'B', a.link)
    await scenario.untilJoined([a, b])
    await first.unrouteAll()
    await a.reload()
    await scenario.untilJoined([a, b])
    await a.add('by the newer')
    await scenario.agree()
    await b.add('by the older')
    expect(await scenario.agree()).toEqual(['by the newer', 'by the older'])
    await second.unrouteAll()
    await b.reload()
    await scenario.untilJoined([a, b])
    expect(await scenario.agree()).toHaveLength(2)
  }))

test('C12, N12: takes are unavailable while a member runs a page of 0.2.0-dev, and appear when that page reloads', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(UNKNOWN_PAGE)
    const [context] = await Promise.all([useBuild('A', '0.2.0-dev'), useBuild('B', 'current')])
    const older = await scenario.createList('A', 'Older', 'Who brings what')
    await older.add('Tent')
    const newer = await scenario.open('B', 'Newer', older.link)
    await scenario.untilJoined([older, newer])
    await newer.edit('Tent', 'Big tent')
    await older.add('Stove')
    expect(await scenario.agree()).toEqual(['Big tent', 'Stove'])
    const takeButton = newer.page.getByRole('button', { name: 'I’m on it: Big tent' })
    expect(await takeButton.count()).toBe(0)
    await context.unrouteAll()
    await older.reload()
    await takeButton.waitFor({ state: 'attached' })
    await newer.press('Big tent', 't')
    await older
      .row('Big tent')
      .getByText(/ is on it$/)
      .waitFor()
    expect(await scenario.agree()).toHaveLength(2)
  }))

test('C32: sections and sorting wait for a member on 0.3.0 to reload, and then that build is asked to reload', () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(UNKNOWN_PAGE)
    const [context] = await Promise.all([useBuild('A', '0.3.0'), useBuild('B', 'current')])
    const older = await scenario.createList('A', 'Older', 'Shopping')
    await older.add('Tea')
    const newer = await scenario.open('B', 'Newer', older.link)
    await scenario.untilJoined([older, newer])
    const sort = async (): Promise<void> => {
      await newer.page.getByRole('button', { name: 'List menu' }).click()
      await newer.page.getByRole('menuitem', { name: 'Sort A to Z' }).click()
    }
    await sort()
    await newer.page.locator('.toast', { hasText: 'has an older version' }).waitFor()
    await newer.add('Dairy:')
    await scenario.agree()
    await older.add('Milk')
    expect(await scenario.agree()).toEqual(['Tea', 'Dairy:', 'Milk'])

    await context.unrouteAll()
    await older.reload()
    await scenario.untilJoined([older, newer])
    await scenario.until('the list has a heading', () =>
      newer.page.evaluate(async () => (await window.flotilla.addHeading('Fruit')).ok),
    )
    // An item is added below the last row on the screen, and the heading is rendered only after `addHeading` has
    // resolved.
    await newer.page.getByRole('heading', { name: 'Fruit' }).waitFor()
    for (const text of ['Pears', 'Figs']) await newer.add(text)
    expect(await scenario.agree()).toEqual(['Tea', 'Dairy:', 'Milk', 'Pears', 'Figs'])
    await sort()
    await newer.page.locator('.toast', { hasText: 'Sorted A to Z' }).waitFor()
    expect(await scenario.agree()).toEqual(['Dairy:', 'Milk', 'Tea', 'Figs', 'Pears'])
    await older.page.getByText('5 items', { exact: true }).waitFor()

    await useBuild('C', '0.3.0')
    const late = await scenario.open('C', 'Late', older.link)
    await late.notice(/Reload/).waitFor()
    await newer.add('Plums')
    expect(await scenario.agree([older, newer])).toHaveLength(6)
    expect((await late.items()).map(({ text }) => text)).not.toContain('Fruit')
  }))

if (IS_RELEASE_RUN) {
  test('C32: a member on 0.4.0 and a current one both add headings to their list and sort it', () =>
    environment.play(async (scenario) => {
      scenario.allowErrors(UNKNOWN_PAGE)
      await Promise.all([useBuild('A', 'current'), useBuild('B', '0.4.0')])
      for (const tab of await scenario.cluster(['A', 'B'], 'Shopping')) {
        await scenario.until('the heading is added', () =>
          tab.page.evaluate(async () => (await window.flotilla.addHeading('Shop')).ok),
        )
        await tab.page.evaluate(async () => {
          for (const text of ['Pears', 'Figs']) await window.flotilla.add(text)
          await window.flotilla.sort('en')
        })
      }
      expect(await scenario.agree()).toEqual(['Figs', 'Pears', 'Figs', 'Pears'])
    }))

  test('C31: with a member on 0.3.0, "Delete done" from an offline tab spares the items that this member changed', () =>
    environment.play(async (scenario) => {
      scenario.allowErrors(UNKNOWN_PAGE)
      await Promise.all([useBuild('A', '0.3.0'), useBuild('B', 'current')])
      const older = await scenario.createList('A', 'Older', 'Shopping')
      const newer = await scenario.open('B', 'Newer', older.link)
      await scenario.untilJoined([older, newer])
      for (const text of ['Milk', 'Eggs', 'Coffee']) {
        await older.add(text)
        await older.check(text)
      }
      await scenario.agree()
      // Only the leader can go on alone. A busy one may have handed over (L11), and gets it back by editing (L13).
      await scenario.until('Older leads', async () => (await scenario.leader([older, newer])) === older)
      await newer.cut([older])
      await newer.page.getByRole('button', { name: /^Delete 3 done/ }).click()
      await older.check('Milk')
      await older.edit('Eggs', 'Six eggs')
      await scenario.agree([older])
      await newer.heal()
      await newer.page.locator('.toast', { hasText: /Deleted 1 done item.*Milk.* stays.*Six eggs.* stays/ }).waitFor()
      expect(await scenario.agree()).toEqual(['Milk', 'Six eggs'])
    }))
}

// Builds before protocol 6, such as 0.2.0-dev, cannot follow a list to another cluster, so they ask their user to reload.
test.skipIf(!isPosix).each(['0.2.0-dev', '0.2.0', '0.4.0'] as const)(
  'G5, G7: a lost browser on %s returns after a new cluster was forced, and its unshared edits are merged',
  (build) =>
    environment.play(async (scenario) => {
      scenario.allowErrors(UNKNOWN_PAGE)
      const [, second] = await Promise.all([useBuild('A', build), useBuild('B', build)])
      const lost = await scenario.createList('A', 'Lost', 'Left behind')
      const left = await scenario.open('B', 'Left', lost.link)
      await scenario.untilJoined([lost, left])
      await lost.add('Tent')
      await scenario.agree()
      await left.close()
      await lost.add('Stove')
      await scenario.agree([lost])
      await killMachine(await environment.machine('A'))

      await second.unrouteAll()
      const again = await scenario.open('B', 'Again', left.link)
      await again.add('Rope')
      await forceNewCluster(again)
      await scenario.agree([again])

      const { context } = await environment.restart('A')
      await releasedPage(context, build)
      const back = await scenario.open('A', 'Back', left.link)
      if (build === '0.2.0-dev') {
        const reload = back.notice('Reload to join them').getByRole('button', { name: 'Reload' })
        await scenario.until('the older page asks for a reload', () => reload.isVisible())
        await context.unrouteAll()
        await reload.click()
      }
      await scenario.until('all edits are merged', async () => (await again.items()).length === 3)
      expect([...(await scenario.agree([again, back]))].toSorted()).toEqual(['Rope', 'Stove', 'Tent'])
    }),
)
