/** Layout for large clusters: smaller nodes, and labels only where they cover nothing. The table lists every name. */
import type { NodeId } from '../../shared/raft/types.ts'
import { boxAround, boxOf, isOutside, boxesOverlap, captionBoxes, type Box, type Side } from './labels.ts'
import { nodeRadius, partitionAxisOf, type Place, type Space } from './layout.ts'

/** The most nodes that fit in the panel at normal size, with names and roles. */
const SMALL_CLUSTER_MAX = 7
/** Nodes that would be closer than this alternate between two rings. */
const APART_PX = 30
/** With more nodes than this, labels would be ambiguous, so only notable nodes get one. */
const NAMED_MAX = 20
/** Margin around a ring, for labels. */
const MARGIN_PX = 20
const RADIUS_MIN = 4
/** Distance between a node and its label. */
export const NEAR_PX = 6
/** The area occupied by the panel's clock. */
const CLOCK: Box = { left: 0, top: 0, right: 104, bottom: 20 }
const SIDES: readonly Side[] = [0, 0.7, -0.7].flatMap((lean) =>
  (['right', 'left', 'below', 'above'] as const).map((at) => ({ at, lean })),
)

export function isLargeCluster(nodes: number): boolean {
  return nodes > SMALL_CLUSTER_MAX
}

/** Each node's centre, in px: on one ring, or on one ring per side of a partition. */
export function largeClusterPlaces(parts: readonly (readonly NodeId[])[], space: Space): ReadonlyMap<NodeId, Place> {
  const [most = [], ...rest] = parts
  const { width, height } = space
  if (rest.length === 0) {
    const reach = Math.min(width, height) / 2 - nodeRadius(space) - MARGIN_PX
    return ringOf(
      most,
      { x: width / 2, y: height / 2 },
      { width: Math.min(reach * 1.3, width / 2 - 2 * nodeRadius(space)), height: reach },
    )
  }
  const [one, other] =
    partitionAxisOf(space) === 'upright'
      ? [
          ringOf(most, { x: width * 0.31, y: height * 0.6 }, { width: width * 0.2, height: height * 0.3 }),
          ringOf(rest.flat(), { x: width * 0.83, y: height * 0.6 }, { width: width * 0.1, height: height * 0.3 }),
        ]
      : [
          ringOf(most, { x: width / 2, y: height * 0.33 }, { width: width * 0.4, height: height * 0.12 }),
          ringOf(rest.flat(), { x: width / 2, y: height * 0.84 }, { width: width * 0.3, height: height * 0.07 }),
        ]
  return new Map([...one, ...other])
}

/** Spaces nodes evenly on an ellipse, starting at the top. `reach`: its semi-axes. */
function ringOf(ids: readonly NodeId[], centre: Place, reach: Space): ReadonlyMap<NodeId, Place> {
  const at = (angle: number, inward = 0): Place => ({
    x: centre.x + (reach.width - inward) * Math.sin(angle),
    y: centre.y - (reach.height - inward) * Math.cos(angle),
  })
  let around = 0
  const steps = Array.from({ length: 720 }, (_, nth) => {
    const [angle, next] = [(nth * Math.PI) / 360, ((nth + 1) * Math.PI) / 360]
    return { turn: angle, until: (around += distance(at(angle), at(next))) }
  })
  const apart = around / ids.length
  const inward = apart < APART_PX ? Math.min(APART_PX * 0.8, reach.width / 2, reach.height / 2) : 0
  return new Map(
    ids.map((id, nth) => [id, at(steps.find(({ until }) => until > nth * apart)?.turn ?? 0, (nth % 2) * inward)]),
  )
}

/** The largest node radius at which no two nodes touch. */
export function largeClusterRadius(places: ReadonlyMap<NodeId, Place>, space: Space): number {
  const all = [...places.values()]
  const nearest = all.reduce(
    (least, one, nth) => Math.min(least, ...all.slice(nth + 1).map((other) => distance(one, other))),
    Infinity,
  )
  // In the smallest diagram, crowded nodes give up the minimum size rather than overlap.
  return Math.min(Math.max(RADIUS_MIN, Math.min(nodeRadius(space) * 0.8, nearest * 0.36)), nearest * 0.48)
}

interface LabelInput {
  readonly places: ReadonlyMap<NodeId, Place>
  readonly radius: number
  /** Sizes of the labels that have been measured so far. */
  readonly sizes: Readonly<Record<NodeId, Space>>
  /** Nodes that are labelled first, over other nodes if necessary. */
  readonly notable: readonly NodeId[]
  readonly isParted: boolean
}

/** Positions the labels that fit, pointing as far outward as possible. */
export function largeClusterSides(
  { places, radius, sizes, notable, isParted }: LabelInput,
  space: Space,
): ReadonlyMap<NodeId, Side> {
  const nodes = [...places.values()].map((place) => boxAround(place, radius))
  const taken = [CLOCK, ...(isParted ? captionBoxes(space) : [])]
  const sides = new Map<NodeId, Side>()
  for (const id of new Set([...notable, ...(places.size > NAMED_MAX ? [] : places.keys())])) {
    const [place, size] = [places.get(id), sizes[id]]
    if (place === undefined || size === undefined) continue
    const free = SIDES.map((side) => ({ side, box: boxOf(place, side, size, radius + NEAR_PX) }))
      .filter(({ box }) => !isOutside(box, space) && !taken.some((other) => boxesOverlap(box, other)))
      .toSorted((a, b) => outward(b.box, place, space) - outward(a.box, place, space))
    const clear = free.find(({ box }) => !nodes.some((nodeBox) => boxesOverlap(box, nodeBox)))
    const best = clear ?? (notable.includes(id) ? free[0] : undefined)
    if (best === undefined) continue
    sides.set(id, { ...best.side, isCrossed: true })
    taken.push(best.box)
  }
  return sides
}

/** Scores how directly a label's box points away from the diagram's centre, seen from its node. Higher is better. */
function outward({ left, top, right, bottom }: Box, { x, y }: Place, { width, height }: Space): number {
  const [across, down] = [(left + right) / 2 - x, (top + bottom) / 2 - y]
  return (across * (x - width / 2) + down * (y - height / 2)) / Math.hypot(across, down)
}

function distance(a: Place, b: Place): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}
