/** The final command of a list whose link is replaced, and what a list records about the links before and after it. */
import { REPLACE_LEVEL } from '../limits.ts'
import { isFields, isId } from './parse.ts'

/**
 * A replacement takes two entries. A device whose link is no longer among them keeps the log of its previous
 * cluster as a separate list.
 */
export const PREDECESSORS_MAX = 100

/** Nothing changes the list after this command. `successor` is a one-way hash of the new secret. */
export interface Replace {
  readonly type: 'replace'
  readonly successor: string
}

/**
 * One earlier link: the hash of the secret that replaced it, and a proof that depends on that hash and on the earlier
 * secret.
 */
export type Predecessor = readonly [successor: string, proof: string]

/**
 * The fields of a list's snapshot that concern its link. Each is omitted if empty, and therefore always below level 6.
 */
export interface LinkHistory {
  /** The `successor` of the final command. */
  readonly replacedBy?: string
  /** Oldest first. */
  readonly predecessors?: readonly Predecessor[]
}

/** Null if the value is no such command, or if this level has none. */
export function parseReplace(value: unknown, level: number): Replace | null {
  if (level < REPLACE_LEVEL || !isFields(value) || value['type'] !== 'replace' || Object.keys(value).length !== 2) {
    return null
  }
  const { successor } = value
  return isId(successor) ? { type: 'replace', successor } : null
}

/** Reads the fields from a snapshot. Null if they are invalid. */
export function restoreLinkHistory(snapshot: unknown): LinkHistory | null {
  if (!isFields(snapshot)) return null
  const { replacedBy, predecessors = [] } = snapshot
  if (replacedBy !== undefined && !isId(replacedBy)) return null
  if (!Array.isArray(predecessors) || predecessors.length > PREDECESSORS_MAX || !predecessors.every(isPredecessor)) {
    return null
  }
  return { ...(predecessors.length > 0 && { predecessors }), ...(replacedBy !== undefined && { replacedBy }) }
}

function isPredecessor(value: unknown): value is Predecessor {
  return Array.isArray(value) && value.length === 2 && value.every(isId)
}
