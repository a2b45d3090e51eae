/**
 * Stores refusals and changed answers until a page of the person who made the command gets them (O10b, O39b). All tabs
 * of a browser share it, so it also remembers what they have reported.
 */
import { isSameAnswer } from '../../shared/room/answer-tracker.ts'
import { idOf, type CommandNumber } from '../../shared/room/history.ts'
import { isAnswer, type RefusedAnswer, type RoomAnswer, type RoomCall } from '../../shared/room/payload.ts'
import type { Notes } from './known-people.ts'

type ReportedCall = CommandNumber & Omit<RoomCall, 'version'>

export interface RefusalReport extends ReportedCall {
  readonly before?: undefined
  readonly after: RefusedAnswer
}

export interface ChangeReport extends ReportedCall {
  readonly before: RoomAnswer
  readonly after: RoomAnswer
}

type Report = RefusalReport | ChangeReport

/** Both by the command's id, oldest first. */
interface Reports {
  readonly waiting: Map<string, Report>
  /** The answer that was last reported. */
  readonly delivered: Map<string, RoomAnswer>
}

/** The limit of each half of the note, in characters. The app shares the quota of localStorage. */
export const REPORTS_LENGTH = 64 * 1_024

/** The key, among the notes, of a room's reports. */
export const reportsKey = (room: string): string => `${room}:reports`

export class ReportStore {
  readonly #notes: Notes
  readonly #isDurable: boolean
  #key = ''
  /** The changes that did not fit into the note. This page may still deliver them. */
  #unstored: readonly ChangeReport[] = []

  /** `isDurable`: the notes outlast the member. */
  constructor(notes: Notes, isDurable: boolean) {
    this.#notes = notes
    this.#isDurable = isDurable
  }

  /** Call before anything else. */
  attach(room: string): void {
    this.#key = reportsKey(room)
  }

  refusalsOf(person: string): readonly RefusalReport[] {
    return this.#waitingFor(person).filter((report) => report.before === undefined)
  }

  changesOf(person: string): readonly ChangeReport[] {
    return this.#waitingFor(person).filter((report) => report.before !== undefined)
  }

  /** False if it could not be stored for a later page. */
  addRefusal(refusal: RefusalReport): boolean {
    if (!this.#isDurable) return false
    this.#update(({ waiting }) => waiting.set(idOf(refusal), refusal))
    return this.refusalsOf(refusal.by).some((stored) => idOf(stored) === idOf(refusal))
  }

  /** Several logs may show the same change, so `before` gives way to what the person was last told. */
  addChanges(changes: readonly ChangeReport[]): void {
    if (changes.length === 0) return
    this.#update(({ waiting, delivered }) => {
      for (const change of changes) {
        const id = idOf(change)
        const earlier = waiting.get(id)
        if (earlier !== undefined && earlier.before === undefined) continue // A refusal is final.
        const before = earlier?.before ?? delivered.get(id) ?? change.before
        if (isSameAnswer(before, change.after)) waiting.delete(id)
        else waiting.set(id, { ...change, before })
      }
    })
  }

  markDelivered(reports: readonly (CommandNumber & Pick<Report, 'after'>)[]): void {
    if (reports.length === 0) return
    this.#update(({ waiting, delivered }) => {
      for (const report of reports) {
        for (const map of [waiting, delivered]) map.delete(idOf(report))
        delivered.set(idOf(report), report.after)
      }
    })
  }

  #waitingFor(person: string): readonly Report[] {
    return [...this.#read().waiting.values()].filter(({ by }) => by === person)
  }

  #read(): Reports {
    const { waiting, delivered } = parse(this.#notes.get(this.#key))
    for (const change of this.#unstored) if (!waiting.has(idOf(change))) waiting.set(idOf(change), change)
    return { waiting, delivered }
  }

  /** A waiting report never displaces an older one. Of the delivered answers, the newest stay. */
  #update(change: (reports: Reports) => void): void {
    const reports = this.#read()
    change(reports)
    const waiting = [...reports.waiting.values()]
    const delivered = withinLimit([...reports.delivered].toReversed()).toReversed()
    this.#notes.set(this.#key, JSON.stringify([withinLimit(waiting), delivered]))
    const stored = parse(this.#notes.get(this.#key)).waiting
    this.#unstored = waiting.filter((report): report is ChangeReport => !stored.has(idOf(report)) && !!report.before)
  }
}

/** Leaves out each element that no longer fits. */
function withinLimit<T>(elements: readonly T[]): readonly T[] {
  let free = REPORTS_LENGTH
  return elements.filter((element) => {
    const { length } = JSON.stringify(element)
    if (length > free) return false
    free -= length
    return true
  })
}

/** An invalid note counts as empty. */
function parse(text: ReturnType<Notes['get']>): Reports {
  try {
    const [waiting, delivered] = JSON.parse(text ?? '[[], []]') as [Report[], [string, RoomAnswer][]]
    const reports = waiting.filter(({ after }) => isAnswer(after.slice(0, 2)))
    return { waiting: new Map(reports.map((report) => [idOf(report), report])), delivered: new Map(delivered) }
  } catch {
    return { waiting: new Map(), delivered: new Map() }
  }
}
