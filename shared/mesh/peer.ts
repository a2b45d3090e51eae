/**
 * The connection between this tab and one other: the direct link, and a detour while there is none. Messages take the direct link if it
 * is up. A change between the two looks like a link that went down and came up again.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { RelayedConnection } from './relayed-connection.ts'
import { DirectConnection } from './direct-connection.ts'
import type { LastFrame, PeerLink, LineEvent } from './link.ts'
import type { PairEvent, PairOwner, PairState, Reach } from './options.ts'
import { detourSilence } from './link-timeouts.ts'
import type { PeerPath } from './types.ts'

/** A page that is there is linked sooner, even where each way takes a second. */
const APART_AFTER: Millis = 8_000
/** A tab that was linked may have crashed. The signaling server needs ten seconds to notice. */
const APART_AGAIN_AFTER: Millis = 15_000
/** How long the first direct link may take before a detour is searched for. After a lost link it is searched for at once. */
const DETOUR_AFTER: Millis = 3_000
/** In a large room, links are made one after the other, and names come after the list. */
const DETOUR_AFTER_LARGE = { wanted: 15_000, unwanted: 5_000 } as const
const SPREAD = 3
/** Without a signaling server there will be no direct link. It may still be connecting. */
const ALONE_AFTER: Millis = 1_000
/** Where a browser has many tabs, each of them is slower to connect to it. */
const ALONE_AFTER_EACH: Millis = 500
const FEW = 4

/** The worst state of several pairs. */
export function worstReach(pairs: Iterable<MeshPeer>, now: Millis): Reach {
  const all = [...pairs].map((pair) => pair.reach(now))
  return all.includes('apart') ? 'apart' : all.includes('trying') ? 'trying' : 'linked'
}

export class MeshPeer {
  readonly tab: TabId
  readonly #owner: PairOwner
  readonly #direct: DirectConnection
  readonly #detour: RelayedConnection
  readonly #isServed: boolean
  #isClosed = false
  /** From 0 to 1: how early among the pairs of a large room this one looks for a detour. */
  #turn: number | null = null

  constructor(tab: TabId, owner: PairOwner) {
    this.tab = tab
    this.#owner = owner
    const isServed = owner.isServed(tab)
    this.#isServed = isServed
    this.#direct = new DirectConnection(tab, {
      ...owner,
      canStart: () => !isServed && owner.canStart(),
      isCut: () => owner.isCut(tab) || owner.isParted(tab),
      tell: (_, event) => this.#heardDirect(event),
    })
    this.#detour = new RelayedConnection({
      now: () => owner.now(),
      hello: () => owner.hello(),
      isCut: () => owner.isCut(tab),
      // Nobody else could have sealed a piece.
      isProven: true,
      admits: () => false,
      reschedule: () => owner.reschedule(),
      count: (what) => owner.count(what),
      moved: (bytes) => owner.moved(bytes),
      tell: (event) => this.#heardDetour(event),
      isCarried: () => owner.ways().to(tab) !== null,
      isSlow: () => !isServed && owner.ways().to(tab) === 'server',
      isLoose: () => !isServed && owner.crowd.isLoose(tab),
      isServed,
      isInServer: owner.isInServer,
      silence: () => detourSilence(tab, owner, this.#detour.line?.isUp === true),
      slack: () => (isServed || owner.crowd.wants(tab) ? 0 : owner.crowd.slackFor(tab)),
      seek: () => owner.ways().seek(tab),
      carry: (piece) => owner.ways().send(tab, piece),
      inVain: () => owner.ways().inVain(tab),
    })
  }

  get state(): PairState {
    return this.#detour.line?.isUp === true ? 'up' : this.#direct.state
  }

  get isConnecting(): boolean {
    return this.#direct.isConnecting
  }

  get isIdle(): boolean {
    return this.#direct.isIdle && this.#detour.line === null
  }

  /** The direct link while it is up. Only this one carries for others. */
  get direct(): PeerLink | null {
    return this.#direct.line
  }

  /** The line in use, if messages can be sent. */
  get line(): PeerLink | null {
    const detour = this.#detour.line
    return this.#direct.line ?? (detour?.isUp === true ? detour : null)
  }

  get way(): PeerPath {
    const isDetour = this.direct === null && !this.#isServed && this.#owner.crowd.wants(this.tab)
    return (isDetour ? this.#owner.ways().to(this.tab) : null) ?? 'straight'
  }

  get dueAt(): Millis {
    return Math.min(this.#direct.dueAt, Math.max(this.#detourFrom, this.#detour.dueAt))
  }

  /** Whether the other tab is in the room without a working link. `apart` if that has lasted longer than connecting or closing takes. */
  reach(now: Millis): Reach {
    const isMissed = this.line === null && !this.#owner.isCut(this.tab) && this.#owner.crowd.wants(this.tab)
    const missing = isMissed ? this.#direct.missing : null
    if (missing === null) return 'linked'
    const patience = (missing.isAgain ? APART_AGAIN_AFTER : APART_AFTER) + this.#owner.crowd.slackFor(this.tab)
    return now - missing.since >= patience ? 'apart' : 'trying'
  }

  present(isPresent: boolean): void {
    this.#direct.present(isPresent)
    if (isPresent || !this.#isServed) return
    // There is no other way to a keeper, so nobody has to wait for silence.
    const wasUp = this.#detour.line?.isUp === true
    this.#detour.destroy()
    if (wasUp) this.#tell({ type: 'down' })
  }

  pass(now: Millis, isLate: boolean): void {
    this.#direct.pass(now, isLate)
    if (now >= this.#detourFrom) this.#detour.pass(now, isLate)
  }

  /** Both tabs rest, or no longer. */
  rest(rests: boolean): void {
    this.#direct.line?.rest(rests)
    this.#detour.line?.rest(rests)
  }

  /** Conditions have improved, so do not wait for the next attempt. */
  retryNow(): void {
    this.#direct.retryNow()
    this.#detour.retryNow()
  }

  /** A signal arrived. Older builds offer a direct link to a keeper, too. */
  receive(bytes: Uint8Array): void {
    if (!this.#isServed) this.#direct.receive(bytes)
  }

  /** A carrier was found. */
  found(): void {
    if (this.#owner.now() >= this.#detourFrom) this.#detour.begin()
    this.#owner.reschedule()
  }

  /** There is no carrier any more. What it was given last may be lost. */
  lost(): void {
    this.#detour.line?.announceAgain()
    this.#detour.retryNow()
    this.#owner.reschedule()
  }

  /** A piece arrived over a carrier. If the direct link is up, the other side does not know that yet. */
  arrived(piece: Uint8Array): void {
    if (this.direct !== null || this.#isClosed) return
    this.#detour.receive(piece)
    this.#owner.reschedule()
  }

  /** Sends the last frame on every open channel, whether or not anybody answers there. */
  end(frame: LastFrame): void {
    this.#isClosed = true
    this.#detour.line?.end(frame)
    this.#owner.ways().flush(this.tab)
    this.#direct.end(frame)
  }

  destroy(): void {
    this.#isClosed = true
    this.#detour.destroy()
    this.#direct.destroy()
  }

  /** When a detour is needed. Never while the direct link is up, or if the other tab is not in the room. */
  get #detourFrom(): Millis {
    if (this.#detour.line !== null) return this.direct === null ? -Infinity : Infinity
    const { missing } = this.#direct
    if (missing === null || this.#isClosed || this.#owner.isCut(this.tab) || !this.#owner.isProven(this.tab)) return Infinity
    return missing.since + (missing.isAgain || this.#isServed ? 0 : this.#detourAfter)
  }

  get #detourAfter(): Millis {
    if (!this.#owner.isIntroduced()) return ALONE_AFTER + Math.max(0, this.#owner.crowd.others - FEW) * ALONE_AFTER_EACH
    if (!this.#owner.crowd.isLoose(this.tab)) return DETOUR_AFTER
    const slack = this.#owner.crowd.slackFor(this.tab)
    if (this.#owner.crowd.wants(this.tab)) return DETOUR_AFTER_LARGE.wanted + slack
    // There are hundreds of such pairs, and a few voters carry for all of them. So they begin at different times.
    return DETOUR_AFTER_LARGE.unwanted + (slack === 0 ? 0 : SPREAD * slack * (this.#turn ??= this.#owner.random()))
  }

  #heardDirect(event: PairEvent): void {
    if (event.type === 'up') this.#owner.ways().forget(this.tab)
    if (event.type === 'up' && this.#detour.line !== null) {
      const wasUp = this.#detour.line.isUp
      this.#detour.destroy()
      if (wasUp) this.#tell({ type: 'down' })
    }
    if (event.type === 'down') this.#detour.retryNow()
    if (event.type === 'down') this.#owner.ways().down(this.tab)
    if (event.type === 'gone' || event.type === 'refused') this.#end()
    this.#tell(event)
  }

  #heardDetour(event: LineEvent): void {
    switch (event.type) {
      // Nothing is carried over a detour, so that pieces never travel in circles.
      case 'carry':
      case 'closed':
        return undefined
      case 'bye':
        if (this.line !== null && event.message.byteLength > 0) this.#tell({ type: 'message', message: event.message })
        return this.#over({ type: 'gone' })
      case 'refused':
        return this.#over(event)
      case 'up':
        this.#detour.retryNow()
        return this.#tell(event)
      case 'down':
      case 'hello':
      case 'message':
        return this.#tell(event)
    }
  }

  #over(event: PairEvent): void {
    this.#end()
    this.#tell(event)
  }

  /** The other tab is closed for good, however this became known. */
  #end(): void {
    const wasUp = this.line !== null
    this.destroy()
    if (wasUp) this.#tell({ type: 'down' })
  }

  #tell(event: PairEvent): void {
    this.#owner.tell(this.tab, event)
  }
}
