/** Tells the page which commands and unions its replica has applied, and which text each edit has replaced. */
import type { AppliedEntry } from '../host/hosted-replica.ts'
import { commandId, type Command, type CommandId, type CommandResult } from '../list/commands.ts'
import type { Item, List } from '../list/list.ts'
import { changedBy } from '../list/order.ts'
import { UNFINISHED_MAX, type UnionPart } from '../list/union.ts'
import type { Index } from '../raft/types.ts'
import { RecentEdits } from './recent-edits.ts'

export interface AppliedCommand {
  readonly session: string
  readonly seq: number
  readonly index: Index
  readonly command: Command
  readonly result: CommandResult
  /** Null unless the command is an edit of a known item. */
  readonly replaced: ReplacedText | null
}

/** The text that an edit replaced. */
export interface ReplacedText {
  readonly text: string
  /** The commands whose words the new text does not have. */
  readonly by: readonly CommandId[]
  /** The command that wrote the text, and the one that changed it last. They differ after an undo. */
  readonly writtenBy: CommandId
  readonly changedBy: CommandId
  readonly newText: string
  /**
   * The edit met a concurrent one, and gave another text than its author wrote. An undo or a redo counts only if it
   * brings back such an edit.
   */
  readonly isMerged: boolean
}

/** An applied union, which merged changes from another copy of the list. */
export interface AppliedUnion {
  readonly session: string
  readonly index: Index
  /** The command ids that the changes had in the other copy. */
  readonly changes: readonly CommandId[]
}

/** The item that an edit is about to change. */
interface EditTarget {
  readonly item: Item
  readonly setBy: CommandId
  readonly changedBy: CommandId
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
    this.#target =
      slot === null ? null : { item: slot.item, setBy: slot.setBy.text, changedBy: changedBy(slot, 'text') }
  }

  report(command: Command, { session, seq, index, result }: AppliedEntry<CommandResult>): void {
    const target = this.#target
    const replaced =
      target !== null && command.type === 'edit' ? this.#replacedIn(target, command, commandId(session, seq)) : null
    this.#listener({ session, seq, index, command, result, replaced })
  }

  #replacedIn(target: EditTarget, edit: Command & { type: 'edit' }, id: CommandId): ReplacedText {
    const { item, setBy } = target
    const now = this.#list().order.find(item.id)?.item ?? item
    const missing = this.#edits.missingIn(item.id, edit.revision, now.text)
    // The undo of a merged edit sets `setBy` to what its author had seen, which skips the concurrent edit.
    const writtenBy = target.changedBy === setBy ? setBy : (this.#edits.writerOf(item.id, item.text) ?? setBy)
    const canMerge = edit.back === undefined ? edit.text !== edit.was : this.#edits.wasMerged(item.id, edit.back.to)
    const isMerged = canMerge && now.text !== edit.text
    if (now !== item) {
      const isUndo = edit.back !== undefined
      this.#edits.add(item.id, { revision: now.revision, by: id, isMerged, isUndo, before: item.text, after: now.text })
    }
    const by = missing.length === 0 ? [setBy] : missing
    return { text: item.text, by, writtenBy, changedBy: target.changedBy, newText: now.text, isMerged }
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
