/** A server and its pages go back to an earlier release, as docs/upgrading.md allows, and are upgraded again. */
import { once } from 'node:events'
import { expect, onTestFinished, test } from 'vitest'
import { newFolder } from '../server/folders.ts'
import { enableKeeper, KEEPER_KINDS, untilServerLeads } from '../support/enable-keeper.ts'
import { TestEnvironment } from '../support/environment.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { pairedSince, withEach } from '../support/release-cases.ts'
import { releasedPage } from '../support/released-page.ts'
import { unpackReleasedPrograms } from '../support/released-programs.ts'
import { PREVIOUS_RELEASE } from '../support/releases.ts'
import { builtPage, spawnServer } from '../support/site.ts'

/** A server whose program can be replaced, on the same port and folder. Without `program`, it runs this build. */
async function replaceableServer() {
  const [dist, settings] = [await builtPage(), { KEEP: newFolder() }]
  let { child, port } = await spawnServer(dist, 0, 'localhost', [], settings)
  const close = async (): Promise<void> => {
    if (child.kill('SIGTERM')) await once(child, 'exit')
  }
  const replace = async (program?: readonly string[]): Promise<void> => {
    await close()
    ;({ child, port } = await spawnServer(dist, port, 'localhost', [], settings, program))
  }
  return { url: `http://localhost:${port}/`, close, replace }
}

const OLDEST_AND_NEWEST = pairedSince('1.0.0').filter((version) => version === '1.0.0' || version === PREVIOUS_RELEASE)

test.each(withEach(KEEPER_KINDS, OLDEST_AND_NEWEST))(
  'a kept list (%s) survives a rollback of its server and pages to %s, and the next upgrade',
  async (kind, version) => {
    const [server, programs] = [await replaceableServer(), unpackReleasedPrograms(version)]
    const environment = new TestEnvironment(async () => server)
    onTestFinished(async () => {
      await environment.close()
      programs.remove()
    })
    await environment.play(async (scenario) => {
      scenario.allowErrors(/LOCAL_NETWORK_ACCESS_CHECKS/)
      const ana = await scenario.createList('ana', 'Ana', 'Groceries')
      const { link } = ana
      await ana.setUserName('Ana')
      await enableKeeper(ana, kind)
      await untilServerLeads(scenario, ana)
      await ana.add('Milk')
      await untilAgreed(scenario, ana, 'Milk')
      await ana.choose('Milk', 'I’m on it')
      await ana.add('Eggs')
      await scenario.agree([ana])
      await ana.close()

      await server.replace([programs.server])
      for (const machine of ['ana', 'ben']) await releasedPage((await environment.machine(machine)).context, version)
      // Only the server can have given Ben the list.
      const ben = await scenario.open('ben', 'Ben', link)
      await untilAgreed(scenario, ben, 'Eggs')
      await ben.close()
      const rolledBack = await scenario.open('ana', 'Ana rolled back', link)
      await rolledBack.row('Milk').getByText('You’re on it').waitFor()
      await rolledBack.add('Jam')
      await untilAgreed(scenario, rolledBack, 'Jam')
      await rolledBack.close()

      await server.replace()
      const cem = await scenario.open('cem', 'Cem', link)
      await cem.row('Milk').getByText('Ana is on it').waitFor()
      expect(await scenario.agree([cem])).toEqual(['Milk', 'Eggs', 'Jam'])
    })
  },
)
