/**
 * Finds the lists in JSON that another app exported. A record that contains tasks is a list, at any depth. Containers
 * and metadata are never items, and a list is marked as uncertain if the file gives too little evidence for its items
 * or ticks.
 */
import { cleanLine, linesIn } from '../text/clean.ts'
import { itemsOf } from '../text/pasted.ts'
import type { NewItem } from '../view.ts'
import { isBinName } from './discarded.ts'
import {
  entriesOf,
  fieldsOf,
  idField,
  idOf,
  isRecord,
  keyOf,
  textField,
  textOf,
  valuesIn,
  type Fields,
} from './fields.ts'
import { isEntry, withLeadingBoxes } from './line-states.ts'
import {
  asOneBoard,
  byList,
  byListName,
  nameOf,
  POSITION,
  SUBTASKS,
  withDistinctNames,
  withSections,
  type ExportedList,
  type NestedList,
} from './record-lists.ts'
import { doneStateOf, isDeleted } from './record-state.ts'
import { PLAIN_FIELD, hasDoneField, unrelatedTables, withCatalogNames, withTablesAsFields } from './record-tables.ts'
import { holdsSections } from './sections.ts'
import { asLines, type ImportedList, type ReportUnread } from './types.ts'
import { unreadRecords } from './unread-records.ts'

/** A field that holds several records. `label` is its name as written, and `key` its normalized name. */
interface Collection {
  readonly label: string
  readonly key: string
  readonly values: readonly unknown[]
  readonly records: readonly Fields[]
}

/** A member of a collection, with the lists found in it. */
interface Member {
  readonly value: unknown
  readonly fields: Fields
  readonly lists: readonly NestedList[]
}

interface Scope {
  /** The name for tasks that belong to no other list, and the name of the record around that list. */
  readonly name: string
  readonly folder: string
  /** The way here led through a field whose name says nothing about tasks. */
  readonly isGuessed: boolean
  /** The way here led through a record that the file calls a list. */
  readonly isInList: boolean
  /** Every textual id in the file. A string among them refers to a record and is not an item. */
  readonly ids: ReadonlySet<string>
  /** Tasks that an enclosing record holds. Boards repeat them in their columns. */
  readonly taken: ReadonlySet<string>
  readonly report: ReportUnread
}

/** Names of collections that hold nothing but tasks. */
const TASKS = ['cards', 'tasks', 'task', 'todos', 'listcontent', 'listitems']
/** Names of collections that may hold tasks or lists. The first one that a record has is its main collection. */
const CONTENTS = [...TASKS, 'items', 'reminders', 'issues', 'entries', 'list', 'value', 'results', 'result', 'data']
const TASKS_SUFFIX = /(?:items|tasks|todos|list)$/
/** Kinds of containers that tasks refer to by id, in order of preference. */
const LIST_KINDS = ['list', 'project', 'category', 'calendar', 'stack', 'column', 'board', 'folder']
const CONTAINERS =
  /(?:lists|projects|categories|calendars|boards|folders)$|^(?:project|category|board|(?:stack|column|bucket|section|group|swimlane|lane|area|space|namespace|workspace)s)$/
/** Collections whose members are lists even inside a list. */
const SUBLISTS = /(?:lists|projects|boards|folders|children)$/
const METADATA =
  /(?:labels?|tags?|users?|members?|assignees?|owners?|collaborators|followers|accounts|(?<!re)views|filters?|smartlists|attachments|files|comments|annotations|settings|preferences|prefs|config|templates|customfields)$|^(?:notes|actions|activities|history|rewards|related.*|dependencies)$|archive|trash|deleted/
/** Values of a record's `type` that say that it is not a task. */
const OTHER_TYPE =
  /^(?:label|tag|user|filter|view|attachment|setting|comment|reward|bucket|project|list|folder|board|tasks#task(?:s|list))$/i
/** Fields that, in a record with an id and no done state, describe a filter, user, file, label or project. */
const OTHER_FIELDS = ['filters', 'filter', 'query', 'email', 'username', 'mimetype', 'filename', 'color', 'hexcolor']
const TASK_REFERENCE = ['taskid', 'cardid', 'idcard', 'itemid']
const CHECKLIST_REFERENCE = ['checklistid', 'tasklistid']

/**
 * The lists in a JSON text. Returns none if the JSON is invalid. `fileName` has no extension, and may say what an array
 * holds.
 */
export function listsInRecords(json: string, fileName = '', report: ReportUnread = () => {}): readonly ImportedList[] {
  try {
    const value = withTablesAsFields(JSON.parse(json))
    const ids = new Set(Array.from(json.matchAll(/"(?:_?id|uuid)"\s*:\s*"([^"]+)"/g), ([, id = '']) => id))
    const scope: Scope = { name: '', folder: '', isGuessed: false, isInList: false, ids, taken: new Set(), report }
    const root = collectionOf(
      Array.isArray(value) && holdsOtherRecords(keyOf(fileName)) ? fileName : 'data',
      value,
      scope,
    )
    const lists = root === null ? listsInRecord(value, scope) : listsInCollection(root, [], scope)
    const named = withDistinctNames(lists.length === 0 ? asSingleTask(fieldsOf(value)) : lists)
    for (const unread of unreadRecords(value, named, (fields) => textsIn(fields) !== null || noteIn(fields) !== null)) {
      report(unread)
    }
    return named
  } catch {
    return []
  }
}

/** A list with the task that a JSON text describes. Returns none if the text is anything but one task. */
export function singleTaskIn(json: string): readonly ImportedList[] {
  try {
    return asSingleTask(fieldsOf(JSON.parse(json)))
  } catch {
    return []
  }
}

function asSingleTask(fields: Fields): readonly NestedList[] {
  const isTask =
    /flag|status/.test(doneStateOf(fields).source) && !TASKS.some((key) => valuesIn(fields.get(key)) !== null)
  return isTask ? byListName([fields]) : []
}

function collectionOf(label: string, value: unknown, { ids }: Scope): Collection | null {
  const key = keyOf(label)
  // Some apps wrap each collection in an object.
  const inner =
    isRecord(value) && (TASKS.includes(key) || CONTAINERS.test(key))
      ? valuesIn(value['items'] ?? value['entities'])
      : null
  const values = (inner ?? valuesIn(value))?.filter(
    (one) => isRecord(one) || (typeof one === 'string' && !ids.has(one)),
  )
  if (values === undefined) return null
  return {
    label,
    key,
    values,
    records: values.map((one) => (typeof one === 'string' ? new Map([['text', one]]) : fieldsOf(one))),
  }
}

/**
 * The lists in a record: its own tasks, then the lists at any depth below it. `label` names a record that has no name
 * of its own.
 */
function listsInRecord(value: unknown, outer: Scope, label = ''): readonly NestedList[] {
  const fields = fieldsOf(value)
  if (isDeleted(fields)) return []
  const name = nameOf(fields) || label
  const scope = name === '' ? outer : { ...outer, name, folder: outer.name }
  const itemsIn = (text: string): readonly NewItem[] => itemsOf(withLeadingBoxes(text, scope.report))
  const texts = textsIn(fields)
  if (texts !== null) return [{ name, folder: scope.folder, lines: asLines(texts.flatMap(itemsIn)) }]
  const note = noteIn(fields)
  if (note !== null) return [{ name: note.name, folder: outer.name, lines: asLines(itemsIn(note.text)) }]
  const entries = entriesOf(value)
  const parts = entries
    .filter(([key, field]) => !isBinName(key) && (!METADATA.test(keyOf(key)) || holdsListNotes(key, field, fields)))
    .map(([key, field]) => ({ key, field, collection: collectionOf(key, field, scope) }))
  const collections = withoutUnrelated(parts.flatMap(({ collection }) => collection ?? []))
  const main = CONTENTS.flatMap((key) => collections.filter((one) => one.key === key)).find(hasTexts)
  const others = collections.filter((one) => one !== main && !(main !== undefined && belongsToTasks(one)))
  const inner = { ...scope, taken: new Set([...scope.taken, ...(main?.records.filter(idOf).map(identityOf) ?? [])]) }
  // A hand-written file may map list names to arrays.
  const isMap = entries.every(([, field]) => Array.isArray(field)) && !main?.values.some(isRecord)
  const containers =
    main === undefined ? collections.filter((one) => CONTAINERS.test(one.key) && !belongsToTasks(one)) : []
  const below = others.map((one) => listsInOther(one, containers, inner, isMap))
  const objects = parts.flatMap(({ key, field, collection }) => {
    if (collection !== null || !isRecord(field)) return []
    const isKnown = CONTENTS.includes(keyOf(key)) || CONTAINERS.test(keyOf(key))
    return listsInRecord(field, { ...inner, isGuessed: inner.isGuessed || !isKnown }, isKnown ? '' : key)
  })
  const own = main === undefined ? [] : listsInCollection(main, collections, scope)
  const sections = [
    ...(main === undefined ? [] : sectionsAmong(own, main, name, scope)),
    ...others.flatMap((one, at) => sectionsAmong(below[at]!, one, name, scope)),
  ]
  const lists = withSections(scope, [...own, ...below.flat(), ...objects], new Set(sections))
  const unread = others
    .filter((one, at) => below[at]!.length === 0 && !CONTAINERS.test(one.key))
    .flatMap(({ values }) => values)
  const unreadCount = unread.filter((one) => textOf(fieldsOf(one)) !== '').length
  return unreadCount > lists.reduce((sum, { lines }) => sum + lines.length, 0) ? lists.map(asUncertain) : lists
}

/**
 * Those of the lists found in a collection that are sections of the record around it. `name`: that record's own name.
 * Without one, its categories and groups are the user's lists.
 */
function sectionsAmong(
  lists: readonly NestedList[],
  { key, records }: Collection,
  name: string,
  scope: Scope,
): readonly NestedList[] {
  const isInside = name !== '' && (holdsSections(key) || (scope.isInList && !SUBLISTS.test(key)))
  if (!isInside && key !== 'sections') return []
  const names = new Set(records.map(nameOf).filter((one) => one !== '' && !isBinName(one)))
  return lists.filter((list) => list.folder === scope.name && names.has(list.name))
}

/** Leaves out the tables of a backup that hold neither tasks nor their lists or subtasks. */
function withoutUnrelated(collections: readonly Collection[]): readonly Collection[] {
  const holdsLists = (fields: Fields): boolean =>
    isEmptyList(fields) ||
    noteIn(fields) !== null ||
    [...fields.values()].some((field) => hasDoneField({ records: (valuesIn(field) ?? []).map(fieldsOf) }))
  const tables = collections.filter((one) => !CONTAINERS.test(one.key) && !belongsToTasks(one))
  const unrelated = unrelatedTables(tables, (key) => CONTENTS.includes(key) || TASKS_SUFFIX.test(key)).filter(
    ({ key, records }) => !TASKS.includes(key) && !records.some(holdsLists),
  )
  const dropped = new Set(unrelated)
  return collections
    .filter((one) => !dropped.has(one))
    .map((one) => ({ ...one, records: withCatalogNames(one, unrelated) }))
}

/**
 * Notes are usually remarks on the tasks beside them. They are read if they have a done field, or are lists and stand
 * alone.
 */
function holdsListNotes(label: string, field: unknown, parent: Fields): boolean {
  const records = keyOf(label) === 'notes' ? (valuesIn(field) ?? []).map(fieldsOf) : []
  return (
    hasDoneField({ records }) ||
    (!CONTENTS.some((key) => parent.has(key)) && records.some((fields) => noteIn(fields) !== null))
  )
}

/**
 * The name and text of a note that has several entries. Without a title, its first line may name it. Null for any other
 * record.
 */
function noteIn(fields: Fields): { readonly name: string; readonly text: string } | null {
  const text = idField(fields, ['content', 'text', 'body'])
  const lines = linesIn(text)
  if (lines.length < 2 || lines.filter(isEntry).length < 2 || hasState(fields) || isEmptyList(fields)) return null
  if (nameOf(fields) !== '' || isEntry(lines[0]!)) return { name: nameOf(fields), text }
  return { name: cleanLine(lines[0]!.replace(/^#+ /, '')), text: lines.slice(1).join('\n') }
}

/** The texts of a chat export or a Google Keep note (whose `tasks` are only reminders). Null for any other record. */
function textsIn(fields: Fields): readonly string[] | null {
  const note = fields.get('textcontent')
  if (typeof note === 'string' && !fields.has('listcontent')) return [note]
  const messages = fields.get('messages')
  if (!Array.isArray(messages) || TASKS.some((key) => fields.has(key))) return null
  return messages.map((message) => textField(fieldsOf(message), ['text', 'content']))
}

/**
 * The lists in a collection beside the main one. Its members are tasks only if its name or their done states say so.
 */
function listsInOther(
  collection: Collection,
  containers: readonly Collection[],
  scope: Scope,
  isMap: boolean,
): readonly NestedList[] {
  const { key, label, values, records } = collection
  if (CONTAINERS.test(key)) {
    const folderOf = folderLookup(records)
    const isInList = key.endsWith('lists') || (scope.isInList && !SUBLISTS.test(key))
    return values.flatMap((one, at) =>
      listsInRecord(one, { ...scope, isInList, name: folderOf(records[at]!) || scope.name }),
    )
  }
  if (isMap || TASKS_SUFFIX.test(key) || records.some(hasKnownState)) {
    const name = scope.name !== '' && scope.taken.size === 0 && !isMap ? scope.name : label
    return listsInCollection(collection, containers, {
      ...scope,
      name,
      folder: name === label ? scope.name : scope.folder,
    })
  }
  return values.flatMap((one) => listsInRecord(one, { ...scope, isGuessed: true }))
}

/**
 * The lists in a collection that may mix tasks and lists. `siblings` may hold the lists that the tasks refer to, and
 * their subtasks.
 */
function listsInCollection(
  { key, values, records }: Collection,
  siblings: readonly Collection[],
  scope: Scope,
): readonly NestedList[] {
  const holdsOnlyTasks = TASKS.includes(key)
  const folderOf = folderLookup(records)
  const members = records.map((fields, at): Member => {
    const inner = { ...scope, name: folderOf(fields) || scope.name }
    const lists = mayBeList(fields, holdsOnlyTasks) ? listsInRecord(withoutSubtasks(values[at]), inner) : []
    // With a done state, the record could also be a task with subtasks.
    return { fields, value: values[at], lists: lists.length > 0 && hasState(fields) ? lists.map(asUncertain) : lists }
  })
  const [containers, loose] = [
    members.filter(isList),
    members.filter((one) => !isList(one) && !isOtherRecord(one.fields, key)),
  ]
  // Among lists, a record that does not look like a task is an empty list.
  const isTask = ({ fields, value }: Member): boolean =>
    containers.length === 0 || typeof value === 'string' || (hasState(fields) && !fields.has('tasks'))
  const tasks = loose.filter(isTask).flatMap(({ fields }) => (scope.taken.has(identityOf(fields)) ? [] : [fields]))
  const nested = containers.flatMap(({ lists }) => lists)
  const isMostlySkipped = loose.filter((one) => !isTask(one)).length > containers.length
  const own = joinToLists([...withSectionNames(tasks, siblings), ...separateSubtasks(tasks, siblings)], siblings).map(
    (list) =>
      list.name === ''
        ? { ...list, name: scope.name, folder: scope.folder }
        : { ...list, folder: list.folder || scope.name },
  )
  return [
    ...(isUncertain(tasks, scope) ? own.map(asUncertain) : own),
    ...(isMostlySkipped ? nested.map(asUncertain) : nested),
  ]
}

const isList = ({ fields, lists }: Member): boolean => lists.length > 0 || isEmptyList(fields)
const hasTexts = ({ records }: Collection): boolean =>
  records.some((fields) => textOf(fields) !== '' || CONTENTS.some((key) => Array.isArray(fields.get(key))))
const hasState = (fields: Fields): boolean => doneStateOf(fields).source !== 'none'
const hasKnownState = (fields: Fields): boolean =>
  textOf(fields) !== '' && !/none|unclear/.test(doneStateOf(fields).source)
const identityOf = (fields: Fields): string => `${idOf(fields)}\n${textOf(fields)}`
const asUncertain = (list: NestedList): NestedList => ({ ...list, uncertain: true })

/** A project may have a done state, too. Unlike a task with subtasks, it calls its contents tasks. */
function mayBeList(fields: Fields, isAmongTasks: boolean): boolean {
  if (!isAmongTasks && noteIn(fields) !== null) return true
  if (![...fields.values()].some((field) => typeof field === 'object' && field !== null)) {
    return fields.has('textcontent')
  }
  if (!hasState(fields)) return true
  return !isAmongTasks && [...fields.keys()].some((key) => TASKS.includes(key) || CONTAINERS.test(key))
}

/** Subtasks do not make their task a list. */
function withoutSubtasks(value: unknown): unknown {
  return Object.fromEntries(
    entriesOf(value).filter(([name]) => !SUBTASKS.includes(keyOf(name)) || CONTENTS.includes(keyOf(name))),
  )
}

/** Whether a record has a field for tasks, even an empty or null one. A task may have such a field for its subtasks. */
function isEmptyList(fields: Fields): boolean {
  const keys = hasState(fields) ? ['cards', 'todos'] : [...TASKS, 'items', 'lists', 'projects', 'stacks', 'columns']
  return keys.some((key) => fields.get(key) === null || Array.isArray(fields.get(key)))
}

const holdsOtherRecords = (key: string): boolean => METADATA.test(key) || CONTAINERS.test(key)

/** Whether a record in the collection `key` is a container or metadata. */
function isOtherRecord(fields: Fields, key: string): boolean {
  if (hasState(fields)) return false
  if (OTHER_TYPE.test(idField(fields, ['type', 'kind', 'resourcetype']))) return true
  return (
    !TASKS.includes(key) &&
    idOf(fields) !== '' &&
    (holdsOtherRecords(key) || OTHER_FIELDS.some((name) => fields.has(name)))
  )
}

/** Whether many records have no text, a status is not understood, or nothing shows that the records are tasks. */
function isUncertain(tasks: readonly Fields[], { isGuessed }: Scope): boolean {
  const present = tasks.filter((fields) => !isDeleted(fields))
  const sources = new Set(present.map((fields) => doneStateOf(fields).source))
  if (sources.has('unclear') || present.filter((fields) => textOf(fields) === '').length * 2 >= present.length) {
    return true
  }
  if ([...sources].some((source) => source !== 'none')) return false
  return isGuessed || present.some((fields) => [...fields.keys()].some((key) => !PLAIN_FIELD.test(key)))
}

/** Gives each task the name of the section that it refers to by id, as Todoist's tasks do. */
function withSectionNames(tasks: readonly Fields[], siblings: readonly Collection[]): readonly Fields[] {
  const sections = siblings.find(({ key }) => key === 'sections')?.records.filter(idOf) ?? []
  const byId = new Map(sections.map((section) => [idOf(section), nameOf(section)]))
  return tasks.map((task) => {
    const name = byId.get(idField(task, ['sectionid', 'section']))
    return name === undefined ? task : new Map([...task, ['section', { name }]])
  })
}

/** Groups tasks by the sibling collection whose ids they refer to, or else by the list names that they carry. */
function joinToLists(tasks: readonly Fields[], siblings: readonly Collection[]): readonly NestedList[] {
  for (const kind of LIST_KINDS) {
    const candidates = siblings.filter(
      ({ key }) => CONTAINERS.test(key) && key.includes(kind.replace(/y$/, '')) && key !== 'checklists',
    )
    for (const { records } of candidates) {
      const ids = new Set(records.map(idOf).filter((id) => id !== ''))
      if (!tasks.some((task) => ids.has(referenceTo(kind, task)))) continue
      const folderOf = folderLookup([
        ...siblings.filter(({ key }) => /^(?:folders|boards)$/.test(key)).flatMap((one) => one.records),
        ...records,
      ])
      const listOf = (list: Fields): ExportedList => ({
        id: idOf(list),
        name: nameOf(list),
        folder: folderOf(list),
        isDeleted: isDeleted(list),
      })
      const lists = byList(records.map(listOf), tasks, (task) => referenceTo(kind, task))
      const isTrello = tasks.some((task) => task.has('idlist'))
      return isTrello && lists.length > 0 ? [asOneBoard(lists, '')] : lists
    }
  }
  return byListName(tasks)
}

/** The id of the list, project or other container that a task refers to, directly or in a nested record. */
function referenceTo(kind: string, task: Fields): string {
  const names = [`id${kind}`, `${kind}id`, kind, ...[...task.keys()].filter((key) => key.endsWith(`${kind}id`))]
  const nested = (): readonly string[] => [...task.values()].flat().map((field) => idField(fieldsOf(field), names))
  return idField(task, names) || idOf(fieldsOf(task.get(kind))) || (nested().find((id) => id !== '') ?? '')
}

/** Looks up the name of the container among `records` that a list refers to as its parent. */
function folderLookup(records: readonly Fields[]): (list: Fields) => string {
  // The first record wins, because folders and lists may count their ids separately.
  const byId = new Map(records.toReversed().map((fields) => [idOf(fields), fields]))
  return (list) => {
    const id = idField(list, ['folderid', 'boardid', 'parentprojectid', 'parentid'])
    const parent = id === '' ? undefined : byId.get(id)
    return parent === undefined || parent === list ? '' : nameOf(parent)
  }
}

/** Whether a collection's records are parts of tasks, such as subtasks or checklists. */
const belongsToTasks = ({ key, records }: Collection): boolean =>
  (SUBTASKS.includes(key) || key.endsWith('lists')) &&
  records.some((fields) => idField(fields, [...TASK_REFERENCE, ...CHECKLIST_REFERENCE]) !== '')

/**
 * Subtasks that are stored apart from their tasks. Each refers to its task, or is in or refers to a checklist that
 * does.
 */
function separateSubtasks(tasks: readonly Fields[], siblings: readonly Collection[]): readonly Fields[] {
  const sorted = (records: readonly Fields[]): readonly Fields[] =>
    records.toSorted((a, b) => Number(idField(a, POSITION)) - Number(idField(b, POSITION)))
  const own = new Set(tasks)
  const related = siblings.filter((one) => belongsToTasks(one) && !one.records.some((fields) => own.has(fields)))
  const checklists = sorted(related.filter(({ key }) => key.endsWith('lists')).flatMap(({ records }) => records))
  const taskOfChecklist = new Map(checklists.map((checklist) => [idOf(checklist), idField(checklist, TASK_REFERENCE)]))
  const taskOf = (part: Fields): string =>
    idField(part, TASK_REFERENCE) || (taskOfChecklist.get(idField(part, CHECKLIST_REFERENCE)) ?? '')
  const nestedIn = (checklist: Fields): readonly Fields[] =>
    sorted(SUBTASKS.flatMap((key) => valuesIn(checklist.get(key)) ?? []).map(fieldsOf))
  const parts = [
    ...sorted(related.filter(({ key }) => SUBTASKS.includes(key)).flatMap(({ records }) => records)).map((part) => ({
      part,
      task: taskOf(part),
    })),
    ...checklists.flatMap((checklist) => nestedIn(checklist).map((part) => ({ part, task: taskOf(checklist) }))),
  ]
  const deleted = new Set(tasks.filter(isDeleted).map(idOf))
  // Ids and positions of subtasks are not comparable with those of tasks or across checklists, so only the text and
  // state are kept.
  return parts
    .filter(({ part, task }) => !deleted.has(task) && !isDeleted(part))
    .map(({ part, task }) => fieldsOf({ text: textOf(part), done: doneStateOf(part).done, parent: task }))
}
