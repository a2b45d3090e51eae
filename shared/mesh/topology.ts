/**
 * Decides which direct links a tab makes (N15). A small room is a full mesh. In a large room, voters connect to every
 * tab, and the other tabs wait for that. Two non-voters have no direct link; a voter relays between them (N7).
 */
import type { Millis, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { supportsSparse } from './tab-id.ts'

export interface TopologyRules {
  /** A room with more other tabs than this is large. */
  readonly others: number
  /** True for a tab whose build follows these rules. Tabs of other builds keep direct links with every tab. */
  readonly supportsSparse: (tab: TabId) => boolean
}

/** The part of a `MeshPeer` that the topology needs. */
interface PeerSummary {
  readonly tab: TabId
  readonly isConnecting: boolean
  readonly direct: object | null
}

export const TOPOLOGY_RULES: TopologyRules = { others: LIMITS.linkedTabs, supportsSparse }

/**
 * The maximum number of concurrent connection attempts. Chromium allows only about 500 connections per page, including
 * closed ones.
 */
const ATTEMPTS_MAX = 16
/** Fewer in a large room, where each attempt takes longer, so that tabs that joined first are connected first. */
const ATTEMPTS_MAX_LARGE = 4
/**
 * If no voter has connected for this long, a new tab connects to the room's first tab itself, and then to one more
 * after each pause.
 */
const FALLBACK_AFTER: Millis = 4_000
const PAUSE: Millis = 2_000
/** Extra timeout per tab above the size of a small room. It keeps a tab's ping rate about constant at any room size. */
const EXTRA_TIMEOUT_PER_TAB: Millis = 750

export class Topology {
  readonly #rules: TopologyRules
  /** All other tabs, in the order in which they joined the room. */
  readonly #peers: ReadonlyMap<TabId, PeerSummary>
  #votes = false
  #wasLinked = false
  /** The number of tabs, counted from the room's first, that this tab connects to as a fallback. */
  #fallbackCount = 0
  /** When to connect to one more fallback tab. Infinity while this tab has a direct link. */
  #nextAt: Millis = Infinity

  constructor(rules: TopologyRules, peers: ReadonlyMap<TabId, PeerSummary>) {
    this.#rules = rules
    this.#peers = peers
  }

  /** True if the limit on concurrent connection attempts is not reached. */
  canStart(): boolean {
    let left = this.#isLarge ? ATTEMPTS_MAX_LARGE : ATTEMPTS_MAX
    for (const { isConnecting } of this.#peers.values()) if (isConnecting && --left === 0) return false
    return true
  }

  /** The number of other tabs in the room. */
  get others(): number {
    return this.#peers.size
  }

  /** How much longer than in a small room to wait for `tab` before retrying or giving up (N16). */
  extraTimeoutFor(tab: TabId): Millis {
    return this.isSparse(tab) ? this.#extraTimeout : 0
  }

  /** True if this tab has no direct link. */
  get isAlone(): boolean {
    return this.#nextAt !== Infinity
  }

  /** The tabs with a direct link. */
  linked(): readonly TabId[] {
    return [...this.#peers.values()].flatMap(({ tab, direct }) => (direct === null ? [] : [tab]))
  }

  /** True if the room is large and `tab` makes direct links only when it needs them. */
  isSparse(tab: TabId): boolean {
    return this.#isLarge && this.#rules.supportsSparse(tab)
  }

  /** True if this tab needs a direct link to `tab`. */
  wants(tab: TabId): boolean {
    return !this.isSparse(tab) || this.#votes || this.#isAmongFirst(tab)
  }

  /** Sets whether this tab is a voter. Returns true if that changed. */
  vote(votes: boolean): boolean {
    const isNew = votes !== this.#votes
    this.#votes = votes
    return isNew
  }

  /** In a small room nothing is ever due, so that a lone tab can stay idle. */
  get dueAt(): Millis {
    return this.#isLarge ? this.#fallbackAt : Infinity
  }

  /** Adds fallback tabs over time while this tab has no direct link. Called on every tick of the mesh. */
  tick(now: Millis): void {
    if (this.linked().length > 0) {
      this.#wasLinked = true
      this.#fallbackCount = 0
      this.#nextAt = Infinity
      return
    }
    // A tab that has lost all its links starts connecting at once.
    if (this.#nextAt === Infinity) this.#nextAt = this.#wasLinked ? now : now + FALLBACK_AFTER
    if (now < this.#fallbackAt) return
    this.#fallbackCount += 1
    this.#nextAt = now + PAUSE
  }

  /** A new tab waits longer in a larger room, because voters connect to only a few tabs at a time. */
  get #fallbackAt(): Millis {
    return this.#nextAt + (this.#wasLinked ? 0 : this.#extraTimeout)
  }

  get #extraTimeout(): Millis {
    return Math.max(0, this.others - LIMITS.linkedTabs) * EXTRA_TIMEOUT_PER_TAB
  }

  get #isLarge(): boolean {
    return this.#peers.size > this.#rules.others
  }

  #isAmongFirst(tab: TabId): boolean {
    let left = this.#fallbackCount
    for (const one of this.#peers.keys()) {
      if (left-- <= 0) return false
      if (one === tab) return true
    }
    return false
  }
}
