/**
 * Finds what a JSON file holds besides the lists that were read, by comparing the two. No path through the reader can
 * bypass this.
 */
import { cleanLine, linesIn } from '../text/clean.ts'
import { isBinName } from './discarded.ts'
import { entriesOf, fieldsOf, isRecord, textOf, valuesIn, type Fields } from './fields.ts'
import { nameOf } from './record-lists.ts'
import { doneStateOf, isDeleted } from './record-state.ts'
import type { ImportedList, Unread } from './types.ts'

/** `isUsed`: some part of the value is in a list. */
interface Finding {
  readonly isUsed: boolean
  readonly unread: readonly Unread[]
}

/** `isNote`: whether the reader splits the record's text into items. */
export function unreadRecords(
  root: unknown,
  lists: readonly ImportedList[],
  isNote: (fields: Fields) => boolean,
): readonly Unread[] {
  const items = new Set(
    lists.flatMap(({ lines }) => lines.flatMap(({ text, heading }) => (heading === true ? [] : [cleanLine(text)]))),
  )
  const texts = new Set(
    lists.flatMap(({ name, lines }) => [name, ...name.split(' / '), ...lines.map(({ text }) => cleanLine(text))]),
  )
  texts.delete('')

  function inRecord(value: unknown): Finding {
    if (!isRecord(value)) return { isUsed: typeof value === 'string' && texts.has(cleanLine(value)), unread: [] }
    const fields = fieldsOf(value)
    if (isDeleted(fields)) return { isUsed: false, unread: [{ name: titleOf(fields), why: 'deleted' }] }
    if (isNote(fields)) return { isUsed: true, unread: [] }
    const text = cleanLine(textOf(fields))
    const parts = entriesOf(value).flatMap(([label, field]) =>
      typeof field === 'object' ? [inField(label, field)] : [],
    )
    // An item's labels, comments and other details are never imported, and are not listed for each item.
    const unread = parts.flatMap((part) => part.unread).filter(({ why }) => why === 'deleted' || !items.has(text))
    return { isUsed: texts.has(text) || texts.has(nameOf(fields)) || parts.some(({ isUsed }) => isUsed), unread }
  }

  function inField(label: string, field: unknown): Finding {
    const values = valuesIn(field)
    if (values === null) return inRecord(field)
    if (isBinName(label)) {
      return { isUsed: false, unread: values.map((one) => ({ name: titleOf(fieldsOf(one)) || label, why: 'deleted' })) }
    }
    const members = values.map((value) => ({ value, ...inRecord(value) }))
    const isUsed = members.some((member) => member.isUsed) || texts.has(label)
    const missed = members
      .filter((one) => !one.isUsed && isRecord(one.value))
      .map(({ value }) => fieldsOf(value))
      .filter((fields) => !isDeleted(fields))
    const inner = members.flatMap((member) => member.unread.filter(({ why }) => member.isUsed || why === 'deleted'))
    const hasContent = (fields: Fields): boolean => titleOf(fields) !== '' || doneStateOf(fields).source !== 'none'
    const names = isUsed ? missed.filter(hasContent).map(titleOf) : missed.slice(0, 1).map(() => label)
    return { isUsed, unread: [...inner, ...names.map((name): Unread => ({ name, why: 'unknown' }))] }
  }

  // A file without any list is refused by its own name.
  return inField('', root).unread.filter(({ why }) => why === 'deleted' || lists.length > 0)
}

const titleOf = (fields: Fields): string => nameOf(fields) || cleanLine(linesIn(textOf(fields))[0] ?? '')
