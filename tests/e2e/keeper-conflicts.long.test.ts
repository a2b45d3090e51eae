/** The keeper reconciles two clusters while the author of the losing edits is away. */
import { afterAll, test } from 'vitest'
import { goOn, untilAgreed } from '../support/force-new-cluster.ts'
import { keepIt, untilServerLeads } from '../support/keep-it.ts'
import { killMachine } from '../support/kill.ts'
import { serveKeeper } from '../support/site.ts'
import { Stage } from '../support/environment.ts'

const stage = new Stage(serveKeeper)
afterAll(() => stage.close())

test('G13: a conflict that the keeper found is shown to others until its author comes, who can then use the losing text', () =>
  stage.play(async (scene) => {
    const [ben] = await scene.cluster(['B', 'A'], 'Trip')
    const { link } = ben!
    for (const text of ['Meet at 8', 'Car']) {
      await ben!.add(text)
      await scene.agree()
    }
    await scene.until('Ben leads', async () => (await ben!.status())!.role === 'leader')
    await killMachine(await stage.machine('A'))
    await ben!.edit('Meet at 8', 'Meet at 7')
    await untilAgreed(scene, ben!, 'Meet at 7')
    await ben!.close()

    await stage.restart('A')
    const ann = await scene.open('A', 'A2', link)
    await ann.edit('Meet at 8', 'Meet at 9')
    await goOn(ann)
    await untilAgreed(scene, ann, 'Meet at 9')
    await ann.close()

    const keeping = await scene.open('B', 'B2', link)
    await keepIt(keeping)
    await untilServerLeads(scene, keeping)
    await keeping.close()

    const annAgain = await scene.open('A', 'A3', link)
    const ofOthers = annAgain.row('Meet at 9').getByText('Another copy had “Meet at 7”')
    await ofOthers.waitFor()
    const benAgain = await scene.open('B', 'B3', link)
    await ofOthers.waitFor({ state: 'detached' })
    await benAgain.row('Meet at 9').getByText('“Meet at 7”').waitFor()
    await benAgain.row('Meet at 9').getByRole('button', { name: 'Use that' }).click()
    await untilAgreed(scene, annAgain, 'Meet at 7')
  }))
