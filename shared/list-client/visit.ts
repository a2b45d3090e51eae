/**
 * A visit (K19): an ordinary list client that nobody looks at, and that runs only until this browser and the keeper have
 * each other's edits. Ending it at any point is as safe as closing a tab.
 */
import { isLeavingServer } from '../host/autopilot-driver.ts'
import type { Clock, Millis } from '../host/ports.ts'
import type { PendingCommand } from '../host/proposals.ts'
import type { CommandResult } from '../list/commands.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { Outbox } from '../supervisor/ports.ts'
import { REPLICA } from '../limits.ts'
import type { ListClient } from './list-client.ts'
import { ListReplica } from './list-replica.ts'
import { isSaved, ownCopy } from './queries.ts'
import { pendingIn } from './stored-list.ts'

/** `current`: this browser has saved all that was agreed, and nothing is pending. `kept`: only if `onlyAsks`. */
export type VisitEnd = 'current' | 'kept' | 'not-kept' | 'replaced' | 'unfinished'

interface VisitedList {
  readonly client: ListClient
  /** What the server says. Read only while it is connected. */
  readonly isKept: () => boolean
  /** True while the server is yet to get the list from this browser. */
  readonly isUploading?: () => boolean
  /** Ends the visit as soon as the server has said what became of the list. */
  readonly onlyAsks?: boolean
}

/** The end of a commit hint's write causes no event. */
const POLL_MS: Millis = 25
/** Longer than the longest probe of a holder (K41). */
const TIMEOUT_MS: Millis = 20_000

export class ListVisit {
  readonly #clock: Clock
  readonly #decoder = new ListReplica(REPLICA)
  /** The sessions that stay in the outbox, so that the list's own page gets their results when it replays the log. */
  readonly #retained = new Set<string>()
  #options: SupervisorOptions | null = null
  #client: ListClient | null = null
  #check: (() => void) | null = null
  #isCheckDue = false
  #isCancelled = false
  #read: 'due' | 'begun' | 'done' = 'due'
  #outbox: 'unknown' | 'reading' | 'applied' = 'unknown'

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** The options with which to open the client. A keeper promotes no hidden tab, and peers still notify it. */
  optionsFrom(options: SupervisorOptions): SupervisorOptions {
    this.#options = options
    return { ...options, isSeen: () => false, outbox: retaining(options.outbox, this.#retained) }
  }

  /** Call with each result. The user must see a refusal, and a new heading may have to be merged (C37). */
  handleResult({ session, seq, bytes }: PendingCommand, result: CommandResult): void {
    const command = this.#decoder.read(bytes, REPLICA.levels.max)
    if (result.ok && !(command?.type === 'add' && command.heading === true)) return
    this.#retained.add(session)
    this.#client?.proposals.keepResult(session, seq)
  }

  /** The caller must leave the list as soon as this resolves. */
  run(list: VisitedList): Promise<VisitEnd> {
    const clock = this.#clock
    const deadline = clock.now() + TIMEOUT_MS
    let cancelPoll: (() => void) | undefined
    this.#client = list.client
    return new Promise((resolve) => {
      this.#check = () => {
        cancelPoll?.()
        const end = this.#isCancelled || clock.now() >= deadline ? 'unfinished' : this.#advance(list)
        if (end === null) cancelPoll = clock.wake(clock.now() + POLL_MS, () => this.update())
        else {
          this.#check = null
          resolve(end)
        }
      }
      this.update()
    })
  }

  /** Call whenever the list or the server's status may have changed, also within a node's step. */
  update(): void {
    if (this.#isCheckDue) return
    this.#isCheckDue = true
    void Promise.resolve().then(() => {
      this.#isCheckDue = false
      this.#check?.()
    })
  }

  cancel(): void {
    this.#isCancelled = true
    this.update()
  }

  #advance({ client, isKept, isUploading, onlyAsks }: VisitedList): VisitEnd | null {
    if (client.link.isReplaced) {
      client.link.flush()
      return 'replaced'
    }
    if (client.phase.at === 'stopped' || !client.host.options.votes) return 'unfinished'
    if (client.status.signaling !== 'up') return null
    const awaitsUpload = isUploading?.() === true
    if (!isKept()) return awaitsUpload ? null : 'not-kept'
    if (onlyAsks === true) return 'kept'
    if (mayBePromoted(client) || client.heldCopies.request !== null) return 'unfinished'
    if (awaitsUpload) return null
    if (this.#read === 'due') {
      this.#read = 'begun'
      void client.read('linearizable').then(() => (this.#read = 'done'))
    }
    const isAgreed = this.#read === 'done' && client.proposals.count === 0 && client.isReconciled
    const isMember = ownCopy(client)?.isMember === true
    if (!isAgreed || !isMember || leaderDevice(client) !== 'server') return null
    // The hint that a leaving node writes is lost if the page is killed then.
    client.host.flushHints()
    if (this.#outbox === 'unknown') this.#checkOutbox(client).catch(() => this.cancel())
    return this.#outbox === 'applied' && isSaved(client) ? 'current' : null
  }

  /** A page that has just crashed may still hold a session's lock. The client then gets those edits later (C5). */
  async #checkOutbox({ replica }: ListClient): Promise<void> {
    const options = this.#options!
    this.#outbox = 'reading'
    const pending = await pendingIn(options, options.room, replica)
    this.#outbox = pending.every(({ session }) => this.#retained.has(session)) ? 'applied' : 'unknown'
  }
}

/** A leading tab promotes even a hidden one (A19), and so does a keeper that hands over (A18). */
function mayBePromoted(client: ListClient): boolean {
  return leaderDevice(client) === 'tab' || client.host.routes.peers.some(({ hello }) => isLeavingServer(hello))
}

/** Null unless a connected peer leads. */
function leaderDevice({ host, status: { leader } }: ListClient): 'server' | 'tab' | null {
  const peer = host.routes.peers.find(({ hello }) => hello.hosted.some(({ node }) => node === leader))
  if (peer === undefined) return null
  return peer.hello.device === 'server' ? 'server' : 'tab'
}

function retaining(outbox: Outbox, sessions: ReadonlySet<string>): Outbox {
  // Deferred, because a command is deleted just before its result is reported.
  const unlessRetained = (session: string, write: () => Promise<void>): Promise<void> =>
    Promise.resolve().then(() => (sessions.has(session) ? undefined : write()))
  return {
    sessions: (room) => outbox.sessions(room),
    put: (...command) => outbox.put(...command),
    settle: (room, session, settled) => unlessRetained(session, () => outbox.settle(room, session, settled)),
    drop: (room, session) => unlessRetained(session, () => outbox.drop(room, session)),
  }
}
