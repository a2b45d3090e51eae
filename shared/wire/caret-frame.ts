/**
 * The caret frame: where a tab's user is typing, so that others can draw their flag and caret. It may be lost, is never
 * in the log, and no decision depends on it.
 */
import { LIMITS } from '../limits.ts'
import { checked, cluster, group, orNull, row, text, upTo, type Of } from './codec.ts'
import { refuse } from './fields.ts'
import { framed } from './frame-kinds.ts'

const EDITING_BYTES = 512
const ITEM_MAX = 128

const CARET = group('', {
  item: checked(text(ITEM_MAX), (item) => {
    if (item === '') refuse('item', 'empty')
  }),
  /** The position in the item's text, in UTF-16 units. The receiver's text may differ. */
  at: upTo(LIMITS.itemText),
})
export type Caret = Of<typeof CARET>

const EDITING = group('', {
  cluster,
  /** Null once the user has stopped editing. */
  caret: orNull(row('caret', CARET)),
})
export type EditingFrame = Of<typeof EDITING>

export const { encode: encodeEditing, decode: decodeEditing } = framed('editing', EDITING_BYTES, EDITING)
