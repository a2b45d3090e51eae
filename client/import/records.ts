/**
 * Reads lists from the records that other programs export, as JSON or as rows of a table. Their fields have similar names, whatever the
 * program: "list_id", "idList" and "List ID" all name the list of a task.
 */
import { clean, cleanLine } from '../text/clean.ts'
import { itemsOf } from '../text/pasted.ts'
import { namesTicks, TICKED } from '../text/tick-words.ts'
import { asLines, inOrder, type FoundList, type Task } from './types.ts'

/** By their names, of which only small letters and symbols remain. */
export type Fields = ReadonlyMap<string, unknown>

const TEXT = ['text', 'title', 'content', 'cardname', 'name', 'summary', 'displayname', 'subject', 'task', 'item', 'todo', 'description']
const NAME = ['title', 'name', 'displayname']
/** `closed`: archived, on a board. */
const GONE = ['deleted', 'isdeleted', 'istrashed', 'trashed', 'closed', 'archived', 'canceled']
const ID = ['id', 'taskid', 'globaltaskid', 'cardid']
const PARENT = ['parent', 'parentid', 'parentglobaltaskid']
const PLACE = ['position', 'pos', 'childorder', 'itemorder', 'order']
const REPEATS = ['repeat', 'recurrence', 'repeating', 'isrecurring', 'taskrecurrenceid']
const LIST = ['idlist', 'listname', 'listid', 'projectid', 'categoryid', 'list']
const LISTS = ['lists', 'tasklists', 'projects', 'categories', 'category']
const TASKS = ['items', 'listcontent', 'tasks', 'task', 'todos', 'cards', 'reminders', 'value', 'results', 'data']
/** Parts of a task that are saved within it. */
const STEPS = ['subtasks', 'checklistitems', 'checklist', 'steps', 'children', 'items']
const WRAPPERS = ['data', 'models', 'attributes']

/** The lists in JSON. None if it is damaged. */
export function listsInRecords(json: string): readonly FoundList[] {
  try {
    const value = JSON.parse(json) as unknown
    if (Array.isArray(value)) return listsAmong(value)
    const lists = listsOf(fieldsOf(value))
    const named = Object.entries(value as object)
    // Lists by their names.
    return lists.some(({ lines }) => lines.length > 0) || !named.every(([, list]) => Array.isArray(list))
      ? lists
      : named.flatMap(([name, list]) => listsAmong(list as unknown[], name))
  } catch {
    return []
  }
}

export const keyOf = (name: string): string => name.toLowerCase().replaceAll(/\(.*\)|[^\p{L}\p{So}]/gu, '')

export function fieldsOf(value: unknown): Fields {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return new Map()
  const fields = new Map<string, unknown>(Object.entries(value).map(([name, field]) => [keyOf(name), field]))
  return new Map([...WRAPPERS.flatMap((name) => [...fieldsOf(fields.get(name))]), ...fields])
}

function listsOf(fields: Fields): readonly FoundList[] {
  const [name, texts] = [cleanLine(wordsIn(fields, NAME)), textsIn(fields)]
  const [lists, tasks] = [arrayIn(fields, LISTS), arrayIn(fields, TASKS)]
  if (isGone(fields)) return []
  if (texts !== null) return [{ name, lines: asLines(texts.flatMap(itemsOf)) }]
  if (lists !== null && tasks !== null) return byList(lists.map(fieldsOf), [...tasks.map(fieldsOf), ...partsIn(fields)])
  return listsAmong(lists ?? tasks ?? [], name)
}

/** Of a note of Google Keep, whose `tasks` are its reminders, and of a chat. Null if it is neither. */
function textsIn(fields: Fields): readonly string[] | null {
  const note = fields.get('textcontent')
  if (typeof note === 'string' && !fields.has('listcontent')) return [note]
  return arrayIn(fields, ['messages'])?.map((message) => wordsIn(fieldsOf(message), ['text', 'content'])) ?? null
}

/** `name`: that of the list that the tasks among them make. */
function listsAmong(values: readonly unknown[], name = ''): readonly FoundList[] {
  const all = values.map((value) => (typeof value === 'string' ? new Map([['text', value]]) : fieldsOf(value)))
  const hasState = (fields: Fields): boolean => statesIn(fields).length > 0
  const lists = all.filter((fields) => isList(fields) && !hasState(fields))
  // Beside lists, a record without a state is an empty list.
  const tasks = lists.length === 0 ? all : all.filter(hasState)
  return [...byListName(tasks).map((list) => ({ ...list, name: list.name || name })), ...lists.flatMap(listsOf)]
}

/** Google Tasks saves an empty list without `items`. */
const isList = (fields: Fields): boolean =>
  arrayIn(fields, TASKS) !== null || textsIn(fields) !== null || /^tasks#task(?:s|List)$/.test(String(fields.get('kind')))

/** Tasks that may have the name of their list. */
export function byListName(records: readonly Fields[]): readonly FoundList[] {
  const nameOf = (fields: Fields): string => idIn(fields, ['listname', 'list'])
  const names = new Set(records.map(nameOf).filter((name) => name !== ''))
  return byList(
    Array.from(names, (name) => fieldsOf({ id: name, name })),
    records.map((fields) => new Map([...fields, ['idlist', nameOf(fields)]])),
  )
}

/** Lists and tasks that are saved beside each other. */
function byList(lists: readonly Fields[], records: readonly Fields[]): readonly FoundList[] {
  const among = new Map<string, Task[]>([['', []], ...lists.map((list): [string, Task[]] => [idIn(list, ID), []])])
  const listOf = new Map<string, string>()
  for (const task of inOrder(records.flatMap(tasksOf))) {
    // A part has no list of its own in some programs. It follows its task.
    const list = task.list || (listOf.get(task.parent) ?? '')
    listOf.set(task.id, list)
    among.get(among.has(list) ? list : '')!.push(task)
  }
  const known = lists.flatMap((list) => (isGone(list) ? [] : [{ name: cleanLine(wordsIn(list, NAME)), id: idIn(list, ID) }]))
  return [...known, { name: '', id: '' }].map(({ name, id }) => ({ name, lines: asLines(among.get(id) ?? []) }))
}

/** Parts of tasks that are saved beside these: those of Wunderlist name their task, those of Trello are in checklists. */
function partsIn(fields: Fields): readonly Fields[] {
  const all = (name: string, within = fields): readonly Fields[] =>
    (arrayIn(within, [name]) ?? []).map(fieldsOf).toSorted((a, b) => Number(idIn(a, PLACE)) - Number(idIn(b, PLACE)))
  // Each checklist counts its own places, so they are sorted here.
  const under = (parent: unknown, part: Fields): Fields => new Map([...part, ['parent', parent], ['id', ''], ['pos', '']])
  const gone = new Set((arrayIn(fields, TASKS) ?? []).map(fieldsOf).flatMap((task) => (isGone(task) ? [idIn(task, ID)] : [])))
  return [
    ...all('subtasks').map((part) => under(part.get('taskid'), part)),
    ...all('checklists').flatMap((checklist) => all('checkitems', checklist).map((part) => under(checklist.get('idcard'), part))),
  ].filter((part) => !gone.has(idIn(part, PARENT)))
}

/** The task, followed by the parts that are saved within it. */
function tasksOf(fields: Fields): readonly Task[] {
  const text = clean(wordsIn(fields, TEXT))
  if (text === '' || isGone(fields)) return []
  const place = idIn(fields, PLACE)
  const task: Task = {
    id: idIn(fields, ID),
    parent: idIn(fields, PARENT),
    list: idIn(fields, LIST),
    place: place === '' ? null : Number.isNaN(Number(place)) ? place : Number(place),
    text,
    // TickTick gives 2 to what is done.
    done: statesIn(fields).some((state) => TICKED.test(state)) || Number(fields.get('status')) === 2,
    repeats: REPEATS.some((name) => !/^(?:|0|false|null|undefined|none)$/i.test(String(fields.get(name)))),
  }
  const steps = (arrayIn(fields, STEPS) ?? []).flatMap((step) => tasksOf(fieldsOf(step)))
  return [task, ...steps.map((step) => (step.parent === '' ? { ...step, parent: task.id } : step))]
}

/** `duecomplete`: the tick of a card of Trello. */
function statesIn(fields: Fields): readonly string[] {
  return [...fields].flatMap(([name, state]) => (namesTicks(name) || name === 'duecomplete' ? [String(state)] : []))
}

/** TickTick gives -1 to what somebody gave up. */
const isGone = (fields: Fields): boolean =>
  GONE.some((name) => /^(?:true|yes)$/i.test(String(fields.get(name)))) || /^(?:deleted|cancell?ed|-1)$/i.test(String(fields.get('status')))

/** Numbers and texts name the same. */
function idIn(fields: Fields, names: readonly string[]): string {
  for (const name of names) {
    const id = fields.get(name)
    if (typeof id === 'number' || (typeof id === 'string' && id !== '')) return String(id)
  }
  return ''
}

/** Telegram saves a text with links as its parts. */
function wordsIn(fields: Fields, names: readonly string[]): string {
  const found = names.map((name) => fields.get(name)).find((value) => (typeof value === 'string' && value !== '') || Array.isArray(value))
  if (typeof found === 'string') return found
  const parts = (found ?? []) as readonly unknown[]
  return parts.map((part) => (typeof part === 'string' ? part : wordsIn(fieldsOf(part), ['text']))).join('')
}

/** Any.do saves an object with `items` instead of an array. */
function arrayIn(fields: Fields, names: readonly string[]): readonly unknown[] | null {
  const found = names.map((name) => fields.get(name)).map((value) => (Array.isArray(value) ? value : fieldsOf(value).get('items')))
  return (found.find(Array.isArray) as readonly unknown[] | undefined) ?? null
}
