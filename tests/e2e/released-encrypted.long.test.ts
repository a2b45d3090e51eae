/** Encrypted lists of the releases from 0.5.0 on: their stored data opens, and their pages and servers work with current ones. */
import { once } from 'node:events'
import { afterAll, describe, expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { foldersOf, newFolder, releasedFolder } from '../server/folders.ts'
import { enableKeeper, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment, type Scenario } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { pairedSince, releasesSince } from '../support/release-cases.ts'
import { releasedPage } from '../support/released-page.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import { fillStorage } from '../support/released-storage.ts'
import { fixtureOf, type StoredBrowser } from '../support/released.ts'
import type { Version } from '../support/releases.ts'
import { builtPage, serveKeeper, spawnServer, type Site } from '../support/site.ts'
import type { Tab } from '../support/tab.ts'

/** The released server, with the current page. */
async function serveReleased(version: Version): Promise<Site> {
  const programs = unpackReleasedPrograms(version)
  const settings = { KEEP: newFolder() }
  const { child, port } = await spawnServer(await builtPage(), 0, 'localhost', [], settings, [programs.server])
  return {
    url: `http://localhost:${port}/`,
    async close() {
      if (child.kill('SIGKILL')) await once(child, 'exit')
      programs.remove()
    },
  }
}

async function add(scenario: Scenario, text: string, author: Tab, ...others: readonly Tab[]): Promise<void> {
  await author.add(text)
  for (const tab of [author, ...others]) await untilAgreed(scenario, tab, text)
}

describe.each(releasesSince('0.5.0'))('release %s', (version) => {
  // Ann kept the list encrypted, ticked Tent and took Eggs. Ben added Rope, and then Saffron while the server was down,
  // which is still pending. A third browser added Lantern.
  const { browsers } = fixtureOf('browsers', version) as {
    readonly browsers: Readonly<Record<'ann' | 'ben', StoredBrowser>>
  }
  const environments = {
    current: new TestEnvironment(() => serveKeeper({ KEEP: releasedFolder('keeper', version) })),
    released: new TestEnvironment(() => serveReleased(version)),
  }
  afterAll(() => Promise.all(Object.values(environments).map((environment) => environment.close())))

  async function openStored(scenario: Scenario, name: keyof typeof browsers): Promise<Tab> {
    const front = await scenario.open(name, `front of ${name}`)
    await fillStorage(scenario, front, browsers[name])
    await front.close()
    return scenario.open(name, name, `${scenario.url}#${foldersOf(version).keeper.lists[0]!.secret}`)
  }

  test('released browsers open their encrypted list one after the other, with a pending edit and one that only the server has', () =>
    environments.current.play(async (scenario) => {
      const ben = await openStored(scenario, 'ben')
      await untilAgreed(scenario, ben, 'Lantern', 'Saffron')
      await ben.close()

      const ann = await openStored(scenario, 'ann')
      await untilAgreed(scenario, ann, 'Saffron')
      expect((await scenario.agree()).toSorted()).toEqual(['Eggs 🥚', 'Lantern', 'Rope', 'Saffron', 'Tent'])
      expect((await ann.items()).filter(({ done }) => done)).toMatchObject([{ text: 'Tent' }])
      await ann.page.getByRole('heading', { name: 'Gear' }).waitFor()
      await ann.row('Eggs 🥚').getByText('You’re on it').waitFor()
      await ann.page.getByRole('button', { name: en.general.share }).click()
      await ann.page.getByText(en.server.cannotRead).waitFor()
    }))

  test.each(pairedSince('1.0.0').includes(version) ? (['current', 'released'] as const) : [])(
    'K40: a released page and a current one share an encrypted list on a %s server, with either as the holder',
    (server) =>
      environments[server].play(async (scenario) => {
        scenario.allowErrors(/LOCAL_NETWORK_ACCESS_CHECKS/)
        await releasedPage((await scenario.environment.machine('old')).context, version)
        // A tab that is alone holds the log, and keeps it when another one joins.
        const older = await scenario.createList('old', 'Older', 'Both ages')
        const { link } = older
        await add(scenario, 'Tent', older)
        await enableKeeper(older, 'encrypted')
        await untilServerLeads(scenario, older)
        await scenario.settled([older], { voters: 1 })
        const newer = await scenario.open('new', 'Newer', link)
        await untilAgreed(scenario, newer, 'Tent')
        await add(scenario, 'Rope', newer, older)

        await older.close()
        await add(scenario, 'Maps', newer)
        const again = await scenario.open('old', 'Again', link)
        await untilAgreed(scenario, again, 'Maps')
        await add(scenario, 'Stove', again, newer)

        // The released page continues from a log that the current one has written.
        await newer.close()
        await add(scenario, 'Lantern', again)
        await again.close()
        await untilAgreed(scenario, await scenario.open('new', 'Newer again', link), 'Lantern')
        expect(await scenario.agree()).toEqual(['Tent', 'Rope', 'Maps', 'Stove', 'Lantern'])
      }),
  )
})
