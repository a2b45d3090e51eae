/** Client side of linearizable reads: retries until the leader answers (C9, §8). */
import type { ReadId } from '../raft/messages.ts'
import { leaderOf } from '../raft/node.ts'
import type { RaftNode } from '../raft/node.ts'
import type { Output } from '../raft/step.ts'
import { TIMES } from '../limits.ts'
import type { Clock, Millis } from './ports.ts'

/** The node through which reads are requested. */
export interface ReadingNode {
  readonly node: RaftNode
  readonly incarnation: number
  deliver(inputs: readonly { readonly type: 'read'; readonly id: ReadId }[]): void
}

/** Reads made together share one ReadIndex request. */
interface ReadRequest {
  isSent: boolean
  readonly answered: (() => void)[]
}

/**
 * Read ids are unique across a node's incarnations, so a late reply to an earlier incarnation cannot match a current
 * request.
 */
const IDS_PER_INCARNATION = 2 ** 28

export class Reads {
  readonly #clock: Clock
  readonly #lastApplied: () => number
  readonly #requests = new Map<ReadId, ReadRequest>()
  #unbatched: (() => void)[] = []
  #requestCount = 0
  #sentTo: string | null = null
  #sentAt: Millis = -Infinity
  #backoffUntil: Millis = -Infinity
  #cancelWake: (() => void) | null = null

  constructor(clock: Clock, lastApplied: () => number) {
    this.#clock = clock
    this.#lastApplied = lastApplied
  }

  /**
   * Resolves with the result of `getValue` once this tab has applied everything that was agreed anywhere before the
   * call. Waits through elections and partitions.
   */
  linearizable<T>(getValue: () => T): Promise<T> {
    return new Promise((resolve) => {
      this.#unbatched.push(() => resolve(getValue()))
    })
  }

  /** Sends pending requests to the leader: once per leader and term, and again after a timeout. */
  ask(reader: ReadingNode): void {
    if (this.#unbatched.length === 0 && this.#requests.size === 0) return
    const now = this.#clock.now()
    const leader = leaderOf(reader.node)
    if (this.#unbatched.length > 0) {
      this.#requests.set(reader.incarnation * IDS_PER_INCARNATION + ++this.#requestCount, {
        isSent: false,
        answered: this.#unbatched,
      })
      this.#unbatched = []
    }
    if (leader === null) return
    const target = `${leader} ${reader.node.currentTerm}`
    if (target !== this.#sentTo || now >= this.#sentAt + TIMES.resend) this.resend()
    if (now < this.#backoffUntil) return this.#scheduleRetry(reader, this.#backoffUntil)
    const due = [...this.#requests].filter(([, { isSent }]) => !isSent)
    for (const [, request] of due) request.isSent = true
    if (due.length > 0) {
      this.#sentTo = target
      this.#sentAt = now
      reader.deliver(due.map(([id]) => ({ type: 'read', id })))
    }
    this.#scheduleRetry(reader, this.#sentAt + TIMES.resend)
  }

  /** Marks all requests as unsent, for example after reconnecting. */
  resend(): void {
    for (const request of this.#requests.values()) request.isSent = false
    this.#backoffUntil = -Infinity
  }

  /** Handles the read results in the output of a step. */
  handleOutput({ answer, unanswered }: Pick<Output, 'answer' | 'unanswered'>): void {
    for (const { id, index } of answer) {
      // A stopped replica never reaches the read index, so it must not answer.
      if (index > this.#lastApplied()) continue
      const callbacks = this.#requests.get(id)?.answered ?? []
      this.#requests.delete(id)
      for (const settle of callbacks) settle()
    }
    for (const id of unanswered) {
      const request = this.#requests.get(id)
      if (request === undefined) continue
      request.isSent = false
      // The node is no longer the leader, or is transferring leadership. Wait briefly for the next leader.
      this.#backoffUntil = this.#clock.now() + TIMES.heartbeat
    }
  }

  #scheduleRetry(reader: ReadingNode, at: Millis): void {
    this.#cancelWake?.()
    this.#cancelWake = this.#requests.size === 0 ? null : this.#clock.wake(at, () => this.ask(reader))
  }
}
