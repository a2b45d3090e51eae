/**
 * Availability scenarios: a list stays usable while its members are offline. `tests/machines` runs them on separate
 * computers, and `tests/e2e` some of them on one. The first letter of a browser's name, `a` to `d`, selects its
 * computer.
 */
import { expect } from 'vitest'
import { untilAgreed } from './force-new-cluster.ts'
import { enableKeeper, untilServerLeads, type KeeperKind } from './enable-keeper.ts'
import { freezeMachine, killMachine, thawMachine } from './kill.ts'
import { SERVER_DOWN_ERRORS, untilPageCached } from './offline-environment.ts'
import type { SiteProcess } from './site.ts'
import type { Scenario } from './environment.ts'
import type { Tab } from './tab.ts'

interface AvailabilityScenario {
  readonly title: string
  /** Scenarios that use a keeper need a `site` with the keeper enabled. */
  play(this: void, scenario: Scenario, site: SiteProcess): Promise<void>
}

const itemStatuses = async (tab: Tab) => (await tab.shown()).map(({ text, status }) => `${text} ${status}`)

export const newcomerWithoutLeader: AvailabilityScenario = {
  title:
    'I9: with two of three browsers killed, a newcomer gets the list, keeps it and its edits offline, and they are later agreed once',
  async play(scenario, site) {
    const { environment } = scenario
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    const three = await scenario.cluster(['a left', 'b left', 'c'], 'Left behind')
    const { link } = three[0]!
    await three[0]!.add('Tent')
    await three[0]!.add('Stove')
    await scenario.agree()
    for (const name of ['a left', 'b left']) await killMachine(await environment.machine(name))

    await environment.machine('d stored', { storesPage: true })
    const newcomer = await scenario.open('d stored', 'd4', link)
    await newcomer.row('Stove').waitFor()
    await newcomer.add('Rope')
    await newcomer.add('Lamp')
    await untilPageCached(newcomer)
    expect(await newcomer.pendingCount()).toBe(2)
    await newcomer.close()
    await three[2]!.close()
    await site.kill()

    const again = await scenario.open('d stored', 'd5', link)
    await scenario.until('all four items are shown', async () => (await again.shown()).length === 4)
    expect(await itemStatuses(again)).toEqual(['Tent agreed', 'Stove agreed', 'Rope pending', 'Lamp pending'])

    await site.restart()
    const back = []
    for (const name of ['a left', 'b left']) {
      await environment.restart(name)
      back.push(await scenario.open(name, `${name} again`, link))
    }
    expect(await scenario.agree([again, ...back])).toEqual(['Tent', 'Stove', 'Rope', 'Lamp'])
  },
}

export const keeperAlone = (kind: KeeperKind): AvailabilityScenario => ({
  title: `K10: with the ${kind} keeper, a new browser opens and edits the list after all tabs have closed, also after a server restart`,
  async play(scenario, site) {
    const first = await scenario.createList('a', 'a1', 'Cabin')
    await first.add('Tent')
    await enableKeeper(first, kind)
    const { link } = first
    await first.close()
    const second = await scenario.open('b', 'b2', link)
    await second.row('Tent').waitFor()
    await second.add('Rope')
    await untilAgreed(scenario, second, 'Rope')
    await second.close()
    await site.restart('SIGTERM')
    const third = await scenario.open('c', 'c3', link)
    await third.row('Rope').waitFor()
    await third.add('Map')
    expect(await scenario.agree([third])).toEqual(['Tent', 'Rope', 'Map'])
  },
})

export const frozenPhones: AvailabilityScenario = {
  title: 'A17: with a keeper, a third browser can edit at once after two voting phones freeze a minute apart',
  async play(scenario) {
    const tabs = await scenario.cluster(['a', 'b', 'c'], 'Pockets')
    await enableKeeper(tabs[0]!)
    await untilServerLeads(scenario, tabs[2]!)
    // Freeze the two browsers that vote beside the keeper: if they stayed voters, nothing could commit. Browsers vote
    // while they are in use, so edit first.
    for (const tab of tabs) await tab.add(`by ${tab.name}`)
    await scenario.agree(tabs)
    let third: Tab | undefined
    await scenario.until('two phones vote beside the server', async () => {
      const all = await scenario.statuses(tabs)
      const others = tabs.filter((_, i) => !all[0]!.voters.some((voter) => voter === all[i]!.id))
      third = others[0]
      return others.length === 1
    })
    const phones = await Promise.all(
      tabs.filter((tab) => tab !== third).map(({ name }) => scenario.environment.machine(name[0]!)),
    )
    try {
      freezeMachine(phones[0]!)
      await new Promise((resolve) => setTimeout(resolve, 60_000))
      freezeMachine(phones[1]!)
      await third!.add('Tent')
      await untilAgreed(scenario, third!, 'Tent')
    } finally {
      for (const phone of phones) thawMachine(phone)
    }
    expect((await scenario.agree(tabs)).at(-1)).toBe('Tent')
  },
}

export const serverKilled: AvailabilityScenario = {
  title: 'A17: two tabs keep editing while the server is down, and the keeper leads again after its restart',
  async play(scenario, site) {
    scenario.allowErrors(SERVER_DOWN_ERRORS)
    const tabs = await scenario.cluster(['a', 'b'], 'Storm')
    await enableKeeper(tabs[0]!)
    await scenario.until('all three vote', async () => (await tabs[1]!.status())!.voters.length === 3)
    await site.kill()
    for (const tab of tabs) await tab.add(`during ${tab.name}`)
    for (const tab of tabs) await untilAgreed(scenario, tab, 'during a1', 'during b2')
    await site.restart()
    await untilServerLeads(scenario, tabs[0]!)
    await tabs[1]!.add('after')
    expect((await scenario.agree(tabs)).toSorted()).toEqual(['after', 'during a1', 'during b2'])
  },
}
