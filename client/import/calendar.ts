/** Reads tasks from an iCalendar file (RFC 5545), as exported by Apple Reminders, Nextcloud, Thunderbird and others. */
import { clean, cleanLine } from '../text/clean.ts'
import { isDate } from '../text/done-words.ts'
import { asLines, inOrder, type ImportedList, type Task } from './types.ts'

interface CalendarLine {
  /** Upper case. */
  readonly name: string
  /** Upper case, for example "RELTYPE=CHILD". */
  readonly parameters: string
  readonly value: string
}

/** Captures a content line's name, parameters and value. Quoted parameter values may contain colons. */
const LINE = /^([\w-]+)((?:;[^=:]+=(?:"[^"]*"|[^":;])*)*):(.*)$/

/** `isOccurrence`: the entry is a single occurrence of a recurring task (RFC 5545, 3.8.4.4). */
type CalendarTask = Task & { readonly isOneTime: boolean }

/** One list for each calendar that has tasks. Returns none if the file is truncated. */
export function listsInCalendar(text: string): readonly ImportedList[] {
  const lists: { name: string; tasks: CalendarTask[] }[] = []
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
      if (within === 'VCALENDAR/VTODO') lists.at(-1)!.tasks.push(...tasksOf(task))
    } else if (within === 'VCALENDAR/VTODO') task.push(line)
    else if (within === 'VCALENDAR' && /^(?:X-WR-CALNAME|NAME)$/.test(name)) lists.at(-1)!.name = cleanLine(unescapeText(value))
  }
  if (open.length > 0) return []
  return lists.flatMap(({ name, tasks }) => {
    const whole = new Set(tasks.flatMap(({ id, isOneTime }) => (isOneTime ? [] : [id])))
    const distinct = tasks.filter(({ id, isOneTime }) => !isOneTime || !whole.has(id))
    return distinct.length === 0 ? [] : [{ name, lines: asLines(inOrder(distinct)) }]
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

function tasksOf(lines: readonly CalendarLine[]): readonly CalendarTask[] {
  const valueOf = (name: string): string => lines.find((line) => line.name === name)?.value ?? ''
  const text = clean(unescapeText(valueOf('SUMMARY')))
  const status = valueOf('STATUS').trim().toUpperCase()
  if (text === '' || status === 'CANCELLED') return []
  const parent = lines.find(({ name, parameters }) => name === 'RELATED-TO' && !/RELTYPE="?(?!PARENT)/.test(parameters))
  const place = valueOf('X-APPLE-SORT-ORDER')
  return [
    {
      id: valueOf('UID'),
      parent: parent?.value ?? '',
      list: '',
      place: place === '' ? null : Number(place),
      text,
      // A task that was reopened may keep its completion date, so the status wins.
      done: status === '' ? isCompletion(valueOf('COMPLETED')) || valueOf('PERCENT-COMPLETE').trim() === '100' : status === 'COMPLETED',
      repeats: valueOf('RRULE') !== '',
      isOneTime: valueOf('RECURRENCE-ID') !== '',
    },
  ]
}

const isCompletion = (value: string): boolean => isDate(value.trim().replace(/^(\d{4})(\d\d)(\d\d)/, '$1-$2-$3'))

/** Unescapes a TEXT value (RFC 5545, 3.3.11). */
function unescapeText(value: string): string {
  return value.replaceAll(/\\([\\;,nN])/g, (_, character: string) => (/n/i.test(character) ? '\n' : character))
}
