/** What must hold between separate machines, whatever is wrong with their network. */
import { expect } from 'vitest'
import { KEEPER_LIMITS } from '../../server/keeper/keeper.ts'
import { leftBehind, nobodyThere, pockets, serverKilled, twoAges } from '../support/available.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { keepIt, untilServerLeads } from '../support/keep-it.ts'
import { keepWords, wordsOf } from '../support/said-words.ts'
import { AWAY } from '../support/offline-environment.ts'
import type { SiteApart } from '../support/site.ts'
import type { Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'
import type { Wires } from './wires.ts'

/** All but the first: machines reach only the server's machine. With `subnets` it runs coturn; behind a proxy it has only the ports of that. */
export type Place = 'one network' | 'subnets' | 'subnets, and a wrong TURN password' | 'behind nginx' | 'behind Caddy'

interface MachineScene {
  readonly title: string
  /** Runs with the whole suite. The others run only with `npm run machines`. */
  readonly isQuick: boolean
  /** One network by default. */
  readonly place?: Place
  readonly play: (scenario: Scenario, wires: Wires, site: SiteApart) => Promise<void>
}

const THREE = ['a', 'b', 'c'] as const
export const HOSTS = ['server', ...THREE, 'd'] as const

/** The leader, one of its followers, and a third tab. */
async function roles(scenario: Scenario, tabs: readonly Tab[]): Promise<readonly [Tab, Tab, Tab]> {
  const leader = await scenario.leader(tabs)
  const [follower, third] = tabs.filter((tab) => tab !== leader)
  return [leader, follower!, third!]
}

const hostOf = (tab: Tab): string => tab.name[0]!

/** Each tab adds an item, and all agree on all of them. */
async function allEdit(scenario: Scenario, tabs: readonly Tab[], when: string): Promise<void> {
  const before = (await tabs[0]!.items()).length
  for (const tab of tabs) await tab.add(`${when} ${tab.name}`)
  expect(await scenario.agree(tabs)).toHaveLength(before + tabs.length)
}

/** How a tab's table shows that frames take a detour. */
const ROUND = /, over /

async function isRound(tab: Tab): Promise<boolean> {
  return (await tab.page.getByRole('row').filter({ hasText: ROUND }).count()) > 0
}

async function keptApart(scenario: Scenario, apart: (leader: string, follower: string) => void, wires: Wires): Promise<void> {
  const tabs = await scenario.cluster(THREE, 'Apart')
  const [leader, follower] = await roles(scenario, tabs)
  await follower.cluster.click()
  apart(hostOf(leader), hostOf(follower))
  await scenario.until('frames go over the third', () => isRound(follower))
  await allEdit(scenario, tabs, 'round')
  wires.heal()
  await scenario.until('frames go straight again', async () => !(await isRound(follower)))
  await allEdit(scenario, tabs, 'straight')
}

/** Of tabs that reach each other, however long it takes. */
const UNTRUE = /Nobody with this list|your networks keep you apart|cannot reach others|No way to the others/

const slow = (title: string, spoil: (wires: Wires) => Promise<void> | void): MachineScene => ({
  title,
  isQuick: false,
  async play(scenario, wires) {
    await spoil(wires)
    for (const host of THREE) await keepWords((await scenario.environment.machine(host)).context)
    const tabs = await scenario.cluster(THREE, 'Slow')
    await allEdit(scenario, tabs, 'first')
    for (const { page } of tabs) expect(await wordsOf(page)).not.toMatch(UNTRUE)
    const [leader, ...others] = await roles(scenario, tabs)
    await leader.close()
    await allEdit(scenario, others, 'without a leader')
  },
})

const delayed = (ms: number): MachineScene =>
  slow(`${ms} ms of delay at each machine`, async (wires) => {
    for (const host of THREE) await wires.delay(host, ms)
  })

export const machineScenes: readonly MachineScene[] = [
  {
    title: 'N7: a leader and a follower that cannot reach each other go on over the third machine',
    isQuick: true,
    play: (scenario, wires) => keptApart(scenario, (leader, follower) => wires.part(leader, follower), wires),
  },
  {
    title: 'N7: so do they where only one does not hear the other',
    isQuick: false,
    play: (scenario, wires) => keptApart(scenario, (leader, follower) => wires.deafen(follower, leader), wires),
  },
  {
    title: 'A17: beside a server that keeps the list, one machine goes on alone, and the next one finds everything',
    isQuick: false,
    async play(scenario, wires) {
      scenario.expectTrouble(AWAY)
      const [a, b] = (await scenario.cluster(['a', 'b'], 'Kept')) as readonly [Tab, Tab]
      await keepIt(a)
      await untilServerLeads(scenario, b)
      wires.unplug('a')
      await b.add('Tent')
      await untilAgreed(scenario, b, 'Tent')
      // If both voters were gone within a second, the server would have to wait for one of them.
      await scenario.until('the server votes alone', async () => (await b.status())!.voters.length === 1)
      await b.close()
      const c = await scenario.open('c', 'c3', b.link)
      await c.row('Tent').waitFor()
      await c.add('Lamp')
      await untilAgreed(scenario, c, 'Tent', 'Lamp')
      wires.plug('a')
      expect(await scenario.agree([a, c])).toEqual(['Tent', 'Lamp'])
    },
  },
  {
    title: 'the cable of the leader is pulled amid edits: the others go on, and nothing is lost once it is back',
    isQuick: true,
    async play(scenario, wires) {
      scenario.expectTrouble(AWAY)
      const tabs = await scenario.cluster(THREE, 'Cable')
      const [leader, ...others] = await roles(scenario, tabs)
      for (const tab of tabs) await tab.pour(tab.name)
      await scenario.until('edits are agreed', async () => tabs.every(({ agreed }) => agreed.length > 5))
      wires.unplug(hostOf(leader))
      const before = others.map(({ agreed }) => agreed.length)
      await scenario.until('the others go on', async () => others.every(({ agreed }, i) => agreed.length > before[i]! + 5))
      wires.plug(hostOf(leader))
      for (const tab of tabs) await tab.stopPouring()
      const texts = await scenario.agree(tabs)
      for (const tab of tabs) expect(texts).toEqual(expect.arrayContaining([...tab.agreed]))
      expect(new Set(texts).size).toBe(texts.length)
    },
  },
  {
    title: 'without a gateway and without multicast they are linked straight',
    isQuick: true,
    async play(scenario, wires) {
      wires.dropMulticast()
      const tabs = await scenario.cluster(THREE, 'Bare')
      await allEdit(scenario, tabs, 'bare')
      for (const tab of tabs) {
        await tab.cluster.click()
        await scenario.until('all links are direct', async () => !(await isRound(tab)))
      }
    },
  },
  {
    title: 'the machine of the server is gone and a tab is reloaded meanwhile: the others go on, and it comes back',
    isQuick: false,
    async play(scenario, wires) {
      scenario.expectTrouble(AWAY)
      const tabs = await scenario.cluster(THREE, 'Server')
      await allEdit(scenario, tabs, 'before')
      const [reloaded, ...others] = await roles(scenario, tabs)
      const { link } = reloaded
      wires.unplug('server')
      const loading = reloaded.page.reload().catch(() => {}) // No server has the page now.
      await allEdit(scenario, others, 'without a server')
      wires.plug('server')
      await loading
      await scenario.until('the page is there again', async () => (await reloaded.page.goto(link))?.ok() !== false)
      await scenario.seated(tabs)
      await allEdit(scenario, tabs, 'after')
    },
  },
  {
    title: 'subnets that reach only the server: all are linked by way of its TURN server',
    isQuick: false,
    place: 'subnets',
    async play(scenario) {
      const tabs = await scenario.cluster(THREE, 'Subnets')
      for (const tab of tabs) await tab.cluster.click()
      await scenario.until('all links are direct', async () => !(await Promise.all(tabs.map(isRound))).includes(true))
      await allEdit(scenario, tabs, 'relayed')
      const [leader, ...others] = await roles(scenario, tabs)
      await leader.close()
      await allEdit(scenario, others, 'without a leader')
    },
  },
  {
    title: 'a wrong TURN password: they go on over the signaling server, and the page names the password',
    isQuick: false,
    place: 'subnets, and a wrong TURN password',
    async play(scenario) {
      const tabs = await scenario.cluster(['a', 'b'], 'Password')
      await allEdit(scenario, tabs, 'slowly')
      for (const { cluster, page } of tabs) {
        await cluster.click()
        await page
          .getByRole('complementary', { name: 'Cluster' })
          .getByText(/TURN server .+ refuses its user name or password/)
          .waitFor()
        await page.getByRole('row').filter({ hasText: ', over the server, slower' }).waitFor()
      }
    },
  },
  ...[leftBehind, twoAges, nobodyThere, pockets, serverKilled].map(({ title, play }): MachineScene => ({
    title,
    isQuick: false,
    play: (scenario, _, site) => play(scenario, site),
  })),
  {
    title: 'behind nginx, with port 443 alone: tabs meet, and the server keeps their list',
    isQuick: true,
    place: 'behind nginx',
    async play(scenario, _, site) {
      scenario.expectTrouble(AWAY)
      await allEdit(scenario, await scenario.cluster(['a', 'b'], 'nginx'), 'by the server')
      await nobodyThere.play(scenario, site)
    },
  },
  {
    title: 'behind Caddy, with port 443 alone: tabs meet, and the server takes so many new lists from each machine',
    isQuick: true,
    place: 'behind Caddy',
    async play(scenario) {
      await allEdit(scenario, await scenario.cluster(['a', 'b'], 'Caddy'), 'by the server')
      const ask = async (host: string, answer?: string): Promise<void> => {
        const tab = await scenario.found(host, `${host} new`, 'New')
        await keepIt(tab, answer)
        await tab.close()
      }
      for (let k = 0; k < KEEPER_LIMITS.newAnHour; k += 1) await ask('a')
      await ask('a', 'This server takes no more lists now')
      await ask('b')
    },
  },
  delayed(60),
  delayed(250),
  slow('5 % of all frames are lost', (wires) => wires.lose(5)),
  slow('20 % of all frames are lost', (wires) => wires.lose(20)),
]
