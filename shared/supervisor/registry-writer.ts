/**
 * Updates the registry records of a tab's nodes. They are hints for the next start, for example about which journal is
 * the newest.
 */
import type { Host } from '../host/host.ts'
import type { Millis, NodeId } from '../host/ports.ts'
import type { SupervisorOptions } from './options.ts'
import type { NodeRecord } from './ports.ts'

/** Minimum interval between writes. A closing page writes at once. */
const WRITE_INTERVAL_MS = 5_000

export class RegistryWriter {
  readonly #options: Pick<SupervisorOptions, 'registry' | 'room' | 'epoch' | 'recovery'>
  readonly #host: Host
  readonly #written = new Map<NodeId, string>()
  #writtenAt: Millis = -Infinity

  constructor(options: Pick<SupervisorOptions, 'registry' | 'room' | 'epoch' | 'recovery'>, host: Host) {
    this.#options = options
    this.#host = host
  }

  tick(now: Millis): void {
    if (now - this.#writtenAt < WRITE_INTERVAL_MS) return
    this.#writtenAt = now
    this.flush()
  }

  /** Writes all changes at once. */
  flush(): void {
    for (const { id: node, log, isContradicted } of this.#host.hosted) {
      // A diverged node must not run again, but its log is still to be reconciled.
      const state =
        isContradicted && this.#options.recovery !== undefined ? { retired: true, isCopied: true } : { retired: false }
      this.write({ node, lastTerm: log.lastTerm, lastIndex: log.lastIndex, ...state })
    }
  }

  /** Writes one record if it has changed. Records are only hints, so a failed write is tolerated. */
  write(hint: Omit<NodeRecord, 'room' | 'incarnation'>): void {
    const { registry, room, epoch } = this.#options
    const clusterFields = epoch === undefined ? {} : { cluster: this.#host.cluster ?? undefined, epoch }
    const record = { ...hint, room, incarnation: this.#host.routes.startedAs(hint.node), ...clusterFields }
    const text = JSON.stringify(record)
    if (this.#written.get(record.node) === text) return
    this.#written.set(record.node, text)
    registry.putNode(record).catch(() => this.#written.delete(record.node))
  }
}
