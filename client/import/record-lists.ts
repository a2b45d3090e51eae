/** Turns task records into lists: orders them, puts subtasks below their tasks, and groups them by list and section. */
import { clean, cleanLine } from '../text/clean.ts'
import { hasHeadings } from '../text/heading.ts'
import { remainingTasks } from './discarded.ts'
import { fieldsOf, idField, idOf, textField, textOf, valuesIn, type Fields } from './fields.ts'
import { doneStateOf, isDeleted, isRecurring } from './record-state.ts'
import { groupBySection, headingOf, isSectionName, sectionTitle } from './sections.ts'
import { asLines, type ImportedLine, type ImportedList, type ReportUnread, type Task } from './types.ts'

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
export const SUBTASKS = [
  'subtasks',
  'checklistitems',
  'checkitems',
  'checklist',
  'steps',
  'children',
  'subitems',
  'items',
  'tasks',
]
const PARENT = ['parent', 'parentid', 'parenttaskid', 'parentglobaltaskid']
const LOOKS_LIKE_ID = /^(?:-?\d+|(?=.*\d)[\w=-]{16,})$/

export const nameOf = (fields: Fields): string =>
  cleanLine(textField(fields, ['title', 'name', 'displayname', 'listname']))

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

/**
 * Like `byListName`, for a format other than JSON. Reports the discarded tasks, and marks the lists as uncertain if a
 * status is unknown.
 */
export function listsOfTasks(records: readonly Fields[], report: ReportUnread): readonly NestedList[] {
  for (const fields of records.filter(isDeleted)) report({ name: cleanLine(textOf(fields)), why: 'deleted' })
  const uncertain = records.some((fields) => doneStateOf(fields).source === 'unclear' && !isDeleted(fields))
  return byListName(records).map((list) => ({ ...list, ...(uncertain && { uncertain }) }))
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
  const tasks = records.flatMap((fields, at) => tasksOf(fields, listIdOf(fields), `#${at}`))
  for (const task of remainingTasks(tasks, records.filter(isDeleted).map(idOf))) {
    // In some apps a subtask has no list id, so it inherits its parent's.
    const list = task.list || (listOf.get(task.parent) ?? '')
    listOf.set(task.id, list)
    tasksByList.get(tasksByList.has(list) ? list : '')!.push(task)
  }
  return all.flatMap(({ id, name, folder, isDeleted: isGone }) => {
    const lines = inSections(tasksByList.get(id) ?? [])
    return isGone || lines.length === 0 ? [] : [{ name, folder, lines }]
  })
}

/**
 * Groups tasks by their sections, unless the export has headings of its own. A subtask stays in its parent's section.
 */
function inSections(tasks: readonly Task[]): readonly ImportedLine[] {
  if (hasHeadings(tasks)) return asLines(tasks)
  const sections = new Map<string, string>()
  const entries = tasks.map((item) => {
    const section = sections.get(item.parent) ?? item.section ?? ''
    sections.set(item.id, section)
    return { item, section }
  })
  return asLines(groupBySection(entries))
}

/**
 * The name in a task's category field. An id is not a name, and only an aisle may be a number. `list`: the id of the
 * task's list.
 */
function sectionOf(fields: Fields, list: string): string {
  for (const [key, field] of fields) {
    if (!isSectionName(key)) continue
    const value = cleanLine(idField(fields, [key]))
    const isName = value !== list && (key === 'aisle' || !LOOKS_LIKE_ID.test(value))
    const name = isName && value !== '' ? sectionTitle('Aisle', value) : nameOf(fieldsOf(field))
    if (name !== '' && (list === '' || idOf(fieldsOf(field)) !== list)) return name
  }
  return ''
}

/** Joins the lists of a board into one list, with a section for each. Cards that are in no list come first. */
export function asOneBoard(lists: readonly NestedList[], name: string): NestedList {
  const cardsOf = ({ lines }: NestedList): readonly ImportedLine[] => lines.filter(({ heading }) => heading !== true)
  const sections = lists.flatMap((list) =>
    list.name === '' ? [] : [...asLines([headingOf(list.name)]), ...cardsOf(list)],
  )
  const uncertain = lists.some((list) => list.uncertain === true)
  return {
    name,
    folder: '',
    ...(uncertain && { uncertain }),
    lines: [...lists.filter((list) => list.name === '').flatMap(cardsOf), ...sections],
  }
}

/**
 * Joins `sections`, which are among `lists`, into the list called `name`. A section inside a section is named after
 * both.
 */
export function withSections(
  { name, folder }: Pick<NestedList, 'name' | 'folder'>,
  lists: readonly NestedList[],
  sections: ReadonlySet<NestedList>,
): readonly NestedList[] {
  if (sections.size === 0) return lists
  const parts = new Set([...lists.filter((list) => list.name === name && !sections.has(list)), ...sections])
  const entries = [...parts].flatMap((part) => {
    const outer = sections.has(part) ? part.name : ''
    let section = outer
    return part.lines.flatMap((item) => {
      if (item.heading !== true) return [{ item, section }]
      section = outer === '' || outer === item.text ? item.text : `${outer} / ${item.text}`
      return []
    })
  })
  const uncertain = [...parts].some((part) => part.uncertain === true)
  const joined = { name, folder, lines: asLines(groupBySection(entries)), ...(uncertain && { uncertain }) }
  return [joined, ...lists.filter((list) => !parts.has(list))]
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

/**
 * The task, followed by its nested subtasks. `path` stands in for an id that is missing, or that may be unique only
 * among siblings.
 */
function tasksOf(fields: Fields, list: string, path: string, parent?: string): readonly Task[] {
  const text = clean(textOf(fields))
  if (text === '' || isDeleted(fields)) return []
  const isHeading = fields.get('heading') === true || /^(?:heading|section)$/i.test(idField(fields, ['type']))
  const place = idField(fields, POSITION)
  const task: Task = {
    id: (parent === undefined && idOf(fields)) || path,
    parent: parent ?? idField(fields, PARENT),
    list,
    place: place === '' ? null : Number.isNaN(Number(place)) ? place : Number(place),
    text,
    done: doneStateOf(fields).done,
    section: sectionOf(fields, list),
    ...(isHeading && headingOf(text)),
    repeats: isRecurring(fields),
  }
  const steps = SUBTASKS.flatMap((name) => valuesIn(fields.get(name)) ?? [])
  return [task, ...steps.flatMap((step, at) => tasksOf(fieldsOf(step), list, `${path}.${at}`, task.id))]
}
