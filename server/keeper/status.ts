/** Tells the tabs in a signaling room whether their list or room is kept, and who holds its log. */
import type { KeepStatus } from '../../shared/signaling.ts'
import { offersEncryption, takesNewLogs, type KeeperContext } from './context.ts'

interface Watchers {
  readonly listeners: Set<(status: KeepStatus) => void>
  /** The status that they have, as JSON. */
  known: string
}

export class StatusReports {
  readonly #context: KeeperContext
  readonly #watchers = new Map<string, Watchers>()
  #takesNewLogs: boolean | null = null

  constructor(context: KeeperContext) {
    this.#context = context
  }

  statusOf(id: string): KeepStatus {
    const { store, logs } = this.#context
    const entry = store.catalog.entry(id)
    if (entry === undefined) return { noFolder: true }
    const { kept, decision, isDamaged } = entry
    const keeps = kept !== null && kept.kind !== 'readable'
    const isEncrypted = kept === null ? isDamaged : keeps
    const keeper = logs.lockOf(id)?.keeper ?? store.shared?.holderOf(id) ?? null
    const decidedAt = decision?.at ?? (keeps ? kept.keptAt : undefined)
    const onlyEncrypted = store.readable === null
    const log = {
      keeps,
      rooms: takesNewLogs(this.#context),
      ...(keeper !== null && { keeper }),
      ...(onlyEncrypted && { onlyEncrypted }),
    }
    return {
      ...(!isEncrypted && !onlyEncrypted && { keeps: kept !== null }),
      ...(decidedAt !== undefined && { decidedAt }),
      ...(decision?.hadLink === true && { hadLink: true }),
      ...(offersEncryption(this.#context, entry) && { store: log }),
    }
  }

  /** `listener` is called when the status changes, until the returned function is called. */
  watch(id: string, listener: (status: KeepStatus) => void): () => void {
    const watchers = this.#watchers.get(id) ?? { listeners: new Set(), known: JSON.stringify(this.statusOf(id)) }
    const { listeners } = watchers
    this.#watchers.set(id, watchers)
    listeners.add(listener)
    const unwatch = this.#context.store.shared?.watch(id)
    return () => {
      if (!listeners.delete(listener)) return
      if (listeners.size === 0) this.#watchers.delete(id)
      unwatch?.()
    }
  }

  /** Call regularly. Whether the server takes new logs depends on the other servers. */
  checkOffer(): void {
    const [before, now] = [this.#takesNewLogs, takesNewLogs(this.#context)]
    this.#takesNewLogs = now
    if (now !== before) for (const id of this.#watchers.keys()) this.update(id)
  }

  /** Call whenever the status may have changed. */
  update(id: string): void {
    const watchers = this.#watchers.get(id)
    if (watchers === undefined) return
    const status = this.statusOf(id)
    const [before, now] = [watchers.known, JSON.stringify(status)]
    watchers.known = now
    if (now !== before) for (const listener of watchers.listeners) listener(status)
  }
}
