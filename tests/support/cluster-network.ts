/** The network of a scripted cluster: one queue of messages, delivered only when the test asks. */
import type { Message } from '../../shared/raft/messages.ts'
import type { NodeId } from '../../shared/raft/types.ts'

export interface Filter {
  readonly from?: NodeId
  readonly to?: NodeId
  readonly type?: Message['type']
  readonly preVote?: boolean
}

export class Network {
  /** Messages in flight, oldest first. */
  queue: Message[] = []
  /** All messages that were ever sent. */
  readonly sent: Message[] = []
  #groups: readonly (readonly NodeId[])[] = []

  send(message: Message): void {
    this.sent.push(message)
    if (this.#isReachable(message)) this.queue.push(message)
  }

  matching(filter: Filter): readonly Message[] {
    return this.queue.filter((message) => matchesFilter(message, filter))
  }

  drop(filter: Filter): void {
    this.queue = this.queue.filter((message) => !matchesFilter(message, filter))
  }

  take(at: number): Message {
    return this.queue.splice(at, 1)[0]!
  }

  /**
   * Partitions the network into groups and drops the messages in flight between groups. An empty array heals the
   * partition.
   */
  cut(groups: readonly (readonly NodeId[])[]): void {
    this.#groups = groups
    this.queue = this.queue.filter((message) => this.#isReachable(message))
  }

  #isReachable({ from, to }: Message): boolean {
    return this.#groups.length === 0 || this.#groups.some((group) => group.includes(from) && group.includes(to))
  }
}

function matchesFilter(message: Message, { from, to, type, preVote }: Filter): boolean {
  return (
    (from === undefined || message.from === from) &&
    (to === undefined || message.to === to) &&
    (type === undefined || message.type === type) &&
    (preVote === undefined || ('preVote' in message && message.preVote === preVote))
  )
}
