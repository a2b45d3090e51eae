/**
 * The most recent commands behind a room's state. They are part of each snapshot, so a member that got the state
 * without its log can still run them again in another cluster (O7), and finds the answers to its own (O10).
 */
import { LIMITS } from '../limits.ts'
import type { MachineHistory } from '../replica/state-machine.ts'
import { pack, unpack } from '../wire/msgpack.ts'
import { Fillers } from './fillers.ts'
import { readAnswer, type Logged, type RoomAnswer, type RoomCall } from './payload.ts'
import { isTaskSession } from './task-session.ts'

/** The history's size limit. Every joining member downloads the history, so large commands shorten it. */
export const HISTORY_BYTES = 1024 * 1024
/** Answers have a limit of their own, so that large ones do not shorten the history. The oldest are dropped first. */
export const ANSWER_BYTES = 512 * 1024

const PACKED_NULL = 0xc0

export interface NumberedCall extends RoomCall {
  readonly session: string
  readonly seq: number
  /** The message with which the command was refused, if it was. */
  readonly refusal?: string
}

export type CommandNumber = Pick<NumberedCall, 'session' | 'seq'>

export const idOf = ({ session, seq }: CommandNumber): string => `${session} ${seq}`

/** The argument stays packed: nested in a snapshot, it could exceed the decoder's depth limit. */
export interface HistoryRecord extends Omit<NumberedCall, 'refusal'> {
  readonly id: string
  readonly argument: Uint8Array
  /** The caller passed no argument. `argument` is then null, which is what older builds run the command with. */
  readonly isOmitted: boolean
  /** The command is known to have left the app's state as it was (O19). */
  readonly isNoop: boolean
  /** Outlasts `answer`, because a refusal is final (O5c). */
  readonly isRefused: boolean
  /** See `Completed`. */
  readonly isKept: boolean
  /**
   * Packed, with an error's fields. Undefined for the room's own commands unless they were refused, and once it has
   * been dropped.
   */
  answer: Uint8Array | undefined
}
/** The fields that many commands share, stored once per snapshot. The flags are `isOmitted`, `isNoop`, `isRefused` and `isKept`. */
type Caller = readonly [session: string, name: string, by: string, version: number, ...flags: boolean[]]
type Row = readonly [caller: number, seq: number, argument: Uint8Array, answer?: Uint8Array]

export class CommandHistory implements MachineHistory {
  #recorded: HistoryRecord[] = []
  #fillers = new Fillers()
  #bytes = 0
  #answerBytes = 0
  /** How many of the oldest records have had their answer dropped. */
  #dropped = 0
  #newest: HistoryRecord | undefined
  #lastKept: CommandNumber | null = null
  readonly #lengthMax: number

  constructor(lengthMax: number = LIMITS.roomTail) {
    this.#lengthMax = lengthMax
  }

  /** The command that was added last, even if it ran a timer or `onPeople`, which `records` leaves out. */
  get newest(): HistoryRecord | undefined {
    return this.#newest
  }

  /** The newest command of the app that the server's keeper ran (O27a). It outlasts its record. */
  get lastKept(): CommandNumber | null {
    return this.#lastKept
  }

  get answerBytes(): number {
    return this.#answerBytes
  }

  get fillers(): Fillers {
    return this.#fillers
  }

  /** Oldest first. The same array until a snapshot is restored. */
  get records(): readonly HistoryRecord[] {
    return this.#recorded
  }

  /** Oldest first. */
  get calls(): readonly NumberedCall[] {
    return this.#recorded.flatMap(
      ({ id: _id, answer, isNoop: _isNoop, isKept: _isKept, isOmitted, isRefused, ...recorded }) => {
        const read = unpack(recorded.argument, LIMITS.entryBytes)
        const refusal = isRefused && {
          refusal: messageIn(answer),
        }
        return read.ok ? [{ ...recorded, argument: isOmitted ? undefined : read.value, ...refusal }] : []
      },
    )
  }

  add(
    session: string,
    seq: number,
    { name, argument, by, version, answer, errorFields, isKept }: RoomCall & Partial<Logged>,
    isNoop = false,
  ): void {
    const hasAnswer = answer !== undefined && (name !== '' || answer[0] === 1)
    const packed = hasAnswer ? pack(errorFields === undefined ? answer : [...answer, errorFields]) : undefined
    this.#push({
      session,
      seq,
      name,
      argument: pack(argument ?? null),
      isOmitted: argument === undefined,
      isNoop,
      isRefused: name !== '' && answer?.[0] === 1,
      isKept: isKept === true,
      by,
      version,
      answer: packed,
    })
    if (isKept === true) this.#lastKept = { session, seq }
  }

  snapshot(): readonly [readonly Caller[], readonly Row[], fillers?: Fillers['ranges'], lastKept?: readonly unknown[]] {
    const callers: Caller[] = []
    const positions = new Map<string, number>()
    const rows = this.#recorded.map(({ session, seq, name, argument, by, version, answer, ...record }): Row => {
      const flags = [record.isOmitted, record.isNoop, record.isRefused && answer === undefined, record.isKept]
      const caller: Caller = [session, name, by, version, ...flags.slice(0, flags.lastIndexOf(true) + 1)]
      const key = JSON.stringify(caller)
      if (!positions.has(key)) positions.set(key, callers.push(caller) - 1)
      return answer === undefined ? [positions.get(key)!, seq, argument] : [positions.get(key)!, seq, argument, answer]
    })
    const { ranges } = this.#fillers
    if (this.#lastKept !== null) return [callers, rows, ranges, [this.#lastKept.session, this.#lastKept.seq]]
    return ranges.length === 0 ? [callers, rows] : [callers, rows, ranges]
  }

  /**
   * Snapshots of older builds have no history. The state is valid without one, so whatever cannot be read is left out.
   */
  restore(snapshot: unknown): void {
    this.#recorded = []
    this.#bytes = this.#answerBytes = this.#dropped = 0
    const [callers, rows, fillers, [keptSession, keptSeq] = []] = arrayOf(snapshot).map(arrayOf)
    this.#lastKept =
      typeof keptSession === 'string' && isInteger(keptSeq) ? { session: keptSession, seq: keptSeq } : null
    this.#fillers = new Fillers(fillers)
    for (const row of rows ?? []) {
      const [caller, seq, argument, packed] = arrayOf(row)
      const [session, name, by, version, isOmitted, isNoop, isRefused, isKept] = arrayOf(
        isInteger(caller) ? callers?.[caller] : null,
      )
      const isCaller =
        typeof session === 'string' && typeof name === 'string' && typeof by === 'string' && isInteger(version)
      // Copies, because a view would keep the whole snapshot in memory.
      const answer = packed instanceof Uint8Array ? new Uint8Array(packed) : undefined
      if (isCaller && isInteger(seq) && argument instanceof Uint8Array) {
        this.#push({
          session,
          seq,
          name,
          argument: new Uint8Array(argument),
          isOmitted: isOmitted === true,
          isNoop: isNoop === true,
          // The second byte of a packed answer is its first element.
          isRefused: isRefused === true || (name !== '' && answer?.[1] === 1),
          isKept: isKept === true,
          by,
          version,
          answer,
        })
      }
    }
  }

  /** Drops each answer that alone has more than `bytes`, and then the oldest, until at most `bytes` are left. */
  limitAnswers(bytes: number): void {
    for (const record of this.#recorded) {
      if (record.answer === undefined || record.answer.length <= bytes) continue
      this.#answerBytes -= record.answer.length
      record.answer = undefined
    }
    this.#dropOldestAnswers(bytes)
  }

  #dropOldestAnswers(bytes: number): void {
    while (this.#answerBytes > bytes) this.#dropAnswer()
  }

  #push(added: Omit<HistoryRecord, 'id'>): void {
    const recorded = { ...added, id: idOf(added) }
    this.#newest = recorded
    if (isTaskSession(added.session)) return
    if (added.name === '' && added.argument[0] === PACKED_NULL) this.#fillers.add(added.session, added.seq)
    // It would displace all other answers, and then be dropped itself.
    if (recorded.answer !== undefined && recorded.answer.length > ANSWER_BYTES) recorded.answer = undefined
    this.#recorded.push(recorded)
    this.#bytes += sizeOf(recorded)
    this.#answerBytes += recorded.answer?.length ?? 0
    while (this.#recorded.length > this.#lengthMax || this.#bytes > HISTORY_BYTES) {
      if (this.#dropped === 0) this.#dropAnswer()
      this.#dropped--
      this.#bytes -= sizeOf(this.#recorded.shift()!)
    }
    this.#dropOldestAnswers(ANSWER_BYTES)
  }

  #dropAnswer(): void {
    const oldest = this.#recorded[this.#dropped++]!
    this.#answerBytes -= oldest.answer?.length ?? 0
    oldest.answer = undefined
  }
}

/** Returns a function that finds a command's answer by its id, or null if the history does not have it. */
export function answersIn({ records }: CommandHistory): (id: string) => RoomAnswer | null {
  const answers = new Map(records.map(({ id, answer }) => [id, answer]))
  return (id) => {
    const answer = answers.get(id)
    return answer === undefined ? null : readAnswer(answer)
  }
}

function messageIn(refusal: Uint8Array | undefined): string {
  const answer = refusal && readAnswer(refusal)
  return answer?.[0] === 1 ? answer[1] : 'The command was refused.'
}

const sizeOf = ({ name, argument, by }: HistoryRecord): number => name.length + argument.length + by.length
const arrayOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : [])
const isInteger = (value: unknown): value is number => Number.isSafeInteger(value)
