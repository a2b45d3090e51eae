/** The keeper reconciles two clusters while the author of the losing edits is away. */
import { afterAll, test } from 'vitest'
import { forceNewCluster, untilAgreed } from '../support/force-new-cluster.ts'
import { enableKeeper, untilServerLeads } from '../support/enable-keeper.ts'
import { killMachine } from '../support/kill.ts'
import { serveKeeper } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

const environment = new TestEnvironment(serveKeeper)
afterAll(() => environment.close())

test('G13: a conflict that the keeper found is shown to other users until its author returns, who can then restore the losing text', () =>
  environment.play(async (scenario) => {
    const [ben] = await scenario.cluster(['B', 'A'], 'Trip')
    const { link } = ben!
    for (const text of ['Meet at 8', 'Car']) {
      await ben!.add(text)
      await scenario.agree()
    }
    await scenario.until('Ben leads', async () => (await ben!.status())!.role === 'leader')
    await killMachine(await environment.machine('A'))
    await ben!.edit('Meet at 8', 'Meet at 7')
    await untilAgreed(scenario, ben!, 'Meet at 7')
    await ben!.close()

    await environment.restart('A')
    const ann = await scenario.open('A', 'A2', link)
    await ann.edit('Meet at 8', 'Meet at 9')
    await forceNewCluster(ann)
    await untilAgreed(scenario, ann, 'Meet at 9')
    await ann.close()

    const keeping = await scenario.open('B', 'B2', link)
    await enableKeeper(keeping)
    await untilServerLeads(scenario, keeping)
    await keeping.close()

    const annAgain = await scenario.open('A', 'A3', link)
    const ofOthers = annAgain.row('Meet at 9').getByText('Another copy had “Meet at 7”')
    await ofOthers.waitFor()
    const benAgain = await scenario.open('B', 'B3', link)
    await ofOthers.waitFor({ state: 'detached' })
    await benAgain.row('Meet at 9').getByText('“Meet at 7”').waitFor()
    await benAgain.row('Meet at 9').getByRole('button', { name: 'Use my version' }).click()
    await untilAgreed(scenario, annAgain, 'Meet at 7')
  }))
