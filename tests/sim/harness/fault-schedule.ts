/** Draws a run's faults in advance, as a list, so that the list of a failing run can be shrunk. */
import type { Millis } from '../../../shared/host/ports.ts'
import { hashOf } from '../../../shared/sim/prng.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { Profile } from '../../../shared/sim/parameters.ts'

/** Faults of one page. */
const PAGE_FAULTS = [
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
const BROWSER_FAULTS = ['open-tab', 'new-machine', 'kill-browser', 'restart-all', 'close-all', 'freeze-many'] as const
/** Faults of stored data, or of all clocks at once. They are rare, because few runs survive many of them. */
const RARE_FAULTS = ['wipe', 'roll-back', 'throttle-many'] as const
/** A browser profile is moved or cloned. The run's parameters say how often. */
const PROFILE_FAULTS = ['move', 'copy'] as const
/** Faults that target the leader. */
const LEADER_FAULTS = ['crash-leader', 'strand-leader', 'succeed-leader'] as const
const NETWORK_FAULTS = ['partition', 'isolate', 'one-way', 'cut-pair', 'clog', 'signaling'] as const
/** A tab, or every tab of a browser, is hidden for a while. It is then shown again, or closed and later reopened. */
const VISIBILITY_FAULTS = ['hide-tab', 'hide-browser', 'hide-and-close'] as const

/** Never drawn at random, only requested by tests, because no run survives it unaided. */
const MEMORY_FAULTS = ['corrupt'] as const

export type PageFault = (typeof PAGE_FAULTS)[number] | (typeof MEMORY_FAULTS)[number] | 'suspend'
export type BrowserFault =
  | (typeof BROWSER_FAULTS)[number]
  | (typeof RARE_FAULTS)[number]
  | (typeof PROFILE_FAULTS)[number]
export type NetworkFault = (typeof NETWORK_FAULTS)[number]
export type LeaderFault = (typeof LEADER_FAULTS)[number]
type VisibilityFault = (typeof VISIBILITY_FAULTS)[number]
export type FaultKind = PageFault | BrowserFault | LeaderFault | NetworkFault | VisibilityFault

/** Likelier kinds are listed twice. */
const KINDS: readonly FaultKind[] = [
  ...PAGE_FAULTS,
  ...BROWSER_FAULTS,
  ...LEADER_FAULTS,
  ...NETWORK_FAULTS,
  'open-tab',
  'close-tab',
  'crash-at-save',
  'reload',
]

const isOneOf = <T extends string>(kind: string, kinds: readonly T[]): kind is T =>
  (kinds as readonly string[]).includes(kind)
export const isPageFault = (kind: FaultKind): kind is PageFault =>
  isOneOf(kind, [...PAGE_FAULTS, ...MEMORY_FAULTS, 'suspend'])
export const isLeaderFault = (kind: FaultKind): kind is LeaderFault => isOneOf(kind, LEADER_FAULTS)
export const isNetworkFault = (kind: FaultKind): kind is NetworkFault => isOneOf(kind, NETWORK_FAULTS)
export const isVisibilityFault = (kind: FaultKind): kind is VisibilityFault => isOneOf(kind, VISIBILITY_FAULTS)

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
  const kinds = profile.isAtLeaders
    ? [...LEADER_FAULTS, 'crash-at-save' as const]
    : KINDS.filter(() => prng.chance(0.6))
  const faults: Fault[] = [...drawArrivals(prng, profile)]
  for (
    let at = quiet + prng.between(0, 500);
    at < quiet + chaos && kinds.length > 0;
    at += prng.between(0, 2 * faultEvery)
  ) {
    const lasts = prng.chance(0.5) ? prng.between(1, 400) : prng.between(200, 4_000)
    faults.push({ at, kind: prng.pick(kinds), who: prng.next(), other: prng.next(), lasts })
  }
  for (let count = prng.pick([0, 0, 1, 2, 3]); count > 0; count--) {
    const at = quiet + prng.between(0, chaos)
    faults.push({
      at,
      kind: prng.pick(RARE_FAULTS),
      who: prng.next(),
      other: prng.next(),
      lasts: prng.between(50, 2_000),
    })
  }
  for (const kind of PROFILE_FAULTS) {
    for (let count = kind === 'move' ? moves : copies; count > 0; count--) {
      const at = quiet + prng.between(0, chaos)
      faults.push({ at, kind, who: prng.next(), other: prng.next(), lasts: prng.between(50, 2_000) })
    }
  }
  return faults
}

/** From this seed on, runs also have the fault `suspend`. Earlier seeds keep the runs that kill their mutants. */
export const FIRST_SUSPEND_SEED = 300_001

export function drawSuspensions(prng: Prng, { quiet, chaos }: Profile): readonly Fault[] {
  return Array.from({ length: 2 + prng.below(5) }, () => {
    const at = quiet + prng.between(0, chaos)
    return { at, kind: 'suspend', who: prng.next(), other: prng.next(), lasts: prng.between(1, 4_000) }
  })
}

/** Twice the time for which a hidden leader delays its transfer, so that tabs close before, during and after one. */
const HIDDEN_BEFORE_CLOSE_MAX_MS: Millis = 600

/** `every` is the mean time between two faults, and about how long a tab stays hidden. */
export function drawVisibilityFaults(
  prng: Prng,
  { from, to, every }: Readonly<Record<'from' | 'to' | 'every', Millis>>,
): readonly Fault[] {
  // Few clusters are fit for a transfer amid other faults, so the leader's browser is also hidden just before them.
  const early = Math.max(0, from - prng.between(0, 1_000))
  const faults: Fault[] = [{ at: early, kind: 'hide-browser', who: 0, other: 0, lasts: every }]
  for (let at = from + prng.between(0, every); at < to; at += prng.between(0, 2 * every)) {
    const kind = prng.pick(VISIBILITY_FAULTS)
    const lasts = prng.between(0, kind === 'hide-and-close' ? HIDDEN_BEFORE_CLOSE_MAX_MS : 2 * every)
    faults.push({ at, kind, who: prng.next(), other: prng.next(), lasts })
  }
  return faults
}

/** Opens several tabs at the start, on this machine and on others, because small clusters exercise little. */
function drawArrivals(prng: Prng, { machinesMax, arrivals }: Profile): readonly Fault[] {
  return Array.from({ length: arrivals }, (_, k) => {
    const kind = machinesMax === 1 || prng.chance(0.4) ? 'open-tab' : 'new-machine'
    return { at: 10 + 100 * k * prng.next(), kind, who: prng.next(), other: prng.next(), lasts: 0 }
  })
}

/** Assigns a name to group 0 or 1, deterministically for the given fault. */
export function groupOf(name: string, fault: Fault): number {
  return hashOf(`${name} ${fault.other}`) % 2
}

export function describeFault({ at, kind, who, other, lasts }: Fault): string {
  return `${at.toFixed(1)} ${kind} who ${who.toFixed(3)} other ${other.toFixed(3)} lasts ${lasts.toFixed(1)}`
}
