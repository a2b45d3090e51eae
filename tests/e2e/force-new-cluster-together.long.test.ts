/** Forcing a new cluster when two tabs are open but have no majority. Either tab may do it, or both. */
import { afterAll, expect, test } from 'vitest'
import { forceNewCluster, untilAgreed } from '../support/force-new-cluster.ts'
import { killMachine } from '../support/kill.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'

const environment = new TestEnvironment()
afterAll(() => environment.close())

test('G4: a newcomer without a stored copy can force a new cluster while another leaderless tab has the list', () =>
  environment.play(async (scenario) => {
    const [ana, ben] = await scenario.cluster(['D', 'E'], 'Garden work')
    const { link } = ben!
    await ana!.add('Rake')
    await scenario.agree()
    await ana!.add('Hoe')
    await scenario.agree()
    await scenario.until('the tab that edited last is leader', async () => (await ana!.status())!.role === 'leader')
    await killMachine(await environment.machine('E'))
    await ana!.add('Spade')
    await untilAgreed(scenario, ana!, 'Spade')
    await killMachine(await environment.machine('D'))

    await environment.restart('E')
    const holder = await scenario.open('E', 'E3', link)
    const chi = await scenario.open('C', 'C5', link)
    await chi.page.getByText('Rake').first().waitFor()
    await forceNewCluster(chi)
    await scenario.until('the newcomer may edit', async () => (await chi.shown()).length === 2 && (await chi.status())?.leader !== null)
    await chi.add('Seeds')
    for (const tab of [holder, chi]) await untilAgreed(scenario, tab, 'Rake', 'Seeds')
  }))

test('G6: two partitioned tabs each force a new cluster, and their edits merge when the partition heals', () =>
  environment.play(async (scenario) => {
    const tabs = await scenario.cluster(['F', 'G', 'H'], 'Three people')
    const [ana, ben] = tabs as readonly [Tab, Tab, Tab]
    await ana.add('Tent')
    await scenario.agree()
    await killMachine(await environment.machine('H'))
    await ana.cut([ben])
    await scenario.until('neither tab has a majority', async () =>
      (await Promise.all([ana, ben].map((one) => one.status()))).every((one) => !one!.majority),
    )
    for (const one of [ana, ben]) await forceNewCluster(one)
    await ana.add('Stove')
    await ben.add('Rope')
    await untilAgreed(scenario, ana, 'Stove')
    await untilAgreed(scenario, ben, 'Rope')
    await ana.heal()
    for (const one of [ana, ben]) await untilAgreed(scenario, one, 'Tent', 'Stove', 'Rope')
    expect(await scenario.agree([ana, ben])).toHaveLength(3)
  }))
