/**
 * The Transport over links between tabs. It has a pair for every tab that the signaling server names or that sends a signal. Links
 * survive the loss of the signaling server, which is needed only for introductions. `counts` has everything that was dropped or refused.
 */
import type { Millis, TabId, Transport, TransportListener, Clock } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import type { Joined, KeepRequest, KeepStatus, SignalingRefusal } from '../signaling.ts'
import { Topology, CROWD_RULES } from './topology.ts'
import { MeshFaults } from './fault-switch.ts'
import type { MeshOptions, PairEvent, PairOwner, PairState, Reach } from './options.ts'
import { MeshPeer, worstReach } from './peer.ts'
import { isKeeper } from './tab-id.ts'
import type { SignalingClient, PeerPath } from './types.ts'
import { RelayRouter } from './relay-router.ts'

export type LinkState = PairState | 'gone' | 'refused'

const PAIRS_MAX = 2 * LIMITS.roomTabs

export class Mesh implements Transport {
  readonly #options: MeshOptions
  readonly #owner: PairOwner
  readonly #pairs = new Map<TabId, MeshPeer>()
  readonly #closed = new ClosedTabs()
  readonly #counts = new Map<string, number>()
  readonly #faults = new MeshFaults()
  readonly #crowd: Topology
  #hello: Uint8Array | null = null
  #listener: TransportListener | null = null
  readonly #ways: RelayRouter
  #introducer: SignalingClient | null = null
  /** What the signaling server said when this tab joined. */
  joined: Joined = { tabs: [], ice: [] }
  /** Whether the signaling server keeps the list. It says so at each join, and when that changes. */
  keepStatus: KeepStatus = {}
  onKeepStatus = (): void => {}
  #isIntroduced = false
  #isRoomFull = false
  #epoch = 0
  readonly #alarm: Alarm
  #isClosed = false

  constructor(options: MeshOptions) {
    this.#options = options
    this.#crowd = new Topology(options.crowd ?? CROWD_RULES, this.#pairs)
    this.#owner = {
      tab: options.tab,
      openChannel: options.openChannel,
      now: () => options.clock.now(),
      random: () => options.clock.random(),
      hello: () => this.#hello!,
      isCut: (tab) => this.#faults.isCut(tab),
      isParted: (tab) => this.#faults.isParted(tab),
      isServed: (tab) => isKeeper(tab) || isKeeper(options.tab),
      isInServer: options.isInServer === true,
      isProven: options.isProven,
      admits: options.admits,
      ice: () => this.joined.ice,
      crowd: this.#crowd,
      isIntroduced: () => this.#isIntroduced,
      canStart: () => this.#isIntroduced && this.#crowd.canStart(),
      nextEpoch: () => (this.#epoch += 1),
      signal: (to, bytes) => this.#introducer?.signal(to, bytes),
      ways: () => this.#ways,
      moved: (bytes) => this.#ways.moved(bytes),
      count: (what) => this.#count(what),
      tell: (tab, event) => this.#tell(tab, event),
      reschedule: () => this.#alarm.plan(),
    }
    const dueAt = (): Millis => Math.min(this.#ways.dueAt, this.#crowd.dueAt, ...[...this.#pairs.values()].map((pair) => pair.dueAt))
    this.#alarm = new Alarm(options.clock, dueAt, (now, isLate) => this.#pass(now, isLate))
    this.#ways = new RelayRouter({
      ...this.#owner,
      linked: () => this.#crowd.linked(),
      line: (tab) => this.#pairs.get(tab)?.direct ?? null,
      seal: options.seal,
      openNear: options.openNear,
      present: (tab) => this.#present(tab),
      found: (tab) => this.#pairs.get(tab)?.found(),
      lost: (tab) => this.#pairs.get(tab)?.lost(),
      arrived: (from, piece) => this.#pairOf(from)?.arrived(piece),
    })
  }

  /**
   * How often frames were dropped (`dropped:…`) or refused (`refused:…`), attempts were made or failed (`attempt:…`), and the signaling
   * server refused (`signaling:…`).
   */
  get counts(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts)
  }

  /** All tabs that this page knows. */
  links(): readonly { readonly tab: TabId; readonly state: LinkState }[] {
    return [...[...this.#pairs.values()].map(({ tab, state }) => ({ tab, state })), ...this.#closed.all]
  }

  /** See `SignalingClient`. */
  async keep(request: KeepRequest): Promise<SignalingRefusal | null> {
    const refusal = await (this.#introducer?.keep?.(request) ?? 'no-keeper')
    // An older server sends no status but its answer.
    if (refusal === null && this.keepStatus.decidedAt === undefined) this.#setKeepStatus({ keeps: request.on })
    return refusal
  }

  wayTo(tab: TabId): PeerPath {
    return this.#pairs.get(tab)?.way ?? 'straight'
  }

  /** The worst state among all tabs in the room. */
  get reach(): Reach {
    if (!this.#isIntroduced) return this.#isRoomFull ? 'full' : 'linked'
    const now = this.#options.clock.now()
    const worst = worstReach(this.#pairs.values(), now)
    return worst === 'apart' && this.#faults.isHealing(now) ? 'trying' : worst
  }

  /** The mesh starts once it has a HELLO and a listener. Before that it connects to nobody. */
  setHello(hello: Uint8Array, canWait = false): void {
    this.#hello = hello.slice()
    for (const { line } of this.#pairs.values()) line?.announce(canWait)
    this.#begin()
  }

  listen(listener: TransportListener): void {
    this.#listener = listener
    this.#begin()
  }

  send(tab: TabId, message: Uint8Array, mayBeLost = false): void {
    const line = this.#pairs.get(tab)?.line ?? null
    if (line === null) return this.#count('dropped:down')
    return line.send(message, mayBeLost)
  }

  farewell(frames: readonly { readonly tab: TabId; readonly message: Uint8Array }[]): void {
    sayLastWords(this.#pairs, frames)
    this.#end()
  }

  refuse(tab: TabId, reason: string): void {
    const pair = this.#pairs.get(tab)
    const wasUp = pair?.state === 'up'
    pair?.end({ type: 'refuse', reason })
    this.#forget(tab, 'refused')
    if (wasUp) this.#listener?.down(tab)
  }

  cut(tabs: readonly TabId[]): void {
    this.rest([])
    this.#faults.cut(tabs)
  }

  /** Cuts only the direct links. Other tabs may carry frames. */
  part(tabs: readonly TabId[]): void {
    this.#faults.part(tabs)
  }

  heal(): void {
    for (const tab of this.#faults.heal(this.#options.clock.now())) this.#pairs.get(tab)?.retryNow()
    this.#alarm.plan()
  }

  rest(tabs: readonly TabId[]): void {
    for (const pair of this.#pairs.values()) pair.rest(tabs.includes(pair.tab))
  }

  vote(votes: boolean): void {
    if (this.#crowd.vote(votes)) this.#alarm.plan()
  }

  /** The network or the page is back, so try everything that is waiting. */
  retryNow(): void {
    this.#introducer?.retryNow()
    for (const pair of this.#pairs.values()) pair.retryNow()
    this.#alarm.plan()
  }

  close(): void {
    this.farewell([])
  }

  #begin(): void {
    if (this.#introducer !== null || this.#hello === null || this.#listener === null || this.#isClosed) return
    this.#introducer = this.#options.introduce({
      up: (joined) => this.#introduced(joined),
      down: () => this.#alone(),
      full: () => this.#alone(true),
      joined: (tab) => this.#present(tab),
      left: (tab) => this.#absent(tab),
      signal: (from, bytes) => this.#signaled(from, bytes),
      kept: (status) => this.#setKeepStatus(status),
      count: (what) => this.#count(what),
    })
    this.#ways.begin()
  }

  #introduced(joined: Joined): void {
    this.joined = joined
    this.#isIntroduced = true
    const present = new Set(joined.tabs)
    for (const tab of this.#pairs.keys()) if (!present.has(tab)) this.#absent(tab)
    for (const tab of present) this.#present(tab)
    this.#listener?.signaling('up')
    this.#setKeepStatus(joined)
  }

  #setKeepStatus(status: KeepStatus): void {
    this.keepStatus = status
    this.onKeepStatus()
  }

  #alone(isRoomFull = false): void {
    this.#isRoomFull = isRoomFull
    if (!this.#isIntroduced) return
    this.#isIntroduced = false
    this.#listener?.signaling('down')
  }

  #present(tab: TabId): void {
    this.#pairOf(tab)?.present(true)
    this.#alarm.plan()
  }

  /** An existing link stays, unless it leads over the signaling server, which has lost the tab. */
  #absent(tab: TabId): void {
    const pair = this.#pairs.get(tab)
    if (pair?.state === 'up') this.#listener?.left(tab)
    pair?.present(false)
    this.#prune(tab)
  }

  #signaled(from: TabId, bytes: Uint8Array): void {
    if (this.#options.isProven(from) && this.#ways.signaled(from, bytes)) return undefined
    const pair = this.#pairOf(from)
    if (pair === null) return this.#count('refused:stranger')
    pair.receive(bytes)
    return this.#prune(from)
  }

  /** Null for this tab itself, for tabs that never get a link again, and if there are too many tabs. */
  #pairOf(tab: TabId): MeshPeer | null {
    const known = this.#pairs.get(tab)
    if (known !== undefined) return known
    if (tab === this.#options.tab || this.#closed.has(tab) || this.#isClosed || this.#pairs.size >= PAIRS_MAX) return null
    const pair = new MeshPeer(tab, this.#owner)
    this.#pairs.set(tab, pair)
    return pair
  }

  #prune(tab: TabId): void {
    if (this.#pairs.get(tab)?.isIdle === true) this.#pairs.delete(tab)
  }

  #tell(tab: TabId, event: PairEvent): void {
    const listener = this.#listener
    switch (event.type) {
      case 'up':
        this.#alarm.plan()
        return listener?.up(tab, event.hello)
      case 'hello':
        return listener?.hello(tab, event.hello)
      case 'down':
        return listener?.down(tab)
      case 'carry':
        return this.#ways.hear(tab, event)
      case 'message':
        return listener?.message(tab, event.message)
      case 'gone':
        return this.#forget(tab, 'gone')
      case 'refused':
        this.#forget(tab, 'refused')
        return listener?.refused(tab, event.reason)
    }
  }

  #forget(tab: TabId, why: 'gone' | 'refused'): void {
    this.#pairs.get(tab)?.destroy()
    this.#pairs.delete(tab)
    this.#closed.add(tab, why)
    this.#ways.forget(tab)
    this.#alarm.plan()
  }

  #end(): void {
    this.#isClosed = true
    this.#isIntroduced = false
    this.#ways.end()
    this.#introducer?.close()
    this.#alarm.end()
  }

  #pass(now: Millis, isLate: boolean): void {
    this.#ways.pass()
    this.#crowd.pass(now)
    for (const pair of this.#pairs.values()) {
      pair.pass(now, isLate)
      this.#prune(pair.tab)
    }
  }

  #count(what: string): void {
    this.#counts.set(what, (this.#counts.get(what) ?? 0) + 1)
  }
}

// A single timer for whatever is due first.

/** If our own timer is later than this, frames may be waiting behind it. */
const LATE: Millis = 125

export class Alarm {
  readonly #clock: Clock
  readonly #dueAt: () => Millis
  readonly #pass: (now: Millis, isLate: boolean) => void
  #wake: { readonly at: Millis; readonly cancel: () => void } | null = null
  #isOver = false

  constructor(clock: Clock, dueAt: () => Millis, pass: (now: Millis, isLate: boolean) => void) {
    this.#clock = clock
    this.#dueAt = dueAt
    this.#pass = pass
  }

  /** Something may be due earlier than before. */
  plan(): void {
    const at = this.#isOver ? Infinity : this.#dueAt()
    if (at === Infinity || (this.#wake !== null && this.#wake.at <= at)) return
    this.#wake?.cancel()
    this.#wake = { at, cancel: this.#clock.wake(at, () => this.#ring(at)) }
  }

  end(): void {
    this.#isOver = true
    this.#wake?.cancel()
    this.#wake = null
  }

  #ring(at: Millis): void {
    this.#wake = null
    const now = this.#clock.now()
    this.#pass(now, now - Math.max(at, 0) >= LATE)
    this.plan()
  }
}

// Tabs to which no link is made any more.

/** The oldest are forgotten. Their pages closed long ago. */
const CLOSED_MAX = 1_000

class ClosedTabs {
  readonly #tabs = new Map<TabId, 'gone' | 'refused'>()

  has(tab: TabId): boolean {
    return this.#tabs.has(tab)
  }

  add(tab: TabId, state: 'gone' | 'refused'): void {
    this.#tabs.set(tab, state)
    const oldest = this.#tabs.keys().next()
    if (this.#tabs.size > CLOSED_MAX && oldest.done !== true) this.#tabs.delete(oldest.value)
  }

  get all(): readonly { readonly tab: TabId; readonly state: 'gone' | 'refused' }[] {
    return [...this.#tabs].map(([tab, state]) => ({ tab, state }))
  }
}

// What a closing page sends: one last frame to each tab that it reaches.

const NO_MESSAGE = new Uint8Array(0)

/** Ends and removes all pairs, in the order of `frames`. */
function sayLastWords(pairs: Map<TabId, MeshPeer>, frames: Parameters<Transport['farewell']>[0]): void {
  const last = new Map(frames.map(({ tab, message }) => [tab, message]))
  // First to tabs that others carry to, because those links close together with the direct ones.
  for (const isDirect of [false, true]) {
    for (const tab of new Set([...last.keys(), ...pairs.keys()])) {
      const pair = pairs.get(tab)
      if (pair === undefined || (pair.direct !== null) !== isDirect) continue
      const message = last.get(tab) ?? NO_MESSAGE
      pair.end({ type: 'bye', message: message.byteLength > LIMITS.farewellBytes ? NO_MESSAGE : message })
      pairs.delete(tab)
    }
  }
}
