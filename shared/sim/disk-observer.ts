/**
 * Tracks what is on each simulated disk, record by record as writes land. The safety checker uses it to judge
 * durability; the code under test cannot see it.
 */
import type { NodeId } from '../host/ports.ts'
import { configurationsIn } from '../raft/node.ts'
import type { Save } from '../raft/persistence.ts'
import type { PlacedConfiguration } from '../raft/types.ts'
import type { Entry, Index, Term } from '../raft/types.ts'
import { decodeRecord } from '../wire/journal-record.ts'
import type { CompactedRecord } from '../wire/journal-record.ts'
import type { Simulation } from './simulation.ts'

export interface OnDisk {
  term: Term
  votedFor: NodeId | null
  /** The term of each entry, from index 1. Values before a snapshot's base are meaningless. */
  readonly terms: Term[]
  /** The configurations in those entries, oldest first. */
  configurations: readonly PlacedConfiguration[]
  /** A snapshot contains the committed entries up to here. */
  covered: Index
}

/** The fields of a saved record that determine the state on disk. */
type StoredSave = Pick<Save, 'term' | 'votedFor' | 'from' | 'entries'>

/** `place` identifies a node and, if its profile was cloned, one of its disks. */
type Landed = (place: string, disk: OnDisk) => void

export class DiskObserver {
  readonly #simulation: Simulation
  readonly #landed: Landed
  readonly #created: (entries: readonly Entry[]) => void
  /** The additional disks of nodes whose profile was cloned. */
  readonly #copies = new Map<NodeId, readonly string[]>()
  readonly #disks = new Map<string, OnDisk>()

  /** `created` is called with the initial entries of a new cluster, which are committed as soon as they are durable. */
  constructor(simulation: Simulation, landed: Landed, created: (entries: readonly Entry[]) => void) {
    this.#simulation = simulation
    this.#landed = landed
    this.#created = created
  }

  of(place: string): OnDisk | null {
    return this.#disks.get(place) ?? null
  }

  /** Registers a cloned disk `to`, which starts with the contents of `from`. */
  copied(from: string, to: string): void {
    const disk = this.of(from)
    if (disk !== null) this.#disks.set(to, { ...disk, terms: [...disk.terms] })
    this.#copies.set(from, [...(this.#copies.get(from) ?? []), to])
  }

  /** Applies a record that has become durable. `replaces`: all earlier records are deleted. */
  landed(place: string, number: number, record: Uint8Array, replaces: boolean): void {
    const read = decodeRecord(number, record)
    if (!read.ok) return this.#simulation.fail('records can be read', JSON.stringify(read.error))
    const content = read.value
    if (this.#simulation.isTracing) this.#simulation.trace('disk', `${place} record ${number} ${content.kind}`)
    if (content.kind === 'save') return this.saved(place, content, replaces)
    if (content.kind === 'compacted') return this.compacted(place, content)
    if (content.kind !== 'birth' && content.kind !== 'base') return
    if (content.kind === 'birth') this.#created(content.entries)
    this.saved(place, { ...content, from: 1 }, replaces)
  }

  saved(place: string, { term, votedFor, from, entries }: StoredSave, replaces = false): void {
    const before = replaces ? undefined : this.#disks.get(place)
    const disk: OnDisk = before ?? { term: 0, votedFor: null, terms: [], configurations: [], covered: 0 }
    if (term < disk.term) this.#simulation.fail('terms on disk never fall', place)
    if (from > disk.terms.length + 1) {
      this.#simulation.fail('no gaps on disk', `${place} from ${from} after ${disk.terms.length}`)
    }
    disk.term = term
    disk.votedFor = votedFor
    disk.terms.length = Math.min(from - 1, disk.terms.length)
    for (const entry of entries) disk.terms.push(entry.term)
    const fresh = configurationsIn(entries).filter(({ index }) => index > disk.covered)
    disk.configurations = [
      ...disk.configurations.filter(({ index }) => index < from || index <= disk.covered),
      ...fresh,
    ]
    this.#disks.set(place, disk)
    this.#landed(place, disk)
  }

  /** Applies a compaction, which deletes all earlier records. The remaining entries follow in the same transaction. */
  compacted(
    place: string,
    { term, votedFor, base, covered }: Pick<CompactedRecord, 'term' | 'votedFor' | 'base' | 'covered'>,
  ): void {
    const before = this.#disks.get(place)
    if (before !== undefined && term < before.term) this.#simulation.fail('terms on disk never fall', place)
    // Terms before the base are never read again, so any filler will do.
    const terms = before?.terms ?? []
    terms.length = Math.min(terms.length, base.index)
    while (terms.length < base.index) terms.push(base.term)
    if (base.index > 0) terms[base.index - 1] = base.term
    const disk = { term, votedFor, terms, configurations: [covered.configuration], covered: covered.index }
    this.#disks.set(place, disk)
    this.#landed(place, disk)
  }

  /** True if the node has this entry on disk. */
  has(node: NodeId, { index, term }: Pick<Entry, 'index' | 'term'>): boolean {
    const isOn = (place: string): boolean => {
      const disk = this.#disks.get(place)
      return disk !== undefined && (index <= disk.covered || disk.terms[index - 1] === term)
    }
    return isOn(node) || (this.#copies.get(node) ?? []).some(isOn)
  }

  lastIndex(node: NodeId): Index {
    return this.#disks.get(node)?.terms.length ?? 0
  }
}
