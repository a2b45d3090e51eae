/**
 * Invariant: every agreed edit that any member still has ends up in the final state, or one of its author's pages shows
 * it as a conflict.
 *
 * An edit is agreed once a page has applied it. It is excused only by a fault that destroys its last copy, never
 * because the product dropped one. It also counts as present if a later command replaced or deleted it in a state that
 * had it.
 */
import { commandId, COMMANDS, sessionOf } from '../../../shared/list/commands.ts'
import type { Command, CommandId, ItemId } from '../../../shared/list/commands.ts'
import type { AppliedCommand } from '../../../shared/list-client/applied-reporter.ts'
import type { ListReplica } from '../../../shared/list-client/list-replica.ts'
import type { Conflict } from '../../../shared/list-client/diff.ts'
import { isSessionOf } from '../../../shared/replica/session-name.ts'
import { HistoryChecker } from '../recovery/edit-checker.ts'
import type { Writer } from '../recovery/value-checker.ts'
import { SectionChecker } from './section-checker.ts'

interface Edit {
  readonly id: CommandId
  readonly command: Command
  /** Null for the list's name. */
  readonly item: ItemId | null
  /** The edits of the same item that were already present when this one was submitted or applied. */
  readonly after: Set<CommandId>
  /** False if no member was seen applying the edit. It may still take effect, from the uncommitted end of a log. */
  isObserved: boolean
  /** True if a member was seen refusing the edit. */
  isRefused: boolean
  /** The merging edits and their undos that together left this edit's text as it was. */
  readonly outlasted: Set<CommandId>
  isAgreed: boolean
  isDestroyed: boolean
}

export class EditChecker extends HistoryChecker {
  readonly sections = new SectionChecker()
  readonly #edits = new Map<CommandId, Edit>()
  /** The conflicts that pages have shown, by person. */
  readonly #shown = new Map<string, Set<Conflict>>()

  override given(id: CommandId, command: Command, by: Writer): void {
    super.given(id, command, by)
    this.sections.given(id, command)
    const item = command.type === 'add' ? id : 'id' in command ? command.id : null
    const edit = {
      id,
      command,
      item,
      after: new Set<CommandId>(),
      isObserved: false,
      isRefused: false,
      outlasted: new Set<CommandId>(),
      isAgreed: false,
      isDestroyed: false,
    }
    this.#order(edit, by.replica)
    this.#edits.set(id, edit)
  }

  /** Records that a member applied a command. `replica` is null while the member replays its journal. */
  observe({ session, seq, result }: AppliedCommand, replica: ListReplica | null, isOnPage: boolean): void {
    const edit = this.#edits.get(commandId(session, seq))
    if (edit === undefined) return
    edit.isRefused ||= !result.ok
    if (!result.ok) return
    edit.isAgreed ||= isOnPage
    edit.isDestroyed = false
    edit.isObserved ||= replica !== null
    if (replica === null) return
    this.#order(edit, replica)
    this.#recordOutlasted(edit, replica)
  }

  /** The undo of a merging edit may bring back the text of an edit that its author never saw. */
  #recordOutlasted({ id, command, after }: Edit, { agreed }: ListReplica): void {
    if (command.type !== 'edit' || command.was === undefined || command.back === undefined) return
    const text = agreed.order.find(command.id)?.item.text
    if (text === command.text) return
    for (const other of this.#of(command.id)) {
      if (!after.has(other.id) || other.command.type !== 'edit' || other.command.text !== text) continue
      other.outlasted.add(id).add(command.back.from)
    }
  }

  show(person: string, conflicts: readonly Conflict[]): void {
    this.#shown.set(person, new Set([...(this.#shown.get(person) ?? []), ...conflicts]))
  }

  /** Records that a fault replaced the replicas `before` with those `after`. A restore can also bring an edit back. */
  destroyed(before: readonly ListReplica[], after: readonly ListReplica[]): void {
    for (const edit of this.#edits.values()) {
      if (after.some((copy) => has(copy, edit))) edit.isDestroyed = false
      else if (before.some((copy) => has(copy, edit) || copy.isExpired(sessionOf(edit.id)![0]))) edit.isDestroyed = true
    }
  }

  /** The agreed edits that no fault has destroyed. */
  get required(): readonly CommandId[] {
    return [...this.#edits.values()].flatMap(({ id, isAgreed, isDestroyed }) => (isAgreed && !isDestroyed ? id : []))
  }

  /**
   * Describes the first edit that was lost silently. `authors`: the users whose browsers still exist, since no others
   * can be shown a conflict.
   */
  lostIn(final: ListReplica, authors: readonly string[]): string | null {
    for (const id of this.required) {
      const edit = this.#edits.get(id)!
      const author = authors.find((person) => isSessionOf(person, sessionOf(id)![0]))
      const what = `${id} ${JSON.stringify(edit.command)}`
      if (!hasSeen(final, id)) return `${what} was agreed and never arrived`
      if (author === undefined || holds(final, edit) || this.#isReplaced(final, edit)) continue
      if (isStillTakenBy(author, final, edit)) continue
      if (this.#isRepeatedDelete(edit) || this.#isUndoBeforeUnion(final, edit)) continue
      if (![...(this.#shown.get(author) ?? [])].some((conflict) => isAbout(conflict, edit))) {
        return `${what} was agreed and is gone, and no page of ${author} showed a conflict`
      }
    }
    return null
  }

  /** A delete of a deleted item changes nothing, so the list reports a conflict only to the first one's author. */
  #isRepeatedDelete({ command, item, after }: Edit): boolean {
    const earlier = this.#of(item).filter(({ id, isAgreed }) => isAgreed && after.has(id))
    const types = new Set(earlier.map((other) => other.command.type))
    return command.type === 'delete' && types.has('delete') && !types.has('restore')
  }

  /**
   * True for an undo whose value gave way to an edit that had seen that value, and was concurrent with both the undo and
   * the command that it undid. To that edit the pair is no change (G9d).
   */
  #isUndoBeforeUnion(final: ListReplica, undo: Edit): boolean {
    const back = 'back' in undo.command ? undo.command.back : undefined
    const undone = this.#edits.get(back?.from ?? '')
    if (undone === undefined) return false
    const restored = this.#edits.get(back?.to ?? '')
    const overtakes = ({ id, after }: Edit): boolean =>
      (restored === undefined || after.has(restored.id)) &&
      [undone, undo].every((one) => one.id !== id && !after.has(one.id) && !one.after.has(id))
    return this.#of(undo.item).some(
      (other) =>
        overtakes(other) && replaces(other.command, undo.command) && hasSeen(final, other.id) && holds(final, other),
    )
  }

  #order(edit: Edit, replica: ListReplica): void {
    for (const other of this.#of(edit.item)) if (other !== edit && hasSeen(replica, other.id)) edit.after.add(other.id)
  }

  #of(item: ItemId | null): readonly Edit[] {
    return [...this.#edits.values()].filter((edit) => edit.item === item)
  }

  /**
   * True if a later edit deliberately replaced this one. Two edits that set the same value do not conflict, so
   * replacing either replaces both.
   */
  #isReplaced(final: ListReplica, edit: Edit): boolean {
    const edits = this.#of(edit.item)
    const alike = edits.filter((other) => other === edit || haveSameEffect(other.command, edit.command))
    const later = edits.filter(
      (other) => !alike.includes(other) && replaces(other.command, edit.command) && hasSeen(final, other.id),
    )
    return later
      .filter((other) => !edit.outlasted.has(other.id) && !isRefusedText(final, other))
      .some(({ after, isObserved }) => !isObserved || alike.some(({ id }) => after.has(id)))
  }
}

/** True for an edit or a rename that was refused, and of which nothing shows that another cluster accepted it. */
function isRefusedText(final: ListReplica, edit: Edit): boolean {
  const isText = edit.command.type === 'edit' || edit.command.type === 'rename'
  return isText && edit.isRefused && !edit.isObserved && !edit.isAgreed && !holds(final, edit)
}

function hasSeen(replica: ListReplica, id: CommandId): boolean {
  const [session, seq] = sessionOf(id)!
  return replica.lastSeq(session) >= seq || replica.isExpired(session)
}

/** True if the replica has applied the edit itself, and not a `skip` that filled its sequence number. */
function has(copy: ListReplica, { id, command }: Edit): boolean {
  const [session, seq] = sessionOf(id)!
  const isFilled =
    copy.resultOf(session, seq)?.ok === false || (command.type === 'add' && copy.agreed.order.find(id) === null)
  return copy.lastSeq(session) >= seq && !isFilled
}

function holds({ agreed }: ListReplica, { id, command, item }: Edit): boolean {
  const slot = item === null ? null : agreed.order.find(item)
  const now = slot === null || slot.deleted ? null : slot.item
  switch (command.type) {
    case 'add':
    case 'restore':
      return now !== null
    case 'delete':
      return now === null
    case 'edit':
      return now?.text.includes(command.text) === true
    case 'check':
      return now?.done === command.done
    case 'convert':
      return now !== null && (now.heading === true) === command.heading
    case 'clear':
      return agreed.clearedBy !== null
    case 'take':
      return command.taken ? now?.holder === (command.back?.to ?? id) : now?.holder !== command.from
    case 'rename':
      return agreed.name === command.name
    // A position is relative to items that other users move, so only `SectionChecker` checks moves and sorts.
    case 'move':
    case 'sort':
    case 'skip':
      return true
  }
}

/** Two tabs of one user may take an item in different clusters. The user loses nothing if either take remains. */
function isStillTakenBy(person: string, { agreed }: ListReplica, { command }: Edit): boolean {
  const slot = command.type === 'take' && command.taken ? agreed.order.find(command.id) : null
  const session = slot === null || slot.deleted ? undefined : sessionOf(slot.item.holder ?? '')?.[0]
  return session !== undefined && isSessionOf(person, session)
}

function replaces(later: Command, earlier: Command): boolean {
  if (later.type === 'convert' && earlier.type === 'take') return true
  return later.type === 'delete' || (later.type !== 'add' && COMMANDS[later.type].sets === COMMANDS[earlier.type].sets)
}

function haveSameEffect(a: Command, b: Command): boolean {
  if (a.type === 'check' && b.type === 'check') return a.done === b.done
  if (a.type === 'convert' && b.type === 'convert') return a.heading === b.heading
  return a.type === b.type && (a.type === 'delete' || a.type === 'restore')
}

function isAbout({ id, use }: Conflict, edit: Edit): boolean {
  const isSameItem = (command: Command): boolean =>
    'id' in command ? command.id === edit.item : command.type === edit.command.type
  return id.split(/,? /).includes(edit.id) || use.some((command) => command.type !== 'add' && isSameItem(command))
}
