/**
 * Fault injection for a tab of a practice list. Wraps the host's transport and clock to drop, hold or delay frames and
 * timers. The cluster panel's frames always pass, so that it sees both sides of a partition. Other lists do not use
 * this wrapper.
 */
import type { Clock, Millis, TabId, Transport, TransportListener } from '../../shared/host/ports.ts'
import { frameKind, type ClusterId } from '../../shared/wire/envelope.ts'
import { decodeFaults, encodeFaults, type TabFaults } from '../../shared/wire/trace-frames.ts'

/** The panel resends its faults periodically. They expire after this time without a repeat. */
const EXPIRES_AFTER: Millis = 5_000
const NONE: TabFaults = { cut: [], paused: false, slow: 0, lose: 0 }

/** The cluster panel that injects faults into this tab. */
export interface HeldBy {
  readonly tab: TabId
  readonly name: string
}

export class Faults {
  readonly clock: Clock
  readonly transport: Transport
  readonly #clock: Clock
  readonly #transport: Transport
  readonly #cluster: () => ClusterId | null
  readonly #changed: () => void
  #faults = NONE
  #by: HeldBy | null = null
  #refreshedAt: Millis = -Infinity
  /** The panel whose faults this tab's user has ended. It is ignored until it stops repeating them. */
  #refused: TabId | null = null
  /** Events that wait while this tab is paused, in order. */
  #deferred: (() => void)[] = []
  /** Called when the user of another tab has ended the faults that this tab's panel injects there. */
  onEnded: (tab: TabId) => void = () => {}

  constructor(clock: Clock, transport: Transport, cluster: () => ClusterId | null, changed: () => void) {
    this.#clock = clock
    this.#transport = transport
    this.#cluster = cluster
    this.#changed = changed
    this.clock = {
      now: () => clock.now(),
      wall: () => clock.wall(),
      random: () => clock.random(),
      wake: (at, callback) => this.#wake(at, callback),
    }
    this.transport = {
      setHello: (hello, canWait) => transport.setHello(hello, canWait),
      send: (tab, message) => this.#send(tab, message),
      farewell: (frames) => transport.farewell(frames),
      refuse: (tab, reason) => transport.refuse(tab, reason),
      listen: (listener) => transport.listen(this.#wrapListener(listener)),
      cut: (tabs) => transport.cut(tabs),
      heal: () => transport.heal(),
      rest: (tabs) => transport.rest?.(tabs),
      vote: (votes, leads) => transport.vote?.(votes, leads),
      close: () => transport.close(),
    }
  }

  /** Null while this tab has no fault. */
  get heldBy(): HeldBy | null {
    return hasAnyFault(this.#faults) ? this.#by : null
  }

  /** The tabs whose frames are dropped although their peer links are up. */
  get cut(): readonly TabId[] {
    return this.#faults.cut
  }

  /** Sets this tab's faults. They expire unless they are repeated. */
  apply(faults: TabFaults, by: HeldBy): void {
    const now = this.#clock.now()
    if (by.tab === this.#refused && now - this.#refreshedAt < EXPIRES_AFTER) {
      this.#refreshedAt = now
      if (hasAnyFault(faults)) this.#notifyEnded(by.tab)
      return
    }
    this.#refused = null
    this.#refreshedAt = now
    this.#by = by
    this.#set(faults)
    this.#clock.wake(now + EXPIRES_AFTER, () => {
      if (this.#refreshedAt === now) this.#set(NONE)
    })
  }

  /** Ends the faults at this tab's user's request, and notifies the panel so that its display stays correct. */
  end(): void {
    const panel = this.heldBy?.tab ?? null
    this.#refused = panel
    this.#set(NONE)
    if (panel !== null) this.#notifyEnded(panel)
  }

  #notifyEnded(panel: TabId): void {
    const cluster = this.#cluster()
    if (cluster !== null) this.#transport.send(panel, encodeFaults({ cluster, by: '', ...NONE }))
  }

  #set(faults: TabFaults): void {
    const wasPaused = this.#faults.paused
    this.#faults = faults
    if (wasPaused && !faults.paused) {
      const deferred = this.#deferred
      this.#deferred = []
      // Each deferred event runs in its own microtask, all before any new event.
      for (const run of deferred) queueMicrotask(run)
    }
    this.#changed()
  }

  #wake(at: Millis, callback: () => void): () => void {
    let isOn = true
    const cancel = this.#clock.wake(at, () => this.#whenAwake(() => isOn && callback()))
    return () => {
      isOn = false
      cancel()
    }
  }

  #whenAwake(run: () => void): void {
    if (this.#faults.paused) this.#deferred.push(run)
    else run()
  }

  #send(tab: TabId, message: Uint8Array): void {
    if (isPanelFrame(message)) return this.#transport.send(tab, message)
    const { cut, slow, lose } = this.#faults
    if (cut.includes(tab) || this.#clock.random() * 100 < lose) return
    if (slow === 0) this.#transport.send(tab, message)
    else this.#clock.wake(this.#clock.now() + slow, () => this.#transport.send(tab, message))
  }

  #wrapListener(listener: TransportListener): TransportListener {
    return {
      up: (tab, hello) => listener.up(tab, hello),
      hello: (tab, hello) => listener.hello(tab, hello),
      down: (tab) => listener.down(tab),
      message: (tab, message) => this.#receive(tab, message, listener),
      refused: (tab, reason) => listener.refused(tab, reason),
      signaling: (state) => listener.signaling(state),
      left: (tab) => listener.left(tab),
    }
  }

  #receive(tab: TabId, message: Uint8Array, listener: TransportListener): void {
    if (frameKind(message) === 'faults') {
      const read = decodeFaults(message)
      if (!read.ok) return
      // An empty fault set from a tab that does not control this one means that its user has ended the faults that our
      // panel injected there.
      if (!hasAnyFault(read.value) && this.heldBy?.tab !== tab) this.onEnded(tab)
      else this.apply(read.value, { tab, name: read.value.by })
      return
    }
    if (isPanelFrame(message)) return listener.message(tab, message)
    if (!this.#faults.cut.includes(tab)) this.#whenAwake(() => listener.message(tab, message))
  }
}

function isPanelFrame(message: Uint8Array): boolean {
  const kind = frameKind(message)
  return kind === 'watch' || kind === 'seen' || kind === 'faults'
}

function hasAnyFault({ cut, paused, slow, lose }: TabFaults): boolean {
  return cut.length > 0 || paused || slow > 0 || lose > 0
}
