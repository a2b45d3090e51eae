/**
 * What became of the commands of one user action: which were refused, who caused that, and how much of the action took
 * effect.
 */
import { COMMANDS } from '../../shared/list/commands.ts'
import type { Command, CommandId, ItemId, Refusal } from '../../shared/list/commands.ts'
import { conditionsHold } from '../../shared/list/conditions.ts'
import type { List } from '../../shared/list/list.ts'
import { changedBy, type Setters, type Slot } from '../../shared/list/order.ts'
import { CONTENT_PROPERTIES } from '../../shared/list/item-fields.ts'
import type { Author, FailedStep, LeftItem, StepSummary, ToastId } from '../view.ts'
import { stateOf } from './item-history.ts'

export type AuthorOf = (command: CommandId) => Author

interface Failure {
  readonly command: Command
  readonly reason: Refusal
  /** The item that the command was about. */
  readonly subject: ItemId
  /** Null if the cause is unknown. */
  readonly cause: LeftItem | null
}

export class StepOutcome {
  /** What the user was told when the step was submitted, and the toast under which the step can be undone. */
  announced: { readonly summary: StepSummary; readonly toast: ToastId } | null = null
  readonly #subjects = new Set<ItemId>()
  readonly #failures = new Map<CommandId, Failure>()
  readonly #authorOf: AuthorOf

  constructor(authorOf: AuthorOf) {
    this.#authorOf = authorOf
  }

  submitted(command: Command, id: CommandId): void {
    this.#subjects.add(subjectOf(command, id))
  }

  /**
   * Records that `list` refused the command. Returns false if that is known already, or if the item is as the user
   * wanted it anyway.
   */
  refused(command: Command, id: CommandId, reason: Refusal, list: List): boolean {
    if (this.#failures.has(id) || isAsWanted(command, list)) return false
    this.#failures.set(id, {
      command,
      reason,
      subject: subjectOf(command, id),
      cause: causeOf(command, reason, list, this.#authorOf),
    })
    return true
  }

  /** Returns true if the command was expected to be refused. */
  accepted(id: CommandId): boolean {
    return this.#failures.delete(id)
  }

  /**
   * The causes of the failures that need a toast. Without an announcement to correct, those are only conflicts with
   * others' changes: a refused text has a row of its own, and `Takes` reports a lost race for an item.
   */
  get causes(): readonly (LeftItem | null)[] {
    const isConflict = ({ command, reason, cause }: Failure): boolean =>
      cause !== null &&
      (reason === 'changed' || reason === 'skipped') &&
      (command.type !== 'take' || command.back !== undefined)
    return [...this.#failures.values()]
      .filter((failure) => this.announced !== null || isConflict(failure))
      .map(({ cause }) => cause)
  }

  /** The announcement, reduced to what took effect. Null if nothing of it is left to say. */
  get summary(): StepSummary | FailedStep | null {
    if (this.announced === null) return null
    const { summary } = this.announced
    const failures = [...this.#failures.values()]
    const failed = new Set(failures.map(({ subject }) => subject))
    const count = this.#subjects.size - failed.size
    switch (summary.is) {
      case 'undone':
      case 'redone':
        return count > 0 ? summary : { is: `not-${summary.is}` }
      case 'deleted-done':
        return count > 0 ? { ...summary, count } : { is: 'not-deleted' }
      case 'unticked':
        return count > 0 ? { ...summary, count } : { is: 'not-unticked' }
      case 'deleted':
      case 'restored':
      case 'sorted':
        return count > 0 ? summary : null
      case 'added':
        return {
          ...summary,
          count: summary.count - failures.filter(({ command }) => command.type === 'add' && !command.heading).length,
          untick: summary.untick?.filter(({ id }) => !failed.has(id)) ?? [],
        }
    }
  }
}

const subjectOf = (command: Command, id: CommandId): ItemId => ('id' in command ? command.id : id)

function isAsWanted(command: Command, list: List): boolean {
  if (command.type === 'rename') return command.name === list.name
  const slot = 'id' in command ? list.order.find(command.id) : null
  if (slot === null || slot.deleted) return command.type === 'delete'
  if (command.type === 'convert') return command.heading === (slot.item.heading === true)
  return command.type === 'restore' || (command.type === 'check' && command.done === slot.item.done)
}

/** Finds the change that made `list` refuse the command. */
function causeOf(command: Command, reason: Refusal, list: List, authorOf: AuthorOf): LeftItem | null {
  if (reason === 'full' || reason === 'too-long') return { why: reason }
  if (command.type === 'rename') {
    const by = list.nameWentBackBy ?? list.namedBy
    return { why: 'renamed', id: '', text: list.name, by: by === null ? null : authorOf(by), stays: true }
  }
  if (!('id' in command)) return null
  // Each condition is tested alone. The type is replaced, because the conditions of a delete are waived once its item
  // is deleted.
  const broken = command.if?.find((one) => !conditionsHold(list.order, { type: 'skip', if: [one] }))
  const slot = list.order.find(broken?.id ?? command.id)
  if (slot === null) return null
  const isSameText =
    broken !== undefined &&
    conditionsHold(list.order, { type: 'skip', if: [{ id: broken.id, textHash: broken.textHash }] })
  const what = slot.deleted
    ? 'presence'
    : broken === undefined
      ? changedProperty(command, slot)
      : isSameText
        ? 'done'
        : 'text'
  const { id, text } = slot.item
  const why = what === 'place' ? 'moved' : stateOf(slot, what)
  return { why, id, text, by: authorOf(changedBy(slot, what)), stays: command.type === 'delete' && !slot.deleted }
}

/** The tick comes last, because the user may have added the item ticked. */
const PROPERTIES = [...CONTENT_PROPERTIES.filter((what) => what !== 'done'), 'place', 'presence', 'done'] as const

function changedProperty(command: Extract<Command, { id: ItemId }>, { item, setBy }: Slot): keyof Setters {
  const isUndoOfAdd = command.type === 'delete' && command.untouched === true
  return (isUndoOfAdd ? PROPERTIES.find((what) => setBy[what] !== item.id) : undefined) ?? COMMANDS[command.type].sets
}

/** Whether anything but its tick has changed since the item was added. */
export function isChangedBeyondTick({ item, setBy }: Slot): boolean {
  return PROPERTIES.some((what) => what !== 'done' && setBy[what] !== item.id)
}
