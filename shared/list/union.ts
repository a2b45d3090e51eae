/**
 * The union command, which atomically merges the changes of another state of the list. Large unions are sent in parts.
 */
import { LEVELS, UNION_LEVEL } from '../limits.ts'
import { sessionOf } from './commands.ts'
import type { Command, CommandId, CommandResult } from './commands.ts'
import { parseConflicts } from './conflicts.ts'
import type { ConflictRecords } from './conflicts.ts'
import type { List } from './list.ts'
import { isCount, isFields, isId, parseCommand } from './parse.ts'
import { decodeOrder, parseOrder } from './union-order.ts'
import type { UnionOrder } from './union-order.ts'

/** The maximum number of parts of one union, and (below) of unfinished unions. */
const PARTS_MAX = 10_000
export const UNFINISHED_MAX = 8

/** A command with the id that it had in the other state. */
export interface IdentifiedCommand {
  readonly id: CommandId
  readonly command: Command
}

export interface UnionPart {
  readonly type: 'union'
  /** How many parts came before this one, as the preceding commands of the same session. */
  readonly at: number
  /** Another part follows. */
  readonly more: boolean
  /** The log time of the other state. */
  readonly time: number
  /** The sessions in the other replica's snapshot. */
  readonly sessions: readonly unknown[]
  readonly forgottenAt: number | null
  readonly commands: readonly (readonly [CommandId, Command])[]
  /** From level 5 on: the conflicts to record and to close. */
  readonly conflicts?: ConflictRecords
  /** From level 6 on. */
  readonly order?: UnionOrder
}

/** Null if the value is no union, or if this level has none. */
export function parseUnion(value: unknown, level: number): UnionPart | null {
  if (level < UNION_LEVEL || !isFields(value) || value['type'] !== 'union') return null
  const conflicts = Object.hasOwn(value, 'conflicts') ? parseConflicts(value['conflicts'], level) : undefined
  const order = Object.hasOwn(value, 'order') ? parseOrder(value['order'], level) : undefined
  if (conflicts === null || order === null) return null
  const optional = { ...(conflicts && { conflicts }), ...(order && { order }) }
  if (Object.keys(value).length !== 7 + Object.keys(optional).length) return null
  const { at, more, time, sessions, forgottenAt, commands } = value
  if (typeof more !== 'boolean' || !isCount(at) || !isCount(time) || !(forgottenAt === null || isCount(forgottenAt))) {
    return null
  }
  if (!Array.isArray(sessions) || !Array.isArray(commands)) return null
  const parsed = commands.map((entry) => parseIdentifiedCommand(entry, level))
  if (parsed.includes(null)) return null
  return {
    type: 'union',
    at,
    more,
    time,
    sessions,
    forgottenAt,
    commands: parsed as UnionPart['commands'],
    ...optional,
  }
}

function parseIdentifiedCommand(value: unknown, level: number): readonly [CommandId, Command] | null {
  if (!Array.isArray(value) || value.length !== 2 || !isId(value[0]) || sessionOf(value[0]) === null) return null
  const parsed = parseCommand(value[1], level)
  return parsed.ok ? [value[0], parsed.value] : null
}

/** Parts of unions whose last part has not arrived, by session. */
export class UnfinishedUnions {
  #parts = new Map<string, readonly UnionPart[]>()

  /** Returns all parts once the last one has arrived. */
  take(session: string, part: UnionPart): readonly UnionPart[] | 'waits' | 'broken' {
    const earlierParts = part.at === 0 ? [] : (this.#parts.get(session) ?? [])
    this.#parts.delete(session)
    if (earlierParts.length !== part.at || part.at >= PARTS_MAX) return 'broken'
    const parts = [...earlierParts, part]
    if (!part.more) return parts
    this.#parts.set(session, parts)
    for (const oldest of this.#parts.keys()) if (this.#parts.size > UNFINISHED_MAX) this.#parts.delete(oldest)
    return 'waits'
  }

  get isEmpty(): boolean {
    return this.#parts.size === 0
  }

  snapshot(): readonly (readonly [string, readonly UnionPart[]])[] {
    return [...this.#parts]
  }

  static restore(value: unknown): UnfinishedUnions | null {
    const unfinished = new UnfinishedUnions()
    if (!Array.isArray(value) || value.length > UNFINISHED_MAX) return null
    for (const entry of value) {
      const [session, parts] = Array.isArray(entry) ? (entry as readonly unknown[]) : []
      if (!isId(session) || !Array.isArray(parts)) return null
      const parsedParts = parts.map((part) => parseUnion(part, LEVELS.max))
      if (parsedParts.length === 0 || parsedParts.includes(null)) return null
      unfinished.#parts.set(session, parsedParts as readonly UnionPart[])
    }
    return unfinished
  }
}

/**
 * Applies all commands or none. Returns false if a compared value has changed since, in which case the states must be
 * compared again. Deletions of items that are already gone are skipped. `orders` are the parts of the merged order, if
 * the union has one.
 */
export function applyUnion(
  list: List,
  level: number,
  commands: UnionPart['commands'],
  orders: readonly UnionOrder[] = [],
): boolean {
  const order = orders[0] && { ...orders[0], runs: orders.flatMap(({ runs }) => runs) }
  const ids = order === undefined ? [] : decodeOrder(list, order)
  if (ids === null) return false
  const isAcceptable = (result: CommandResult, { type }: Command): boolean =>
    result.ok || (type === 'delete' && result.reason === 'gone')
  // The order is set before the first deletion, which may evict one of the slots that it lists.
  const firstDeletion = commands.findIndex(([, { type }]) => type === 'delete')
  const split = firstDeletion < 0 ? commands.length : firstDeletion
  const applyTo = (target: List): boolean => {
    const apply = ([id, command]: UnionPart['commands'][number]): boolean =>
      isAcceptable(target.apply(level, command, { id }), command)
    if (!commands.slice(0, split).every(apply)) return false
    return (order === undefined || target.rearrange(ids, ...order.sort)) && commands.slice(split).every(apply)
  }
  return applyTo(list.clone()) && applyTo(list)
}
