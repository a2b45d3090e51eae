/** The picture of many tabs: the boats are smaller, and names stand only where they cover nothing. The table has all of them. */
import type { NodeId } from '../../shared/raft/types.ts'
import { boxAround, boxOf, isOutside, meet, textsIn, type Box, type Side } from './labels.ts'
import { boatRadius, reefOf, type Place, type Space } from './layout.ts'

/** So many boats of the usual size fit into the panel with their names and roles. */
const FEW = 7
/** Boats that would be closer than this lie on two rings. */
const APART_PX = 30
/** Beside more boats than this, it would not be clear whose name is whose. */
const NAMED_MAX = 20
/** Around a ring, for a name. */
const MARGIN_PX = 20
const RADIUS_MIN = 4
/** From the boat to its name. */
export const NEAR_PX = 6
/** The clock of the panel. */
const CLOCK: Box = { left: 0, top: 0, right: 104, bottom: 20 }
const SIDES: readonly Side[] = [0, 0.7, -0.7].flatMap((lean) => (['right', 'left', 'below', 'above'] as const).map((at) => ({ at, lean })))

export function isCrowd(boats: number): boolean {
  return boats > FEW
}

/** The centre of every boat, in px: on a ring, or on one for each side of the reef. */
export function placesInCrowd(parts: readonly (readonly NodeId[])[], room: Space): ReadonlyMap<NodeId, Place> {
  const [most = [], ...rest] = parts
  const { width, height } = room
  if (rest.length === 0) {
    const reach = Math.min(width, height) / 2 - boatRadius(room) - MARGIN_PX
    return ringOf(most, { x: width / 2, y: height / 2 }, { width: Math.min(reach * 1.3, width / 2 - 2 * boatRadius(room)), height: reach })
  }
  const [one, other] =
    reefOf(room) === 'upright'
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

/** At equal distances on an ellipse, beginning at the top. `reach`: its half axes. */
function ringOf(ids: readonly NodeId[], centre: Place, reach: Space): ReadonlyMap<NodeId, Place> {
  const at = (turn: number, inward = 0): Place => ({
    x: centre.x + (reach.width - inward) * Math.sin(turn),
    y: centre.y - (reach.height - inward) * Math.cos(turn),
  })
  let around = 0
  const steps = Array.from({ length: 720 }, (_, nth) => {
    const [turn, next] = [(nth * Math.PI) / 360, ((nth + 1) * Math.PI) / 360]
    return { turn, until: (around += distance(at(turn), at(next))) }
  })
  const apart = around / ids.length
  const inward = apart < APART_PX ? Math.min(APART_PX * 0.8, reach.width / 2, reach.height / 2) : 0
  return new Map(ids.map((id, nth) => [id, at(steps.find(({ until }) => until > nth * apart)?.turn ?? 0, (nth % 2) * inward)]))
}

/** The largest radius at which no two boats touch. */
export function radiusInCrowd(places: ReadonlyMap<NodeId, Place>, room: Space): number {
  const all = [...places.values()]
  const nearest = all.reduce((least, one, nth) => Math.min(least, ...all.slice(nth + 1).map((other) => distance(one, other))), Infinity)
  return Math.max(RADIUS_MIN, Math.min(boatRadius(room) * 0.8, nearest * 0.36))
}

interface Crowd {
  readonly places: ReadonlyMap<NodeId, Place>
  readonly radius: number
  /** Of the names, as far as they are measured. */
  readonly sizes: Readonly<Record<NodeId, Space>>
  /** These are named first, and on top of other boats if there is no other way. */
  readonly notable: readonly NodeId[]
  readonly isParted: boolean
}

/** The side of each name for which there is room, as far outward as possible. */
export function sidesInCrowd({ places, radius, sizes, notable, isParted }: Crowd, room: Space): ReadonlyMap<NodeId, Side> {
  const boats = [...places.values()].map((place) => boxAround(place, radius))
  const taken = [CLOCK, ...(isParted ? textsIn(room) : [])]
  const sides = new Map<NodeId, Side>()
  for (const id of new Set([...notable, ...(places.size > NAMED_MAX ? [] : places.keys())])) {
    const [place, size] = [places.get(id), sizes[id]]
    if (place === undefined || size === undefined) continue
    const free = SIDES.map((side) => ({ side, box: boxOf(place, side, size, radius + NEAR_PX) }))
      .filter(({ box }) => !isOutside(box, room) && !taken.some((other) => meet(box, other)))
      .toSorted((a, b) => outward(b.box, place, room) - outward(a.box, place, room))
    const clear = free.find(({ box }) => !boats.some((boat) => meet(box, boat)))
    const best = clear ?? (notable.includes(id) ? free[0] : undefined)
    if (best === undefined) continue
    sides.set(id, { ...best.side, isCrossed: true })
    taken.push(best.box)
  }
  return sides
}

/** The larger, the more exactly the box lies behind its boat as seen from the middle of the picture. */
function outward({ left, top, right, bottom }: Box, { x, y }: Place, { width, height }: Space): number {
  const [across, down] = [(left + right) / 2 - x, (top + bottom) / 2 - y]
  return (across * (x - width / 2) + down * (y - height / 2)) / Math.hypot(across, down)
}

function distance(a: Place, b: Place): number {
  return Math.hypot(a.x - b.x, a.y - b.y)
}
