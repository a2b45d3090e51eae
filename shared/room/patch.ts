/**
 * Computes and applies patches between two room states. A patch is about as large as the change, however a command
 * wrote it.
 */
import { fits, type Patch } from './apply-patch.ts'
import { diff } from './diff.ts'
import { movedObjects, withMoves } from './moves.ts'
import { sizeOf, smallest } from './patch-size.ts'

export { fits, patched, type Patch } from './apply-patch.ts'
export { largestPath } from './patch-size.ts'

/** A smaller patch is not worth the search for values that moved to another array or key. */
const SMALL_BYTES = 200

/**
 * The patch from `before` to `after`, which must be plain data. Identical objects are skipped without traversal. With
 * `canMove`, it may have the changes 'order' and 'move', and `patched` needs the same flag.
 */
export function compare(before: unknown, after: unknown, canMove = false): Patch {
  const patch = diff(before, after, [], canMove ? new Set() : null)
  // A move would hide from the caller's `fits` that a value ends up nested too deep.
  if (!canMove || sizeOf(patch, SMALL_BYTES) <= SMALL_BYTES || !patch.every(fits)) return patch
  // Replacing a moved object is best if it has left its old place, and editing is best if it was copied.
  const moved = movedObjects(before, after)
  const candidates = moved.size === 0 ? [patch] : [patch, diff(before, after, [], moved)]
  return smallest(patch, ...candidates.map((one) => withMoves(before, one)))
}
