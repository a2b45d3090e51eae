/**
 * One Raft core with its disk and state machine. It does what the real runner does, with values instead of bytes. It
 * has no clock or network: its user (the core-only simulation, scripted clusters or the calibration) decides when it
 * steps, when a write completes and where a message goes.
 */
import { Log } from '../../../shared/raft/log.ts'
import type { Message } from '../../../shared/raft/messages.ts'
import { start } from '../../../shared/raft/node.ts'
import type { Durable, RaftNode, Settings } from '../../../shared/raft/node.ts'
import type { Save } from '../../../shared/raft/persistence.ts'
import { step } from '../../../shared/raft/step.ts'
import type { Input, Outgoing, Output } from '../../../shared/raft/step.ts'
import type { Entry, Millis, Moment, NodeId, Snapshot } from '../../../shared/raft/types.ts'

/** A save with the number of its journal record. */
export interface CoreWrite {
  readonly record: number
  readonly save: Save
}

export class CoreServer<M extends { apply(entry: Entry): void }> {
  readonly id: NodeId
  /** Null while the server is down. */
  core: RaftNode | null = null
  machine: M
  starts = 0
  /** When the core next needs to be stepped. */
  wake: Millis = Infinity
  /** The write in flight. */
  writing: CoreWrite | null = null
  readonly #machineFrom: (snapshot: Snapshot | null) => M
  #disk: Omit<Durable, 'entries'> & { readonly log: Log } = {
    currentTerm: 0,
    votedFor: null,
    log: Log.empty,
    commitIndex: 0,
  }
  /** The number of the newest record on the disk. */
  #stored = 0
  /** The number of the newest record that was written or read since the last start. */
  #record = 0
  #held: Outgoing[] = []

  /** Creates a stopped server whose first record is `first`. */
  constructor(id: NodeId, first: Save | null, machineFrom: (snapshot: Snapshot | null) => M) {
    this.id = id
    this.#machineFrom = machineFrom
    this.machine = machineFrom(null)
    if (first !== null) this.store({ record: ++this.#record, save: first })
  }

  get durable(): Durable {
    const { log, ...rest } = this.#disk
    return { ...rest, entries: log.slice(1) }
  }

  start(settings: Settings, moment: Moment): RaftNode {
    this.starts++
    this.wake = moment.now
    this.#record = this.#stored
    this.machine = this.#machineFrom(this.#disk.compaction?.snapshot ?? null)
    return (this.core = start(this.id, this.durable, settings, moment))
  }

  /** Loses everything that is not on disk. A write that was in flight may still be passed to `store`. */
  crash(): void {
    this.core = this.writing = null
    this.#held = []
  }

  /** Steps a running server. `leaving` are the messages that need no save. The others are held until `finish`. */
  step(inputs: readonly Input[], moment: Moment): { readonly output: Output; readonly leaving: readonly Message[] } {
    const { node, output } = step(this.core!, inputs, moment)
    this.core = node
    this.wake = output.wake
    if (output.save !== null) this.writing = { record: ++this.#record, save: output.save }
    const leaving: Message[] = []
    for (const outgoing of output.send) {
      if (outgoing.after === null) leaving.push(outgoing.message)
      else this.#held.push(outgoing)
    }
    return { output, leaving }
  }

  apply({ restore, apply }: Output): void {
    if (restore !== null) this.machine = this.#machineFrom(restore)
    for (const entry of apply) this.machine.apply(entry)
  }

  /** Makes a write durable. Returns false if its record number is taken, which aborts the whole write (J1). */
  store({ record, save: { term, votedFor, commitIndex, from, entries, compaction } }: CoreWrite): boolean {
    if (record !== this.#stored + 1) return false
    const log =
      compaction === null ? this.#disk.log.truncate(from - 1).append(entries) : Log.of(entries, compaction.base)
    this.#disk = {
      currentTerm: term,
      votedFor,
      log,
      commitIndex,
      compaction: compaction ?? this.#disk.compaction ?? null,
    }
    this.#stored = record
    return true
  }

  /**
   * Completes a save and returns the messages that waited for it, or null if it was aborted. The caller sends them,
   * then gives the core the `saved` input.
   */
  finish(save: Save): readonly Message[] | null {
    this.writing = null
    if (!this.store({ record: this.#record, save })) return null
    const due = this.#held.filter(({ after }) => after! <= save.number)
    this.#held = this.#held.filter(({ after }) => after! > save.number)
    return due.map(({ message }) => message)
  }
}
