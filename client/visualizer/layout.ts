/** The positions of the boats. Each keeps its place whoever leads. A partitioned network is drawn on two sides of a reef. */
import { isCut } from './playback/queries.ts'
import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'
import type { NodeId } from '../../shared/raft/types.ts'

export interface Place {
  readonly x: number
  readonly y: number
}

export interface Space {
  readonly width: number
  readonly height: number
}

/** The direction of the reef: `upright` between left and right, `level` between above and below. */
export type Reef = 'upright' | 'level'

const LEVEL_BELOW_PX = 520
/** Below this height, three boats do not fit one below the other. */
const LOW_PX = 380
/** The room above a boat's centre, and below it for two lines of text. */
const ABOVE = 1.3
const BELOW_PX = 48
/** The room beside the outer boats, for their names. */
const ASIDE_PX = 88

/** The distance from the centre of a boat to its buoy, in px. */
export function boatRadius(room: Space): number {
  return isNarrow(room) ? (room.height < 300 ? 19 : 22) : 28
}

/** True for the panel of a list, and for phones. */
export function isNarrow({ width }: Space): boolean {
  return width < LEVEL_BELOW_PX
}

export function reefOf(room: Space): Reef {
  return isNarrow(room) ? 'level' : 'upright'
}

/** Groups of nodes that reach each other, directly or over others, the largest first. More than one means a partition. */
export function partsOf({ nodes, faults }: ClusterFrame): readonly (readonly NodeId[])[] {
  const left = new Set(nodes.map(({ id }) => id))
  const parts: NodeId[][] = []
  for (const { id } of nodes) {
    if (!left.delete(id)) continue
    const part = [id]
    for (const reached of part) {
      for (const other of left) {
        if (isCut(faults, reached, other)) continue
        left.delete(other)
        part.push(other)
      }
    }
    parts.push(nodes.filter((node) => part.includes(node.id)).map((node) => node.id))
  }
  return parts.toSorted((a, b) => b.length - a.length)
}

/** The centre of every boat, in px. */
export function placesOf(
  nodes: readonly Pick<DrawnNode, 'id'>[],
  parts: readonly (readonly NodeId[])[],
  room: Space,
): ReadonlyMap<NodeId, Place> {
  if (parts.length < 2)
    return ringOf(
      nodes.map(({ id }) => id),
      room,
    )
  const [most = [], ...rest] = parts
  const others = rest.flat()
  const sides =
    reefOf(room) === 'upright'
      ? [column(most, room, 0.06, 0.58), column(others, room, 0.68, 0.96)]
      : [row(most, room, 0), row(others, room, 1)]
  return new Map(sides.flatMap((side) => [...side]))
}

/** On a ring, beginning at the top. */
function ringOf(ids: readonly NodeId[], room: Space): ReadonlyMap<NodeId, Place> {
  const radius = boatRadius(room)
  const top = radius * ABOVE + 6
  const bottom = room.height - radius - BELOW_PX
  const across = Math.min(room.width * 0.336, room.height * 0.8, room.width / 2 - ASIDE_PX)
  return new Map(
    ids.map((id, nth) => {
      const turn = (nth / ids.length) * 2 * Math.PI - Math.PI / 2
      // With an odd number of boats, the lowest ones are above the lowest point of the circle.
      const lowest = ids.length % 2 === 1 && ids.length > 1 ? Math.cos(Math.PI / ids.length) : 1
      const down = (Math.sin(turn) + 1) / (1 + lowest)
      return [id, { x: room.width / 2 + across * Math.cos(turn), y: ids.length === 1 ? room.height / 2 : top + (bottom - top) * down }]
    }),
  )
}

/** Beside an upright reef, between two shares of the width: in a zigzag from the top. */
function column(ids: readonly NodeId[], room: Space, from: number, to: number): ReadonlyMap<NodeId, Place> {
  const bottom = room.height - boatRadius(room) - BELOW_PX
  const isLow = room.height < LOW_PX
  const top = room.height * (isLow ? 0.28 : 0.36)
  return new Map(
    ids.map((id, nth) => {
      // Too low for boats one below the other.
      if (isLow) return [id, { x: room.width * (from + ((to - from) * (nth + 0.5)) / ids.length), y: nth % 2 === 0 ? top : bottom }]
      const down = ids.length === 1 ? 0.4 : nth / (ids.length - 1)
      const across = ids.length === 1 ? 0.5 : nth % 2 === 0 ? 0.28 : 0.78
      return [id, { x: room.width * (from + (to - from) * across), y: top + (bottom - top) * down }]
    }),
  )
}

/** Above or below a level reef: side by side in a slight zigzag, so that all connections are visible. */
function row(ids: readonly NodeId[], room: Space, side: 0 | 1): ReadonlyMap<NodeId, Place> {
  const lowest = room.height - boatRadius(room) - BELOW_PX
  // With room for a name above.
  const highest = boatRadius(room) + BELOW_PX - 4
  const middle = side === 0 ? Math.max(highest, room.height * 0.27) : Math.min(lowest, room.height * 0.8)
  return new Map(
    ids.map((id, nth) => {
      const y = middle + (nth % 2) * room.height * (side === 0 ? 0.04 : -0.04)
      return [id, { x: (room.width * (nth + 0.5)) / ids.length, y }]
    }),
  )
}
