/** Network partitions, absent peers and a dead signaling server. The page explains each state and loses no edits. */
import { afterAll, describe, expect, test } from 'vitest'
import { serveSiteProcess, type SiteProcess } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import type { Tab } from '../support/tab.ts'
import type { Flotilla } from '../../client/tab/console.ts'

declare const flotilla: Flotilla

let site: SiteProcess
const environment = new TestEnvironment(async () => (site = await serveSiteProcess()))
afterAll(() => environment.close())

const countOf = (texts: readonly string[], text: string): number => texts.filter((other) => other === text).length

/**
 * While the returned switch is off, the tab's requests to the signaling server fail, so after a reload it finds no
 * peers.
 */
async function signalingSwitch(tab: Tab): Promise<{ isOn: boolean }> {
  const state = { isOn: true }
  await tab.page.route(/\/socket\.io\//, (route) => (state.isOn ? route.continue() : route.abort()))
  await tab.page.routeWebSocket(/\/socket\.io\//, (socket) =>
    state.isOn ? void socket.connectToServer() : void socket.close(),
  )
  return state
}

describe('§5.4: five tabs partitioned into three and two', () => {
  test('in a 3/2 partition the majority commits, the minority keeps its edits pending across a reload, and healing applies them exactly once', () =>
    environment.play(async (scenario) => {
      scenario.allowErrors(/socket\.io|ERR_FAILED|WebSocket/)
      const tabs = await scenario.cluster(['A', 'B', 'C', 'D', 'E'], 'Cut in two')
      await tabs[0]!.addAll(['Before'])
      await scenario.settled(tabs)
      // Put the leader in the minority, so that it appends entries that the next leader must overwrite.
      const reloaded = tabs.at(-1)!
      const leader = await scenario.leader(tabs)
      const few = [leader === reloaded ? tabs[0]! : leader, reloaded]
      const many = tabs.filter((tab) => !few.includes(tab))
      for (const tab of few) await tab.cut(many)

      await scenario.until('the minority knows that it has no majority', async () =>
        (await scenario.statuses(few)).every(({ majority }) => !majority),
      )
      for (const [i, tab] of few.entries()) await tab.add(`Few ${i + 1}`)
      for (const tab of few) {
        await tab.notice('Waiting for').waitFor()
        await tab.notice('kept here until the list is open there, too').waitFor()
        await tab.page.getByRole('button', { name: 'Cluster: 2 of 5 tabs connected' }).waitFor()
        await tab.page
          .getByRole('img', { name: /^Not yet agreed, stored in \d of 5 tabs$/ })
          .first()
          .waitFor()
      }
      // The old leader does not know of the new one yet, but must not answer a linearizable read with stale data.
      const cutOff = few[0]!.page
      const late = cutOff.evaluate(() => flotilla.read())
      const local = await cutOff.evaluate(() => flotilla.read('local'))
      expect(local.ok && local.items.map(({ text }) => text)).toEqual(['Before'])
      let isAnswered = false
      void late.then(() => (isAnswered = true))
      expect((await few[1]!.shown()).find(({ text }) => text === 'Few 2')?.status).toBe('pending')

      for (const [i, tab] of many.entries()) await tab.add(`Many ${i + 1}`)
      expect((await scenario.agree(many)).toSorted()).toEqual(['Before', 'Many 1', 'Many 2', 'Many 3'])
      for (const tab of few) expect((await tab.items()).map(({ text }) => text)).toEqual(['Before'])
      const fresh = await many[2]!.page.evaluate(() => flotilla.read('linearizable'))
      expect(fresh.ok && fresh.items.length, 'Q1: of the three any tab reads what all agreed').toBe(4)
      expect(isAnswered).toBe(false)

      const { id } = (await reloaded.status())!
      const signaling = await signalingSwitch(reloaded)
      signaling.isOn = false
      await reloaded.reload()
      await reloaded.page.getByRole('button', { name: 'Cluster: Only you right now' }).waitFor()
      await scenario.until('the tab has its old node id and shows its pending edit', async () => {
        const shown = await reloaded.shown()
        return (
          (await reloaded.status())?.id === id &&
          shown.some(({ text, status }) => text === 'Few 2' && status === 'pending')
        )
      })
      expect((await reloaded.items()).map(({ text }) => text)).toEqual(['Before'])

      const toast = few[0]!.page.getByText('Reconnected. Your edit is agreed').first().waitFor()
      signaling.isOn = true
      await few[0]!.heal()
      const read = await late
      const seen = read.ok ? read.items.map(({ text }) => text) : []
      expect(seen, 'Q1: what was agreed elsewhere before').toEqual(
        expect.arrayContaining(['Before', 'Many 1', 'Many 2', 'Many 3']),
      )
      const texts = await scenario.agree(tabs)
      expect(texts.toSorted()).toEqual(['Before', 'Few 1', 'Few 2', 'Many 1', 'Many 2', 'Many 3'])
      await toast
      await scenario.untilJoined(tabs)
    }))
})

describe('the signaling server', () => {
  test('connected tabs keep agreeing edits while the signaling server is down, and a new tab joins after its restart', () =>
    environment.play(async (scenario) => {
      scenario.allowErrors(/socket\.io|ERR_CONNECTION_REFUSED|WebSocket/)
      const tabs = await scenario.cluster(['A', 'A', 'B'], 'No introductions')
      await site.kill()
      await scenario.until('all tabs see that signaling is down', async () =>
        (await scenario.statuses(tabs)).every(({ signaling }) => signaling === 'down'),
      )
      for (const tab of tabs) await tab.add(`${tab.name} meanwhile`)
      expect(await scenario.agree(tabs)).toHaveLength(3)
      await tabs[2]!.notice('Nobody else can join right now').waitFor()
      await site.restart()
      const late = await scenario.open('B', 'B4', tabs[0]!.link)
      await scenario.untilJoined([...tabs, late])
      await late.add('late')
      expect(await scenario.agree()).toHaveLength(4)
      await scenario.until('all tabs see that signaling is up', async () =>
        (await scenario.statuses(tabs)).every(({ signaling }) => signaling === 'up'),
      )
    }))
})

describe('opening a list whose members are offline', () => {
  test('a tab that opens a share link while all members are offline waits, creates no list, and joins when a member returns', () =>
    environment.play(async (scenario) => {
      const first = await scenario.createList('A', 'A1', 'Holidays')
      const { link } = first
      await first.addAll(['Passport'])
      await first.close()
      const waiting = await scenario.open('B', 'B2', link)
      await waiting.page.getByText('Looking for somebody who has this list').waitFor()
      await waiting.page.getByRole('heading', { name: 'Nobody with this list is here right now' }).waitFor()
      expect(await waiting.status()).toMatchObject({ id: null, hosted: [], voters: [], leader: null, majority: false })
      expect(await waiting.page.getByRole('combobox', { name: 'Add an item' }).count()).toBe(0)
      // No list was created: the front page of that browser shows none.
      const front = await scenario.open('B', 'B3')
      await front.page.getByRole('textbox', { name: 'Name a new list' }).waitFor()
      expect(await front.page.getByRole('link', { name: /Holidays/ }).count()).toBe(0)

      const again = await scenario.open('A', 'A4', link)
      await untilAgreed(scenario, waiting, 'Passport')
      await scenario.untilJoined([again, waiting])
      await waiting.add('Towels')
      expect(await scenario.agree([again, waiting])).toEqual(['Passport', 'Towels'])
    }))

  test('a stored list opens at once while the other voter is offline, and its pending edits are agreed when that voter returns', () =>
    environment.play(async (scenario) => {
      const [ours, theirs] = await scenario.cluster(['A', 'B'], 'Two machines')
      const { link } = ours!
      await ours!.addAll(['Shared'])
      await scenario.agree()
      await scenario.settled([ours!, theirs!])
      await theirs!.crash()
      await ours!.reload()
      await ours!.page.getByRole('checkbox', { name: 'Shared' }).waitFor({ state: 'attached' })
      await ours!.page
        .getByText(/\w+ may have newer changes/)
        .first()
        .waitFor()
      await ours!.add('Kept')
      await ours!
        .row('Kept')
        .getByText(/^waits for \w+$/)
        .waitFor()
      expect((await ours!.status())!).toMatchObject({ majority: false, pending: 1 })
      const back = await scenario.open('B', 'B3', link)
      const texts = await scenario.agree([ours!, back])
      expect(countOf(texts, 'Kept')).toBe(1)
      expect(texts).toHaveLength(2)
    }))

  test('a malformed share link opens the front page with an error', () =>
    environment.play(async (scenario) => {
      const tab = await scenario.open('A', 'A1', `${scenario.url}#not-a-list`)
      await tab.page.getByRole('alert').filter({ hasText: 'That is not a link to a list' }).waitFor()
      await tab.page.getByRole('textbox', { name: 'Name a new list' }).waitFor()
      expect(await tab.status()).toBe(null)
      await tab.page.getByRole('button', { name: 'I have a link' }).click()
      const sheet = tab.page.getByRole('dialog', { name: 'Paste the link' })
      await sheet.getByRole('textbox', { name: 'Paste the link' }).fill('nonsense')
      await sheet.getByRole('button', { name: 'Open' }).click()
      await sheet.getByText('That is not a link to a list').waitFor()
    }))
})
