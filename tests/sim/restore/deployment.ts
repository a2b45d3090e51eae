/** The simulated browsers and keeper servers of one list. */
import { retireNodes } from '../../../shared/recovery/retire-nodes.ts'
import type { MachineId, Millis } from '../../../shared/host/ports.ts'
import type { ListClient } from '../../../shared/list-client/list-client.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { CheckedBrowsers } from '../checkers/checked-browsers.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { Storage } from '../../../shared/sim/storage.ts'
import type { Endpoint } from '../../../shared/sim/transport.ts'
import { SimEncryptedKeeper, type LogVersion } from './encrypted-keeper.ts'
import { KeepClient } from './keep-client.ts'
import { SimKeeper } from './keeper.ts'

/** How long a user waits before reloading a page that has stopped. */
const RELOADS_AFTER: Millis = 1_000

export class Deployment extends CheckedBrowsers {
  readonly keepers: SimKeeper[] = []
  /** How many of the storage faults were damaged journals. */
  damaged = 0
  /** Every machine id that a server has had. */
  readonly serverIds = new Set<MachineId>()
  readonly #clients = new WeakMap<SimPage, KeepClient>()
  readonly #partitions = new Set<ReadonlySet<number>>()
  /** Pages that are about to be reloaded. */
  readonly #stopped = new WeakSet<SimPage>()

  override newMachine(isGuest = false): SimMachine {
    const machine = super.newMachine(isGuest)
    machine.isKeeper = false
    return machine
  }

  addKeeper(isEncrypted: boolean): void {
    const machine = this.newMachine()
    machine.isKeeper = true
    this.keepers.push(isEncrypted ? new SimEncryptedKeeper(this, machine) : new SimKeeper(this, machine))
  }

  tick(): void {
    for (const keeper of this.keepers) keeper.tick()
    this.#exchangeDecisions()
    for (const page of this.tabs) {
      this.#clients.get(page)?.tick()
      if (page.client?.phase.at !== 'stopped' || this.#stopped.has(page)) continue
      this.#stopped.add(page)
      const disagrees = page.client.phase.why.why === 'disagrees'
      this.simulation.after(
        RELOADS_AFTER,
        () => page.isAlive && (disagrees ? this.getFreshCopy(page) : this.reload(page)),
      )
    }
  }

  /** The user presses "Get a fresh copy", which leaves the list, retires the stored nodes and reloads the page. */
  getFreshCopy(page: SimPage): void {
    page.deliver(() => {
      const { client, options } = page
      if (client === null) return
      this.simulation.trace(page.name, 'gets a fresh copy')
      // From here on, nodes may be retired and pages may stop.
      this.restored++
      this.storageFaults++
      client.leave()
      void retireNodes(options, options.room, client.host.cluster).then(() => this.reload(page))
    })
  }

  /**
   * Flips a bit in a journal of a machine that is not running, or deletes a record, the last records or the journal.
   * An encrypted log is authenticated, so damage can only take it back to an earlier version (K46).
   */
  damage(machine: SimMachine, prng: Prng): void {
    const keeper = this.keepers.find((one) => one.machine === machine)
    if (keeper instanceof SimEncryptedKeeper) return this.#rollBack(machine, keeper.earlierVersion(prng))
    if (machine.storage.journals.size === 0) return
    this.storageFaults++
    this.damaged++
    this.restored++
    this.distrust(machine.storage)
    this.destroy(() => {
      // Writes of the process that has ended must not land afterwards.
      machine.restore(machine.storage.copy(''))
      const { journals } = machine.storage
      const [node, records] = prng.pick([...journals])
      const [number, bytes] = prng.pick([...records])
      const kind = prng.pick(['bit', 'bit', 'record', 'tail', 'journal'] as const)
      const at = prng.below(bytes.length)
      if (kind === 'bit') records.set(number, bytes.with(at, bytes[at]! ^ (1 << prng.below(8))))
      else {
        for (const one of records.keys()) {
          if (kind === 'journal' || one === number || (kind === 'tail' && one > number)) records.delete(one)
        }
      }
      if (records.size === 0) journals.delete(node)
      this.simulation.trace(`machine ${machine.index + 1}`, `has damage (${kind}) at record ${number} of ${node}`)
    })
  }

  #rollBack(machine: SimMachine, version: LogVersion | null): void {
    if (version === null) return
    const { decision } = machine.storage
    this.simulation.trace(`machine ${machine.index + 1}`, 'has its log rolled back')
    this.storageFaults++
    this.restored++
    for (const storage of [machine.storage, version.storage]) this.distrust(storage)
    this.destroy(() => machine.restore(version.storage.copy('')))
    machine.id = version.id
    machine.storage.decision = decision
  }

  /** A server deletes the list after Stop. */
  deleteList(machine: SimMachine): void {
    this.simulation.trace(`machine ${machine.index + 1}`, 'deletes the list')
    const { decision } = machine.storage
    this.destroy(() => machine.restore(new Storage()))
    machine.storage.decision = decision
  }

  /** Partitions these machines from the others. Returns a function that reconnects them. */
  isolate(machines: readonly SimMachine[]): () => void {
    const inside = new Set(machines.map(({ index }) => index))
    const names = [...inside].map((index) => index + 1).join()
    const barrier = (from: Endpoint, to: Endpoint): boolean => inside.has(from.machine) !== inside.has(to.machine)
    this.simulation.trace('network', `cuts off machines ${names}`)
    this.network.block(barrier)
    this.#partitions.add(inside)
    return () => {
      this.simulation.trace('network', `connects machines ${names}`)
      this.network.free(barrier)
      this.#partitions.delete(inside)
    }
  }

  heal(): void {
    this.network.heal()
    this.#partitions.clear()
  }

  /** True if no partition separates the machines with these indexes. */
  reaches(from: number, to: number): boolean {
    return [...this.#partitions].every((inside) => inside.has(from) === inside.has(to))
  }

  /** See `KeepClient.press`. */
  press(page: SimPage, isKeepOnly: boolean): void {
    this.#clients.get(page)?.press(isKeepOnly)
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    this.#keeperOf(page)?.update()
  }

  protected override openList(page: SimPage, open: (changed: () => void) => Promise<ListClient>): void {
    const keeper = this.#keeperOf(page)
    if (keeper !== undefined) {
      this.serverIds.add(page.home.id)
      return keeper.load(page, open)
    }
    for (const one of this.keepers) one.open()
    page.load(open, (client) => {
      page.client = client
      this.#clients.set(page, new KeepClient(this, page, client))
    })
  }

  #keeperOf({ home }: SimPage): SimKeeper | undefined {
    return this.keepers.find(({ machine }) => machine === home)
  }

  /** Propagates decisions between the servers: a Stop immediately, and a Keep only while the list is open. */
  #exchangeDecisions(): void {
    for (const from of this.keepers) {
      const { decision, machine, isRunning } = from
      if (!isRunning || decision === null || (decision.on && machine.pages.length === 0)) continue
      for (const to of this.keepers) if (this.reaches(machine.index, to.machine.index)) to.apply(decision)
    }
  }
}
