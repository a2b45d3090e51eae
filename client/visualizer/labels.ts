/** On which side of its boat each name stands, so that no line between boats crosses it. Messages move along these lines. */
import type { NodeId } from '../../shared/raft/types.ts'
import { boatRadius, isNarrow, reefOf, type Place, type Space } from './layout.ts'

/** `lean`: the text is centred at 0. At 1 it would begin at the middle of its boat, at -1 it would end there. */
export interface Side {
  readonly at: 'below' | 'above' | 'right' | 'left'
  readonly lean: number
  /** A line lies behind the text, because there was no better place. */
  readonly isCrossed?: boolean
}

/** In the order of preference. */
const SIDES: readonly Side[] = [0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6, 0.8, -0.8, 0.9, -0.9, 1, -1, 1.1, -1.1, 1.2, -1.2].flatMap((lean) =>
  (['below', 'above', 'right', 'left'] as const).map((at) => ({ at, lean })),
)
const HEIGHT_PX = 32
/** Between a text and the next line. */
const CLEAR_PX = 3
/** From the boat to the text. */
export const GAP_PX = 10

export interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/** The room for a name and a role of usual length. `measured`: the width of the name, and the height of both. */
export function boxAt(place: Place, side: Side, room: Space, measured: Space = { width: 0, height: HEIGHT_PX }): Box {
  const usual = ((isNarrow(room) ? 94 : 112) * measured.height) / HEIGHT_PX
  return boxOf(place, side, { width: Math.max(usual, measured.width), height: measured.height }, boatRadius(room) + GAP_PX)
}

/** The room for a text of this size. `away`: from the centre of its boat. */
export function boxOf({ x, y }: Place, { at, lean }: Side, { width, height }: Space, away: number): Box {
  const isUpright = at === 'below' || at === 'above'
  const left = isUpright ? x + ((lean - 1) * width) / 2 : at === 'right' ? x + away : x - away - width
  const top = !isUpright ? y + ((lean - 1) * height) / 2 : at === 'below' ? y + away : y - away - height
  return { left, top, right: left + width, bottom: top + height }
}

/** The best side for each boat, one after the other. `isParted`: the picture also says what each part of the network can do. */
export function sidesOf(
  places: ReadonlyMap<NodeId, Place>,
  isParted: boolean,
  room: Space,
  sizes: Readonly<Record<NodeId, Space>> = {},
): ReadonlyMap<NodeId, Side> {
  const all = [...places.values()]
  const lines = all.flatMap((from, nth) => all.slice(nth + 1).map((to) => [from, to] as const))
  const taken: Box[] = isParted ? [...textsIn(room)] : []
  const sides = new Map<NodeId, Side>()
  for (const [id, place] of places) {
    const cost = (side: Side): number => {
      const box = boxAt(place, side, room, sizes[id])
      const covers = taken.some((other) => meet(box, other)) || all.some((boat) => meet(box, boxAround(boat, boatRadius(room))))
      return (isOutside(box, room) || covers ? lines.length + 1 : 0) + lines.filter(([from, to]) => crosses(wider(box), from, to)).length
    }
    const best = SIDES.reduce((one, other) => (cost(other) < cost(one) ? other : one))
    sides.set(id, { ...best, isCrossed: cost(best) > 0 })
    taken.push(boxAt(place, best, room, sizes[id]))
  }
  return sides
}

/** The texts of Sides.svelte. */
export function textsIn({ width, height }: Space): readonly Box[] {
  if (reefOf({ width, height }) === 'upright') return [{ left: 0, top: 0, right: width, bottom: 102 }]
  return [
    { left: 0, top: 0, right: width / 2, bottom: 36 },
    { left: 0, top: height / 2 + 16, right: width, bottom: height / 2 + 48 },
  ]
}

function wider({ left, top, right, bottom }: Box): Box {
  return { left: left - CLEAR_PX, top: top - CLEAR_PX, right: right + CLEAR_PX, bottom: bottom + CLEAR_PX }
}

export function isOutside({ left, top, right, bottom }: Box, { width, height }: Space): boolean {
  return left < 0 || top < 0 || right > width || bottom > height
}

export function boxAround({ x, y }: Place, radius: number): Box {
  return { left: x - radius, top: y - radius, right: x + radius, bottom: y + radius }
}

export function meet(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}

/** True if the line passes through the box. */
export function crosses({ left, top, right, bottom }: Box, from: Place, to: Place): boolean {
  let [begins, ends] = [0, 1]
  for (const [start, way, least, most] of [
    [from.x, to.x - from.x, left, right],
    [from.y, to.y - from.y, top, bottom],
  ] as const) {
    if (way === 0 && (start <= least || start >= most)) return false
    if (way === 0) continue
    const [one, other] = [(least - start) / way, (most - start) / way]
    begins = Math.max(begins, Math.min(one, other))
    ends = Math.min(ends, Math.max(one, other))
  }
  return begins < ends
}
