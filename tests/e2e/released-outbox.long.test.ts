/**
 * Pending edits of several successive pages pass between release 763ef553 and the current build. That release gives its
 * sessions no order, so these tests expect none. In the fixture, the first page has the name that sorts last.
 */
import { afterAll, expect, test } from 'vitest'
import type { Flotilla } from '../../client/tab/console.ts'
import { editInOfflinePages } from '../fixtures/scenarios/offline-pages.ts'
import { readStorage } from '../fixtures/scenarios/read-storage.ts'
import { folderWith } from '../server/folders.ts'
import { blockSignaling } from '../support/block-signaling.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { releasedPage } from '../support/released-page.ts'
import { fillStorage } from '../support/released-storage.ts'
import { fixtureOf, type ReleasedOutbox } from '../support/released.ts'
import { serveKeeper } from '../support/site.ts'

declare const flotilla: Flotilla

const BUILD = '763ef553'
const stored = fixtureOf('outbox', BUILD) as ReleasedOutbox
const environment = new TestEnvironment(() => serveKeeper({ KEEP: folderWith(stored.files) }))
afterAll(() => environment.close())

/** Opens the list without the server, connects, and checks that each command of the outbox succeeds once. */
async function expectEachEditOnce(scenario: Scenario, machine: string, secret: string): Promise<void> {
  const tab = await scenario.open(machine, 'next page', 'about:blank')
  const outbox = async (): Promise<readonly string[]> =>
    (await readStorage(tab.context, scenario.url)).origin.commands.map(([key]) => (key as string[]).slice(1).join('.'))
  const ids = await outbox()
  expect([ids.length, new Set(ids.map((id) => id.split('.')[0])).size]).toEqual([12, 5])

  const reconnect = await blockSignaling(tab.page)
  await tab.page.goto(`${scenario.url}#${secret}`)
  await tab.row('Milk').waitFor()
  const outcomes = await tab.page.evaluateHandle(() => {
    const all: string[] = []
    flotilla.subscribe((event) => event.type === 'agreed' && all.push(`${event.id} ${event.result.ok}`))
    return all
  })
  await reconnect()
  await scenario.agree([tab])

  expect((await outcomes.jsonValue()).toSorted()).toEqual(ids.map((id) => `${id} true`).toSorted())
  const texts = (await tab.items()).map(({ text, done }) => (done ? `${text} ✓` : text))
  expect(texts.toSorted()).toEqual(['Eggs ✓', 'Figs', 'Jam ✓', 'Milk', 'Oats', 'Rice ✓', 'Salt', 'Soap', 'Tea ✓'])
  await expect.poll(outbox).toEqual([])
}

test(`C5: pending edits of five pages of ${BUILD} are each agreed once by the current page`, () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/502|WebSocket/)
    const front = await scenario.open('upgraded', 'front')
    await fillStorage(scenario, front, stored.browser)
    await front.close()
    await expectEachEditOnce(scenario, 'upgraded', stored.secret)
  }))

test(`C5: pending edits of five current pages are each agreed once by the page of ${BUILD}`, () =>
  environment.play(async (scenario) => {
    scenario.allowErrors(/502|WebSocket/)
    const secret = await editInOfflinePages(scenario, 'downgraded')
    const { context } = await environment.machine('downgraded')
    // Chromium treats a routed page as public, and would deny it WebSockets to loopback.
    await context.grantPermissions(['local-network-access'])
    await releasedPage(context, BUILD)
    await expectEachEditOnce(scenario, 'downgraded', secret)
  }))
