/**
 * Remembers the answers that this page's callers got, and reports those that change when a command runs again in
 * another cluster (O10).
 */
import type { Submitted } from '../host/proposals.ts'
import { LIMITS } from '../limits.ts'
import { pack } from '../wire/msgpack.ts'
import { isBranch } from './draft.ts'
import { idOf, type CommandNumber, type HistoryRecord, type NumberedCall } from './history.ts'
import { retryOf } from './missing-commands.ts'
import { readAnswer, readCall, type RoomAnswer } from './payload.ts'
import type { RoomReplica } from './room-replica.ts'

/** The size limit of the remembered commands and answers. The oldest are forgotten first. */
export const TRACKED_BYTES = 4 * 1024 * 1024

const DROPPED: RoomAnswer = [
  1,
  'This command was lost when two sides of the room met: it was too old to run again.',
  { code: 'lost' },
]

export interface AnswerSource {
  readonly currentReplica: RoomReplica
  readonly isSwitching: boolean
  enqueue(bytes: Uint8Array): Submitted<RoomAnswer> | null
}

export interface AnswerTrackerOptions {
  /** Read on every use, because a member that restarts gets a new client. */
  readonly client: AnswerSource
}

export type ReportChange = (call: NumberedCall, before: RoomAnswer, after: RoomAnswer) => void

interface Tracked {
  /** The number under which the command runs if its own was filled (O8), and its own. */
  readonly numbers: readonly [retry: CommandNumber, own: CommandNumber]
  readonly bytes: Uint8Array
  /** What the caller was last told. Packed, because the caller may modify its copy. */
  answer: Uint8Array
  /** A filler may have taken its number, so the session table's result is not the command's. */
  isLost?: true
}

export class AnswerTracker {
  readonly #options: AnswerTrackerOptions
  readonly #report: ReportChange
  /** Oldest first. */
  readonly #tracked: Tracked[] = []
  readonly #byId = new Map<string, Tracked>()
  /** The answers that were read from the history and not compared yet. */
  readonly #latest = new Map<Tracked, Uint8Array>()
  /** Resumes each caller whose answer came while the previous cluster's state was still shown. */
  readonly #held = new Map<Tracked, () => void>()
  #bytes = 0
  /**
   * The history's records and the newest of them, as of the last check. A restored snapshot or another cluster has
   * another array.
   */
  #records: readonly HistoryRecord[] = []
  #lastRecord: HistoryRecord | undefined

  constructor(options: AnswerTrackerOptions, report: ReportChange) {
    this.#options = options
    this.#report = report
  }

  /**
   * Submits a command that fits into an entry. Resolves to its answer, with the error's fields, which the session table
   * does not have. During a cluster switch, the answer is held until the new cluster's state is shown (O35).
   */
  async submit(bytes: Uint8Array): Promise<RoomAnswer> {
    const { session, seq, result } = this.#options.client.enqueue(bytes)!
    const agreed = await result
    const numbers = [retryOf({ session, seq }), { session, seq }] as const
    const ids = numbers.map(idOf)
    const { records } = this.#options.client.currentReplica.history
    const answer = records.findLast((record) => ids.includes(record.id))?.answer ?? pack(agreed)
    const tracked: Tracked = { numbers, bytes, answer }
    this.#track(tracked)
    if (this.#options.client.isSwitching) await new Promise<void>((resolve) => this.#held.set(tracked, resolve))
    return readAnswer(tracked.answer) ?? agreed
  }

  get heldCount(): number {
    return this.#held.size
  }

  /** Call when the member stops, because its switch will never end. */
  deliverHeld(): void {
    for (const resume of this.#held.values()) resume()
    this.#held.clear()
  }

  /**
   * Call after the client has changed. During a cluster switch, reports wait until the new cluster's state is shown.
   */
  check(): void {
    const { currentReplica, isSwitching } = this.#options.client
    this.#readHistory(currentReplica)
    if (isSwitching) return
    for (const [tracked, answer] of this.#latest) {
      this.#latest.delete(tracked)
      const [before, after] = [readAnswer(tracked.answer), readAnswer(answer)]
      if (before === null || after === null || isSameAnswer(before, after)) continue
      this.#bytes += answer.length - tracked.answer.length
      tracked.answer = answer
      if (!this.#held.has(tracked)) this.#report({ ...readCall(tracked.bytes)!, ...tracked.numbers[1] }, before, after)
    }
    this.deliverHeld()
  }

  /** Changes the answer of each lost command to an error, which the next `check` reports. */
  handleLoss(isLost: (command: CommandNumber) => boolean): void {
    for (const tracked of this.#tracked.filter(({ numbers }) => isLost(numbers[1]))) {
      tracked.isLost = true
      this.#latest.set(tracked, pack(DROPPED))
    }
  }

  /** True if this page got the command's answer, and will report a change of it. */
  isTracked(command: CommandNumber): boolean {
    return this.#byId.has(idOf(command))
  }

  #readHistory(replica: RoomReplica): void {
    const { records } = replica.history
    if (records !== this.#records) this.#readSessionTable(replica)
    const from = this.#lastRecord === undefined ? 0 : records.lastIndexOf(this.#lastRecord) + 1
    for (const { id, session, seq, name, answer } of records.slice(from)) {
      const tracked = this.#byId.get(id)
      if (tracked === undefined || (tracked.isLost && name === '')) continue
      // Inserting again puts the reports in the order of the log.
      this.#latest.delete(tracked)
      // A tombstone repeats a refusal without its fields, or has no answer if an older build led.
      if (name === '' && readAnswer(tracked.answer)?.[0] === 1) continue
      // The session table may have an answer that the history has dropped. A filler's result there is not the
      // command's.
      const result = name === '' ? null : replica.resultOf(session, seq)
      const latest = answer ?? (result && pack(result))
      if (latest !== null) this.#latest.set(tracked, latest)
    }
    this.#records = records
    this.#lastRecord = records.at(-1)
  }

  /** A snapshot of an older build has no history, but its session table has the results that nobody has confirmed. */
  #readSessionTable(replica: RoomReplica): void {
    for (const tracked of this.#tracked) {
      const result = tracked.numbers
        .map(({ session, seq }) => replica.resultOf(session, seq))
        .find((one) => one !== null)
      if (result !== undefined && !tracked.isLost) this.#latest.set(tracked, pack(result))
    }
  }

  #track(tracked: Tracked): void {
    this.#tracked.push(tracked)
    for (const number of tracked.numbers) this.#byId.set(idOf(number), tracked)
    this.#bytes += sizeOf(tracked)
    while (this.#tracked.length > LIMITS.roomTail || this.#bytes > TRACKED_BYTES) {
      const oldest = this.#tracked.shift()!
      for (const number of oldest.numbers) this.#byId.delete(idOf(number))
      this.#latest.delete(oldest)
      this.#bytes -= sizeOf(oldest)
    }
  }
}

const sizeOf = ({ bytes, answer }: Tracked): number => bytes.length + answer.length

/** An error's fields count only if both have them, because older builds log none. */
export function isSameAnswer(one: RoomAnswer, other: RoomAnswer): boolean {
  const length = Math.max(2, Math.min(one.length, other.length))
  return isEqual(one.slice(0, length), other.slice(0, length))
}

/** Compares plain data, ignoring the order of keys. */
export function isEqual(one: unknown, other: unknown): boolean {
  if (!isBranch(one) || !isBranch(other) || Array.isArray(one) !== Array.isArray(other)) return one === other
  const keys = Object.keys(one)
  return keys.length === Object.keys(other).length && keys.every((key) => isEqual(one[key], other[key]))
}
