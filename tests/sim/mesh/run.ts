/**
 * A simulated world in which pages are linked as in browsers, by way of each other too, and in which two of the browsers never hear each
 * other, or only one of them the other: no healing ends that, and all the same everybody must agree.
 */
import { LIMITS } from '../../../shared/limits.ts'
import { Dice } from '../../../shared/sim/prng.ts'
import { runSeed } from '../harness/run.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import type { Verdict } from '../harness/run-result.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { MeshNetwork } from './network.ts'

export interface MeshVerdict extends Verdict {
  /** Pieces that pages passed on for others. */
  readonly carried: number
  /** Signals by which the server passed frames on. */
  readonly byServer: number
}

export async function runMeshSeed({ seed, trace }: { readonly seed: number; readonly trace?: Trace }): Promise<MeshVerdict> {
  let network: MeshNetwork | null = null
  const dice = new Dice(seed, 'apart')
  const isApart = drawApart(dice)
  const profile = { machinesMax: dice.pick([2, 3, 3, 4]), pagesMax: dice.pick([1, 1, 2]) }
  // The rules of large rooms, in small ones.
  const linkedTabs = dice.pick([LIMITS.linkedTabs, LIMITS.linkedTabs, 1, 0])
  const verdict = await runSeed({
    seed,
    surround: (world, profile, sent) => (network = new MeshNetwork(world, profile, sent, isApart, linkedTabs)),
    profile,
    ...(trace === undefined ? {} : { trace }),
  })
  return { ...verdict, carried: network!.count('carried'), byServer: network!.byServer }
}

/** Mostly the first two, since there may be no third. */
function drawApart(dice: Dice): Barrier {
  const [one, other] = dice.pick([
    [0, 1],
    [1, 0],
    [1, 2],
    [2, 0],
  ] as const)
  const isOneWay = dice.chance(0.3)
  return ({ machine: from }, { machine: to }) => (from === one && to === other) || (!isOneWay && from === other && to === one)
}
