/**
 * Relays frames as signals through the signaling server: the only path to a keeper, and the last resort for other tabs.
 * Frames are batched, so that this tab sends at most ten signals a second to each tab, and 180 signals and 64 KiB to
 * all together (N10). To a keeper it sends as much as the server accepts. Format: the byte 3, then frames, each
 * preceded by its length as a u16.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'
import { signalCost } from '../signaling.ts'
import { take, type Bucket } from '../token-bucket.ts'
import { ENCRYPTION_OVERHEAD } from './encryption.ts'
import type { Topology } from './topology.ts'

const VERSION = 3
const LENGTH_BYTES = 2
/** Leaves space for the encryption overhead. */
const SIGNAL_BYTES = LIMITS.signalBytes - 256
/** For one tab. */
const SIGNAL_EVERY: Millis = 100
/** For all tabs together. It leaves a tenth of the server's rate to WebRTC's signals. */
const WEIGHTED_SIGNAL_EVERY: Millis = 1_000 / 180
/** The time in which the server's rate limit refills one token. */
const TO_KEEPER_EVERY: Millis = 1_000 / LIMITS.signalsPerSecond
/** Up to this much unused time is credited to later signals, so that a short exchange is not paced. */
const BURST: Millis = 500
/**
 * Low-priority frames get a signal of their own only while `reserve` of that credit is left. Up to `bytes` of them wait
 * for each tab, until `expiry`.
 */
const LOW_PRIORITY = { reserve: 400, bytes: 6 * 1024, expiry: 2_000 } as const
const BYTES_PER_SECOND = 64 * 1024
/**
 * For the leader of a large room, which sends every entry to every tab: three quarters of the server's rate. If all
 * tabs sent as much, a full room behind one IP address would exceed that address's limit.
 */
const LEADER_BYTES_PER_SECOND = 240 * 1024
/** The queue limit per tab. More data would be stale before it was sent. */
const QUEUE_BYTES = 48 * 1024
/** Signals for the logs that newcomers fetch: over 1 MiB, and well within the burst that every server accepts. */
const LOG_BURST = { burst: 96, perSecond: 1 } as const
/** A smaller frame is not worth a signal of the burst. */
const BURST_FRAME_MIN = 1024

interface ServerRelayOwner {
  now(): Millis
  signal(to: TabId, bytes: Uint8Array): void
  /** True if this tab or `tab` is a keeper (N13). */
  involvesKeeper(tab: TabId): boolean
  readonly hasUnlimitedSignals: boolean
  readonly topology?: Pick<Topology, 'isUrgent'>
}

interface LowPriorityFrame {
  readonly frame: Uint8Array
  readonly expiresAt: Millis
}

export class ServerRelay {
  readonly #owner: ServerRelayOwner
  readonly #queues = new Map<TabId, Uint8Array[]>()
  readonly #lowPriority = new Map<TabId, readonly LowPriorityFrame[]>()
  /** When the next signal may be sent to any tab, and to each. */
  #nextAt: Millis = -Infinity
  readonly #nextAtByTab = new Map<TabId, Millis>()
  #burstTokens: Bucket | undefined

  constructor(owner: ServerRelayOwner) {
    this.#owner = owner
  }

  get dueAt(): Millis {
    let at = Infinity
    for (const to of this.#queues.keys()) at = Math.min(at, this.#nextAtFor(to))
    for (const to of this.#lowPriority.keys()) at = Math.min(at, this.#nextAtFor(to) + LOW_PRIORITY.reserve)
    return Math.max(at, this.#owner.now())
  }

  /** Queues a frame. Returns false if the tab's queue is full. */
  send(to: TabId, frame: Uint8Array): boolean {
    const queue = this.#queues.get(to) ?? []
    const bytes = queue.reduce((sum, queued) => sum + queued.byteLength, frame.byteLength)
    if (bytes > QUEUE_BYTES) return false
    this.#queues.set(to, [...queue, frame.slice()])
    // Signals to other tabs are scarce. Unless one is full, it waits for the next tick, so that the frames of one task
    // share it.
    if (bytes > SIGNAL_BYTES || this.#owner.involvesKeeper(to)) this.tick()
    return true
  }

  /**
   * Queues a frame until the rate limit has credit to spare, or another signal can carry it for free. False if the
   * queue is full.
   */
  sendLowPriority(to: TabId, frame: Uint8Array): boolean {
    const queue = [...this.#lowPriorityFor(to), { frame, expiresAt: this.#owner.now() + LOW_PRIORITY.expiry }]
    if (queue.reduce((sum, queued) => sum + queued.frame.byteLength, 0) > LOW_PRIORITY.bytes) return false
    this.#lowPriority.set(to, queue)
    this.tick()
    return true
  }

  /** The low-priority frames that still wait for a tab, oldest first. */
  lowPriorityFrames(to: TabId): readonly Uint8Array[] {
    return this.#lowPriorityFor(to).map(({ frame }) => frame)
  }

  /**
   * Sends a large frame at once, after those queued for the tab. Returns false if it is small, or if the burst is used
   * up.
   */
  burst(to: TabId, frame: Uint8Array): boolean {
    const tokens = frame.byteLength < BURST_FRAME_MIN ? null : take(this.#burstTokens, LOG_BURST, this.#owner.now())
    if (tokens === null) return false
    this.#burstTokens = tokens
    this.flush(to)
    this.#owner.signal(to, packFrames([frame]))
    return true
  }

  /** Sends the signals that are due, serving the tabs round-robin. */
  tick(): void {
    for (const [to, at] of this.#nextAtByTab) if (at < this.#owner.now() - BURST) this.#nextAtByTab.delete(to)
    // A tab with frames left moves to the end of the map, where this loop meets it again.
    for (const to of this.#queues.keys()) if (this.#owner.now() >= this.#nextAtFor(to)) this.#sendNext(to)
    for (const to of this.#lowPriority.keys()) {
      if (this.#owner.now() < this.#nextAtFor(to) + LOW_PRIORITY.reserve) continue
      const frames = this.lowPriorityFrames(to)
      this.#lowPriority.delete(to)
      if (frames.length > 0) this.#signal(to, frames)
    }
  }

  /** Sends one last signal to each tab without waiting, because the page is closing. */
  end(): void {
    for (let remaining = this.#queues.size; remaining > 0; remaining -= 1) this.#sendNext()
  }

  /** Sends everything queued for `tab` without waiting. Call it after the final frame. */
  flush(tab: TabId): void {
    while (this.#queues.has(tab)) this.#sendNext(tab)
  }

  forget(tab: TabId): void {
    this.#queues.delete(tab)
    this.#lowPriority.delete(tab)
  }

  #nextAtFor(to: TabId): Millis {
    return Math.max(this.#nextAt, this.#nextAtByTab.get(to) ?? -Infinity)
  }

  /** Sends one signal, by default to the tab that has waited longest. */
  #sendNext(to = [...this.#queues.keys()][0]): void {
    const frames = to === undefined ? undefined : this.#queues.get(to)
    if (to === undefined || frames === undefined) return
    const count = countFittingFrames(frames)
    this.#queues.delete(to)
    if (count < frames.length) this.#queues.set(to, frames.slice(count))
    const dueFrames = frames.slice(0, count)
    // The first frames may be the handshake, and the last one may close the link.
    this.#signal(to, dueFrames.toSpliced(-1, 0, ...this.#takePiggybacked(to, dueFrames)))
  }

  /** Takes the low-priority frames for a signal with `dueFrames`. Without credit to spare, they must cost nothing. */
  #takePiggybacked(to: TabId, dueFrames: readonly Uint8Array[]): readonly Uint8Array[] {
    const waiting = this.#lowPriorityFor(to)
    const hasCredit = this.#owner.now() >= this.#nextAt + LOW_PRIORITY.reserve
    const piggybacked: Uint8Array[] = []
    for (const { frame } of waiting) {
      const signal = packFrames([...piggybacked, frame, ...dueFrames])
      const isAffordable = hasCredit || this.#pauseAfter(to, signal) <= this.#pauseAfter(to, packFrames(dueFrames))
      if (signal.byteLength > SIGNAL_BYTES || !isAffordable) break
      piggybacked.push(frame)
    }
    if (piggybacked.length === waiting.length) this.#lowPriority.delete(to)
    else this.#lowPriority.set(to, waiting.slice(piggybacked.length))
    return piggybacked
  }

  #lowPriorityFor(to: TabId): readonly LowPriorityFrame[] {
    return this.#lowPriority.get(to)?.filter(({ expiresAt }) => expiresAt > this.#owner.now()) ?? []
  }

  #signal(to: TabId, frames: readonly Uint8Array[]): void {
    const bytes = packFrames(frames)
    const creditFrom = this.#owner.now() - BURST
    this.#nextAt = Math.max(this.#nextAt, creditFrom) + this.#pauseAfter(to, bytes)
    if (!this.#owner.involvesKeeper(to)) {
      this.#nextAtByTab.set(to, Math.max(this.#nextAtByTab.get(to) ?? -Infinity, creditFrom) + SIGNAL_EVERY)
    }
    this.#owner.signal(to, bytes)
  }

  #pauseAfter(to: TabId, { byteLength }: Uint8Array): Millis {
    if (this.#owner.hasUnlimitedSignals) return 0
    if (this.#owner.involvesKeeper(to)) {
      return TO_KEEPER_EVERY * signalCost(byteLength + ENCRYPTION_OVERHEAD)
    }
    const bytesPerSecond = this.#owner.topology?.isUrgent === true ? LEADER_BYTES_PER_SECOND : BYTES_PER_SECOND
    return Math.max(WEIGHTED_SIGNAL_EVERY, (byteLength / bytesPerSecond) * 1_000)
  }
}

/** Splits a signal into frames. Returns null if it is another kind of signal or is truncated. */
export function framesIn(signal: Uint8Array): readonly Uint8Array[] | null {
  if (signal[0] !== VERSION) return null
  const view = new DataView(signal.buffer, signal.byteOffset, signal.byteLength)
  const frames: Uint8Array[] = []
  for (let offset = 1; offset < signal.byteLength;) {
    const start = offset + LENGTH_BYTES
    if (start > signal.byteLength) return null
    offset = start + view.getUint16(offset)
    if (offset > signal.byteLength) return null
    frames.push(signal.subarray(start, offset))
  }
  return frames
}

/** The number of frames that fit into one signal. At least one, because a single frame always fits. */
function countFittingFrames(frames: readonly Uint8Array[]): number {
  let bytes = 1
  const end = frames.findIndex((frame) => (bytes += LENGTH_BYTES + frame.byteLength) > SIGNAL_BYTES)
  return end === -1 ? frames.length : Math.max(end, 1)
}

function packFrames(frames: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(frames.reduce((sum, frame) => sum + LENGTH_BYTES + frame.byteLength, 1))
  const view = new DataView(bytes.buffer)
  bytes[0] = VERSION
  let offset = 1
  for (const frame of frames) {
    view.setUint16(offset, frame.byteLength)
    bytes.set(frame, offset + LENGTH_BYTES)
    offset += LENGTH_BYTES + frame.byteLength
  }
  return bytes
}
