/** One run of the simulation of replaced links: users edit and replace the link concurrently, while tabs crash and the network splits. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { BrowserTab } from '../../../shared/sim/page.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Violation } from '../../../shared/sim/simulation.ts'
import { clientOf, LinkBrowsers, successorOf, textsOf } from './browsers.ts'

export interface ReplacementResult {
  readonly violation: Violation | null
  readonly links: number
  readonly edits: number
}

const FAULT_PHASE_MS: Millis = 30_000
const MEMBERS = 3

export async function runReplacementSeed(seed: number): Promise<ReplacementResult> {
  const browsers = new LinkBrowsers(seed)
  const { simulation } = browsers
  await browsers.createList()
  await browsers.pass(1_000)
  while (browsers.machines.length < MEMBERS) browsers.open(browsers.newMachine(), browsers.first)
  await browsers.pass(4_000)
  const members = [...browsers.machines]
  const authors = new Map<string, SimMachine>()
  const prng = simulation.prng('people')
  for (const end = simulation.now + FAULT_PHASE_MS; simulation.now < end && simulation.violation === null;) {
    act(browsers, prng, prng.pick(members), authors)
    await browsers.pass(prng.between(5, 600))
  }
  await browsers.pass(10_000)
  for (const machine of browsers.machines.slice(MEMBERS)) for (const page of machine.pages) page.leave()
  const isSettled = (): boolean => members.every((machine) => problemOf(browsers, machine, authors) === null)
  for (let round = 0; round < 30 && simulation.violation === null && !isSettled(); round++) {
    for (const machine of members) for (const tab of machine.tabs) openNewest(browsers, machine, tab)
    await browsers.pass(4_000)
    // A list may have lost its majority to devices that never opened it, or that have moved on to another successor.
    if (round % 5 === 4) for (const { tabs } of members) void clientOf(tabs[0]!)?.forceNewCluster()
  }
  for (const machine of members) {
    const problem = problemOf(browsers, machine, authors)
    if (problem !== null) simulation.fail('every edit reaches the newest list once', `machine ${machine.index + 1}: ${problem}`)
  }
  return { violation: simulation.violation, links: browsers.parents.size, edits: browsers.durable.size }
}

function act(browsers: LinkBrowsers, prng: Prng, machine: SimMachine, authors: Map<string, SimMachine>): void {
  const { simulation } = browsers
  const tab = prng.pick(machine.tabs)
  const client = clientOf(tab)
  const kind = prng.below(100)
  const successor = successorOf(tab)
  if (tab.page === null || successor !== null) browsers.open(machine, successor ?? browsers.secretOf(tab), tab)
  else if (kind < 60) {
    const text = `item ${authors.size}`
    authors.set(text, machine)
    if (client?.link.isReplaced === false) browsers.add(tab, text)
  } else if (kind < 66) {
    for (const { seat } of prng.chance(0.3) ? browsers.pages : [tab.page])
      if (seat.page!.machine < MEMBERS) void clientOf(seat)?.link.replace()
    const { page } = tab
    if (prng.chance(0.6)) simulation.after(prng.between(0, 900), () => page.crash())
  } else if (kind < 71) tab.page.crash()
  else if (kind < 76) simulation.after(prng.between(1_000, 9_000), browsers.isolate(machine))
  else if (kind < 84) void client?.forceNewCluster()
  else if (kind < 87 && machine.tabs.length < 2) browsers.open(machine, browsers.secretOf(tab))
  else if (kind < 90 && client?.link.isReplaced === true) browsers.open(browsers.newMachine(), browsers.secretOf(tab))
  else if (kind < 96) openNewest(browsers, machine, tab)
}

/** Opens the newest link that descends from the one that this machine uses, as if another user had sent it. */
function openNewest(browsers: LinkBrowsers, machine: SimMachine, tab: BrowserTab): void {
  const isBusy = machine.tabs.some((one) => clientOf(one)?.link.state.is === 'replacing')
  const secret = successorOf(tab) ?? (isBusy ? browsers.secretOf(tab) : newestAfter(browsers, browsers.secretOf(tab)))
  if (tab.page === null || secret !== browsers.secretOf(tab)) browsers.open(machine, secret, tab)
}

function newestAfter(browsers: LinkBrowsers, secret: string): string {
  const descends = (one: string | null): boolean => one !== null && (one === secret || descends(browsers.parents.get(one) ?? null))
  return browsers.created.findLast(descends) ?? secret
}

/** Null if the machine's tabs show a list that can be edited, with each of the machine's edits once. */
function problemOf(browsers: LinkBrowsers, machine: SimMachine, authors: ReadonlyMap<string, SimMachine>): string | null {
  for (const tab of machine.tabs) {
    const client = clientOf(tab)
    if (client === null) return `${tab.name} is closed`
    const { link, phase, replica, status } = client
    if (link.state.is !== 'current')
      return `${tab.name} is ${link.state.is}, ${phase.at}, at ${replica.lastApplied}, led by ${status.leader}`
    if (client.proposals.count > 0) return `${tab.name} has pending commands`
    if (new Set(textsOf(tab)).size < textsOf(tab).length) return `${tab.name} has an item twice`
  }
  const shown = new Set(machine.tabs.flatMap(textsOf))
  const missing = [...browsers.durable].filter((text) => authors.get(text) === machine && !shown.has(text))
  return missing.length === 0 ? null : `it lacks ${missing.join()}`
}
