/** The faults of a run. They are drawn in advance as a list, so that the list of a failing run can be shortened. */
import type { Millis } from '../../../shared/host/ports.ts'
import { hashOf } from '../../../shared/sim/prng.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'

/** Faults of one page. */
const TO_PAGES = [
  'close-tab',
  'crash-tab',
  'crash-at-save',
  'reload',
  'duplicate',
  'close-others',
  'freeze',
  'throttle',
  'jump',
  'burst',
] as const
/** Faults of one browser, or of all. */
const TO_BROWSERS = ['open-tab', 'new-machine', 'kill-browser', 'restart-all', 'close-all', 'freeze-many'] as const
/** Faults of stored data, or of all clocks at once. They are rare, because few runs recover from many of them. */
const NOW_AND_THEN = ['wipe', 'roll-back', 'throttle-many'] as const
/** A profile is copied to another browser. The profile of the run says how often. */
const TO_PROFILES = ['move', 'copy'] as const
/** Faults of the leader, or of all others. */
const TO_LEADERS = ['crash-leader', 'strand-leader', 'succeed-leader'] as const
const TO_NETWORK = ['partition', 'isolate', 'one-way', 'cut-pair', 'clog', 'signaling'] as const

/** Never drawn, only requested: no run survives it without help. */
const TO_MEMORY = ['corrupt'] as const

export type PageFault = (typeof TO_PAGES)[number] | (typeof TO_MEMORY)[number]
export type BrowserFault = (typeof TO_BROWSERS)[number] | (typeof NOW_AND_THEN)[number] | (typeof TO_PROFILES)[number]
export type NetworkFault = (typeof TO_NETWORK)[number]
export type LeaderFault = (typeof TO_LEADERS)[number]
export type FaultKind = PageFault | BrowserFault | LeaderFault | NetworkFault

/** Likelier kinds are listed twice. */
const KINDS: readonly FaultKind[] = [
  ...TO_PAGES,
  ...TO_BROWSERS,
  ...TO_LEADERS,
  ...TO_NETWORK,
  'open-tab',
  'close-tab',
  'crash-at-save',
  'reload',
]

const isOneOf = <T extends string>(kind: string, kinds: readonly T[]): kind is T => (kinds as readonly string[]).includes(kind)
export const isPageFault = (kind: FaultKind): kind is PageFault => isOneOf(kind, [...TO_PAGES, ...TO_MEMORY])
export const isLeaderFault = (kind: FaultKind): kind is LeaderFault => isOneOf(kind, TO_LEADERS)
export const isNetworkFault = (kind: FaultKind): kind is NetworkFault => isOneOf(kind, TO_NETWORK)

export interface Fault {
  readonly at: Millis
  readonly kind: FaultKind
  /** In [0, 1). Selects one of the pages or machines that exist when the fault happens. */
  readonly who: number
  readonly other: number
  readonly lasts: Millis
}

/** Each run uses only some kinds, because a frequent fault can hide the effects of others (swarm testing). */
export function drawFaults(prng: Prng, profile: Profile): readonly Fault[] {
  const { quiet, chaos, faultEvery, moves, copies } = profile
  const kinds = profile.isAtLeaders ? [...TO_LEADERS, 'crash-at-save' as const] : KINDS.filter(() => prng.chance(0.6))
  const faults: Fault[] = [...drawArrivals(prng, profile)]
  for (let at = quiet + prng.between(0, 500); at < quiet + chaos && kinds.length > 0; at += prng.between(0, 2 * faultEvery)) {
    const lasts = prng.chance(0.5) ? prng.between(1, 400) : prng.between(200, 4_000)
    faults.push({ at, kind: prng.pick(kinds), who: prng.next(), other: prng.next(), lasts })
  }
  for (let count = prng.pick([0, 0, 1, 2, 3]); count > 0; count--) {
    const at = quiet + prng.between(0, chaos)
    faults.push({ at, kind: prng.pick(NOW_AND_THEN), who: prng.next(), other: prng.next(), lasts: prng.between(50, 2_000) })
  }
  for (const kind of TO_PROFILES) {
    for (let count = kind === 'move' ? moves : copies; count > 0; count--) {
      const at = quiet + prng.between(0, chaos)
      faults.push({ at, kind, who: prng.next(), other: prng.next(), lasts: prng.between(50, 2_000) })
    }
  }
  return faults
}

/** Small clusters show little, so several tabs open first, on this machine and on others. */
function drawArrivals(prng: Prng, { machinesMax, arrivals }: Profile): readonly Fault[] {
  return Array.from({ length: arrivals }, (_, k) => {
    const kind = machinesMax === 1 || prng.chance(0.4) ? 'open-tab' : 'new-machine'
    return { at: 10 + 100 * k * prng.next(), kind, who: prng.next(), other: prng.next(), lasts: 0 }
  })
}

/** Assigns a name to a group by the fault's own random numbers, the same for as long as the fault lasts. */
export function groupOf(name: string, fault: Fault): number {
  return hashOf(`${name} ${fault.other}`) % 2
}

export function describeFault({ at, kind, who, other, lasts }: Fault): string {
  return `${at.toFixed(1)} ${kind} who ${who.toFixed(3)} other ${other.toFixed(3)} lasts ${lasts.toFixed(1)}`
}
