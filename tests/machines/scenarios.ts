/** End-to-end scenarios between separate hosts, with faults in their network. */
import { expect } from 'vitest'
import { KEEPER_LIMITS } from '../../server/keeper/limits.ts'
import { newcomerWithoutLeader, keeperAlone, frozenPhones, serverKilled } from '../support/availability-scenarios.ts'
import { untilAgreed } from '../support/force-new-cluster.ts'
import { enableKeeper, KEEPER_KINDS, untilServerLeads, type KeeperKind } from '../support/enable-keeper.ts'
import { recordNotices, recordedNotices } from '../support/recorded-notices.ts'
import { SERVER_DOWN_ERRORS } from '../support/offline-environment.ts'
import type { SiteProcess } from '../support/site.ts'
import type { Scenario } from '../support/environment.ts'
import type { Tab } from '../support/tab.ts'
import type { VirtualNetwork } from './virtual-network.ts'

/**
 * The network setup. In all but the first, hosts reach only the server's host. With `subnets` that host runs coturn;
 * behind a proxy it exposes only the proxy's ports.
 */
export type NetworkSetup =
  | 'one network'
  | 'subnets'
  | 'subnets, and a wrong TURN password'
  | 'behind nginx'
  | 'behind Caddy'

interface MachineScenario {
  readonly title: string
  /** Defaults to `one network`. */
  readonly place?: NetworkSetup
  readonly play: (scenario: Scenario, network: VirtualNetwork, site: SiteProcess) => Promise<void>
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

/** Adds an item in each tab, and expects all tabs to agree on all items. */
async function allEdit(scenario: Scenario, tabs: readonly Tab[], when: string): Promise<void> {
  const before = (await tabs[0]!.items()).length
  for (const tab of tabs) await tab.add(`${when} ${tab.name}`)
  expect(await scenario.agree(tabs)).toHaveLength(before + tabs.length)
}

/** The text with which the cluster table marks a relayed connection. */
const RELAYED = /, via /

async function isRelayed(tab: Tab): Promise<boolean> {
  return (await tab.page.getByRole('row').filter({ hasText: RELAYED }).count()) > 0
}

async function expectRelayDuring(
  scenario: Scenario,
  apart: (leader: string, follower: string) => void,
  network: VirtualNetwork,
): Promise<void> {
  const tabs = await scenario.cluster(THREE, 'Apart')
  const [leader, follower] = await roles(scenario, tabs)
  await follower.cluster.click()
  apart(hostOf(leader), hostOf(follower))
  await scenario.until('frames are relayed by the third host', () => isRelayed(follower))
  await allEdit(scenario, tabs, 'round')
  network.heal()
  await scenario.until('the link is direct again', async () => !(await isRelayed(follower)))
  await allEdit(scenario, tabs, 'straight')
}

/** Messages that would be false for tabs that can reach each other, however slowly. */
const FALSE_ALARMS = /Nobody with this list|you cannot connect to them|cannot reach others|Cannot reach the others/

const slow = (title: string, degrade: (network: VirtualNetwork) => Promise<void> | void): MachineScenario => ({
  title,
  async play(scenario, network) {
    await degrade(network)
    for (const host of THREE) await recordNotices((await scenario.environment.machine(host)).context)
    const tabs = await scenario.cluster(THREE, 'Slow')
    await allEdit(scenario, tabs, 'first')
    for (const { page } of tabs) expect(await recordedNotices(page)).not.toMatch(FALSE_ALARMS)
    const [leader, ...others] = await roles(scenario, tabs)
    await leader.close()
    await allEdit(scenario, others, 'without a leader')
  },
})

const delayed = (ms: number): MachineScenario =>
  slow(`a cluster agrees on edits and fails over with ${ms} ms of delay at each host`, async (network) => {
    for (const host of THREE) await network.delay(host, ms)
  })

function lossy(percent: number): MachineScenario {
  const { title, play } = slow(`a cluster agrees on edits and fails over with ${percent} % packet loss`, (network) =>
    network.lose(percent),
  )
  return {
    title,
    play(scenario, network, site) {
      // A tab whose WebSocket connects too late polls instead. A poll that arrives after its session has ended gets a 400.
      scenario.allowErrors(/400 \(Bad Request\)/)
      return play(scenario, network, site)
    },
  }
}

export const machineScenarios: readonly MachineScenario[] = [
  {
    title: 'N7: a leader and a follower that cannot reach each other are relayed by the third host',
    play: (scenario, network) =>
      expectRelayDuring(scenario, (leader, follower) => network.part(leader, follower), network),
  },
  {
    title: 'N7: the third host relays when packets from the leader to a follower are dropped in one direction only',
    play: (scenario, network) =>
      expectRelayDuring(scenario, (leader, follower) => network.blockIncoming(follower, leader), network),
  },
  ...KEEPER_KINDS.map((kind): MachineScenario => ({
    title: `A17: with the ${kind} keeper, one host can edit alone, and a host that joins later gets all edits`,
    async play(scenario, network) {
      scenario.allowErrors(SERVER_DOWN_ERRORS)
      const [a, b] = (await scenario.cluster(['a', 'b'], 'Kept')) as readonly [Tab, Tab]
      await enableKeeper(a, kind)
      await untilServerLeads(scenario, b)
      network.unplug('a')
      await b.add('Tent')
      await untilAgreed(scenario, b, 'Tent')
      // If both voters were gone within a second, the server would have to wait for one of them.
      await scenario.until('the server votes alone', async () => (await b.status())!.voters.length === 1)
      await b.close()
      const c = await scenario.open('c', 'c3', b.link)
      await c.row('Tent').waitFor()
      await c.add('Lamp')
      await untilAgreed(scenario, c, 'Tent', 'Lamp')
      network.plug('a')
      expect(await scenario.agree([a, c])).toEqual(['Tent', 'Lamp'])
    },
  })),
  {
    title: 'the followers continue when the leader is unplugged during edits, and no edit is lost once it is back',
    async play(scenario, network) {
      scenario.allowErrors(SERVER_DOWN_ERRORS)
      const tabs = await scenario.cluster(THREE, 'Cable')
      const [leader, ...others] = await roles(scenario, tabs)
      for (const tab of tabs) await tab.startLoad(tab.name)
      await scenario.until('edits are agreed', async () => tabs.every(({ agreed }) => agreed.length > 5))
      network.unplug(hostOf(leader))
      const before = others.map(({ agreed }) => agreed.length)
      await scenario.until('the others go on', async () =>
        others.every(({ agreed }, i) => agreed.length > before[i]! + 5),
      )
      network.plug(hostOf(leader))
      for (const tab of tabs) await tab.stopLoad()
      const texts = await scenario.agree(tabs)
      for (const tab of tabs) expect(texts).toEqual(expect.arrayContaining([...tab.agreed]))
      expect(new Set(texts).size).toBe(texts.length)
    },
  },
  {
    title: 'tabs connect directly on a network without a gateway or multicast',
    async play(scenario, network) {
      network.dropMulticast()
      const tabs = await scenario.cluster(THREE, 'Bare')
      await allEdit(scenario, tabs, 'bare')
      for (const tab of tabs) {
        await tab.cluster.click()
        await scenario.until('all links are direct', async () => !(await isRelayed(tab)))
      }
    },
  },
  {
    title: 'tabs keep editing while the server is unplugged, and a tab that was reloaded meanwhile rejoins afterwards',
    async play(scenario, network) {
      scenario.allowErrors(SERVER_DOWN_ERRORS)
      const tabs = await scenario.cluster(THREE, 'Server')
      await allEdit(scenario, tabs, 'before')
      const [reloaded, ...others] = await roles(scenario, tabs)
      const { link } = reloaded
      network.unplug('server')
      const loading = reloaded.page.reload().catch(() => {}) // The reload fails, because the server is unreachable.
      await allEdit(scenario, others, 'without a server')
      network.plug('server')
      await loading
      await scenario.until('the page is there again', async () => (await reloaded.page.goto(link))?.ok() !== false)
      await scenario.untilJoined(tabs)
      await allEdit(scenario, tabs, 'after')
    },
  },
  {
    title: 'tabs on subnets that reach only the server connect through its TURN server',
    place: 'subnets',
    async play(scenario) {
      const tabs = await scenario.cluster(THREE, 'Subnets')
      for (const tab of tabs) await tab.cluster.click()
      await scenario.until('all links are direct', async () => !(await Promise.all(tabs.map(isRelayed))).includes(true))
      await allEdit(scenario, tabs, 'relayed')
      const [leader, ...others] = await roles(scenario, tabs)
      await leader.close()
      await allEdit(scenario, others, 'without a leader')
    },
  },
  {
    title: 'with a wrong TURN password, tabs use the server relay and the page reports the refused password',
    place: 'subnets, and a wrong TURN password',
    async play(scenario) {
      const tabs = await scenario.cluster(['a', 'b'], 'Password')
      await allEdit(scenario, tabs, 'slowly')
      for (const { cluster, page } of tabs) {
        await cluster.click()
        await page
          .getByRole('complementary', { name: 'Cluster' })
          .getByText(/TURN server .+ rejected the user name or password/)
          .waitFor()
        await page.getByRole('row').filter({ hasText: ', via the server, slower' }).waitFor()
      }
    },
  },
  ...[newcomerWithoutLeader, ...KEEPER_KINDS.map(keeperAlone), frozenPhones, serverKilled].map(
    ({ title, play }): MachineScenario => ({
      title,
      play: (scenario, _, site) => play(scenario, site),
    }),
  ),
  {
    title: 'behind nginx with only port 443 open, tabs connect and the server keeps their list',
    place: 'behind nginx',
    async play(scenario, _, site) {
      scenario.allowErrors(SERVER_DOWN_ERRORS)
      await allEdit(scenario, await scenario.cluster(['a', 'b'], 'nginx'), 'by the server')
      for (const kind of KEEPER_KINDS) await keeperAlone(kind).play(scenario, site)
    },
  },
  {
    title: 'behind Caddy with only port 443 open, tabs connect and the server limits new lists per client address',
    place: 'behind Caddy',
    async play(scenario) {
      await allEdit(scenario, await scenario.cluster(['a', 'b'], 'Caddy'), 'by the server')
      const ask = async (host: string, kind: KeeperKind, answer?: string): Promise<void> => {
        const tab = await scenario.createList(host, `${host} new`, 'New')
        await enableKeeper(tab, kind, answer)
        await tab.close()
      }
      for (let k = 0; k < KEEPER_LIMITS.newAnHour; k += 1) await ask('a', KEEPER_KINDS[k % 2]!)
      for (const kind of KEEPER_KINDS) {
        await ask('a', kind, 'Too many new lists have come from your network')
        await ask('b', kind)
      }
    },
  },
  delayed(60),
  delayed(250),
  lossy(5),
  lossy(20),
]
