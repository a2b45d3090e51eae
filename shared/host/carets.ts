/**
 * Broadcasts this tab's caret position and tracks those of other tabs. Frames may be lost: each is self-contained, and
 * a caret that is not repeated expires. Raft does not depend on this.
 */
import { LIMITS } from '../limits.ts'
import { decodeEditing, encodeEditing, type Caret } from '../wire/caret-frame.ts'
import type { Hello } from '../wire/hello.ts'
import type { HostContext } from './host-context.ts'
import type { Millis, TabId } from './ports.ts'

/**
 * Minimum interval between caret frames. In a large room, where most frames are relayed, it grows with the number of
 * peers.
 */
const MIN_INTERVAL: Millis = 100
const INTERVAL_PER_PEER: Millis = 12
/** While the user types, a caret that has not moved is resent after this time. */
const REPEAT: Millis = 2_000
/** A caret expires after this long without a frame. */
const EXPIRY: Millis = 10_000

interface ExpiringCaret extends Caret {
  readonly until: Millis
}

export interface RemoteCaret extends Caret {
  readonly tab: TabId
  readonly person: Hello['person']
}

export class Carets {
  readonly #host: HostContext
  readonly #onChange: () => void
  /** Remote carets, in the order in which they entered their item. */
  readonly #remote = new Map<TabId, ExpiringCaret>()
  #own: Caret | null = null
  #lastSent: Caret | null = null
  #sentAt: Millis = -Infinity
  #isDue = false
  #isExpiryScheduled = false

  constructor(host: HostContext, onChange: () => void) {
    this.#host = host
    this.#onChange = onChange
  }

  /** The carets of connected tabs. */
  get all(): readonly RemoteCaret[] {
    return [...this.#remote].flatMap(([tab, { item, at }]) => {
      const peer = this.#host.routes.peer(tab)
      return peer === null ? [] : [{ tab, person: peer.hello.person, item, at }]
    })
  }

  /** Call on every key press in an item, and with null when the user stops editing. */
  move(caret: Caret | null): void {
    this.#own = caret
    if (this.#isDue) return
    const { options, routes } = this.#host
    const { clock } = options
    const interval = routes.peers.length > LIMITS.linkedTabs ? INTERVAL_PER_PEER * routes.peers.length : MIN_INTERVAL
    this.#isDue = true
    clock.wake(Math.max(clock.now(), this.#sentAt + interval), () => {
      this.#isDue = false
      this.#broadcast(clock.now())
    })
  }

  /** Handles a caret frame. Malformed frames and those of another cluster are counted and dropped. */
  handleFrame(tab: TabId, bytes: Uint8Array): void {
    const { cluster, options, frames } = this.#host
    const decoded = decodeEditing(bytes)
    if (!decoded.ok || decoded.value.cluster !== cluster) return frames.count('editing')
    const { caret } = decoded.value
    const before = this.#remote.get(tab)
    if (before?.item !== caret?.item) this.#remote.delete(tab)
    if (caret !== null) this.#remote.set(tab, { ...caret, until: options.clock.now() + EXPIRY })
    this.#scheduleExpiry()
    if (before?.item !== caret?.item || before?.at !== caret?.at) this.#onChange()
  }

  #broadcast(now: Millis): void {
    const { cluster, routes, frames } = this.#host
    const [own, lastSent] = [this.#own, this.#lastSent]
    const isSame = own?.item === lastSent?.item && own?.at === lastSent?.at
    if (cluster === null || (isSame && (own === null || now - this.#sentAt < REPEAT))) return
    this.#lastSent = own
    this.#sentAt = now
    const frame = encodeEditing({ cluster, caret: own })
    // The frame that clears the caret is never repeated, so it must be sent reliably.
    for (const { tab } of routes.peers) frames.send(tab, frame, own !== null)
  }

  /** Schedules the expiry of carets. No timer runs while there are none. */
  #scheduleExpiry(): void {
    if (this.#isExpiryScheduled || this.#remote.size === 0) return
    const { clock } = this.#host.options
    this.#isExpiryScheduled = true
    clock.wake(Math.min(...[...this.#remote.values()].map(({ until }) => until)), () => {
      this.#isExpiryScheduled = false
      const now = clock.now()
      const expiredCarets = [...this.#remote].filter(([, { until }]) => until <= now)
      for (const [tab] of expiredCarets) this.#remote.delete(tab)
      if (expiredCarets.length > 0) this.#onChange()
      this.#scheduleExpiry()
    })
  }
}
