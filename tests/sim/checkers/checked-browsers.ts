/** The simulated browsers of one list, observed by `StateChecker` and `EditChecker`. */
import { CONFLICT_LEVEL } from '../../../shared/limits.ts'
import type { MachineId, NodeId } from '../../../shared/host/ports.ts'
import { replayLog, storedLog } from '../../../shared/supervisor/stored-log.ts'
import { LEVELS } from '../../../shared/limits.ts'
import type { LinkOptions } from '../../../shared/list-client/link-replacement.ts'
import { ListClient } from '../../../shared/list-client/list-client.ts'
import { ListReplica } from '../../../shared/list-client/list-replica.ts'
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import type { Conflict } from '../../../shared/list-client/diff.ts'
import { commandId } from '../../../shared/list/commands.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { replay } from '../../../shared/wire/journal-replay.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'
import type { SimPage } from '../../../shared/sim/page.ts'
import { Browsers } from '../recovery/browsers.ts'
import { Storage } from '../../../shared/sim/storage.ts'
import { EditChecker } from './edit-checker.ts'
import { replicaOf, StateChecker } from './state-checker.ts'

export class CheckedBrowsers extends Browsers {
  override readonly truth = new EditChecker()
  readonly states = new StateChecker(this)
  /** How many times storage was restored, wiped or damaged. */
  storageFaults = 0
  /** Lets pages replace the link. */
  protected link: LinkOptions | undefined
  readonly #shown = new WeakMap<SimPage, readonly Conflict[]>()
  readonly #described = new WeakMap<SimPage, string>()
  readonly #idInBackup = new Map<SimMachine, MachineId>()
  #isDestroying = false
  /** Below level 5, a conflict is stored only in the browser that found it, and is lost with that browser. */
  #hadLowLevel = false

  get browsers(): readonly SimMachine[] {
    return this.machines.filter(({ isKeeper }) => isKeeper !== true)
  }

  /** The pages of all browsers, excluding keepers. */
  get tabs(): readonly SimPage[] {
    return this.browsers.flatMap(({ pages }) => pages)
  }

  /** A replica replayed from each readable journal. A guest's journals count only while its page is open. */
  get copies(): readonly ListReplica[] {
    return this.copiesOf(
      this.machines.flatMap(({ isGuest, pages, storage }) =>
        isGuest && pages.length === 0 ? [] : [...storage.journals.values()],
      ),
    )
  }

  /** A replica replayed from each of these journals that is readable and not empty. */
  copiesOf(journals: readonly ReadonlyMap<number, Uint8Array>[]): readonly ListReplica[] {
    const { checksumEvery, sessions } = this.profile
    return journals.flatMap((records) => {
      const read = replay(
        [...records].map(([number, bytes]) => ({ number, bytes })).toSorted((a, b) => a.number - b.number),
      )
      const replica = read.ok
        ? replayLog(new ListReplica({ levels: LEVELS, checksumEvery, sessions }), storedLog(read.value))
        : null
      return replica === null || replica.lastApplied === 0 ? [] : [replica]
    })
  }

  override newMachine(isGuest = false): SimMachine {
    const machine = super.newMachine(isGuest)
    machine.id = asPersonId(machine.id)
    return machine
  }

  /**
   * Checks that no agreed edit was lost silently. Call it after all clusters have merged and their pages have had time
   * to show conflicts.
   */
  checkEdits(): void {
    for (const machine of this.machines) this.recordConflicts(machine)
    for (const page of this.tabs) this.#recordShown(page)
    const { truth, tabs, browsers } = this
    const final = tabs[0]!.client!.replica
    // A guest exists only while its page is open.
    const existing = browsers.filter(({ isGuest, pages }) => !isGuest || pages.length > 0)
    const authors = this.#hadLowLevel && this.storageFaults > 0 ? [] : existing.map(({ id }) => id)
    const problem = truth.lostIn(final, authors) ?? truth.problemWith(final, truth.required)
    if (problem !== null) this.simulation.fail('no agreed edit is lost silently', problem)
    this.#failOnSection(truth.sections.problemIn(final.agreed))
    const remembered = truth.sections.unclearedIn(final.agreed, truth.required)
    if (remembered !== null) this.simulation.fail('cleared suggestions stay cleared', remembered)
  }

  override loseJournals(machine: SimMachine): void {
    this.destroy(() => super.loseJournals(machine))
  }

  override backUp(machine: SimMachine): void {
    this.simulation.trace(`machine ${machine.index + 1}`, 'is backed up')
    this.#idInBackup.set(machine, machine.id)
    super.backUp(machine)
  }

  override restore(machine: SimMachine): void {
    const id = this.#idInBackup.get(machine)
    if (id === undefined) return
    this.storageFaults++
    this.destroy(() => super.restore(machine))
    machine.id = id
  }

  override wipe(machine: SimMachine): void {
    if (!machine.isGuest) this.storageFaults++
    this.destroy(() => super.wipe(machine))
    machine.id = asPersonId(machine.id)
  }

  override changed(page: SimPage, nodes: readonly RaftNode[]): void {
    super.changed(page, nodes)
    this.states.record(page)
    if (this.simulation.isTracing) this.#describe(page)
    this.#recordShown(page)
  }

  /**
   * Counts stored conflicts as reported only if the list was at a level that cannot record them. A keeper's never
   * count.
   */
  override recordConflicts(machine: SimMachine): void {
    if (this.#hadLowLevel && machine.isKeeper !== true) super.recordConflicts(machine)
  }

  #recordShown(page: SimPage): void {
    const { client, home } = page
    if (!(client instanceof ListClient) || this.#shown.get(page) === client.conflicts) return
    this.#shown.set(page, client.conflicts)
    if (client.conflicts.length > 0) {
      this.simulation.trace(page.name, `has conflicts: ${client.conflicts.map(({ id }) => id).join('; ')}`)
    }
    if (home.isKeeper === true) return
    this.truth.show(home.id, client.conflicts)
    this.truth.list(client.conflicts)
  }

  override died(page: SimPage): void {
    super.died(page)
    if (page.home.isGuest !== true) return
    const machine = this.machines[page.machine]!
    this.recordConflicts(machine)
    this.destroy(() => machine.restore(new Storage()))
  }

  /** After a storage fault, a page may stop and is then reloaded. A stop for a broken invariant still fails the run. */
  override stopped(page: SimPage, node: NodeId): void {
    this.simulation.after(1, () => {
      const phase = page.client?.phase
      if (phase?.at !== 'stopped') return
      const why = phase.why.why === 'broken' ? String(phase.why.error) : JSON.stringify(phase.why)
      this.simulation.trace(page.name, `stops ${node}: ${why}`)
      if (this.restored === 0 || phase.why.why === 'broken') {
        this.simulation.fail('no page stops', `${page.name} stopped ${node}: ${why}`)
      }
    })
  }

  protected override load(page: SimPage): void {
    this.#hadLowLevel ||= page.options.replication.levels.max < CONFLICT_LEVEL
    const applied = (command: AppliedCommand): void => this.applied(page, command)
    const watch = { ...this.goesOn, ...this.authors.eventsOf(page), applied, transition: page.observe }
    this.openList(page, (changed) => ListClient.open(page.options, changed, watch, this.link))
  }

  protected applied(page: SimPage, command: AppliedCommand): void {
    this.truth.applied(command)
    this.authors.handleApplied(page, command)
    this.truth.observe(command, replicaOf(page), page.home.isKeeper !== true)
    const id = commandId(command.session, command.seq)
    if (command.command.type !== 'skip') this.order.applied(id, command.index, page.client?.host.cluster)
    const list = replicaOf(page)?.agreed
    if (list !== undefined) this.#failOnSection(this.truth.sections.observe(command, list))
  }

  #failOnSection(problem: string | null): void {
    if (problem !== null) this.simulation.fail('no item changes section unless someone moved it', problem)
  }

  protected openList(page: SimPage, open: (changed: () => void) => Promise<ListClient>): void {
    page.load(open, (client) => (page.client = client))
  }

  /** Traces node states. The safety checker traces them too, but not in clusters whose storage was restored. */
  #describe(page: SimPage): void {
    const { client, nodes } = page
    const states = nodes.map((node) => {
      const { id, role, currentTerm, log, commitIndex } = node
      const voters = configurationOf(node).voters.map((voter) => voter.node)
      return `${id} ${role.name} t${currentTerm} log ${log.lastIndex}@${log.lastTerm} commit ${commitIndex} {${voters.join()}}`
    })
    const line = `is ${client?.phase.at} in ${client?.host.cluster?.slice(0, 10)}: ${states.join('; ')}`
    if (this.#described.get(page) !== line) this.simulation.trace(page.name, line)
    this.#described.set(page, line)
  }

  /** Runs a fault, and excuses the edits whose last copy it destroys. */
  protected destroy(fault: () => void): void {
    if (this.#isDestroying) return fault()
    this.#isDestroying = true
    const before = this.copies
    fault()
    this.truth.destroyed(before, this.copies)
    this.#isDestroying = false
  }
}

/**
 * Pads a machine id to eight characters. A session name starts with eight characters of the person's id, which the
 * simulated registry takes from the machine id.
 */
export function asPersonId(id: MachineId): MachineId {
  return id.padEnd(8, 'x')
}
