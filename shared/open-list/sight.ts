/** What one state of a list has seen of another. */
import { sessionOf } from '../list/commands.ts'
import type { CommandId, CommandResult, ItemId } from '../list/commands.ts'
import type { List } from '../list/list.ts'

/** A list with its sessions. */
export interface State {
  readonly agreed: List
  readonly level: number
  /** Log time of the last applied entry. */
  readonly time: number
  /** The newest applied seq of a session. 0 if the session is unknown or forgotten. */
  lastSeq(session: string): number
  /** True if the session may have been seen and forgotten. */
  isExpired(session: string): boolean
  /** The result of an applied command. Null if its client has confirmed it. */
  resultOf(session: string, seq: number): CommandResult | null
  /** The log time by which the last command of this session was applied. */
  usedAt(session: string): number
}

/** Whether a state has seen a command. */
export type HasSeen = 'yes' | 'no' | 'unsure'

/** `of`: the state that names this command. `shared`: everything that was applied before this log time is in both states. */
export function hasSeen(by: State, id: CommandId, of: State, shared: number): HasSeen {
  const [session, seq] = sessionOf(id) ?? [id, 0]
  // If it was refused, the two states have different values from the same command.
  if (by.lastSeq(session) >= seq) return by.resultOf(session, seq)?.ok === false ? 'unsure' : 'yes'
  if (!by.isExpired(session)) return 'no'
  return of.usedAt(session) < shared ? 'yes' : 'unsure'
}

/**
 * An edit is merged with the words that it finds. So a text can have words of earlier edits that `by` never saw, although it has seen the
 * last one: that one was under way when the clusters separated, and both agreed on it.
 */
export function hasUnseenWords(of: State, item: ItemId, by: State): boolean {
  return unseenEdits(of, item, by).length > 0
}

/** The edits of an item's text that `of` remembers and `by` never saw. */
export function unseenEdits(of: State, item: ItemId, by: State): readonly CommandId[] {
  const edits = of.agreed.past?.of(item) ?? []
  return edits.flatMap((edit) => (edit.was !== null && hasSeen(by, edit.by, of, 0) === 'no' ? edit.by : []))
}
