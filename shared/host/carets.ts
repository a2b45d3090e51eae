/**
 * Tells other tabs where somebody types in this one, and remembers the same about them. Frames may be lost: each says everything, and a
 * caret that is not repeated is forgotten. No node depends on it.
 */
import { LIMITS } from '../limits.ts'
import { decodeEditing, encodeEditing, type Caret } from '../wire/caret-frame.ts'
import type { Hello } from '../wire/hello.ts'
import type { HostContext } from './host-context.ts'
import type { Millis, TabId } from './ports.ts'

/** Tabs with this protocol know these frames. */
const KNOWN_SINCE = 6
/** The others are told at most this often. In a large room, where others carry most of it, more rarely. */
const PAUSE: Millis = 100
const PAUSE_FOR_EACH: Millis = 12
/** While somebody types, a caret that stays in its place is repeated after this time. */
const REPEAT: Millis = 2_000
/** Somebody who has not typed for so long is not shown any more. */
const FORGOTTEN: Millis = 10_000

interface ShownCaret extends Caret {
  readonly until: Millis
}

export interface TheirCaret extends Caret {
  readonly tab: TabId
  readonly person: Hello['person']
}

export class Carets {
  readonly #host: HostContext
  readonly #changed: () => void
  /** Whoever came to an item first is before the others there. */
  readonly #shown = new Map<TabId, ShownCaret>()
  #own: Caret | null = null
  #told: Caret | null = null
  #toldAt: Millis = -Infinity
  #isDue = false
  #isWatched = false

  constructor(host: HostContext, changed: () => void) {
    this.#host = host
    this.#changed = changed
  }

  /** Of connected tabs. */
  get all(): readonly TheirCaret[] {
    return [...this.#shown].flatMap(([tab, { item, at }]) => {
      const peer = this.#host.routes.peer(tab)
      return peer === null ? [] : [{ tab, person: peer.hello.person, item, at }]
    })
  }

  /** Called with every key press in an item, and with null when somebody stops editing it. */
  move(caret: Caret | null): void {
    this.#own = caret
    if (this.#isDue) return
    const { options, routes } = this.#host
    const { clock } = options
    const pause = routes.peers.length > LIMITS.linkedTabs ? PAUSE_FOR_EACH * routes.peers.length : PAUSE
    this.#isDue = true
    clock.wake(Math.max(clock.now(), this.#toldAt + pause), () => {
      this.#isDue = false
      this.#tell(clock.now())
    })
  }

  /** Bytes that say nothing about this cluster are only counted. */
  hear(tab: TabId, bytes: Uint8Array): void {
    const { cluster, options, traffic } = this.#host
    const read = decodeEditing(bytes)
    if (!read.ok || read.value.cluster !== cluster) return traffic.count('editing')
    const { caret } = read.value
    const before = this.#shown.get(tab)
    if (before?.item !== caret?.item) this.#shown.delete(tab)
    if (caret !== null) this.#shown.set(tab, { ...caret, until: options.clock.now() + FORGOTTEN })
    this.#watch()
    if (before?.item !== caret?.item || before?.at !== caret?.at) this.#changed()
  }

  #tell(now: Millis): void {
    const { cluster, routes, traffic } = this.#host
    const [own, told] = [this.#own, this.#told]
    const isSame = own?.item === told?.item && own?.at === told?.at
    if (cluster === null || (isSame && (own === null || now - this.#toldAt < REPEAT))) return
    this.#told = own
    this.#toldAt = now
    const frame = encodeEditing({ cluster, caret: own })
    // Nothing follows the last one, so it must not be lost.
    for (const { tab, hello } of routes.peers) if (hello.protocol.max >= KNOWN_SINCE) traffic.send(tab, frame, own !== null)
  }

  /** Forgets carets in time. No timer runs while there are none. */
  #watch(): void {
    if (this.#isWatched || this.#shown.size === 0) return
    const { clock } = this.#host.options
    this.#isWatched = true
    clock.wake(Math.min(...[...this.#shown.values()].map(({ until }) => until)), () => {
      this.#isWatched = false
      const now = clock.now()
      const old = [...this.#shown].filter(([, { until }]) => until <= now)
      for (const [tab] of old) this.#shown.delete(tab)
      if (old.length > 0) this.#changed()
      this.#watch()
    })
  }
}
