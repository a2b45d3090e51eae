/** Tabs of released builds and of the current build either share a list, or the older page asks for a reload. */
import type { BrowserContext } from 'playwright-core'
import { afterAll, expect, test } from 'vitest'
import { LEVELS } from '../../shared/limits.ts'
import { forceNewCluster } from '../support/force-new-cluster.ts'
import { killMachine } from '../support/kill.ts'
import { isPosix } from '../support/platform.ts'
import { releasedPage } from '../support/released-page.ts'
import { pairedSince } from '../support/release-cases.ts'
import { PREVIOUS_RELEASE, REFUSED_PAGES, type Version } from '../support/releases.ts'
import { TestEnvironment } from '../support/environment.ts'
import { storedJournals } from '../support/stored-voters.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

const RELOAD_NOTICE = /Reload to join (?:them|the others)/

/** Makes this browser load the page of `build` from now on, whichever page it loaded in an earlier test. */
async function useBuild(machine: string, build: Version | 'current'): Promise<BrowserContext> {
  const { context } = await environment.machine(machine)
  await context.unrouteAll()
  // Chromium treats a routed page as public, and would deny it WebSockets to loopback.
  await context.grantPermissions(['local-network-access'])
  if (build !== 'current') await releasedPage(context, build)
  return context
}

/** Waits for the notice of a refused page, and follows it to the current build. */
async function reloadWhenAsked(tab: Tab): Promise<void> {
  const reload = tab.notice(RELOAD_NOTICE).getByRole('button', { name: 'Reload' })
  await reload.waitFor()
  await tab.context.unrouteAll()
  await Promise.all([tab.page.waitForEvent('load'), reload.click()])
}

/** The level in the tab's stored log, which is too short for a snapshot here. */
async function levelOf({ page }: Tab): Promise<number | undefined> {
  const [journal] = await storedJournals(page)
  return journal?.entries.flatMap(({ body }) => (body.type === 'level' ? body.level : [])).at(-1)
}

test.each(REFUSED_PAGES)(
  'N12a, N12c: a member on %s asks for a reload beside this build, and then has its list and its pending edits',
  (version) =>
    environment.play(async (scenario) => {
      await Promise.all([useBuild('A', version), useBuild('B', version)])
      const tabs = await scenario.cluster(['A', 'B'], 'From before')
      await tabs[0]!.add('Tent')
      await scenario.agree()
      // Of two members, only the leader can go on alone. So the other's edits stay pending.
      const leader = await scenario.leader(tabs)
      const [upgraded, older] = [tabs.find((tab) => tab === leader)!, tabs.find((tab) => tab !== leader)!]
      await older.cut([upgraded])
      await older.add('Stove')
      await older.check('Tent')

      await upgraded.context.unrouteAll()
      await upgraded.reload()
      await upgraded.add('Rope')
      await older.notice(RELOAD_NOTICE).waitFor()
      expect(await older.pendingCount()).toBe(2)
      await reloadWhenAsked(older)
      await older.row('Rope').waitFor()
      expect((await scenario.agree()).toSorted()).toEqual(['Rope', 'Stove', 'Tent'])
      expect((await older.items()).filter(({ done }) => done)).toMatchObject([{ text: 'Tent' }])
      await expect.poll(() => levelOf(older)).toBe(LEVELS.max)
    }),
)

test('N12a: a newcomer beside a page of 0.7.0 says why it waits, and gets the list once that page has reloaded', () =>
  environment.play(async (scenario) => {
    await Promise.all([useBuild('A', '0.7.0'), useBuild('B', 'current')])
    const older = await scenario.createList('A', 'Older', 'From before')
    await older.add('Tent')
    const newcomer = await scenario.open('B', 'Newcomer', older.link)
    await newcomer.page.getByRole('heading', { name: 'Somebody is here with an older version' }).waitFor()
    await reloadWhenAsked(older)
    await scenario.untilJoined([older, newcomer])
    await newcomer.add('Stove')
    expect(await scenario.agree()).toEqual(['Tent', 'Stove'])
  }))

test.each(pairedSince('1.0.0').flatMap((release) => [[release, 'current'] as const, ['current', release] as const]))(
  'C12, C31: under a leader of build %s, a member of build %s deletes only unchanged items, adds a heading and sorts',
  (leaderBuild, memberBuild) =>
    environment.play(async (scenario) => {
      await Promise.all([useBuild('A', leaderBuild), useBuild('B', memberBuild)])
      const [leader, member] = (await scenario.cluster(['A', 'B'], 'Shopping')) as [Tab, Tab]
      for (const text of ['Milk', 'Eggs', 'Coffee']) {
        await leader.add(text)
        await leader.check(text)
      }
      await scenario.agree()
      // Only the leader can go on alone. A busy one may have handed over (L11), and gets it back by editing (L13).
      await scenario.until('the creator leads', async () => (await scenario.leader([leader, member])) === leader)
      await member.cut([leader])
      await member.page.getByRole('button', { name: /^Delete 3 done/ }).click()
      await leader.check('Milk')
      await leader.edit('Eggs', 'Six eggs')
      await scenario.agree([leader])
      await member.heal()
      await member.page.locator('.toast', { hasText: /Deleted 1 done item.*Milk.* stays.*Six eggs.* stays/ }).waitFor()
      expect(await scenario.agree()).toEqual(['Milk', 'Six eggs'])

      expect(await member.page.evaluate(() => window.flotilla.addHeading('Fruit'))).toMatchObject({ ok: true })
      await member.page.evaluate(async () => {
        for (const text of ['Pears', 'Figs']) await window.flotilla.add(text)
        await window.flotilla.sort('en')
      })
      expect(await scenario.agree()).toEqual(['Milk', 'Six eggs', 'Figs', 'Pears'])
      for (const { page } of [leader, member]) await page.getByRole('heading', { name: 'Fruit' }).waitFor()
    }),
)

test.each(pairedSince('1.0.0'))(
  'C12: after a rollback, a page of %s edits a list that this build has stored and raised to level 7',
  (version) =>
    environment.play(async (scenario) => {
      await useBuild('A', version)
      const tab = await scenario.createList('A', 'Ana', 'There and back')
      await tab.add('Tent')
      await scenario.agree()
      expect(await levelOf(tab)).toBeLessThan(7)

      await useBuild('A', 'current')
      await tab.reload()
      await tab.add('Stove')
      await scenario.agree()
      await expect.poll(() => levelOf(tab)).toBe(7)

      await useBuild('A', version)
      await tab.reload()
      await tab.add('Rope')
      expect([await scenario.agree(), await levelOf(tab)]).toEqual([['Tent', 'Stove', 'Rope'], 7])
    }),
)

test.skipIf(!isPosix).each(['0.3.0', PREVIOUS_RELEASE] as const)(
  'G5, G7: a lost browser on %s returns after a new cluster was forced, and its unshared edits are merged',
  (build) =>
    environment.play(async (scenario) => {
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

      await environment.restart('A')
      await useBuild('A', build)
      const back = await scenario.open('A', 'Back', left.link)
      if (build === '0.3.0') await reloadWhenAsked(back)
      await scenario.until('all edits are merged', async () => (await again.items()).length === 3)
      expect([...(await scenario.agree([again, back]))].toSorted()).toEqual(['Rope', 'Stove', 'Tent'])
    }),
)
