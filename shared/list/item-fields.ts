/**
 * Builds and compares items so that the compiler finds the places that would lose a new field of `Item`, even an
 * optional one. A *property* is what one command sets and one undo reverts. It may span several fields.
 */
import { COMMANDS, type ItemId } from './commands.ts'
import type { Item, NewSlot, Setters } from './order.ts'

/** The properties whose values are fields of the item. Its slot has the other two. */
export type ContentProperty = Exclude<keyof Setters, 'place' | 'presence'>

/**
 * Code that must handle every field destructures them with a rest element, and states that the rest
 * `satisfies NoFields`.
 */
export type NoFields = Readonly<Record<string, never>>

/** Every field of an item. An optional one must be named too, and may be undefined. */
type ItemFields = { readonly [field in keyof Required<Item>]: Item[field] }

/** Revisions are not compared, because they differ between reconciled clusters. */
type ComparedField = Exclude<keyof Item, 'id' | 'revision'>

/** Open, done and heading are one value. */
const PROPERTY_OF: Readonly<Record<ComparedField, ContentProperty>> = {
  text: 'text',
  done: 'done',
  heading: 'done',
  holder: 'holder',
}

// Both casts hold because the objects are literals with exactly the keys of their types.
const COMPARED_FIELDS = Object.keys(PROPERTY_OF) as readonly ComparedField[]
export const ITEM_PROPERTIES = Object.keys(initialSetters('')) as readonly (keyof Setters)[]

export const CONTENT_PROPERTIES: readonly ContentProperty[] = ITEM_PROPERTIES.filter(
  (property) => property !== 'place' && property !== 'presence',
)

/** Use this instead of a literal, unless the item is a spread of another. Undefined fields are omitted. */
export function buildItem({ id, text, revision, done, holder, heading, ...unhandled }: ItemFields): Item {
  unhandled satisfies NoFields
  return { id, text, revision, done, ...(holder !== undefined && { holder }), ...(heading && { heading }) }
}

/** An item as the `add` command with this id leaves it. */
export function addedSlot(id: ItemId, { text, heading }: Pick<Item, 'text' | 'heading'>): NewSlot {
  const item = buildItem({ id, text, revision: 1, done: false, holder: undefined, heading })
  return { item, setBy: initialSetters(id), deleted: false }
}

/** Snapshots and conflict ids depend on the order of these keys, so a new one goes last. */
export function initialSetters(id: ItemId): Setters {
  return { text: id, done: id, place: id, presence: id, holder: id }
}

export function contentDiffers(property: ContentProperty, a: Item, b: Item): boolean {
  return COMPARED_FIELDS.some((field) => PROPERTY_OF[field] === property && a[field] !== b[field])
}

/** True if this level has a command that sets the property. */
export function isSettableAt(level: number, property: keyof Setters): boolean {
  return Object.values(COMMANDS).some(({ sets, since }) => sets === property && since <= level)
}
