/**
 * The conflicts that a list records from level 5 on. Unions add them and `resolve` commands close them, so every member
 * has them, regardless of which one reconciled the two clusters.
 */
import { CONFLICT_LEVEL, LIMITS } from '../limits.ts'
import type { Command } from './commands.ts'
import type { Setters } from './order.ts'
import { isFields, isId, isUnicodeText, parseCommand } from './parse.ts'
import { ITEM_PROPERTIES } from './item-fields.ts'

/**
 * A value that both clusters changed, or may have changed. The list keeps its value. The commands in `use` would
 * restore the other one.
 */
export interface Conflict {
  /** Two copies with the same losing value give the same id. */
  readonly id: string
  readonly what: 'name' | keyof Setters
  readonly use: readonly Command[]
}

/** A conflict in the replicated state. People are identified by the ids in their session names (see `personOf`). */
export interface RecordedConflict extends Conflict {
  /** The people whose edits lost. Empty if unknown. */
  readonly authors: readonly string[]
  /** The first person who dismissed the conflict, and the authors who did since. */
  readonly dismissedBy: readonly string[]
}

/** All conflicts in a snapshot, or those that a union adds and closes. The oldest come first. */
export interface ConflictRecords {
  readonly open: readonly RecordedConflict[]
  readonly closed: readonly string[]
}

/** `used`: the person has submitted the other version, which closes the conflict for all of its authors. */
export interface Resolve {
  readonly type: 'resolve'
  readonly conflict: string
  readonly by: string
  readonly used: boolean
}

export const AUTHORS_MAX = 16
/** The id of a conflict names up to five commands. */
const ID_MAX = 700
/** Restoring an item takes three commands. */
const USE_MAX = 3
const PROPERTIES: readonly unknown[] = ['name', ...ITEM_PROPERTIES] satisfies readonly Conflict['what'][]

export class Conflicts {
  #open = new Map<string, RecordedConflict>()
  /** The ids of closed conflicts, so that merging an older copy does not reopen them. */
  #closed = new Set<string>()

  get open(): readonly RecordedConflict[] {
    return [...this.#open.values()]
  }

  get isEmpty(): boolean {
    return this.#open.size + this.#closed.size === 0
  }

  /** Null unless the conflict is open. */
  find(id: string): RecordedConflict | null {
    return this.#open.get(id) ?? null
  }

  isClosed(id: string): boolean {
    return this.#closed.has(id)
  }

  /** A copy with these records merged in. Null if the open conflicts would exceed the limits. */
  merged(records: readonly ConflictRecords[]): Conflicts | null {
    const next = new Conflicts()
    next.#open = new Map(this.#open)
    next.#closed = new Set(this.#closed)
    for (const conflict of records.flatMap(({ open }) => open)) next.#add(conflict)
    for (const id of records.flatMap(({ closed }) => closed)) next.#close(id)
    const textLength = next.open.reduce((sum, conflict) => sum + textOf(conflict).length, 0)
    return next.#open.size <= LIMITS.conflicts && textLength <= LIMITS.conflictText ? next : null
  }

  /** A conflict stays open until each of its authors has dismissed it, or any user has chosen the other version. */
  resolve({ conflict: id, by, used }: Omit<Resolve, 'type'>): void {
    const conflict = this.find(id)
    if (conflict === null) return
    const dismissedBy = awaits(conflict, by) ? [...conflict.dismissedBy, by] : conflict.dismissedBy
    if (used || conflict.authors.every((author) => dismissedBy.includes(author))) this.#close(id)
    else this.#open.set(id, { ...conflict, dismissedBy })
  }

  snapshot(): ConflictRecords {
    return { open: this.open, closed: [...this.#closed] }
  }

  /** Null if the value is not such a snapshot. */
  static restore(value: unknown, level: number): Conflicts | null {
    const records = parseConflicts(value, level)
    return records === null ? null : new Conflicts().merged([records])
  }

  #add(conflict: RecordedConflict): void {
    const { id, dismissedBy } = conflict
    if (this.#closed.has(id)) return
    if (!this.#open.has(id)) this.#open.set(id, { ...conflict, dismissedBy: [] })
    for (const by of dismissedBy) this.resolve({ conflict: id, by, used: false })
  }

  #close(id: string): void {
    this.#open.delete(id)
    this.#closed.add(id)
    const [oldest] = this.#closed
    if (this.#closed.size > LIMITS.conflicts) this.#closed.delete(oldest!)
  }
}

/**
 * True if the conflict still needs this person's decision: it has no dismissal yet, or they are an author who has not
 * dismissed it.
 */
export function awaits({ authors, dismissedBy }: RecordedConflict, person: string): boolean {
  return dismissedBy.length === 0 || (authors.includes(person) && !dismissedBy.includes(person))
}

/** The text of the losing version. Empty if it has none. */
export function textOf({ use }: Conflict): string {
  return use.map((command) => ('text' in command ? command.text : 'name' in command ? command.name : '')).join('')
}

/** Null if the value is not a `resolve` command, or if this level has none. */
export function parseResolve(value: unknown, level: number): Resolve | null {
  if (level < CONFLICT_LEVEL || !isFields(value) || value['type'] !== 'resolve' || Object.keys(value).length !== 4) {
    return null
  }
  const { conflict, by, used } = value
  return isConflictId(conflict) && isId(by) && typeof used === 'boolean'
    ? { type: 'resolve', conflict, by, used }
    : null
}

/** Null if the value is not a valid `ConflictRecords`, or if this level has no conflicts. */
export function parseConflicts(value: unknown, level: number): ConflictRecords | null {
  if (level < CONFLICT_LEVEL || !isFields(value) || Object.keys(value).length !== 2) return null
  const { open, closed } = value
  if (!Array.isArray(open) || !Array.isArray(closed) || !closed.every(isConflictId)) return null
  const parsed = open.map((conflict) => parseConflict(conflict, level))
  return parsed.every((conflict) => conflict !== null) ? { open: parsed, closed } : null
}

function parseConflict(value: unknown, level: number): RecordedConflict | null {
  if (!isFields(value) || Object.keys(value).length !== 5) return null
  const { id, what, use, authors, dismissedBy } = value
  if (
    !isConflictId(id) ||
    !isProperty(what) ||
    !isPeople(authors, AUTHORS_MAX) ||
    !isPeople(dismissedBy, AUTHORS_MAX + 1)
  ) {
    return null
  }
  if (!Array.isArray(use) || use.length === 0 || use.length > USE_MAX) return null
  const parsed = use.map((command) => parseCommand(command, level))
  return parsed.every((command) => command.ok)
    ? { id, what, use: parsed.map((command) => command.value), authors, dismissedBy }
    : null
}

function isProperty(value: unknown): value is Conflict['what'] {
  return PROPERTIES.includes(value)
}

function isConflictId(value: unknown): value is string {
  return isUnicodeText(value) && value.length <= ID_MAX
}

function isPeople(value: unknown, max: number): value is readonly string[] {
  return Array.isArray(value) && value.length <= max && value.every(isId)
}
