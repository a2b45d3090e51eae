/** Turns task records into lists: orders them, puts subtasks below their tasks, and groups them by the list that each one names. */
import { clean, cleanLine } from '../text/clean.ts'
import { fieldsOf, idField, idOf, textField, textOf, valuesIn, type Fields } from './fields.ts'
import { doneStateOf, isDeleted } from './record-state.ts'
import { asLines, inOrder, type ImportedList, type Task } from './types.ts'

/** `folder`: the name of the folder, board or project around the list, or empty. */
export interface NestedList extends ImportedList {
  readonly folder: string
}

/** A list that tasks refer to by its id. */
export interface ExportedList {
  readonly id: string
  readonly name: string
  readonly folder: string
  readonly isDeleted: boolean
}

export const POSITION = ['position', 'pos', 'childorder', 'itemorder', 'order', 'sort']
/** Fields that hold nested subtasks. */
export const SUBTASKS = ['subtasks', 'checklistitems', 'checkitems', 'checklist', 'steps', 'children', 'subitems', 'items', 'tasks']
const PARENT = ['parent', 'parentid', 'parenttaskid', 'parentglobaltaskid']
const REPEATS = ['repeat', 'recur', 'recurrence', 'repeating', 'isrecurring', 'taskrecurrenceid']

export const nameOf = (fields: Fields): string => cleanLine(textField(fields, ['title', 'name', 'displayname', 'listname']))

/** Groups tasks by their optional fields for the names of their list and folder. */
export function byListName(records: readonly Fields[]): readonly NestedList[] {
  const listOf = (fields: Fields): ExportedList => {
    const name = cleanLine(idField(fields, ['listname', 'list'])) || nameOf(fieldsOf(fields.get('list')))
    const folder = cleanLine(idField(fields, ['foldername', 'folder', 'boardname', 'board']))
    return { id: name === '' ? '' : JSON.stringify([folder, name]), name, folder, isDeleted: false }
  }
  const lists = new Map(records.map(listOf).map((list) => [list.id, list]))
  lists.delete('')
  return byList([...lists.values()], records, (fields) => listOf(fields).id)
}

/** Joins tasks to lists by id. Tasks without a known list form a last list that has no name. */
export function byList(
  lists: readonly ExportedList[],
  records: readonly Fields[],
  listIdOf: (task: Fields) => string,
): readonly NestedList[] {
  const all = [...lists.filter(({ id }) => id !== ''), { id: '', name: '', folder: '', isDeleted: false }]
  const tasksByList = new Map(all.map(({ id }): [string, Task[]] => [id, []]))
  const listOf = new Map<string, string>()
  for (const task of inOrder(records.flatMap((fields, at) => tasksOf(fields, listIdOf(fields), `#${at}`)))) {
    // In some apps a subtask has no list id, so it inherits its parent's.
    const list = task.list || (listOf.get(task.parent) ?? '')
    listOf.set(task.id, list)
    tasksByList.get(tasksByList.has(list) ? list : '')!.push(task)
  }
  return all.flatMap(({ id, name, folder, isDeleted: isGone }) => {
    const lines = asLines(tasksByList.get(id) ?? [])
    return isGone || lines.length === 0 ? [] : [{ name, folder, lines }]
  })
}

/** Puts the folder's name before a list's name if a list in another folder has the same name. */
export function withDistinctNames(lists: readonly NestedList[]): readonly ImportedList[] {
  const folders = new Map<string, Set<string>>()
  for (const { name, folder } of lists) folders.set(name, (folders.get(name) ?? new Set<string>()).add(folder))
  return lists.map(({ folder, name, ...list }) => ({
    ...list,
    name: folders.get(name)!.size > 1 ? [folder, name].filter((part) => part !== '').join(' / ') : name,
  }))
}

/** The task, followed by its nested subtasks. `path` stands in for an id that is missing, or that may be unique only among siblings. */
function tasksOf(fields: Fields, list: string, path: string, parent?: string): readonly Task[] {
  const text = clean(textOf(fields))
  if (text === '' || isDeleted(fields)) return []
  const place = idField(fields, POSITION)
  const task: Task = {
    id: (parent === undefined && idOf(fields)) || path,
    parent: parent ?? idField(fields, PARENT),
    list,
    place: place === '' ? null : Number.isNaN(Number(place)) ? place : Number(place),
    text,
    done: doneStateOf(fields).done,
    repeats: REPEATS.some((name) => !/^(?:|0|false|null|undefined|none)$/i.test(String(fields.get(name)))),
  }
  const steps = SUBTASKS.flatMap((name) => valuesIn(fields.get(name)) ?? [])
  return [task, ...steps.flatMap((step, at) => tasksOf(fieldsOf(step), list, `${path}.${at}`, task.id))]
}
