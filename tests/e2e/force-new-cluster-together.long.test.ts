/** Two tabs are there when a browser that they need is lost. Either may decide to go on without it, or both do. */
import { afterAll, expect, test } from 'vitest'
import { goOn, untilAgreed } from '../support/force-new-cluster.ts'
import { killMachine } from '../support/kill.ts'
import { Stage } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const stage = new Stage()
afterAll(() => stage.close())

test('G4: a tab without a copy that waits beside one decides, too', () =>
  stage.play(async (scene) => {
    const [ana, ben] = await scene.cluster(['D', 'E'], 'Garden work')
    const { link } = ben!
    await ana!.add('Rake')
    await scene.agree()
    await ana!.add('Hoe')
    await scene.agree()
    await scene.until('the device in hand leads', async () => (await ana!.status())!.role === 'leader')
    await killMachine(await stage.machine('E'))
    await ana!.add('Spade')
    await untilAgreed(scene, ana!, 'Spade')
    await killMachine(await stage.machine('D'))

    await stage.restart('E')
    const holder = await scene.open('E', 'E3', link)
    const chi = await scene.open('C', 'C5', link)
    await chi.page.getByText('Rake').first().waitFor()
    await goOn(chi)
    await scene.until('the newcomer may edit', async () => (await chi.shown()).length === 2 && (await chi.status())?.leader !== null)
    await chi.add('Seeds')
    for (const tab of [holder, chi]) await untilAgreed(scene, tab, 'Rake', 'Seeds')
  }))

test('G6: two halves both decide, and come together when they meet', () =>
  stage.play(async (scene) => {
    const tabs = await scene.cluster(['F', 'G', 'H'], 'Three people')
    const [ana, ben] = tabs as readonly [Tab, Tab, Tab]
    await ana.add('Tent')
    await scene.agree()
    await killMachine(await stage.machine('H'))
    await ana.cut([ben])
    await scene.until('nobody leads', async () => (await Promise.all([ana, ben].map((one) => one.status()))).every((one) => !one!.majority))
    for (const one of [ana, ben]) await goOn(one)
    await ana.add('Stove')
    await ben.add('Rope')
    await untilAgreed(scene, ana, 'Stove')
    await untilAgreed(scene, ben, 'Rope')
    await ana.heal()
    for (const one of [ana, ben]) await untilAgreed(scene, one, 'Tent', 'Stove', 'Rope')
    expect(await scene.agree([ana, ben])).toHaveLength(3)
  }))
