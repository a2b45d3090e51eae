/**
 * Repairs a kept list whose journal is damaged or lost (K20). The node never runs again. What is readable of its
 * journal is reconciled like a restored backup, and the rest comes from the tabs. The damaged journal stays until the
 * list is no longer kept.
 */
import type { Host } from '../host/host.ts'
import { hasKnownLeader } from '../host/hosted-nodes.ts'
import type { Disk, JournalRecord, NodeId } from '../host/ports.ts'
import { stateOf } from '../supervisor/node-state.ts'
import type { SupervisorPorts } from '../supervisor/options.ts'
import type { NodeRecord } from '../supervisor/ports.ts'
import { splitRecords, type LinkFacts } from '../supervisor/records.ts'
import { configurationOf } from '../raft/node.ts'
import { isMember } from '../raft/quorum.ts'
import { replay } from '../wire/journal-replay.ts'
import { rewrite } from '../wire/journal-rewrite.ts'
import type { DamageReports } from './key-value.ts'

type RepairPorts = Pick<SupervisorPorts, 'disk' | 'registry'>

type RepairReports = Omit<DamageReports, 'warn'>

interface RepairedMember {
  readonly client: { readonly host: Host }
  /** Forces a new cluster as soon as that is possible, unless a leader appears first. */
  forceWhenPossible(): void
}

export class ListRepair {
  readonly #ports: RepairPorts
  readonly #problems: RepairReports
  readonly #room: string
  readonly #damaged: NodeRecord[] = []
  #isForcing = false
  #isRepaired = false

  constructor(ports: RepairPorts, problems: RepairReports, room: string) {
    this.#ports = ports
    this.#problems = problems
    this.#room = room
  }

  /**
   * Call before the list is opened. Retires the nodes with a damaged journal, and returns the facts that are stored
   * beside them. Safe to repeat after a crash.
   */
  async inspect(): Promise<LinkFacts> {
    const { disk, registry } = this.#ports
    const { nodes, link } = splitRecords(await registry.nodes(this.#room))
    for (const record of nodes) {
      if (stateOf(record) === 'retired' && record.isIn === true) continue
      const records = await readRecords(disk, record.node)
      // A reconciled journal is deleted before its record, so a missing one is damage only if the list turns out to
      // need its vote.
      if (records.length === 0) continue
      const replayed = replay(records)
      if (replayed.ok || replayed.error.type === 'retired') continue
      this.#problems.report('damaged-list', `its journal is damaged (${replayed.error.type})`, this.#room)
      const retired = { ...record, retired: true, isCopied: false, isIn: false }
      await registry.putNode(retired)
      await this.#salvage(retired, readablePrefix(records))
      this.#damaged.push(retired)
    }
    return link
  }

  /** Call whenever the member may have changed. */
  update(member: RepairedMember): void {
    const { host } = member.client
    if (hasKnownLeader(host.main)) {
      this.#isForcing = false
      if (!this.#isRepaired && hasRejoined(host)) this.#finish()
    } else if (!this.#isForcing && hasLostItsVoter(host)) {
      this.#isForcing = true
      this.#isRepaired = false
      this.#problems.report('damaged-list', 'the journal of its voter is lost', this.#room)
      member.forceWhenPossible()
    }
  }

  /** Stores the records as the journal of a restored node, which is reconciled and then deleted (G10). */
  async #salvage(damaged: NodeRecord, records: readonly JournalRecord[]): Promise<void> {
    const { disk, registry } = this.#ports
    const replayed = replay(records)
    if (!replayed.ok) return
    const node = `salvaged-${damaged.node}`
    // The record comes first, because nothing would ever delete a journal without one.
    await registry.putNode({ ...damaged, node, isCopied: true })
    const created = await disk.create(node, ...rewrite(replayed.value, 1))
    if (created.ok) created.value.close()
    else if (created.error.type !== 'collision') {
      throw new Error(`a damaged journal could not be salvaged (${created.error.type})`)
    }
  }

  #finish(): void {
    this.#isRepaired = true
    this.#problems.resolve('damaged-list', this.#room)
    // If this write fails, the next opening repeats the repair.
    for (const record of this.#damaged.splice(0)) {
      this.#ports.registry.putNode({ ...record, isIn: true }).catch(() => {})
    }
  }
}

/** Reads a journal without writing to it, by returning an error from `begin`. */
async function readRecords(disk: Disk, node: NodeId): Promise<readonly JournalRecord[]> {
  const read = await disk.open(node, (records) => ({ ok: false, error: records }))
  if (read.ok || read.error.type === 'missing') return []
  if (read.error.type === 'refused') return read.error.error
  throw new Error(`a journal could not be read (${read.error.type})`)
}

/** The records before the first damaged one. */
function readablePrefix(records: readonly JournalRecord[]): readonly JournalRecord[] {
  const replayed = replay(records)
  if (replayed.ok) return records
  const { error } = replayed
  if (error.type === 'gap') return records.filter(({ number }) => number < error.expected)
  return 'number' in error ? records.filter(({ number }) => number < error.number) : []
}

/**
 * True if this node was never admitted, and a voter is an earlier node of this folder that no longer runs. That vote
 * will never come.
 */
function hasLostItsVoter({ main, hosted, options, routes }: Host): boolean {
  if (main === null) return false
  const configuration = configurationOf(main)
  const isRunning = (node: NodeId): boolean => hosted.some(({ id }) => id === node) || routes.tabOf(node) !== null
  return (
    !isMember(configuration, main.id) &&
    configuration.voters.some(({ node, machine }) => machine === options.machine && !isRunning(node))
  )
}

/** True if the keeper is a member of a cluster that also has a connected tab. */
function hasRejoined({ main, cluster, routes }: Host): boolean {
  const isTabHere = routes.peers.some(({ hello }) => hello.cluster === cluster && hello.device !== 'server')
  return isTabHere && main !== null && isMember(configurationOf(main), main.id)
}
