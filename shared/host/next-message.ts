/**
 * Chooses the pending commands that go to the leader in the next message. The leader orders only the commands of one
 * session, and any message may be lost, so the order between sessions is kept here.
 *
 * Invariants:
 *
 * 1. A session's commands are sent in order of seq (C1a).
 * 2. Sessions marked `isFirst` go before all others, even during a hold. This page's own session goes last, when all
 *    others are complete (C5a).
 * 3. A session that is not `isFirst` joins a message only if the message has all pending commands of lower ranks, and
 *    the leader will admit them (C5c). Commands that wait for another queued session are exempt, or two sessions could
 *    wait for each other.
 * 4. A command of an earlier page or cluster waits for what it depends on: without limit for an item that a session
 *    whose turn it is has yet to add, and until a timeout for anything else (C22).
 * 5. A rerun, that is the commands that another cluster agreed on, keeps the order of that cluster's log. One batch of
 *    it is in flight at a time, and is resent whole (O5b).
 * 6. Only commands that are in flight or in the message count against the limits (C1b). One that waits must not keep
 *    out the command that it waits for.
 */
import { LIMITS } from '../limits.ts'
import type { Command } from '../raft/types.ts'
import type { LastSeq, PendingCommand } from './hosted-replica.ts'
import type { Millis } from './ports.ts'
import { wireSize } from './send-window.ts'
import { firstSeq, inOrder, isRerun, type SessionQueue, type WaitingCommand } from './session-queue.ts'

/** What a tab has to send. */
export interface Backlog {
  /** The session that numbers this page's new commands. */
  readonly own: SessionQueue
  /** All other sessions, sorted by rank. */
  readonly older: readonly SessionQueue[]
  /** See `Proposals.hold`. */
  readonly isHeld: boolean
  readonly windowBytes: number
}

/** What the replica knows about commands of earlier pages and clusters, before they are sent. */
export interface SendChecks {
  /** The newest applied seq of a session. */
  readonly lastSeq: LastSeq
  /** True if the command depends on one that is missing, given that each session is applied up to `lastSeq`. */
  readonly isEarly: (command: PendingCommand, lastSeq: LastSeq) => boolean
  /** How long a command waits for a dependency that this tab cannot send. */
  readonly timeout: Millis
  /** True if a leader admits the command in its turn, or refuses all that follow it in the message too. */
  readonly isAdmissible: (command: PendingCommand) => boolean
}

export interface NextMessage {
  readonly commands: readonly Command[]
  /**
   * A limit or a dependency kept a command out, so the caller must ask again after the next step. A rank or a hold does
   * not set this, because the caller knows when a session completes or a hold ends.
   */
  readonly hasUnsent: boolean
}

/** Marks the chosen commands as sent, and starts the timeouts of those that wait for a dependency. */
export function nextMessage(backlog: Backlog, checks: SendChecks, now: Millis): NextMessage {
  return new MessageBuilder(backlog, checks, now).build()
}

/** Commands of one session that are considered in a row. */
type Segment = readonly [SessionQueue, Iterable<WaitingCommand>]

class MessageBuilder {
  readonly #backlog: Backlog
  readonly #checks: SendChecks
  readonly #now: Millis
  readonly #queues: readonly SessionQueue[]
  readonly #hasRerun: boolean
  readonly #queueBySession: ReadonlyMap<string, SessionQueue>
  /** By session, the newest seq in this message that the leader is sure to admit. */
  readonly #lastAdmitted = new Map<string, number>()
  readonly #used = { commands: 0, payloadBytes: 0, wireBytes: 0 }
  /** The rank of the first command that a later one could overtake. Higher ranks stay out of the message. */
  #rankLimit = Infinity

  constructor(backlog: Backlog, checks: SendChecks, now: Millis) {
    this.#backlog = backlog
    this.#checks = checks
    this.#now = now
    this.#queues = sendableQueues(backlog)
    this.#hasRerun = this.#queues.some(isRerun)
    this.#queueBySession = new Map(this.#queues.map((queue) => [queue.session, queue]))
  }

  build(): NextMessage {
    const commands: Command[] = []
    let hasUnsent = false
    for (const [queue, segment] of this.#hasRerun ? inLogOrder(this.#queues) : inRankOrder(this.#queues)) {
      if (this.#couldOvertake(queue)) break
      for (const command of segment) {
        if (this.#isWindowFull() || this.#couldBeSplit(queue, command) || this.#awaitsPreviousBatch(command)) {
          return { commands, hasUnsent: true }
        }
        // Its earlier message may be lost while this one arrives.
        if (command.sent) this.#excludeHigherRanks(queue)
        if (this.#isInFlight(command)) this.#charge(command)
        else if (this.#awaitsDependency(queue, command)) {
          if (!this.#dependsOnlyOnQueues(command)) this.#excludeHigherRanks(queue)
          hasUnsent = true
          break
        } else commands.push(this.#take(queue, command))
      }
    }
    return { commands, hasUnsent }
  }

  #take(queue: SessionQueue, command: WaitingCommand): Command {
    const { session, seq, bytes } = command
    this.#charge(command)
    command.sent = true
    command.sentAt = { first: command.sentAt?.first ?? this.#now, last: this.#now }
    // No session follows the last one, so its commands need not be parsed to predict their admission.
    const hasSuccessor = queue !== this.#queues.at(-1)
    if (hasSuccessor && this.#willBeAdmitted(command)) this.#lastAdmitted.set(session, seq)
    else this.#excludeHigherRanks(queue)
    const settled = Math.min(queue.settled, queue.unconfirmedFrom - 1)
    return { header: { session, seq, settled }, bytes }
  }

  // Ranks (invariant 3)

  #couldOvertake({ isFirst, rank }: SessionQueue): boolean {
    return !isFirst && rank > this.#rankLimit
  }

  #excludeHigherRanks({ rank }: SessionQueue): void {
    this.#rankLimit = Math.min(this.#rankLimit, rank)
  }

  /** True if a leader that gets this message admits the command, and all before it. */
  #willBeAdmitted(command: WaitingCommand): boolean {
    return (
      this.#rankLimit === Infinity &&
      command.seq === this.#lastSeq(command.session) + 1 &&
      this.#checks.isAdmissible(command)
    )
  }

  /** The newest seq of a session that is applied, or will be before the next command of this message. */
  readonly #lastSeq: LastSeq = (session) => this.#lastAdmitted.get(session) ?? this.#checks.lastSeq(session)

  // Dependencies (invariant 4)

  #awaitsDependency(queue: SessionQueue, command: WaitingCommand): boolean {
    if (queue === this.#backlog.own || !this.#isEarly(command)) return false
    if (this.#dependsOnQueuedCommand(command)) return true
    if (command.earlySince === undefined) this.#startTimeoutsAbove(queue)
    command.earlySince ??= this.#now
    return this.#now - command.earlySince < this.#checks.timeout
  }

  #isEarly(command: WaitingCommand): boolean {
    return this.#checks.isEarly(command, this.#lastSeq)
  }

  /**
   * True if the command depends only on sessions whose turn it is. An older build's session has no rank, so those may
   * be behind it.
   */
  #dependsOnlyOnQueues(command: WaitingCommand): boolean {
    return !this.#isEarlyAfter(command, ({ last }) => last)
  }

  /**
   * True if this tab still has a command that this one depends on. Such waits are causal, and so form no cycle. Waits
   * for commands that a lost cluster agreed on can form one.
   */
  #dependsOnQueuedCommand(command: WaitingCommand): boolean {
    return this.#dependsOnlyOnQueues(command) && this.#isEarlyAfter(command, (queue) => firstSeq(queue) - 1)
  }

  /** True if the command would still be early with each queue's session applied up to `seqOf`. */
  #isEarlyAfter(command: WaitingCommand, seqOf: (queue: SessionQueue) => number): boolean {
    return this.#checks.isEarly(command, (session) => {
      const queue = this.#queueBySession.get(session)
      return Math.max(queue === undefined ? 0 : seqOf(queue), this.#lastSeq(session))
    })
  }

  /** Sessions of higher ranks wait at the same time. Their timeouts would otherwise add up. */
  #startTimeoutsAbove({ rank }: SessionQueue): void {
    const later = this.#backlog.older.filter((queue) => queue.rank > rank).flatMap(inOrder)
    for (const command of later) if (this.#isEarly(command)) command.earlySince ??= this.#now
  }

  // Reruns (invariant 5)

  /** True for the first command of a rerun, if it was sent and is not agreed yet. */
  #awaitsPreviousBatch({ sent }: WaitingCommand): boolean {
    return this.#hasRerun && sent && this.#used.commands === 0
  }

  /** True if the command need not be sent again. A rerun resends every command that follows an unsent one. */
  #isInFlight({ sent }: WaitingCommand): boolean {
    return sent && !this.#hasRerun
  }

  // Limits (invariant 6)

  #isWindowFull(): boolean {
    return this.#used.commands >= LIMITS.proposalsInFlight || this.#used.wireBytes >= this.#backlog.windowBytes
  }

  /** A large message is split, and one part may be lost. That matters only if the message orders several sessions. */
  #couldBeSplit({ isFirst, rank }: SessionQueue, { bytes }: WaitingCommand): boolean {
    const ordersSessions = this.#hasRerun || (!isFirst && rank > this.#queues[0]!.rank)
    return ordersSessions && this.#used.payloadBytes + bytes.length > LIMITS.appendBytes
  }

  #charge({ bytes }: WaitingCommand): void {
    this.#used.commands++
    this.#used.payloadBytes += bytes.length
    this.#used.wireBytes += wireSize(bytes)
  }
}

/** The sessions whose turn it is (invariant 2), sorted by rank. */
function sendableQueues({ own, older, isHeld }: Backlog): readonly SessionQueue[] {
  const first = older.filter(({ isFirst }) => isFirst)
  if (isHeld || first.length > 0) return first
  return older.length > 0 ? older : [own]
}

function inRankOrder(queues: readonly SessionQueue[]): readonly Segment[] {
  return queues.map((queue) => [queue, queue.waiting.values()])
}

/** The commands of these queues in the order in which another cluster agreed on them. */
function inLogOrder(queues: readonly SessionQueue[]): readonly Segment[] {
  const indexedSegments = queues.flatMap((queue) => {
    let nextIndex = Infinity
    // A command without an index in the old log goes right before the next one that has one.
    const reversed = inOrder(queue)
      .toReversed()
      .map((waiting) => [(nextIndex = waiting.place ?? nextIndex), [queue, [waiting]]] as const)
    return reversed.toReversed()
  })
  return indexedSegments.toSorted(([a], [b]) => a - b).map(([, segment]) => segment)
}
