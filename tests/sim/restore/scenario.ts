/**
 * The parameters of one restore simulation. Each run uses only some kinds of fault, so that rare sequences of them
 * occur.
 */
import type { Prng } from '../../../shared/sim/prng.ts'

const FAULTS = [
  'restore server',
  'empty server',
  'damage server',
  'restart server',
  'restore browser',
  'empty browser',
  'fresh copy',
  'keep and stop',
  'partition',
] as const
type Fault = (typeof FAULTS)[number]

export interface Scenario {
  readonly servers: number
  /** The list is kept encrypted, which needs exactly one server. */
  readonly isEncrypted?: boolean
  readonly faults: readonly Fault[]
  /** If false, users open the list one after another, and are never online together before the end. */
  readonly usersMeet: boolean
  /** Whether Keep is pressed at the start. Otherwise a user presses it later. */
  readonly isKeptAtOnce: boolean
  /** The probability that a user who is offered "Go on without it" presses it before the next edit. */
  readonly impatience: number
  readonly hasGuests: boolean
}

export function drawScenario(prng: Prng, isEncrypted = false): Scenario {
  const servers = isEncrypted ? 1 : prng.pick([0, 1, 1, 1, 2])
  const possible = FAULTS.filter((fault) => servers > 0 || !/server|keep/.test(fault))
  const restore = servers > 0 ? 'restore server' : 'restore browser'
  const certain = prng.pick([restore, isEncrypted ? 'damage server' : restore, 'partition', prng.pick(possible)])
  return {
    servers,
    faults: possible.filter((fault) => fault === certain || prng.chance(0.25)),
    usersMeet: prng.chance(0.4),
    isKeptAtOnce: prng.chance(0.6),
    impatience: prng.pick([0, 0.3, 1, 1]),
    hasGuests: prng.chance(0.15),
  }
}
