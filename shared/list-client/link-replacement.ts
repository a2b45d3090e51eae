/**
 * Replaces a list's link. The new secret is stored first, then the old list commits its final entry, and then the
 * successor is stored. Each step follows from what is stored, so the next page with the old link resumes an interrupted
 * replacement.
 */
import { hasKnownLeader } from '../host/hosted-nodes.ts'
import type { Millis, Result } from '../host/ports.ts'
import type { SupervisorOptions } from '../supervisor/options.ts'
import type { OutboxSession } from '../supervisor/ports.ts'
import { putFact, removeFact, splitRecords, type LinkFacts } from '../supervisor/records.ts'
import { keysOf } from '../wire/keys.ts'
import { createMarker, type MarkerPort } from '../wire/link-marker.ts'
import { successorId, successorToken } from '../wire/link-proofs.ts'
import { FinalEntry } from './final-entry.ts'
import { isKnownSuccessor, storedSuccessor, UNKNOWN_SUCCESSOR } from './link-records.ts'
import type { ListReplica } from './list-replica.ts'
import { MarkerExchange } from './marker-exchange.ts'
import { PredecessorMerger, type MergedList, type MergingClient } from './predecessors.ts'
import { recoverMarkers, storedMarkers, storeMarkers } from './recovered-markers.ts'
import type { ReplacedLink } from './replaced-link.ts'
import { predecessorsAfter, storeIndependent, storeSuccessor } from './successor.ts'

export type LinkStatus =
  | { readonly is: 'current' | 'replacing' }
  /** `successor`: the new secret, if this browser has the list under it. */
  | { readonly is: 'replaced'; readonly successor: string | null }

/**
 * The new secret, or why there is none. `storage`: a write failed, or this tab has no copy. `lost`: someone else was
 * first.
 */
export type NewLink = Result<string, 'guest' | 'storage' | 'lost'>

export type LinkOptions = MemberLink | PageLink

/** What any member needs to exchange markers with the signaling server. */
interface MemberLink {
  readonly secret: string
  readonly server?: MarkerPort | undefined
}

/** What a page adds, so that it can replace the link. */
interface PageLink extends MemberLink {
  /** Generates a secret from a cryptographic source. */
  createSecret(): string
  /** True if the server keeps the list. */
  isKept(): boolean
}

interface LinkClient extends MergingClient {
  /** The replica on display. */
  readonly replica: ListReplica
}

const BUSY_TICK_MS: Millis = 200
const WAITING_TICK_MS: Millis = 500
/**
 * The final entry normally follows the news of it within a round trip. After this long, the tab asks all members for
 * it.
 */
const ASK_AFTER_MS: Millis = 1_000
/**
 * After this long without the final entry, the successor starts from this tab's state. Other devices merge the rest
 * when they open it.
 */
const FINAL_ENTRY_MS: Millis = 8_000
/** How long the tab stays for the other members to learn of the replacement. */
const ANNOUNCE_MS: Millis = 2_000
const LOCK_TIMEOUT_MS: Millis = 5_000
/** How long new commands wait beside a leader for those of an earlier link, whose logs another tab may be merging. */
const EARLIER_COMMANDS_MS: Millis = 10_000

export class LinkReplacement {
  readonly #options: SupervisorOptions
  readonly #link: PageLink | null
  readonly #markers: MarkerExchange | null
  readonly #client: LinkClient
  readonly #replaced: ReplacedLink
  readonly #changed: () => void
  readonly #finalEntry: FinalEntry
  readonly #merger: PredecessorMerger
  #newSecret: string | null = null
  #successor: string | null = null
  #replacedAt: Millis | null = null
  #isMerged = false
  /** Until when commands may be held back behind those of earlier links (C5d). Null if there are none to wait for. */
  #heldUntil: Millis | null = null
  #waiting: ((result: NewLink) => void)[] = []
  #cancelTick: (() => void) | null = null
  #isTicking = false
  #isClosed = false

  constructor(
    options: SupervisorOptions,
    link: LinkOptions | null,
    client: LinkClient,
    replaced: ReplacedLink,
    changed: () => void,
  ) {
    this.#options = options
    this.#link = options.locks !== null && link !== null && 'createSecret' in link ? link : null
    this.#markers = link?.server
      ? new MarkerExchange(link.secret, link.server, (successor) => replaced.learn(successor))
      : null
    this.#client = client
    this.#replaced = replaced
    this.#changed = changed
    this.#finalEntry = new FinalEntry(options)
    this.#merger = new PredecessorMerger(options, client)
  }

  get state(): LinkStatus {
    if (this.#successor === null && this.#newSecret !== null && !this.#hasLost(this.#newSecret)) {
      return { is: 'replacing' }
    }
    return this.isReplaced ? { is: 'replaced', successor: this.#successor } : { is: 'current' }
  }

  /** The lists with earlier links that this page has moved into this one. */
  get inherited(): readonly MergedList[] {
    return this.#merger.merged
  }

  /** True as soon as this tab knows of a replacement, even if it is its own and the successor is not stored yet. */
  get isReplaced(): boolean {
    return this.#replaced.successor !== null
  }

  /** True if the link is replaced, and that rests on more than the server's report. */
  get hasKnownSuccessor(): boolean {
    return isKnownSuccessor(this.#replaced.successor)
  }

  /**
   * Replaces the link. Waits for a leader. After a `storage` error the replacement may still be completed later.
   * `isEncrypted`: how the server is to keep the successor, if it keeps this list.
   */
  async replace(isEncrypted = false): Promise<NewLink> {
    const { registry, room } = this.#options
    const link = this.#link
    if (link === null) return { ok: false, error: 'guest' }
    if (this.state.is === 'replaced') return { ok: false, error: 'lost' }
    if (this.#client.replica.lastApplied === 0) return { ok: false, error: 'storage' }
    try {
      this.#newSecret = await this.#exclusively(async () => {
        const stored = splitRecords(await registry.nodes(room)).link.newSecret ?? this.#newSecret
        // A second attempt may ask for encryption that the first did not.
        if (stored !== null && !isEncrypted) return stored
        const secret = stored ?? link.createSecret()
        const fact = isEncrypted ? 'encryptedPredecessor' : 'keptPredecessor'
        if (link.isKept()) await putFact(registry, keysOf(secret).room, fact, link.secret)
        if (stored === null) await putFact(registry, room, 'newSecret', secret)
        else await removeFact(registry, keysOf(secret).room, 'keptPredecessor')
        return secret
      })
    } catch {
      return { ok: false, error: 'storage' }
    }
    this.#changed()
    return new Promise((resolve) => {
      this.#waiting.push(resolve)
      this.#schedule(0)
    })
  }

  /**
   * Stores this device's copy, with its pending edits, as an independent list. The old copy stays, and can still follow
   * the new link.
   */
  async continueAlone(): Promise<NewLink> {
    const { outbox, room } = this.#options
    if (this.#link === null) return { ok: false, error: 'guest' }
    const secret = this.#link.createSecret()
    try {
      const sessions = [...(await outbox.sessions(room)), ...this.#pendingSessions]
      await storeIndependent(this.#options, this.#client.replica, secret, sessions)
      return { ok: true, value: secret }
    } catch {
      return { ok: false, error: 'storage' }
    }
  }

  /** Call once, before the page submits a command. A storage failure leaves the commands unordered. */
  async begin(): Promise<void> {
    const secret = this.#link?.secret
    if (secret === undefined) return this.update()
    this.#heldUntil = Infinity
    this.update()
    if (!(await this.#merger.rankAfterEarlierLinks(secret).catch(() => false))) this.#releaseCommands()
  }

  /** Reads the registry again, in which another tab may have recorded a replacement. */
  refresh(): void {
    this.#isMerged = false
    this.#schedule(0)
  }

  /** Stores a known replacement now, instead of at the next tick. Must not be called within a node's step. */
  flush(): void {
    this.#replaced.update()
  }

  /** Call when the server reports a final Stop. It cannot be verified, but 0.4.0 leaves no marker. */
  handleServerReport(): void {
    this.#replaced.learn(UNKNOWN_SUCCESSOR)
  }

  /** Call with the link's stored facts whenever they are read. */
  handleFacts(facts: LinkFacts): void {
    this.#replaced.handleFacts(facts)
    this.#markers?.publish(storedMarkers(facts))
    this.#newSecret ??= facts.newSecret
  }

  /** Call whenever the client may have changed, also within a node's step. */
  update(): void {
    this.#markers?.update(this.#replaced.successor, this.#client.replica.link.predecessors)
    const isNewlyReplaced = this.isReplaced && this.#replacedAt === null
    if (isNewlyReplaced) this.#replacedAt = this.#options.clock.now()
    if (this.#heldUntil !== null) {
      const { currentReplica, host } = this.#client
      host.options.proposals.hold(
        currentReplica.lastApplied === 0 || currentReplica.link.predecessors !== undefined,
        'earlier-link',
      )
    }
    if (isNewlyReplaced || (this.#cancelTick === null && this.#hasWork)) this.#schedule(0)
  }

  close(): void {
    this.#isClosed = true
    this.#cancelTick?.()
    this.#merger.close()
  }

  get #hasWork(): boolean {
    return this.isReplaced || this.#newSecret !== null || this.#mayHavePredecessors
  }

  get #mayHavePredecessors(): boolean {
    return this.#link !== null && !this.#isMerged && this.#client.currentReplica.link.predecessors !== undefined
  }

  /** This tab's pending commands, which may not have reached the outbox yet. */
  get #pendingSessions(): readonly OutboxSession[] {
    const { host, replica } = this.#client
    return host.options.proposals.pending().flatMap(({ session, seq, bytes: command }) => {
      return replica.readOwn(command) === null ? [] : [{ session, settled: 0, last: seq, commands: [{ seq, command }] }]
    })
  }

  #schedule(delay: Millis): void {
    const { clock } = this.#options
    if (this.#isClosed || this.#isTicking) return
    this.#cancelTick?.()
    this.#cancelTick = clock.wake(clock.now() + delay, () => void this.#tick())
  }

  async #tick(): Promise<void> {
    this.#isTicking = true
    const describe = (): string => JSON.stringify([this.state, this.inherited.length])
    const before = describe()
    try {
      await this.#advance()
    } catch {
      // The next tick tries again.
      this.#resolve({ ok: false, error: 'storage' })
    }
    if (this.#mayHavePredecessors || this.#isMerged) this.#releaseCommandsIfDue()
    this.#isTicking = false
    this.#cancelTick = null
    if (this.#hasWork) this.#schedule(this.state.is === 'replacing' ? BUSY_TICK_MS : WAITING_TICK_MS)
    if (describe() !== before && !this.#isClosed) this.#changed()
  }

  #releaseCommandsIfDue(): void {
    if (this.#heldUntil === null || this.#isClosed) return
    const { host } = this.#client
    const now = this.#options.clock.now()
    this.#heldUntil = hasKnownLeader(host.main) ? Math.min(this.#heldUntil, now + EARLIER_COMMANDS_MS) : Infinity
    if (!this.#merger.hasCommandsToMove || now >= this.#heldUntil) this.#releaseCommands()
  }

  #releaseCommands(): void {
    const { host } = this.#client
    this.#heldUntil = null
    host.options.proposals.hold(false, 'earlier-link')
    host.propose()
  }

  async #advance(): Promise<void> {
    const { registry, room } = this.#options
    const link = this.#link
    this.#replaced.update()
    if (link === null) return
    if (this.isReplaced) this.#finalEntry.withdraw(this.#client.host)
    this.handleFacts(splitRecords(await registry.nodes(room)).link)
    if (this.#isClosed) return
    const secret = this.#newSecret
    if (!this.isReplaced) {
      if (secret !== null) this.#finalEntry.propose(this.#client.host, successorId(secret))
      if (this.#mayHavePredecessors) await this.#mergePredecessors(link)
      return
    }
    if (secret !== null && !this.#hasLost(secret) && this.#successor === null) await this.#complete(link.secret, secret)
    // Until another successor is in the log, this browser's own command may still turn out to be the first.
    else if (secret !== null && this.#hasLost(secret) && this.#client.currentReplica.link.replacedBy !== undefined) {
      await this.#discard(secret)
    }
    await this.#findSuccessor(link.secret)
    if (this.#successor !== null) this.#resolve({ ok: true, value: this.#successor })
    else if (this.state.is === 'replaced') this.#resolve({ ok: false, error: 'lost' })
  }

  /** The markers come first, because the merge forgets the old secrets. */
  async #mergePredecessors(link: PageLink): Promise<void> {
    const { registry, room } = this.#options
    const markers = await recoverMarkers(registry, this.#client.currentReplica.link.predecessors)
    this.#markers?.publish(markers)
    await storeMarkers(registry, room, markers)
    if (this.#isClosed || !this.#mayHavePredecessors) return
    this.#isMerged = await this.#merger.merge(link.secret, () => link.createSecret())
  }

  /**
   * The successor gets this list's markers, because the page follows at once, perhaps before it has reached the server.
   */
  async #findSuccessor(oldSecret: string): Promise<void> {
    const { registry, room } = this.#options
    const successor = await storedSuccessor(registry, room)
    if (successor !== null && this.#successor === null) {
      const marker = createMarker(oldSecret, this.#replaced.successor ?? UNKNOWN_SUCCESSOR)
      await storeMarkers(registry, keysOf(successor).room, [
        ...storedMarkers(splitRecords(await registry.nodes(room)).link),
        marker,
      ])
    }
    this.#successor = successor
  }

  /** If the successor's id is unknown, the replacement may be this browser's. Two successors are better than none. */
  #hasLost(secret: string): boolean {
    return this.hasKnownSuccessor && !this.#replaced.hasHeardOf(successorId(secret))
  }

  /** Stores the successor, once this tab has the final entry or has waited long enough for it. */
  async #complete(oldSecret: string, secret: string): Promise<void> {
    const { registry, room, clock } = this.#options
    const waited = clock.now() - (this.#replacedAt ??= clock.now())
    const isFinal = this.#client.currentReplica.link.replacedBy !== undefined
    this.#replaced.token = !isFinal && waited >= ASK_AFTER_MS && waited < FINAL_ENTRY_MS ? successorToken(secret) : null
    this.#replaced.update()
    if (isFinal ? !this.#replaced.isKnownToMembers && waited < ANNOUNCE_MS : waited < FINAL_ENTRY_MS) return
    const old = isFinal ? this.#client.currentReplica : this.#client.replica
    await this.#exclusively(async () => {
      const { newSecret } = splitRecords(await registry.nodes(room)).link
      if (newSecret === null) return
      await putFact(registry, room, 'replacedBy', successorId(secret))
      // Before the list, or a front page could show both lists. Readers ignore it until the list is stored.
      await putFact(registry, room, 'successorRoom', keysOf(secret).room)
      await storeSuccessor(this.#options, old, secret, predecessorsAfter(old, oldSecret, secret))
      await removeFact(registry, room, 'newSecret')
    })
    await this.#findSuccessor(oldSecret)
    this.#newSecret = null
  }

  /** Removes what `replace` stored for a secret that will never be used. */
  async #discard(secret: string): Promise<void> {
    const { registry, room } = this.#options
    await removeFact(registry, keysOf(secret).room, 'keptPredecessor')
    await removeFact(registry, keysOf(secret).room, 'encryptedPredecessor')
    await removeFact(registry, room, 'newSecret')
    this.#newSecret = null
  }

  /** Runs `task` while no other tab of this browser works on the replacement. */
  async #exclusively<T>(task: () => Promise<T>): Promise<T> {
    const lock = await this.#options.locks?.take(`replace:${this.#options.room}`, LOCK_TIMEOUT_MS)
    if (!lock) throw new Error('another tab holds the lock')
    try {
      return await task()
    } finally {
      lock.release()
    }
  }

  #resolve(result: NewLink): void {
    for (const resolve of this.#waiting.splice(0)) resolve(result)
  }
}
