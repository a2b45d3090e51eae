/** Reads tasks from an iCalendar file (RFC 5545), as exported by Apple Reminders, Nextcloud, Thunderbird and others. */
import { cleanLine } from '../text/clean.ts'
import { fieldsOf, idOf, type Fields } from './fields.ts'
import { listsOfTasks } from './record-lists.ts'
import type { ImportedList, ReportUnread } from './types.ts'

interface CalendarLine {
  /** Upper case. */
  readonly name: string
  /** Upper case, for example "RELTYPE=CHILD". */
  readonly parameters: string
  readonly value: string
}

/** Captures a content line's name, parameters and value. Quoted parameter values may contain colons. */
const LINE = /^([\w-]+)((?:;[^=:]+=(?:"[^"]*"|[^":;])*)*):(.*)$/
const SORT_ORDER = 'X-APPLE-SORT-ORDER'
const DATE_TIME = /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z?$/

/** One list for each calendar that has tasks. Returns none if the file is truncated. */
export function listsInCalendar(text: string, report: ReportUnread = () => {}): readonly ImportedList[] {
  const lists: { name: string; tasks: (readonly CalendarLine[])[] }[] = []
  const open: string[] = []
  let task: CalendarLine[] = []
  for (const line of parseLines(text)) {
    const { name, value } = line
    const within = open.join('/')
    if (name === 'BEGIN') {
      open.push(value.trim().toUpperCase())
      if (open.length === 1) lists.push({ name: '', tasks: [] })
      if (open.length === 2) task = []
    } else if (name === 'END') {
      open.pop()
      if (within === 'VCALENDAR/VTODO') lists.at(-1)!.tasks.push(task)
    } else if (within === 'VCALENDAR/VTODO') task.push(line)
    else if (name === 'SUMMARY' && open.length === 2) report({ name: cleanLine(unescapeText(value)), why: 'event' })
    else if (within === 'VCALENDAR' && /^(?:X-WR-CALNAME|NAME)$/.test(name)) {
      lists.at(-1)!.name = cleanLine(unescapeText(value))
    }
  }
  if (open.length > 0) return []
  return lists.flatMap(({ name, tasks }) => {
    const isSorted = tasks.some((lines) => valueIn(lines, SORT_ORDER) !== '')
    const records = tasks.map((lines) => recordOf(lines, isSorted))
    const whole = new Set(records.filter((one) => !isOccurrence(one)).map(idOf))
    const distinct = records.filter((one) => !isOccurrence(one) || !whole.has(idOf(one)))
    return listsOfTasks(distinct, report).map((list) => ({ ...list, name }))
  })
}

/** Unfolds and parses content lines. A line starting with a space or tab continues the previous one (RFC 5545, 3.1). */
function parseLines(text: string): readonly CalendarLine[] {
  const whole = text.replaceAll(/(?:\r\n?|\n)[ \t]/g, '').split(/\r\n?|\n/)
  return whole.flatMap((line) => {
    const [, name = '', parameters = '', value = ''] = LINE.exec(line) ?? []
    return name === '' ? [] : [{ name: name.toUpperCase(), parameters: parameters.toUpperCase(), value }]
  })
}

/** Whether the entry is a single occurrence of a recurring task (RFC 5545, 3.8.4.4). */
const isOccurrence = (task: Fields): boolean => task.get('occurrence') !== ''

const valueIn = (lines: readonly CalendarLine[], name: string): string =>
  lines.find((line) => line.name === name)?.value.trim() ?? ''

/** `isSorted`: some task of the calendar has a sort order. */
function recordOf(lines: readonly CalendarLine[], isSorted: boolean): Fields {
  const valueOf = (name: string): string => valueIn(lines, name)
  const parent = lines.find(({ name, parameters }) => name === 'RELATED-TO' && !/RELTYPE="?(?!PARENT)/.test(parameters))
  return fieldsOf({
    id: valueOf('UID'),
    parent: parent?.value.trim(),
    position: valueOf(SORT_ORDER) || (isSorted ? defaultSortOrder(valueOf('CREATED')) : null),
    text: unescapeText(valueOf('SUMMARY')),
    status: valueOf('STATUS'),
    completedAt: valueOf('COMPLETED').replace(/^(\d{4})(\d\d)(\d\d)/, '$1-$2-$3'),
    progress: valueOf('PERCENT-COMPLETE') === '100' ? 100 : null,
    repeat: valueOf('RRULE'),
    occurrence: valueOf('RECURRENCE-ID'),
  })
}

/** The sort order of a task that was never dragged: the seconds from 2001 to its creation. Null if that is unknown. */
function defaultSortOrder(created: string): number | null {
  const time = DATE_TIME.test(created) ? Date.parse(created.replace(DATE_TIME, '$1-$2-$3T$4:$5:$6Z')) : NaN
  return Number.isNaN(time) ? null : (time - Date.UTC(2001, 0)) / 1000
}

/** Unescapes a TEXT value (RFC 5545, 3.3.11). */
function unescapeText(value: string): string {
  return value.replaceAll(/\\([\\;,nN])/g, (_, character: string) => (/n/i.test(character) ? '\n' : character))
}
