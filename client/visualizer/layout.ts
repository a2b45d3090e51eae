/**
 * Node positions in the diagram. A node keeps its position when leadership changes. A partition is drawn on two sides
 * of a dividing line.
 */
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

/** Orientation of the partition line: `upright` is vertical, `level` is horizontal. */
export type PartitionAxis = 'upright' | 'level'

const NARROW_BELOW_PX = 520
/** Below this height, three nodes do not fit in a column. */
const LOW_PX = 380
/** Space above a node's centre (in radii), and below the node for two lines of text. */
const ABOVE = 1.3
const BELOW_PX = 48
/** Space beside the outermost nodes, for their labels. */
const ASIDE_PX = 88

/** Radius of a node's circle, in px. */
export function nodeRadius(space: Space): number {
  return isNarrow(space) ? (space.height < 300 ? 19 : 22) : 28
}

/** True in a list's side panel and on phones. */
export function isNarrow({ width }: Space): boolean {
  return width < NARROW_BELOW_PX
}

export function partitionAxisOf(space: Space): PartitionAxis {
  return isNarrow(space) ? 'level' : 'upright'
}

/** The network's connected components, largest first. More than one means a partition. */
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

/** Each node's centre, in px. */
export function placesOf(
  nodes: readonly Pick<DrawnNode, 'id'>[],
  parts: readonly (readonly NodeId[])[],
  space: Space,
): ReadonlyMap<NodeId, Place> {
  if (parts.length < 2) {
    return ringOf(
      nodes.map(({ id }) => id),
      space,
    )
  }
  const [largest = [], ...rest] = parts
  const others = rest.flat()
  const sides =
    partitionAxisOf(space) === 'upright'
      ? [column(largest, space, 0.06, 0.58), column(others, space, 0.68, 0.96)]
      : [row(largest, space, 0), row(others, space, 1)]
  return new Map(sides.flatMap((side) => [...side]))
}

/** Places nodes on a ring, starting at the top. */
function ringOf(ids: readonly NodeId[], space: Space): ReadonlyMap<NodeId, Place> {
  const radius = nodeRadius(space)
  const top = radius * ABOVE + 6
  const bottom = space.height - radius - BELOW_PX
  const across = Math.min(space.width * 0.336, space.height * 0.8, space.width / 2 - ASIDE_PX)
  return new Map(
    ids.map((id, nth) => {
      const angle = (nth / ids.length) * 2 * Math.PI - Math.PI / 2
      // With an odd number of nodes, none sits at the circle's lowest point, so stretch the ring.
      const lowest = ids.length % 2 === 1 && ids.length > 1 ? Math.cos(Math.PI / ids.length) : 1
      const down = (Math.sin(angle) + 1) / (1 + lowest)
      return [
        id,
        {
          x: space.width / 2 + across * Math.cos(angle),
          y: ids.length === 1 ? space.height / 2 : top + (bottom - top) * down,
        },
      ]
    }),
  )
}

/**
 * Places one side of a vertical partition line in a zigzag from the top. `from` and `to` are fractions of the width.
 */
function column(ids: readonly NodeId[], space: Space, from: number, to: number): ReadonlyMap<NodeId, Place> {
  const bottom = space.height - nodeRadius(space) - BELOW_PX
  const isLow = space.height < LOW_PX
  const top = space.height * (isLow ? 0.28 : 0.36)
  return new Map(
    ids.map((id, nth) => {
      // The diagram is too short to stack the nodes.
      if (isLow) {
        return [
          id,
          { x: space.width * (from + ((to - from) * (nth + 0.5)) / ids.length), y: nth % 2 === 0 ? top : bottom },
        ]
      }
      const down = ids.length === 1 ? 0.4 : nth / (ids.length - 1)
      const across = ids.length === 1 ? 0.5 : nth % 2 === 0 ? 0.28 : 0.78
      return [id, { x: space.width * (from + (to - from) * across), y: top + (bottom - top) * down }]
    }),
  )
}

/** Places one side of a horizontal partition line in a row, with a slight zigzag that keeps all edges visible. */
function row(ids: readonly NodeId[], space: Space, side: 0 | 1): ReadonlyMap<NodeId, Place> {
  const lowest = space.height - nodeRadius(space) - BELOW_PX
  // Leaves space for a label above the node.
  const highest = nodeRadius(space) + BELOW_PX - 4
  const middle = side === 0 ? Math.max(highest, space.height * 0.27) : Math.min(lowest, space.height * 0.8)
  return new Map(
    ids.map((id, nth) => {
      const y = middle + (nth % 2) * space.height * (side === 0 ? 0.04 : -0.04)
      return [id, { x: (space.width * (nth + 0.5)) / ids.length, y }]
    }),
  )
}
