/** Places each node's label so that no edge crosses it, because messages travel along the edges. */
import type { NodeId } from '../../shared/raft/types.ts'
import { nodeRadius, isNarrow, partitionAxisOf, type Place, type Space } from './layout.ts'

/**
 * A label's position. `lean` shifts it along that side: at 0 it is centred, at 1 it starts at the node's centre, at -1
 * it ends there.
 */
export interface Side {
  readonly at: 'below' | 'above' | 'right' | 'left'
  readonly lean: number
  /** An edge runs behind the label, because no position was free. */
  readonly isCrossed?: boolean
}

/** Candidate label positions, in order of preference. */
const SIDES: readonly Side[] = [
  0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6, 0.8, -0.8, 0.9, -0.9, 1, -1, 1.1, -1.1, 1.2, -1.2,
].flatMap((lean) => (['below', 'above', 'right', 'left'] as const).map((at) => ({ at, lean })))
const HEIGHT_PX = 32
/** Minimum distance between a label and an edge. */
const CLEAR_PX = 3
/** Distance between a node and its label. */
export const GAP_PX = 10

export interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** Bounding box for a name and a role of typical length. `measured`: the name's width, and the height of both lines. */
export function boxAt(place: Place, side: Side, space: Space, measured: Space = { width: 0, height: HEIGHT_PX }): Box {
  const usual = ((isNarrow(space) ? 94 : 112) * measured.height) / HEIGHT_PX
  return boxOf(
    place,
    side,
    { width: Math.max(usual, measured.width), height: measured.height },
    nodeRadius(space) + GAP_PX,
  )
}

/** Bounding box for a label of the given size. `away`: its distance from the node's centre. */
export function boxOf({ x, y }: Place, { at, lean }: Side, { width, height }: Space, away: number): Box {
  const isVertical = at === 'below' || at === 'above'
  const left = isVertical ? x + ((lean - 1) * width) / 2 : at === 'right' ? x + away : x - away - width
  const top = !isVertical ? y + ((lean - 1) * height) / 2 : at === 'below' ? y + away : y - away - height
  return { left, top, right: left + width, bottom: top + height }
}

/** Greedily picks the best label position for each node. `isParted`: also avoid the captions of a partition. */
export function sidesOf(
  places: ReadonlyMap<NodeId, Place>,
  isParted: boolean,
  space: Space,
  sizes: Readonly<Record<NodeId, Space>> = {},
): ReadonlyMap<NodeId, Side> {
  const all = [...places.values()]
  const lines = all.flatMap((from, nth) => all.slice(nth + 1).map((to) => [from, to] as const))
  const taken: Box[] = isParted ? [...captionBoxes(space)] : []
  const sides = new Map<NodeId, Side>()
  for (const [id, place] of places) {
    const cost = (side: Side): number => {
      const box = boxAt(place, side, space, sizes[id])
      const covers =
        taken.some((other) => boxesOverlap(box, other)) ||
        all.some((centre) => boxesOverlap(box, boxAround(centre, nodeRadius(space))))
      return (
        (isOutside(box, space) || covers ? lines.length + 1 : 0) +
        lines.filter(([from, to]) => crosses(padded(box), from, to)).length
      )
    }
    const best = SIDES.reduce((one, other) => (cost(other) < cost(one) ? other : one))
    sides.set(id, { ...best, isCrossed: cost(best) > 0 })
    taken.push(boxAt(place, best, space, sizes[id]))
  }
  return sides
}

/** The areas occupied by the captions of PartitionStatus.svelte. */
export function captionBoxes({ width, height }: Space): readonly Box[] {
  if (partitionAxisOf({ width, height }) === 'upright') return [{ left: 0, top: 0, right: width, bottom: 102 }]
  return [
    { left: 0, top: 0, right: width / 2, bottom: 36 },
    { left: 0, top: height / 2 + 16, right: width, bottom: height / 2 + 48 },
  ]
}

function padded({ left, top, right, bottom }: Box): Box {
  return { left: left - CLEAR_PX, top: top - CLEAR_PX, right: right + CLEAR_PX, bottom: bottom + CLEAR_PX }
}

export function isOutside({ left, top, right, bottom }: Box, { width, height }: Space): boolean {
  return left < 0 || top < 0 || right > width || bottom > height
}

export function boxAround({ x, y }: Place, radius: number): Box {
  return { left: x - radius, top: y - radius, right: x + radius, bottom: y + radius }
}

export function boxesOverlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}

/** True if the line passes through the box. */
export function crosses({ left, top, right, bottom }: Box, from: Place, to: Place): boolean {
  let [begins, ends] = [0, 1]
  for (const [start, delta, min, max] of [
    [from.x, to.x - from.x, left, right],
    [from.y, to.y - from.y, top, bottom],
  ] as const) {
    if (delta === 0 && (start <= min || start >= max)) return false
    if (delta === 0) continue
    const [one, other] = [(min - start) / delta, (max - start) / delta]
    begins = Math.max(begins, Math.min(one, other))
    ends = Math.min(ends, Math.max(one, other))
  }
  return begins < ends
}
