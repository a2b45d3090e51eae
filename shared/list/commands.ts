/** The commands of a list and their results. The log decides the order of commands. */
import { CONDITION_LEVEL, PAST_LEVEL, TAKE_LEVEL, UNION_LEVEL } from '../limits.ts'

/** `<session>.<seq>` of a command. An added item has the id of its command, so the id is known before the command is agreed. */
export type CommandId = string
export type ItemId = CommandId

/** `null`: at the start. `'end'`: after everything. Otherwise directly after that item, even if it is deleted. */
export type Anchor = ItemId | null

export const END = 'end'

/**
 * Makes a command an undo or a redo. It applies only while the value is still the one that command `from` set. Afterwards the value counts
 * as set by command `to`, so that the step before can be undone next. `to` is null if no command had set it before; then the undo itself
 * counts as the setter.
 */
export interface Back {
  readonly from: CommandId
  readonly to: CommandId | null
}

/** Minutes since 1970, by the clock of the device that submitted a command. That clock may be wrong. */
export type Minutes = number

/** Holds while the item is not deleted, its text has this hash, and, with `done`, it is done. See conditions.ts. */
export interface Condition {
  readonly id: ItemId
  readonly textHash: number
  readonly done?: true
}

/** From level 4 on, a command can carry a timestamp. From level 5 on, it can have conditions, which must all hold. */
export type Command = Untimed & { readonly at?: Minutes; readonly if?: readonly Condition[] }

type Untimed =
  | { readonly type: 'add'; readonly after: Anchor; readonly text: string }
  /**
   * `revision` is the revision that the user edited, and `was` is its text. If others have changed the text since, the words of both stay.
   * Without `was`, as below level 3, the last edit in the log wins.
   */
  | {
      readonly type: 'edit'
      readonly id: ItemId
      readonly revision: number
      readonly was?: string
      readonly text: string
      readonly back?: Back
    }
  | { readonly type: 'check'; readonly id: ItemId; readonly done: boolean; readonly back?: Back }
  | { readonly type: 'move'; readonly id: ItemId; readonly after: Anchor; readonly back?: Back }
  /** `untouched` is the undo of an add. It applies only if the item has not been changed in any way since. */
  | { readonly type: 'delete'; readonly id: ItemId; readonly back?: Back; readonly untouched?: true }
  | { readonly type: 'restore'; readonly id: ItemId; readonly back?: Back }
  /**
   * Claims an item, or gives it back (`taken` is false). `from` is the take that the user saw, or null if the item was free. Of several
   * concurrent takes, the first in the log wins, because the others did not see it. A user who saw a take may override it, since holders
   * can leave for good. A give-back does nothing if the item has another holder by then.
   */
  | { readonly type: 'take'; readonly id: ItemId; readonly taken: boolean; readonly from: CommandId | null; readonly back?: Back }
  | { readonly type: 'rename'; readonly name: string; readonly back?: Back }
  /** A no-op that replaces a lost command, so that its session can continue (C6). */
  | { readonly type: 'skip' }

/**
 * The values that can be undone independently, each of which records the command that set it last: five properties of an item, and the
 * list's name.
 */
export type Settable = 'text' | 'done' | 'place' | 'presence' | 'holder' | 'name'

/** The names of a command's fields, apart from `type`, `at` and `if`. */
type FieldsOf<C> = C extends Command ? readonly Exclude<keyof C, 'type' | 'at' | 'if'>[] : never

interface CommandKind<C extends Command> {
  /** The level that introduced it. At lower levels it is unknown, even to new builds. */
  readonly since: number
  /** The value that the command sets. Null if it only adds. Undo, last-writer tracking and was-applied.ts derive from this. */
  readonly sets: Settable | null
  readonly fields: FieldsOf<C>
  /** Fields that came with a later level than the command. Below it they are unknown. */
  readonly later?: { readonly [field in FieldsOf<C>[number]]?: number }
}

/** The schema of every command: its level, fields and the value that it sets. list.ts applies commands, undo.ts inverts them. */
export const COMMANDS = {
  add: { since: 1, sets: null, fields: ['after', 'text'] },
  edit: { since: 1, sets: 'text', fields: ['id', 'revision', 'was', 'text', 'back'], later: { was: UNION_LEVEL } },
  check: { since: 1, sets: 'done', fields: ['id', 'done', 'back'] },
  move: { since: 1, sets: 'place', fields: ['id', 'after', 'back'] },
  delete: { since: 1, sets: 'presence', fields: ['id', 'back', 'untouched'] },
  restore: { since: 1, sets: 'presence', fields: ['id', 'back'] },
  take: { since: TAKE_LEVEL, sets: 'holder', fields: ['id', 'taken', 'from', 'back'] },
  rename: { since: 1, sets: 'name', fields: ['name', 'back'] },
  skip: { since: 1, sets: null, fields: [] },
} as const satisfies { readonly [T in Command['type']]: CommandKind<Command & { type: T }> }

/** The fields that came later than the command, each with its level. Below it they are unknown. */
export function laterFields(type: Command['type']): Readonly<Record<string, number>> {
  const kind = COMMANDS[type]
  return { ...('later' in kind && kind.later), at: PAST_LEVEL, if: CONDITION_LEVEL }
}

/** The items that must exist before this command can be applied. */
export function itemsOf(command: Command): readonly ItemId[] {
  const after = 'after' in command && command.after !== null && command.after !== END ? [command.after] : []
  const others = [...after, ...(command.if ?? []).map(({ id }) => id)]
  return 'id' in command ? [command.id, ...others] : others
}

/** The command without the fields that this level does not know. Its conditions stay, because its sender then checks them (C31). */
export function forLevel(level: number, command: Command): Command {
  const later = laterFields(command.type)
  const fields = Object.entries(command).filter(([field]) => field === 'if' || (later[field] ?? 0) <= level)
  return Object.fromEntries(fields) as unknown as Command
}

export type Refusal =
  /** The item is deleted. It can be restored. */
  | 'deleted'
  /** There is no such item or anchor: it never existed, or its tombstone was evicted. */
  | 'gone'
  /** The text exceeds LIMITS.itemText, or the name exceeds LIMITS.listName. */
  | 'too-long'
  /** The list has LIMITS.items items. */
  | 'full'
  /** A condition no longer holds, the value to undo has changed since, or another user took the item first. */
  | 'changed'
  /** The command was lost and its number was given up. It was not applied and never will be. */
  | 'skipped'
  /** Not a valid command at this level. */
  | 'malformed'
  /**
   * The session expired, and the list does not show whether the command was applied. Never the result of applying one: see was-applied.ts.
   */
  | 'unknown'

/** The refusals that applying a command can return. */
export const REFUSALS: readonly Refusal[] = ['deleted', 'gone', 'too-long', 'full', 'changed', 'skipped', 'malformed']

/** A command that asks for the current value is accepted and changes nothing. */
export type CommandResult =
  /** `id` is the item, or null for the list's name. `revision` is that of the item's text now, or null for the name. */
  | { readonly ok: true; readonly id: ItemId | null; readonly revision: number | null; readonly overwrote: boolean }
  | { readonly ok: false; readonly reason: Refusal }

export function commandId(session: string, seq: number): CommandId {
  return `${session}.${seq}`
}

/** The session that submitted a command, and its sequence number. Null if the id has another form. */
export function sessionOf(id: CommandId): readonly [session: string, seq: number] | null {
  const dot = id.lastIndexOf('.')
  const seq = Number(id.slice(dot + 1))
  return dot > 0 && Number.isSafeInteger(seq) ? [id.slice(0, dot), seq] : null
}
