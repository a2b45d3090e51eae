/**
 * Reads the fields of an exported record, however the app spells their names: "list_id", "listId" and "List ID" are the
 * same field.
 */
import { isDoneHeader, isStatusHeader } from '../text/done-words.ts'
import { ITEM_COLUMN } from '../text/tables.ts'

/** A record's fields, keyed by normalized name: only lower-case letters and symbols remain. */
export type Fields = ReadonlyMap<string, unknown>

const TEXT =
  'text title content cardname taskname itemname name summary displayname subject task item todo display description'.split(
    ' ',
  )
/** Fields that hold the text of a record that has a done field and no other text. */
const OTHER_TEXT = /(?:notes?|text|title|label|body|memo|comment|message|caption|entry|value|details?|desc)$/
const ID = ['id', 'taskid', 'globaltaskid', 'cardid', 'gid', 'uuid', 'uid']
/** Objects whose fields count as those of the record around them. */
const WRAPPER = /^(?:data|models|attributes|fields|included|result)$/i

export const keyOf = (name: string): string => name.toLowerCase().replaceAll(/\([^()]*\)|[^\p{L}\p{So}]/gu, '')

export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/**
 * A record's fields under their original names, with wrappers replaced by their contents. The record's own fields come
 * last.
 */
export function entriesOf(value: unknown): readonly (readonly [string, unknown])[] {
  if (!isRecord(value)) return []
  const entries = Object.entries(value)
  const isWrapper = ([name, inner]: readonly [string, unknown]): boolean =>
    isRecord(inner) && (name === 'task' ? hasOwnText(inner) : WRAPPER.test(name) && valuesIn(inner) === null)
  const wrappers = entries.filter(isWrapper)
  return [...wrappers.flatMap(([, inner]) => entriesOf(inner)), ...entries.filter((entry) => !wrappers.includes(entry))]
}

export function fieldsOf(value: unknown): Fields {
  return new Map(entriesOf(value).map(([name, field]) => [keyOf(name), field]))
}

/** The members of a collection: an array, or an object that maps ids to records. Null for any other value. */
export function valuesIn(value: unknown): readonly unknown[] | null {
  if (!isRecord(value)) return Array.isArray(value) ? (value as readonly unknown[]) : null
  const isMember = ([key, member]: readonly [string, unknown]): boolean =>
    isRecord(member) && (String(member['id']) === key || (/\d/.test(key) && hasOwnText(member)))
  const entries = Object.entries(value)
  return entries.length > 0 && entries.every(isMember) ? Object.values(value) : null
}

const hasOwnText = (record: Readonly<Record<string, unknown>>): boolean =>
  TEXT.some((name) => typeof record[name] === 'string')

/** A record's text. A hand-written record may name the field in the user's language. */
export function textOf(fields: Fields): string {
  const isText = (key: string): boolean => typeof fields.get(key) === 'string' && ITEM_COLUMN.test(key)
  const keys = [...fields.keys()]
  const text = textField(fields, TEXT) || textField(fields, keys.filter(isText))
  if (text !== '' || !keys.some((key) => isDoneHeader(key) && !isStatusHeader(key))) return text
  return textField(
    fields,
    keys.filter((key) => typeof fields.get(key) === 'string' && OTHER_TEXT.test(key)),
  )
}

export const idOf = (fields: Fields): string => idField(fields, ID)

/** The first of the named fields that is set, as a string, so that numeric and string ids compare equal. */
export function idField(fields: Fields, names: readonly string[]): string {
  for (const name of names) {
    const id = fields.get(name)
    if (typeof id === 'number' || (typeof id === 'string' && id !== '')) return String(id)
  }
  return ''
}

/** The text in the first of the named fields that is set. Telegram stores a text with links as an array of parts. */
export function textField(fields: Fields, names: readonly string[]): string {
  const found = names
    .map((name) => fields.get(name))
    .find((value) => (typeof value === 'string' && value !== '') || Array.isArray(value))
  if (typeof found === 'string') return found
  const parts = (found ?? []) as readonly unknown[]
  return parts.map((part) => (typeof part === 'string' ? part : textField(fieldsOf(part), ['text']))).join('')
}
