/** What is found in a text from elsewhere, and the order of tasks that have parts. */
import type { NewItem } from '../view.ts'

/** A line that may become an item. `heading`: it names a list, a column or a table, so it is left out at first. */
export interface Found extends NewItem {
  readonly heading: boolean
}

/** `name`: empty if the text gives none. */
export interface FoundList {
  readonly name: string
  readonly lines: readonly Found[]
}

/** A task as other programs save it. An id is empty if there is none. */
export interface Task extends NewItem {
  readonly id: string
  /** The task that it is a part of. */
  readonly parent: string
  readonly list: string
  /** Its place among the parts of the same task. Null: the order is that of the file. */
  readonly place: number | string | null
  readonly repeats: boolean
}

export function asLines(items: readonly NewItem[]): readonly Found[] {
  return items.map(({ text, done }) => ({ text, done, heading: false }))
}

/** Each task, followed by its parts. */
export function inOrder(tasks: readonly Task[]): readonly Task[] {
  const ids = new Set(tasks.map(({ id }) => id))
  const parts = new Map<string, Task[]>()
  for (const task of tasks) {
    const parent = ids.has(task.parent) ? task.parent : ''
    const among = parts.get(parent)
    if (among === undefined) parts.set(parent, [task])
    else among.push(task)
  }
  const ordered = new Set<Task>()
  const waiting = placed(parts.get('')).toReversed()
  for (let task = waiting.pop(); task !== undefined; task = waiting.pop()) {
    const own = ordered.has(task) || task.id === '' ? [] : placed(parts.get(task.id)).toReversed()
    ordered.add(task)
    for (const part of own) waiting.push(part)
  }
  // Tasks that are parts of each other follow at the end.
  return withoutEarlierTimes([...ordered, ...tasks.filter((task) => !ordered.has(task))])
}

function placed(tasks: readonly Task[] = []): readonly Task[] {
  if (tasks.some(({ place }) => place === null)) return tasks
  return tasks.toSorted((a, b) => (a.place! < b.place! ? -1 : a.place! > b.place! ? 1 : 0))
}

/** A task that repeats is saved once for each time that it was done. While it is open, these are left out. */
function withoutEarlierTimes(tasks: readonly Task[]): readonly Task[] {
  const nameOf = ({ list, text }: Task): string => JSON.stringify([list, text])
  const repeating = new Set(tasks.filter(({ repeats }) => repeats).map(nameOf))
  const open = new Set(tasks.filter(({ done }) => !done).map(nameOf))
  return tasks.filter((task) => !task.done || !repeating.has(nameOf(task)) || !open.has(nameOf(task)))
}
