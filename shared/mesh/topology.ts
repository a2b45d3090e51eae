/**
 * Which direct links a tab makes in a large room (N15). Tabs that vote link to everybody, and the others wait for them. Two tabs without a
 * vote have no direct link: somebody who votes carries between them (N7). In a small room every two tabs have one.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { isSparing } from './tab-id.ts'

export interface CrowdRules {
  /** A room with more other tabs than this is large. */
  readonly others: number
  /** True for a tab whose build follows these rules. Every tab links to the others, and they to everybody. */
  readonly isSparing: (tab: TabId) => boolean
}

/** A pair, as far as it matters here. */
interface Counted {
  readonly tab: TabId
  readonly isConnecting: boolean
  readonly direct: object | null
}

export const CROWD_RULES: CrowdRules = { others: LIMITS.linkedTabs, isSparing }

/** The most attempts at a time. Chromium allows only about 500 connections in a page, including closed ones. */
const ATTEMPTS_MAX = 16
/** In a large room each takes longer, so whoever came first is linked first. */
const ATTEMPTS_MAX_LARGE = 4
/** Nobody came for this long, so a newcomer links to the first tab of the room itself, and then to one more after each pause. */
const ALONE_AFTER: Millis = 4_000
const PAUSE: Millis = 2_000
/** For each tab by which a room is larger than a small one. With this, a tab sends about as many pings in a room of any size. */
const SLACK_FOR_EACH: Millis = 750

export class Topology {
  readonly #rules: CrowdRules
  /** With all other tabs, in the order in which they came into the room. */
  readonly #pairs: ReadonlyMap<TabId, Counted>
  #votes = false
  #wasLinked = false
  /** To how many tabs this one links by itself, the first ones of the room. */
  #called = 0
  /** When it links to one more. Infinity while it has a direct link. */
  #nextAt: Millis = Infinity

  constructor(rules: CrowdRules, pairs: ReadonlyMap<TabId, Counted>) {
    this.#rules = rules
    this.#pairs = pairs
  }

  /** True if there are not too many attempts at links. */
  canStart(): boolean {
    let left = this.#isLarge ? ATTEMPTS_MAX_LARGE : ATTEMPTS_MAX
    for (const { isConnecting } of this.#pairs.values()) if (isConnecting && --left === 0) return false
    return true
  }

  /** The number of other tabs in the room. */
  get others(): number {
    return this.#pairs.size
  }

  /** How much longer than in a small room this tab waits for that one, before it tries again or gives up (N16). */
  slackFor(tab: TabId): Millis {
    return this.isLoose(tab) ? this.#slack : 0
  }

  /** True if this tab has no direct link. */
  get isAlone(): boolean {
    return this.#nextAt !== Infinity
  }

  /** The tabs with a direct link. */
  linked(): readonly TabId[] {
    return [...this.#pairs.values()].flatMap(({ tab, direct }) => (direct === null ? [] : [tab]))
  }

  /** True if the room is large, and that tab makes no direct link without a reason. */
  isLoose(tab: TabId): boolean {
    return this.#isLarge && this.#rules.isSparing(tab)
  }

  /** True if this tab needs a direct link to that one. */
  wants(tab: TabId): boolean {
    return !this.isLoose(tab) || this.#votes || this.#isAmongFirst(tab)
  }

  /** Returns false if that was known. */
  vote(votes: boolean): boolean {
    const isNew = votes !== this.#votes
    this.#votes = votes
    return isNew
  }

  /** In a small room nothing is due, so that a lone tab can rest. */
  get dueAt(): Millis {
    return this.#isLarge ? this.#callAt : Infinity
  }

  /** Called often. */
  pass(now: Millis): void {
    if (this.linked().length > 0) {
      this.#wasLinked = true
      this.#called = 0
      this.#nextAt = Infinity
      return
    }
    // Whoever has lost all its links waits for nobody.
    if (this.#nextAt === Infinity) this.#nextAt = this.#wasLinked ? now : now + ALONE_AFTER
    if (now < this.#callAt) return
    this.#called += 1
    this.#nextAt = now + PAUSE
  }

  /** A newcomer waits for its turn, because those who vote link to a few at a time. */
  get #callAt(): Millis {
    return this.#nextAt + (this.#wasLinked ? 0 : this.#slack)
  }

  get #slack(): Millis {
    return Math.max(0, this.others - LIMITS.linkedTabs) * SLACK_FOR_EACH
  }

  get #isLarge(): boolean {
    return this.#pairs.size > this.#rules.others
  }

  #isAmongFirst(tab: TabId): boolean {
    let left = this.#called
    for (const one of this.#pairs.keys()) {
      if (left-- <= 0) return false
      if (one === tab) return true
    }
    return false
  }
}
