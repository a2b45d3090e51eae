/**
 * The current page opens what 0.4.0 stored in three browsers. In one list, Ann's edit lost a conflict
 * against Ben's. Ann replaced the link of another, which a server kept, and added Flour. Ben saw the replacement. Chi
 * was away, with Saffron pending.
 */
import { afterAll, expect, test } from 'vitest'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { fillStorage } from '../support/released-storage.ts'
import { fixtureOf, type StoredBrowser } from '../support/released.ts'
import { serveKeeper } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'
import { releasedFolder } from '../server/folders.ts'

const { secrets, browsers } = fixtureOf('browsers', '0.4.0') as {
  readonly secrets: Readonly<Record<'conflict' | 'replaced' | 'successor', string>>
  readonly browsers: Readonly<Record<'ann' | 'ben' | 'chi', StoredBrowser>>
}
const environment = new TestEnvironment(() => serveKeeper({ KEEP: releasedFolder('keeper', '0.4.0') }))
afterAll(() => environment.close())

async function openStored(scenario: Scenario, name: keyof typeof browsers, secret: string): Promise<Tab> {
  const front = await scenario.open(name, `front of ${name}`)
  await fillStorage(scenario, front, browsers[name])
  await front.close()
  return scenario.open(name, name, `${scenario.url}#${secret}`)
}

test('browsers of 0.4.0 keep an open conflict, a replaced link, and an edit that is pending under the old link', () =>
  environment.play(async (scenario) => {
    const conflict = await openStored(scenario, 'ann', secrets.conflict)
    await conflict.row('Small tent').getByText('“Large tent”').waitFor()
    await conflict.page.getByRole('button', { name: 'Use my version' }).click()
    await untilAgreed(scenario, conflict, 'Large tent')
    await conflict.close()

    const ben = await openStored(scenario, 'ben', secrets.replaced)
    await ben.notice(/replaced this link/).waitFor()
    await ben.row('Marzipan').waitFor()

    const ann = await scenario.open('ann', 'bookmark', `${scenario.url}#${secrets.replaced}`)
    await ann.page.waitForURL(`${scenario.url}#${secrets.successor}`)
    const chi = await openStored(scenario, 'chi', secrets.successor)
    await untilAgreed(scenario, ann, 'Saffron')
    expect((await scenario.agree([ann, chi])).toSorted()).toEqual(['Flour', 'Marzipan', 'Saffron'])
    await chi.page.getByRole('heading', { name: 'Baking' }).waitFor()
  }))
