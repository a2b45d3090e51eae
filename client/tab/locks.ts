/**
 * The Locks adapter: Web Locks, which the browser releases when a document dies, and a BroadcastChannel to ask which
 * pages are alive.
 */
import type { NodeId } from '../../shared/host/ports.ts'
import type { HeldLock, Locks } from '../../shared/supervisor/ports.ts'

const CHANNEL = 'flotilla-hosts'
/**
 * A running page answers within a few milliseconds. If a busy one answers too late, this tab only waits longer for the
 * lock.
 */
const ANSWER_MS = 200

/** Held while a front page visits the list (K19). */
export const visitLock = (room: string): string => `visit:${room}`

type LockMessage =
  | { readonly type: 'who-hosts'; readonly node: NodeId }
  | { readonly type: 'i-host'; readonly node: NodeId }

export class WebLocks implements Locks {
  readonly #locks: LockManager
  readonly #channel: BroadcastChannel
  readonly #waiting = new Set<{ readonly node: NodeId; readonly answered: () => void }>()
  #hosted: ReadonlySet<NodeId> = new Set()
  /** Chromium delivers broadcasts even to a frozen page, whose nodes cannot run. */
  #isFrozen = false

  /** Only for a page that may store (`portsOfBrowser`), and may throw in others. Its methods neither throw nor reject. */
  constructor(locks: LockManager = navigator.locks) {
    this.#locks = locks
    this.#channel = new BroadcastChannel(CHANNEL)
    this.#channel.addEventListener('message', (event: MessageEvent<unknown>) => this.#handleMessage(event.data))
    if (typeof document === 'undefined') return
    document.addEventListener('freeze', () => (this.#isFrozen = true))
    document.addEventListener('resume', () => (this.#isFrozen = false))
  }

  /** Tries without waiting first, so that a free lock is acquired even if `timeout` (ms) is very short. */
  async take(name: string, timeout: number): Promise<HeldLock | null> {
    const free = await this.#request(name, { ifAvailable: true })
    if (free !== null || timeout <= 0) return free
    return this.#request(name, { signal: AbortSignal.timeout(timeout) })
  }

  async held(): Promise<ReadonlySet<string>> {
    const { held } = await this.#locks.query()
    return new Set((held ?? []).flatMap(({ name }) => (name === undefined ? [] : [name])))
  }

  /**
   * Calls back when the lock is free, also if it already is. Waits in shared mode, so that all waiting pages wake at
   * once and a frozen page in the queue blocks no other. The callback runs after the shared lock is released, so it may
   * acquire the lock.
   */
  whenFree(name: string, callback: () => void): () => void {
    const stop = new AbortController()
    this.#locks
      .request(name, { mode: 'shared', signal: stop.signal }, () => {})
      .then(
        () => {
          if (!stop.signal.aborted) callback()
        },
        () => {}, // Waiting was cancelled, or the document is closing.
      )
    return () => stop.abort()
  }

  ask(node: NodeId): Promise<boolean> {
    if (this.#hosted.has(node)) return Promise.resolve(true)
    return new Promise((resolve) => {
      const end = (answer: boolean): void => {
        clearTimeout(timer)
        this.#waiting.delete(question)
        resolve(answer)
      }
      const question = { node, answered: () => end(true) }
      const timer = setTimeout(() => end(false), ANSWER_MS)
      this.#waiting.add(question)
      this.#post({ type: 'who-hosts', node })
    })
  }

  answerFor(nodes: readonly NodeId[]): void {
    this.#hosted = new Set(nodes)
  }

  /** Stops answering `who-hosts` queries. Held locks stay held. */
  close(): void {
    this.#hosted = new Set()
    this.#channel.close()
  }

  #request(name: string, options: LockOptions): Promise<HeldLock | null> {
    return new Promise((resolve) => {
      const granted = (lock: Lock | null): Promise<void> | null => {
        if (lock === null) {
          resolve(null)
          return null
        }
        return new Promise((release) => resolve({ release }))
      }
      // The request rejects on timeout, or if this document may not hold locks.
      this.#locks.request(name, options, granted).catch(() => resolve(null))
    })
  }

  #handleMessage(message: unknown): void {
    if (!isMessage(message)) return
    if (message.type === 'who-hosts') {
      if (this.#hosted.has(message.node) && !this.#isFrozen) this.#post({ type: 'i-host', node: message.node })
      return
    }
    for (const question of this.#waiting) if (question.node === message.node) question.answered()
  }

  #post(message: LockMessage): void {
    try {
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel reaches its own origin only
      this.#channel.postMessage(message)
    } catch {
      // The channel closes with the document, so the message no longer matters.
    }
  }
}

/** Another version of this page may use the same channel. */
function isMessage(value: unknown): value is LockMessage {
  if (typeof value !== 'object' || value === null || !('type' in value) || !('node' in value)) return false
  return (value.type === 'who-hosts' || value.type === 'i-host') && typeof value.node === 'string'
}
