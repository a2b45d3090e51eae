/** The importer's result types, and the ordering of tasks and their subtasks. */
import { countItems } from '../text/heading.ts'
import type { NewItem } from '../view.ts'

/** A line that may become an item or a heading. */
export interface ImportedLine extends NewItem {
  /** Whether it is left out by default, because it is about the list rather than part of it. */
  readonly excluded: boolean
  /** What an excluded line is, if it does not name a list, column or table. */
  readonly kind?: 'total' | 'note'
}

/** `name` is empty if the source has none. */
export interface ImportedList {
  readonly name: string
  readonly lines: readonly ImportedLine[]
  /**
   * Set by a reader that had to guess which values are the items or their ticks. The preview then asks the user to
   * check them.
   */
  readonly uncertain?: boolean
}

/** Something in a file that was not read. The preview names it. */
export interface Unread {
  /**
   * What the user calls it: the name of a file, sheet, note, table or task. Empty if it has none; the preview then
   * counts it.
   */
  readonly name: string
  /**
   * `unknown`: no list was found in it. `deleted`: it is in the bin, archived or cancelled. `copy`: the same items were
   * read elsewhere. `media`: a picture or attachment. `aside`: text beside the list, such as a comment. `event`: a
   * calendar entry that is not a task. `column`: a table's column that is not used. `row`: a table's row without an item.
   */
  readonly why: 'unknown' | 'deleted' | 'hidden' | 'copy' | 'media' | 'aside' | 'event' | 'column' | 'row'
}

/** A reader calls this once for each thing that it leaves out. */
export type ReportUnread = (unread: Unread) => void

/** A task exported by another app. A missing id is the empty string. */
export interface Task extends NewItem {
  readonly id: string
  /** Id of the parent task. */
  readonly parent: string
  readonly list: string
  /** The name of the task's section or category. */
  readonly section?: string
  /** Sort key among sibling tasks. Null keeps the file's order. */
  readonly place: number | string | null
  readonly repeats: boolean
}

/** Drops the fields that only the importer needs. */
export const asItem = ({ text, done, heading }: NewItem): NewItem => ({ text, done, ...(heading && { heading }) })

export function asLines(items: readonly NewItem[]): readonly ImportedLine[] {
  return items.map((item) => ({ ...asItem(item), excluded: false }))
}

/** The lines that are imported by default. */
export function itemsAmong(lines: readonly ImportedLine[]): readonly NewItem[] {
  return lines.filter(({ excluded }) => !excluded).map(asItem)
}

/** Whether a document has more prose than items. Its prose may then be items with a marker that is not known. */
export function isMostlyProse(lines: readonly ImportedLine[], items = itemsAmong(lines)): boolean {
  return countItems(lines.filter(({ excluded }) => excluded)) > countItems(items)
}

/** Sorts tasks depth-first: each task is followed by its subtasks. */
export function inOrder(tasks: readonly Task[]): readonly Task[] {
  const ids = new Set(tasks.map(({ id }) => id))
  const children = new Map<string, Task[]>()
  for (const task of tasks) {
    const parent = ids.has(task.parent) ? task.parent : ''
    const siblings = children.get(parent)
    if (siblings === undefined) children.set(parent, [task])
    else siblings.push(task)
  }
  const ordered = new Set<Task>()
  const stack = sortByPlace(children.get('')).toReversed()
  for (let task = stack.pop(); task !== undefined; task = stack.pop()) {
    const subtasks = ordered.has(task) || task.id === '' ? [] : sortByPlace(children.get(task.id)).toReversed()
    ordered.add(task)
    for (const part of subtasks) stack.push(part)
  }
  // Tasks in a parent cycle are appended at the end.
  return withoutPastOccurrences([...ordered, ...tasks.filter((task) => !ordered.has(task))])
}

function sortByPlace(tasks: readonly Task[] = []): readonly Task[] {
  if (tasks.some(({ place }) => place === null)) return tasks
  return tasks.toSorted((a, b) => (a.place! < b.place! ? -1 : a.place! > b.place! ? 1 : 0))
}

/** Apps export a recurring task once per completion. Drops the completed copies if an open one exists. */
function withoutPastOccurrences(tasks: readonly Task[]): readonly Task[] {
  const keyOf = ({ list, text }: Task): string => JSON.stringify([list, text])
  const repeating = new Set(tasks.filter(({ repeats }) => repeats).map(keyOf))
  const open = new Set(tasks.filter(({ done }) => !done).map(keyOf))
  return tasks.filter((task) => !task.done || !repeating.has(keyOf(task)) || !open.has(keyOf(task)))
}
