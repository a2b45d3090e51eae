/**
 * Reads lists from records exported by other apps, as JSON or table rows. Apps use similar field names: "list_id", "idList" and "List ID"
 * all identify a task's list.
 */
import { clean, cleanLine } from '../text/clean.ts'
import { itemsOf } from '../text/pasted.ts'
import { isDoneHeader, DONE_VALUE } from '../text/done-words.ts'
import { asLines, inOrder, type ImportedList, type Task } from './types.ts'

/** A record's fields, keyed by normalized name: only lower-case letters and symbols remain. */
export type Fields = ReadonlyMap<string, unknown>

const TEXT = ['text', 'title', 'content', 'cardname', 'name', 'summary', 'displayname', 'subject', 'task', 'item', 'todo', 'description']
const NAME = ['title', 'name', 'displayname']
/** Fields that mark a record as deleted. `closed` means archived on a board. */
const DELETED = ['deleted', 'isdeleted', 'istrashed', 'trashed', 'closed', 'archived', 'canceled']
const ID = ['id', 'taskid', 'globaltaskid', 'cardid']
const PARENT = ['parent', 'parentid', 'parentglobaltaskid']
const POSITION = ['position', 'pos', 'childorder', 'itemorder', 'order']
const REPEATS = ['repeat', 'recurrence', 'repeating', 'isrecurring', 'taskrecurrenceid']
const LIST = ['idlist', 'listname', 'listid', 'projectid', 'categoryid', 'list']
const LISTS = ['lists', 'tasklists', 'projects', 'categories', 'category']
const TASKS = ['items', 'listcontent', 'tasks', 'task', 'todos', 'cards', 'reminders', 'value', 'results', 'data']
/** Fields that hold nested subtasks. */
const SUBTASKS = ['subtasks', 'checklistitems', 'checklist', 'steps', 'children', 'items']
const WRAPPERS = ['data', 'models', 'attributes']

/** The lists in a JSON text. Returns none if the JSON is invalid. */
export function listsInRecords(json: string): readonly ImportedList[] {
  try {
    const value = JSON.parse(json) as unknown
    if (Array.isArray(value)) return listsInArray(value)
    const lists = listsOf(fieldsOf(value))
    const named = Object.entries(value as object)
    // Fall back to an object that maps list names to arrays.
    return lists.some(({ lines }) => lines.length > 0) || !named.every(([, list]) => Array.isArray(list))
      ? lists
      : named.flatMap(([name, list]) => listsInArray(list as unknown[], name))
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

function listsOf(fields: Fields): readonly ImportedList[] {
  const [name, texts] = [cleanLine(textField(fields, NAME)), textsIn(fields)]
  const [lists, tasks] = [arrayField(fields, LISTS), arrayField(fields, TASKS)]
  if (isDeleted(fields)) return []
  if (texts !== null) return [{ name, lines: asLines(texts.flatMap(itemsOf)) }]
  if (lists !== null && tasks !== null) return byList(lists.map(fieldsOf), [...tasks.map(fieldsOf), ...separateSubtasks(fields)])
  return listsInArray(lists ?? tasks ?? [], name)
}

/** The texts of a chat export or a Google Keep note (whose `tasks` are only reminders). Null for any other record. */
function textsIn(fields: Fields): readonly string[] | null {
  const note = fields.get('textcontent')
  if (typeof note === 'string' && !fields.has('listcontent')) return [note]
  return arrayField(fields, ['messages'])?.map((message) => textField(fieldsOf(message), ['text', 'content'])) ?? null
}

/** Reads an array that may mix lists and tasks. `name` names the list formed by the loose tasks. */
function listsInArray(values: readonly unknown[], name = ''): readonly ImportedList[] {
  const all = values.map((value) => (typeof value === 'string' ? new Map([['text', value]]) : fieldsOf(value)))
  const hasState = (fields: Fields): boolean => statesIn(fields).length > 0
  const lists = all.filter((fields) => isList(fields) && !hasState(fields))
  // When the array contains lists, a record without a done state is an empty list, not a task.
  const tasks = lists.length === 0 ? all : all.filter(hasState)
  return [...byListName(tasks).map((list) => ({ ...list, name: list.name || name })), ...lists.flatMap(listsOf)]
}

/** Also checks `kind`, because Google Tasks saves an empty list without `items`. */
const isList = (fields: Fields): boolean =>
  arrayField(fields, TASKS) !== null || textsIn(fields) !== null || /^tasks#task(?:s|List)$/.test(String(fields.get('kind')))

/** Groups tasks by their optional list name field. */
export function byListName(records: readonly Fields[]): readonly ImportedList[] {
  const nameOf = (fields: Fields): string => idField(fields, ['listname', 'list'])
  const names = new Set(records.map(nameOf).filter((name) => name !== ''))
  return byList(
    Array.from(names, (name) => fieldsOf({ id: name, name })),
    records.map((fields) => new Map([...fields, ['idlist', nameOf(fields)]])),
  )
}

/** Joins tasks to lists by id, for exports that store them in separate arrays. */
function byList(lists: readonly Fields[], records: readonly Fields[]): readonly ImportedList[] {
  const tasksByList = new Map<string, Task[]>([['', []], ...lists.map((list): [string, Task[]] => [idField(list, ID), []])])
  const listOf = new Map<string, string>()
  for (const task of inOrder(records.flatMap(tasksOf))) {
    // In some apps a subtask has no list id, so it inherits its parent's.
    const list = task.list || (listOf.get(task.parent) ?? '')
    listOf.set(task.id, list)
    tasksByList.get(tasksByList.has(list) ? list : '')!.push(task)
  }
  const known = lists.flatMap((list) => (isDeleted(list) ? [] : [{ name: cleanLine(textField(list, NAME)), id: idField(list, ID) }]))
  return [...known, { name: '', id: '' }].map(({ name, id }) => ({ name, lines: asLines(tasksByList.get(id) ?? []) }))
}

/** Subtasks stored apart from their tasks: Wunderlist's refer to a task id, and Trello's are in checklists. */
function separateSubtasks(fields: Fields): readonly Fields[] {
  const all = (name: string, within = fields): readonly Fields[] =>
    (arrayField(within, [name]) ?? []).map(fieldsOf).toSorted((a, b) => Number(idField(a, POSITION)) - Number(idField(b, POSITION)))
  // Positions are per checklist, so subtasks are sorted here and their position is cleared.
  const withParent = (parent: unknown, part: Fields): Fields => new Map([...part, ['parent', parent], ['id', ''], ['pos', '']])
  const deletedIds = new Set(
    (arrayField(fields, TASKS) ?? []).map(fieldsOf).flatMap((task) => (isDeleted(task) ? [idField(task, ID)] : [])),
  )
  return [
    ...all('subtasks').map((part) => withParent(part.get('taskid'), part)),
    ...all('checklists').flatMap((checklist) => all('checkitems', checklist).map((part) => withParent(checklist.get('idcard'), part))),
  ].filter((part) => !deletedIds.has(idField(part, PARENT)))
}

/** The task, followed by its nested subtasks. */
function tasksOf(fields: Fields): readonly Task[] {
  const text = clean(textField(fields, TEXT))
  if (text === '' || isDeleted(fields)) return []
  const place = idField(fields, POSITION)
  const task: Task = {
    id: idField(fields, ID),
    parent: idField(fields, PARENT),
    list: idField(fields, LIST),
    place: place === '' ? null : Number.isNaN(Number(place)) ? place : Number(place),
    text,
    // TickTick uses status 2 for completed tasks.
    done: statesIn(fields).some((state) => DONE_VALUE.test(state)) || Number(fields.get('status')) === 2,
    repeats: REPEATS.some((name) => !/^(?:|0|false|null|undefined|none)$/i.test(String(fields.get(name)))),
  }
  const steps = (arrayField(fields, SUBTASKS) ?? []).flatMap((step) => tasksOf(fieldsOf(step)))
  return [task, ...steps.map((step) => (step.parent === '' ? { ...step, parent: task.id } : step))]
}

/** The values of all fields that may hold a done state. Trello's is `duecomplete`. */
function statesIn(fields: Fields): readonly string[] {
  return [...fields].flatMap(([name, state]) => (isDoneHeader(name) || name === 'duecomplete' ? [String(state)] : []))
}

/** TickTick uses status -1 for abandoned tasks. */
const isDeleted = (fields: Fields): boolean =>
  DELETED.some((name) => /^(?:true|yes)$/i.test(String(fields.get(name)))) ||
  /^(?:deleted|cancell?ed|-1)$/i.test(String(fields.get('status')))

/** The first of the named fields that is set, as a string, so that numeric and string ids compare equal. */
function idField(fields: Fields, names: readonly string[]): string {
  for (const name of names) {
    const id = fields.get(name)
    if (typeof id === 'number' || (typeof id === 'string' && id !== '')) return String(id)
  }
  return ''
}

/** The text in the first of the named fields that is set. Telegram stores a text with links as an array of parts. */
function textField(fields: Fields, names: readonly string[]): string {
  const found = names.map((name) => fields.get(name)).find((value) => (typeof value === 'string' && value !== '') || Array.isArray(value))
  if (typeof found === 'string') return found
  const parts = (found ?? []) as readonly unknown[]
  return parts.map((part) => (typeof part === 'string' ? part : textField(fieldsOf(part), ['text']))).join('')
}

/** The first of the named fields that is an array. Any.do wraps arrays in an object with `items`. */
function arrayField(fields: Fields, names: readonly string[]): readonly unknown[] | null {
  const found = names.map((name) => fields.get(name)).map((value) => (Array.isArray(value) ? value : fieldsOf(value).get('items')))
  return (found.find(Array.isArray) as readonly unknown[] | undefined) ?? null
}
