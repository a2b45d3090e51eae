/**
 * Pending edits of several successive pages pass between a release and the current build. 1.1.0 gives its sessions
 * no ranks, so its tests expect no order. In its fixture, the first page has the name that sorts last.
 */
import { expect, test } from 'vitest'
import type { Flotilla } from '../../client/tab/console.ts'
import { rankOf } from '../../shared/replica/session-name.ts'
import { editInOfflinePages } from '../fixtures/scenarios/offline-pages.ts'
import { readStorage } from '../fixtures/scenarios/read-storage.ts'
import { folderWith } from '../server/folders.ts'
import { blockSignaling } from '../support/block-signaling.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { pairedSince, releasesSince } from '../support/release-cases.ts'
import { releasedPage } from '../support/released-page.ts'
import { fillStorage } from '../support/released-storage.ts'
import { fixtureOf, type ReleasedOutbox } from '../support/released.ts'
import type { Version } from '../support/releases.ts'
import { serveKeeper } from '../support/site.ts'

declare const flotilla: Flotilla

const TEXTS = ['Milk', 'Eggs ✓', 'Jam ✓', 'Tea ✓', 'Rice ✓', 'Soap', 'Salt', 'Figs', 'Oats']

/** Runs the current server on the keeper's folder of `version`. */
async function play(
  version: Version,
  work: (scenario: Scenario, stored: ReleasedOutbox) => Promise<void>,
): Promise<void> {
  const stored = fixtureOf('outbox', version) as ReleasedOutbox
  const environment = new TestEnvironment(() => serveKeeper({ KEEP: folderWith(stored.files) }))
  try {
    await environment.play((scenario) => {
      scenario.allowErrors(/502|WebSocket/)
      return work(scenario, stored)
    })
  } finally {
    await environment.close()
  }
}

/** Opens the list without the server, connects, and checks that each command of the outbox succeeds once. */
async function expectEachEditOnce(
  scenario: Scenario,
  version: Version,
  machine: string,
  secret: string,
): Promise<void> {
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

  const comparable = (all: readonly string[]): readonly string[] => (version === '1.1.0' ? all.toSorted() : all)
  const byRank = ids.toSorted((a, b) => rankOf(a.split('.')[0]!) - rankOf(b.split('.')[0]!))
  expect(comparable(await outcomes.jsonValue())).toEqual(comparable(byRank.map((id) => `${id} true`)))
  const texts = (await tab.items()).map(({ text, done }) => (done ? `${text} ✓` : text))
  expect(comparable(texts)).toEqual(comparable(TEXTS))
  await expect.poll(outbox).toEqual([])
}

test.each(releasesSince('1.1.0'))(
  'C5: pending edits of five pages of %s are each agreed once by the current page',
  (version) =>
    play(version, async (scenario, stored) => {
      const front = await scenario.open('upgraded', 'front')
      await fillStorage(scenario, front, stored.browser)
      await front.close()
      await expectEachEditOnce(scenario, version, 'upgraded', stored.secret)
    }),
)

test.each(pairedSince('1.1.0'))(
  'C5: pending edits of five current pages are each agreed once by the page of %s',
  (version) =>
    play(version, async (scenario) => {
      const secret = await editInOfflinePages(scenario, 'downgraded')
      const { context } = await scenario.environment.machine('downgraded')
      // Chromium treats a routed page as public, and would deny it WebSockets to loopback.
      await context.grantPermissions(['local-network-access'])
      await releasedPage(context, version)
      await expectEachEditOnce(scenario, version, 'downgraded', secret)
    }),
)
