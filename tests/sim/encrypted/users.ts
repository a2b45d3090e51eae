/** What users do with an encrypted list, and what they may expect of it. */
import { hasKnownLeader } from '../../../shared/host/hosted-nodes.ts'
import type { Millis } from '../../../shared/host/ports.ts'
import { END, type Command, type CommandId } from '../../../shared/list/commands.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import { Violated } from '../harness/violated.ts'
import { describeBrowsers } from '../recovery/run.ts'
import { edit, pressForceNewCluster, randomCommand, submit } from '../recovery/workload.ts'
import { journalsOn, type EncryptedDeployment } from './deployment.ts'
import { PRIVATE } from './secret.ts'
import { isKeeperNode, type EncryptedTab } from './tab.ts'

/** Longer than the longest probe timeout (K41). */
const AGREED_WITHIN: Millis = 30_000
/** How long users wait without a leader before they press a button. */
const LEADERLESS: Millis = 20_000
const MERGED_WITHIN: Millis = 120_000
/** A page polls its browser's storage every five seconds. */
const SHOWN_WITHIN: Millis = 6_000

export class Users {
  readonly deployment: EncryptedDeployment
  readonly prng: Prng
  /** How many times a user had to press "Go on without it". */
  presses = 0
  #texts = 0

  constructor(deployment: EncryptedDeployment) {
    this.deployment = deployment
    this.prng = deployment.simulation.prng('users')
  }

  /** Creates the list, opens it on this many devices, presses Keep, and waits until the keeper is the only voter. */
  async start(devices: number): Promise<readonly EncryptedTab[]> {
    const { deployment } = this
    this.prng.pick(await this.create(devices)).keep()
    await this.expect('the keeper becomes the only voter', () => deployment.loaded.every(isKeeperOnlyVoter))
    return deployment.loaded
  }

  /** Creates the list, and opens it on this many devices. */
  async create(devices: number): Promise<readonly EncryptedTab[]> {
    const { deployment } = this
    void deployment.createList(deployment.newMachine())
    await this.expect('the list opens', () => deployment.loaded[0]?.client.status.signaling === 'up')
    for (let k = 1; k < devices; k++) await this.open(deployment.newMachine())
    await this.agree(deployment.loaded)
    return deployment.loaded
  }

  async open(machine: SimMachine): Promise<EncryptedTab> {
    const seat = machine.tabs.find(({ page }) => page === null) ?? machine.newTab(null)
    const find = (): EncryptedTab | undefined => this.deployment.loaded.find(({ page }) => page === seat.page)
    seat.isHidden = false
    this.deployment.open(machine, seat)
    await this.expect('the list opens', () => find() !== undefined)
    return find()!
  }

  /** Opens the list in every browser with storage that does not have it open. */
  async openEverywhere(): Promise<void> {
    for (const machine of this.deployment.browsers) {
      if (machine.pages.length === 0 && !machine.isGuest) await this.open(machine)
    }
  }

  add({ page, client }: EncryptedTab, length = 0): CommandId {
    return submit(this.deployment, page, client, this.#addition(length))
  }

  /** Adds about this many kilobytes of items. */
  async fill(tab: EncryptedTab, kilobytes: number): Promise<void> {
    for (let k = 0; k < kilobytes; k += 2) this.add(tab, 2_000)
    await this.agree([tab])
  }

  /** Makes a random edit and a linearizable read. */
  act({ page, client }: EncryptedTab): void {
    const { deployment, prng } = this
    page.deliver(() => void deployment.agreement.read(client))
    edit(deployment, page, prng, this.#text(), (...choice) => {
      const command = randomCommand(...choice)
      return 'id' in command && deployment.agreement.contested.has(command.id) ? this.#addition(0) : command
    })
  }

  /** One tab adds an item. Returns a function with which all awake tabs take it at once. */
  contest(): () => void {
    const { deployment } = this
    const ready = (): readonly EncryptedTab[] => deployment.awake.filter(({ client }) => client.host.main !== null)
    if (ready().length === 0) return () => {}
    const id = this.add(this.prng.pick(ready()))
    deployment.agreement.contested.set(id, null)
    return () => {
      for (const { page, client } of ready()) {
        if (client.replica.agreed.order.find(id) === null) continue
        submit(deployment, page, client, { type: 'take', id, taken: true, from: null })
      }
    }
  }

  /** Each tab adds an item. Resolves to the time until all are agreed. */
  async agree(
    tabs: readonly EncryptedTab[],
    within = AGREED_WITHIN,
    invariant = 'edits are agreed without a press',
  ): Promise<Millis> {
    const { simulation } = this.deployment
    const start = simulation.now
    await this.expect(invariant, () => tabs.every(({ client }) => client.host.main !== null), within)
    for (const tab of tabs) this.add(tab)
    await this.expect(invariant, () => tabs.every(({ client }) => client.proposals.count === 0), within)
    return simulation.now - start
  }

  async wait(duration: Millis, isDone?: () => boolean): Promise<boolean> {
    const result = await this.deployment.run(duration, isDone)
    const { violation } = this.deployment.simulation
    if (violation !== null) throw new Violated(`${violation.invariant}: ${violation.detail}`)
    return result
  }

  async expect(invariant: string, isDone: () => boolean, within = AGREED_WITHIN): Promise<void> {
    if (!(await this.wait(within, isDone))) await this.#fail(invariant)
  }

  /** Every device opens the list. All must end in one cluster that accounts for every agreed edit. */
  async finish(): Promise<void> {
    const { deployment } = this
    deployment.simulation.trace('run', 'everybody opens the list')
    await this.openEverywhere()
    await this.#merge()
    for (const tab of deployment.loaded) this.add(tab)
    if (deployment.clusters > 1 || deployment.storageFaults > 0) await this.wait(SHOWN_WITHIN)
    await this.#merge()
    deployment.checkEdits()
    await this.wait(0)
  }

  async #merge(): Promise<void> {
    const { deployment } = this
    const { simulation } = deployment
    const end = simulation.now + MERGED_WITHIN
    let lastLeaderAt = simulation.now
    while (!this.#isMerged) {
      deployment.reloadAsked()
      if (deployment.loaded.some(({ client }) => hasKnownLeader(client.host.main))) lastLeaderAt = simulation.now
      if (simulation.now - lastLeaderAt >= LEADERLESS) {
        if (deployment.storageFaults === 0 && !deployment.hasGuestStopped) await this.#fail('a leader without a press')
        this.#press()
        lastLeaderAt = simulation.now
      }
      if (simulation.now >= end) await this.#fail('all unite')
      await this.wait(250)
    }
  }

  /** Presses Keep if the server has lost the list (K12, K46), and otherwise "Go on without it". */
  #press(): void {
    const { deployment } = this
    const tab = deployment.loaded.find(({ client }) => client.canForceNewCluster)
    if (tab === undefined) return
    if (!deployment.server.keeps || tab.holder.problem === 'unreadable') return tab.keep()
    this.presses++
    pressForceNewCluster(deployment, tab.page)
  }

  get #isMerged(): boolean {
    const { loaded, tabs } = this.deployment
    const isSettled = ({ client }: EncryptedTab): boolean =>
      client.phase.at === 'here' &&
      client.proposals.count === 0 &&
      client.isReconciled &&
      hasKnownLeader(client.host.main)
    const positions = new Set(loaded.map(({ client }) => `${client.host.cluster} ${client.replica.lastApplied}`))
    return loaded.length === tabs.length && loaded.every(isSettled) && positions.size === 1
  }

  async #fail(invariant: string): Promise<void> {
    const { deployment } = this
    const keeper = deployment.holder?.holder.member?.client
    const keeperLine =
      keeper === undefined ? 'no keeper runs' : `keeper ${JSON.stringify([keeper.phase, keeper.status])}`
    const stored = `the server stores ${[...journalsOn(deployment.server.disk).keys()].join()}`
    deployment.simulation.fail(invariant, [describeBrowsers(deployment), keeperLine, stored].join('\n'))
    await this.wait(0)
  }

  #addition(length: number): Command {
    return { type: 'add', after: END, text: this.#text().padEnd(length, '.') }
  }

  #text(): string {
    return `${PRIVATE}${++this.#texts}w`
  }
}

/** True if the tab's newest configuration is committed, and only a keeper votes in it. */
export function isKeeperOnlyVoter({ client }: EncryptedTab): boolean {
  const { main } = client.host
  const newest = main?.configurations.at(-1)
  if (main === null || newest === undefined || newest.index > main.commitIndex) return false
  const { voters } = newest.configuration
  return voters.length === 1 && isKeeperNode(voters[0]!.node)
}
