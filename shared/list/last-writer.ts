/** Which command set each property of an item last. An undo applies only to what its own command set. */
import { UNION_LEVEL } from '../limits.ts'
import { COMMANDS } from './commands.ts'
import type { Command, CommandId, ItemId } from './commands.ts'
import type { Slot } from './order.ts'

/** A command that changes an item. */
type ItemCommand = Extract<Command, { readonly id: ItemId }>

/** The command being applied, and its level. */
export interface ApplyContext {
  readonly id: CommandId
  readonly level: number
}

/**
 * Records the command as the setter of its property, unless it changes nothing: its undo would then revert another
 * user's change.
 */
export function mark(
  slot: Slot,
  { type, back }: Pick<ItemCommand, 'type' | 'back'>,
  isChange: boolean,
  context: ApplyContext,
): void {
  if (!isChange && back === undefined) return
  const property = COMMANDS[type].sets
  const { text, done, place, presence, holder } = slot.setBy
  const by = back?.to ?? context.id
  slot.setBy = {
    text: property === 'text' ? by : text,
    done: property === 'done' ? by : done,
    place: property === 'place' ? by : place,
    presence: property === 'presence' ? by : presence,
    holder: property === 'holder' ? by : holder,
  }
  const wentBackBy = context.level >= UNION_LEVEL && by !== context.id ? context.id : undefined
  if (slot.wentBackBy[property] !== wentBackBy) slot.wentBackBy = { ...slot.wentBackBy, [property]: wentBackBy }
}

export function isUntouched({ item, setBy }: Slot): boolean {
  return Object.values(setBy).every((by) => by === item.id)
}

export function hasChanged(slot: Slot, { type, back }: ItemCommand): boolean {
  return back !== undefined && slot.setBy[COMMANDS[type].sets] !== back.from
}
