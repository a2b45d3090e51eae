/**
 * Faults in a tab of a practice list. It stands between host and mesh, as the transport and the clock of both, and drops, holds or delays
 * what passes. Frames of the cluster panel always pass, so that it sees both sides of a partition. Other lists have no such object.
 */
import type { Clock, Millis, TabId, Transport, TransportListener } from '../../shared/host/ports.ts'
import { frameKind, type ClusterId } from '../../shared/wire/envelope.ts'
import { decodeFaults, encodeFaults, type TabFaults } from '../../shared/wire/trace-frames.ts'

/** The panel repeats its faults. They end after this time without a repetition. */
const VOID_AFTER: Millis = 5_000
const NONE: TabFaults = { cut: [], paused: false, slow: 0, lose: 0 }

/** The panel that causes faults in this tab. */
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
  #saidAt: Millis = -Infinity
  /** The panel whose faults were ended by the person at this tab. It is ignored until it stops repeating them. */
  #refused: TabId | null = null
  /** Events that wait while this tab is paused, in order. */
  #missed: (() => void)[] = []
  /** Called when the person at another tab has ended the faults that this panel causes there. */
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
      listen: (listener) => transport.listen(this.#between(listener)),
      cut: (tabs) => transport.cut(tabs),
      heal: () => transport.heal(),
      rest: (tabs) => transport.rest?.(tabs),
      vote: (votes) => transport.vote?.(votes),
      close: () => transport.close(),
    }
  }

  /** Null while this tab has no fault. */
  get heldBy(): HeldBy | null {
    return isAny(this.#faults) ? this.#by : null
  }

  /** The tabs whose links are up, but from which nothing comes. */
  get cut(): readonly TabId[] {
    return this.#faults.cut
  }

  /** Sets the faults of this tab. They end by themselves unless they are repeated. */
  obey(faults: TabFaults, by: HeldBy): void {
    const now = this.#clock.now()
    if (by.tab === this.#refused && now - this.#saidAt < VOID_AFTER) {
      this.#saidAt = now
      if (isAny(faults)) this.#tellEnded(by.tab)
      return
    }
    this.#refused = null
    this.#saidAt = now
    this.#by = by
    this.#set(faults)
    this.#clock.wake(now + VOID_AFTER, () => {
      if (this.#saidAt === now) this.#set(NONE)
    })
  }

  /** The person at this tab ends its faults. The panel is told, so that its picture stays correct. */
  end(): void {
    const lab = this.heldBy?.tab ?? null
    this.#refused = lab
    this.#set(NONE)
    if (lab !== null) this.#tellEnded(lab)
  }

  #tellEnded(lab: TabId): void {
    const cluster = this.#cluster()
    if (cluster !== null) this.#transport.send(lab, encodeFaults({ cluster, by: '', ...NONE }))
  }

  #set(faults: TabFaults): void {
    const wasPaused = this.#faults.paused
    this.#faults = faults
    if (wasPaused && !faults.paused) {
      const missed = this.#missed
      this.#missed = []
      // Each runs in its own microtask, all of them before new events.
      for (const run of missed) queueMicrotask(run)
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
    if (this.#faults.paused) this.#missed.push(run)
    else run()
  }

  #send(tab: TabId, message: Uint8Array): void {
    if (isOfLab(message)) return this.#transport.send(tab, message)
    const { cut, slow, lose } = this.#faults
    if (cut.includes(tab) || this.#clock.random() * 100 < lose) return
    if (slow === 0) this.#transport.send(tab, message)
    else this.#clock.wake(this.#clock.now() + slow, () => this.#transport.send(tab, message))
  }

  #between(listener: TransportListener): TransportListener {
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
      // A tab that does not cause the faults here can only report that it has ended those caused by this one.
      if (!isAny(read.value) && this.heldBy?.tab !== tab) this.onEnded(tab)
      else this.obey(read.value, { tab, name: read.value.by })
      return
    }
    if (isOfLab(message)) return listener.message(tab, message)
    if (!this.#faults.cut.includes(tab)) this.#whenAwake(() => listener.message(tab, message))
  }
}

function isOfLab(message: Uint8Array): boolean {
  const kind = frameKind(message)
  return kind === 'watch' || kind === 'seen' || kind === 'faults'
}

function isAny({ cut, paused, slow, lose }: TabFaults): boolean {
  return cut.length > 0 || paused || slow > 0 || lose > 0
}
