/**
 * Decides which direct links a tab makes (N15). A small room is a full mesh. In a large room, voters connect to every
 * tab, and the other tabs wait for that. Two non-voters have no direct link; a voter relays between them (N7).
 *
 * Terms, which may apply together:
 *   large        the room has more than nine tabs.
 *   crowded      this tab's browser has three other tabs of the room, so they share a processor.
 *   constrained  the room is large, and this tab is crowded. It staggers connections.
 *   urgent       the room is large, and this tab leads and is not constrained.
 *   overloaded   a timer of this tab fired late in the last three seconds.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'

export interface TopologyRules {
  /** A room with more other tabs than this is large. */
  readonly others: number
}

/** The part of a `MeshPeer` that the topology needs. */
interface PeerSummary {
  readonly tab: TabId
  readonly isInRoom: boolean
  readonly holdsSlot: boolean
  readonly direct: object | null
  readonly canLink: boolean
  readonly usesServer: boolean
}

/** Tells whether many handshakes at once would overload this computer or its rate of signals (N16d). */
interface Constraints {
  /** True for another tab of this browser. */
  isSibling(tab: TabId): boolean
}

export const TOPOLOGY_RULES: TopologyRules = { others: LIMITS.linkedTabs }

/**
 * The number of slots for connection attempts. Chromium allows only about 500 connections per page, including closed
 * ones.
 */
const SLOTS = 16
/** Fewer in a large room, where each attempt takes longer, so that tabs that joined first are connected first. */
const SLOTS_LARGE = 4
/** If no voter has connected for this long, a new tab tries the other tabs itself, one after the other. */
const FALLBACK_AFTER: Millis = 4_000
/** The pause between those attempts is short only for the first few, because a network may block them all. */
const FALLBACK_PAUSE = { short: 2_000, count: 16, long: 30_000 } as const
/** Extra timeout per tab above the size of a small room. It keeps a tab's ping rate about constant at any room size. */
const EXTRA_TIMEOUT_PER_TAB: Millis = 750
/** With this many other tabs of the room in one browser, a large room probably runs on few computers. */
const CROWDED_TABS = 3
const SEARCHES_BEFORE_SERVER = { urgent: 1, normal: 3, crowded: 12 } as const
/** Longer than the gaps between the late timers of an overloaded tab, some of whose timers are still on time. */
const OVERLOADED_FOR: Millis = 3_000

export class Topology {
  readonly #rules: TopologyRules
  /** All other tabs, in the order in which they joined the room. */
  readonly #peers: ReadonlyMap<TabId, PeerSummary>
  readonly #constraints: Constraints
  #otherTabCount = 0
  #isCrowded = false
  #lateAt: Millis = -Infinity
  #votes = false
  #leads = false
  #wasLinked = false
  #isAlone = false
  /** The tab that this one is trying as a fallback. */
  #fallback: TabId | null = null
  /** The fallbacks that were tried since this tab last gained its first direct link, or lost its last one. */
  #fallbackCount = 0
  #nextAt: Millis = Infinity

  constructor(rules: TopologyRules, peers: ReadonlyMap<TabId, PeerSummary>, constraints: Constraints) {
    this.#rules = rules
    this.#peers = peers
    this.#constraints = constraints
  }

  /** True if a slot for a connection attempt is free. */
  canStart(): boolean {
    let freeSlots = this.isLarge ? SLOTS_LARGE : SLOTS
    for (const { holdsSlot } of this.#peers.values()) if (holdsSlot && --freeSlots === 0) return false
    return true
  }

  /** The number of other tabs in the room. */
  get others(): number {
    return this.#otherTabCount
  }

  /**
   * Call when a tab has joined or left, or its link has gone up or down. A crashed tab's peer object lingers, and
   * counting it would give this tab other timeouts than a newcomer has.
   */
  recount(): void {
    const others = [...this.#peers.values()].filter(({ isInRoom }) => isInRoom)
    this.#otherTabCount = others.length
    this.#isCrowded = others.filter(({ tab }) => this.#constraints.isSibling(tab)).length >= CROWDED_TABS
  }

  get isLarge(): boolean {
    return this.#otherTabCount > this.#rules.others
  }

  /** How much longer than in a small room to wait for a peer before retrying or giving up (N16a). */
  get extraTimeout(): Millis {
    return this.isLarge ? Math.max(0, this.others - LIMITS.linkedTabs) * EXTRA_TIMEOUT_PER_TAB : 0
  }

  /** How long a constrained tab postpones connections that can wait. 0 for other tabs, and in a small room. */
  get stagger(): Millis {
    return this.#isCrowded ? this.extraTimeout : 0
  }

  /** A tab counts as overloaded for a while after its timer fired late (N18e). */
  get overloadedUntil(): Millis {
    return this.#lateAt + OVERLOADED_FOR
  }

  get leads(): boolean {
    return this.#leads
  }

  /** True if this tab has no direct link. */
  get isAlone(): boolean {
    return this.#isAlone
  }

  /** The tabs with a direct link. */
  linked(): readonly TabId[] {
    return [...this.#peers.values()].flatMap(({ tab, direct }) => (direct === null ? [] : [tab]))
  }

  /** True if this tab needs a direct link to `tab`. */
  wants(tab: TabId): boolean {
    return !this.isLarge || this.#votes || tab === this.#fallback
  }

  /** True if this tab leads a large room, and so reaches peers through the server until there is a better path (N18d). */
  get isUrgent(): boolean {
    return this.#leads && this.isLarge && this.stagger === 0
  }

  /**
   * The number of searches for a relay peer before falling back to the server. On a crowded computer the voters answer
   * late, and hundreds of connections through the server would add to the load (N16g).
   */
  searchesBeforeServer(tab: TabId): number {
    if (this.isUrgent) return SEARCHES_BEFORE_SERVER.urgent
    return this.#isCrowded && !this.wants(tab) ? SEARCHES_BEFORE_SERVER.crowded : SEARCHES_BEFORE_SERVER.normal
  }

  /** Sets whether this tab hosts a voter, and the leader. Returns true if either changed. */
  vote(votes: boolean, leads: boolean): boolean {
    const hasChanged = votes !== this.#votes || leads !== this.#leads
    this.#votes = votes
    this.#leads = leads
    return hasChanged
  }

  /** In a small room nothing is ever due, so that a lone tab can stay idle. */
  get dueAt(): Millis {
    return this.isLarge ? this.#nextAt + (this.#wasLinked ? 0 : this.stagger) : Infinity
  }

  /** Moves on to the next fallback when that is due (N15b). Called on every tick of the mesh. */
  tick(now: Millis, isLagging: boolean): void {
    if (isLagging) this.#lateAt = now
    const isAlone = this.linked().length === 0
    if (isAlone !== this.#isAlone || this.#nextAt === Infinity) this.#restartFallbacks(now, isAlone)
    if (now < this.dueAt) return
    const candidates = [...this.#peers.values()].filter(({ canLink, usesServer }) => canLink && (isAlone || usesServer))
    this.#fallback = candidates[this.#fallbackCount++ % candidates.length]?.tab ?? null
    const pause = isAlone && this.#fallbackCount < FALLBACK_PAUSE.count ? FALLBACK_PAUSE.short : FALLBACK_PAUSE.long
    this.#nextAt = now + pause
  }

  #restartFallbacks(now: Millis, isAlone: boolean): void {
    // A tab that has lost all its links starts connecting at once.
    this.#nextAt = now + (!isAlone ? FALLBACK_PAUSE.long : this.#wasLinked ? 0 : FALLBACK_AFTER)
    this.#isAlone = isAlone
    this.#wasLinked ||= !isAlone
    this.#fallback = null
    this.#fallbackCount = 0
  }
}
