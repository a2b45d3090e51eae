/** Tells the page which commands and unions its replica has applied, and which text each edit has replaced. */
import type { AppliedEntry } from '../host/hosted-replica.ts'
import { commandId, type Command, type CommandId, type CommandResult } from '../list/commands.ts'
import type { Item, List } from '../list/list.ts'
import { UNFINISHED_MAX, type UnionPart } from '../list/union.ts'
import type { Index } from '../raft/types.ts'
import { RecentEdits } from './recent-edits.ts'

export interface AppliedCommand {
  readonly session: string
  readonly seq: number
  readonly index: Index
  readonly command: Command
  readonly result: CommandResult
  /** For an edit: the text that it replaced, and the commands whose words the new text does not have. */
  readonly replaced: { readonly text: string; readonly by: readonly CommandId[] } | null
}

/** An applied union, which merged changes from another copy of the list. */
export interface AppliedUnion {
  readonly session: string
  readonly index: Index
  /** The command ids that the changes had in the other copy. */
  readonly changes: readonly CommandId[]
}

/** The item that an edit is about to change, and the command that set its text. */
interface EditTarget {
  readonly item: Item
  readonly by: CommandId
}

export class CommandReporter {
  readonly #list: () => List
  readonly #listener: (applied: AppliedCommand) => void
  readonly #edits = new RecentEdits()
  #target: EditTarget | null = null

  constructor(list: () => List, listener: (applied: AppliedCommand) => void) {
    this.#list = list
    this.#listener = listener
  }

  /** Call before each command is applied, while the list still has the text that an edit replaces. */
  prepare(command: Command | null): void {
    const slot = command?.type === 'edit' ? this.#list().order.find(command.id) : null
    this.#target = slot === null ? null : { item: slot.item, by: slot.setBy.text }
  }

  report(command: Command, { session, seq, index, result }: AppliedEntry<CommandResult>): void {
    const replaced = this.#target === null ? null : this.#replacedIn(this.#target, command, commandId(session, seq))
    this.#listener({ session, seq, index, command, result, replaced })
  }

  #replacedIn({ item, by }: EditTarget, command: Command, id: CommandId): AppliedCommand['replaced'] {
    const now = this.#list().order.find(item.id)?.item ?? item
    const saw = command.type === 'edit' ? command.revision : item.revision
    const missing = this.#edits.missingIn(item.id, saw, now.text)
    if (now !== item) this.#edits.add(item.id, { revision: now.revision, by: id, before: item.text, after: now.text })
    return { text: item.text, by: missing.length === 0 ? [by] : missing }
  }
}

export class UnionReporter {
  readonly #listener: (union: AppliedUnion) => void
  /** Unions whose last part has not arrived, by session. */
  readonly #parts = new Map<string, readonly CommandId[]>()

  constructor(listener: (union: AppliedUnion) => void) {
    this.#listener = listener
  }

  /** Call with each part. The listener gets the whole union after the last. */
  report({ more, commands }: UnionPart, { session, index, result }: AppliedEntry<CommandResult>): void {
    const changes = [...(this.#parts.get(session) ?? []), ...commands.map(([id]) => id)]
    this.#parts.delete(session)
    if (!result.ok) return
    if (more) this.#parts.set(session, changes)
    else if (changes.length > 0) this.#listener({ session, index, changes: [...new Set(changes)] })
    for (const oldest of this.#parts.keys()) if (this.#parts.size > UNFINISHED_MAX) this.#parts.delete(oldest)
  }
}
