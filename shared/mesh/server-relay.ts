/**
 * Frames sent as signals over the signaling server: the only way to a keeper, and the last resort to other tabs. They are collected, so
 * that this tab sends at most ten signals and 64 KiB a second, however many tabs it reaches in this way. To a keeper it sends twenty
 * signals a second. A signal has the byte 3, then frames, each preceded by its length as a u16.
 */
import type { Millis, TabId } from '../host/ports.ts'
import { LIMITS } from '../limits.ts'

const VERSION = 3
const LENGTH_BYTES = 2
/** Leaves room for the seal. */
const SIGNAL_BYTES = LIMITS.signalBytes - 256
const SIGNAL_EVERY: Millis = 100
/** As many as the server accepts from a tab. */
const TO_KEEPER_EVERY: Millis = 1_000 / LIMITS.signalsPerSecond
const BYTES_PER_SECOND = 64 * 1024
/** The most bytes that wait for one tab. More would be outdated before they are sent. */
const WAITING_BYTES = 48 * 1024

interface ServerWayOwner {
  now(): Millis
  signal(to: TabId, bytes: Uint8Array): void
  /** See PairOwner. */
  isServed(tab: TabId): boolean
  readonly isInServer: boolean
}

export class ServerRelay {
  readonly #owner: ServerWayOwner
  readonly #waiting = new Map<TabId, Uint8Array[]>()
  #nextAt: Millis = -Infinity

  constructor(owner: ServerWayOwner) {
    this.#owner = owner
  }

  get dueAt(): Millis {
    return this.#waiting.size === 0 ? Infinity : this.#nextAt
  }

  /** Returns false if too much is waiting. */
  send(to: TabId, frame: Uint8Array): boolean {
    const waiting = this.#waiting.get(to) ?? []
    if (waiting.reduce((sum, one) => sum + one.byteLength, frame.byteLength) > WAITING_BYTES) return false
    this.#waiting.set(to, [...waiting, frame.slice()])
    this.pass()
    return true
  }

  /** Sends one signal at a time, to each tab in turn. */
  pass(): void {
    if (this.#owner.now() >= this.#nextAt) this.#next()
  }

  /** The page is closing, so the last frames do not wait. */
  end(): void {
    for (let left = this.#waiting.size; left > 0; left -= 1) this.#next()
  }

  /** These were the last frames to this tab, so they do not wait. */
  flush(tab: TabId): void {
    while (this.#waiting.has(tab)) this.#next(tab)
  }

  forget(tab: TabId): void {
    this.#waiting.delete(tab)
  }

  /** By default to the tab that has waited for longest. */
  #next(to = [...this.#waiting.keys()][0]): void {
    const frames = to === undefined ? undefined : this.#waiting.get(to)
    if (to === undefined || frames === undefined) return
    const count = howManyFit(frames)
    this.#waiting.delete(to)
    if (count < frames.length) this.#waiting.set(to, frames.slice(count))
    const bytes = joined(frames.slice(0, count))
    this.#nextAt = this.#owner.now() + this.#pauseAfter(to, bytes)
    this.#owner.signal(to, bytes)
  }

  #pauseAfter(to: TabId, { byteLength }: Uint8Array): Millis {
    if (this.#owner.isInServer) return 0
    return this.#owner.isServed(to) ? TO_KEEPER_EVERY : Math.max(SIGNAL_EVERY, (byteLength / BYTES_PER_SECOND) * 1_000)
  }
}

/** Null if the signal has other contents or is incomplete. */
export function framesIn(signal: Uint8Array): readonly Uint8Array[] | null {
  if (signal[0] !== VERSION) return null
  const view = new DataView(signal.buffer, signal.byteOffset, signal.byteLength)
  const frames: Uint8Array[] = []
  for (let at = 1; at < signal.byteLength;) {
    const start = at + LENGTH_BYTES
    if (start > signal.byteLength) return null
    at = start + view.getUint16(at)
    if (at > signal.byteLength) return null
    frames.push(signal.subarray(start, at))
  }
  return frames
}

/** At least one, because a single frame always fits. */
function howManyFit(frames: readonly Uint8Array[]): number {
  let bytes = 1
  const end = frames.findIndex((frame) => (bytes += LENGTH_BYTES + frame.byteLength) > SIGNAL_BYTES)
  return end === -1 ? frames.length : Math.max(end, 1)
}

function joined(frames: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(frames.reduce((sum, frame) => sum + LENGTH_BYTES + frame.byteLength, 1))
  const view = new DataView(bytes.buffer)
  bytes[0] = VERSION
  let at = 1
  for (const frame of frames) {
    view.setUint16(at, frame.byteLength)
    bytes.set(frame, at + LENGTH_BYTES)
    at += LENGTH_BYTES + frame.byteLength
  }
  return bytes
}
