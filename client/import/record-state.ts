/** Decides from a record's fields whether its task is done or deleted. */
import { DONE_VALUE, isDate, isDoneHeader, isPlaceholderDate, isStatusHeader, OPEN_VALUE } from '../text/done-words.ts'
import { isBinName, isDiscardedWord } from './discarded.ts'
import { fieldsOf, idField, isRecord, type Fields } from './fields.ts'

/**
 * `none`: the record has no field for the state. `unclear`: it has a status whose meaning is unknown, so `done` is a
 * guess.
 */
export interface DoneState {
  readonly done: boolean
  readonly source: 'flag' | 'status' | 'progress' | 'date' | 'unclear' | 'none'
}

/** From the most explicit source to the least. The first one that a record has decides. */
const PRECEDENCE: readonly DoneState['source'][] = ['flag', 'status', 'progress', 'date']
const FLAG = /^(?:duecomplete|isclosed|(?:is)?crossed(?:off|out)?)$/
const PROGRESS = /^(?:progress|percent(?:complete|done))$/
const DONE_DATE =
  /^(?:(?:done|complet(?:ed|ion)|finished|closed)(?:at|on|date|time|datetime|timestamp)|date(?:completed|done|closed))$/
const DELETION_DATE =
  /^(?:(?:delet(?:ed|ion)|trashed|archived|cancell?ed)(?:at|on|time|date)|date(?:deleted|trashed|cancell?ed))$/
const REPEATS = ['repeat', 'recur', 'recurrence', 'repeating', 'isrecurring', 'taskrecurrenceid']
/** Unix time in seconds or a smaller unit, or an ISO 8601 date without separators. */
const TIMESTAMP = /^(?:[1-9]\d{8,}(?:\.\d+)?|2\d{7}(?:T\d{6}Z?)?)$/

/** The reader asks for a record's state several times, and each answer tests all of its fields. */
const knownStates = new WeakMap<Fields, DoneState>()

export function doneStateOf(fields: Fields): DoneState {
  const state = knownStates.get(fields) ?? readDoneState(fields)
  knownStates.set(fields, state)
  return state
}

function readDoneState(fields: Fields): DoneState {
  const states = [...fields].flatMap(([name, value]) => stateIn(name, value) ?? [])
  const source = PRECEDENCE.find((one) => states.some((state) => state.source === one))
  const done = states.some((state) => state.source === source && state.done)
  // Apps number their statuses differently.
  const isUnclear = states.some((state) => state.source === 'unclear') || typeof fields.get('status') === 'number'
  return { done, source: isUnclear && source !== 'flag' ? 'unclear' : (source ?? 'none') }
}

/** `closed` means archived on a board, and TickTick uses status -1 for abandoned tasks. */
export const isDeleted = (fields: Fields): boolean =>
  isDiscarded(fields) ||
  /^(?:true|yes|1)$/i.test(valueOf(fields.get('closed'))) ||
  valueOf(fields.get('status')) === '-1'

/** Whether a record or table row says in words that it is cancelled, archived or in the bin. */
export function isDiscarded(fields: Fields): boolean {
  // Note apps archive what the user wants to keep.
  const isNote = fields.has('listcontent') || fields.has('textcontent')
  for (const [name, field] of fields) {
    const value = valueOf(field)
    if (value === '' || (isNote && name === 'isarchived')) continue
    if (name === 'folder' || name === 'foldername') {
      if (isBinName(value)) return true
    } else if (isDoneHeader(name) || name === 'resolution') {
      if (isDiscardedWord(value)) return true
    } else if ((DELETION_DATE.test(name) || isDiscardedWord(name)) && (DONE_VALUE.test(value) || isTime(value))) {
      return true
    }
  }
  return false
}

export const isRecurring = (fields: Fields): boolean =>
  REPEATS.some((name) => !/^(?:|0|false|null|undefined|none|no|never)$/i.test(String(fields.get(name))))

/** What one field says about the state. Null if it is another kind of field. */
function stateIn(name: string, field: unknown): DoneState | null {
  const source = PROGRESS.test(name)
    ? 'progress'
    : isStatusHeader(name)
      ? 'status'
      : DONE_DATE.test(name)
        ? 'date'
        : 'flag'
  if (Array.isArray(field) || (source === 'flag' && !FLAG.test(name) && !isDoneHeader(name))) return null
  const value = valueOf(field)
  if (value === '' || isPlaceholderDate(value)) return { source: 'date', done: false }
  if (isTime(value)) return isStatusHeader(name) ? { source: 'unclear', done: false } : { source: 'date', done: true }
  if (source === 'progress' && !Number.isNaN(Number(value))) {
    return { source, done: Number(value) === 100 || DONE_VALUE.test(value) }
  }
  // TickTick uses status 2 for completed tasks.
  if (DONE_VALUE.test(value) || (source === 'status' && value === '2')) return { source, done: true }
  return { source: OPEN_VALUE.test(value) ? source : 'unclear', done: false }
}

const isTime = (value: string): boolean => isDate(value) || TIMESTAMP.test(value)

/** A field as text. Some apps store a status or a date as an object. */
function valueOf(field: unknown): string {
  if (isRecord(field)) return idField(fieldsOf(field), ['name', 'status', 'datetime', 'date'])
  return typeof field === 'string' || typeof field === 'number' || typeof field === 'boolean'
    ? String(field).trim()
    : ''
}
