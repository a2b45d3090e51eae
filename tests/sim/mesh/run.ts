/**
 * A simulated world in which pages are linked as in browsers, by way of each other too, and in which two of the browsers never hear each
 * other, or only one of them the other: no healing ends that, and all the same everybody must agree.
 */
import { LIMITS } from '../../../shared/limits.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import { runSeed } from '../harness/run.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import type { RunResult } from '../harness/run-result.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { MeshNetwork } from './network.ts'

export interface MeshVerdict extends RunResult {
  /** Pieces that pages passed on for others. */
  readonly carried: number
  /** Signals by which the server passed frames on. */
  readonly byServer: number
}

export async function runMeshSeed({ seed, trace }: { readonly seed: number; readonly trace?: Trace }): Promise<MeshVerdict> {
  let network: MeshNetwork | null = null
  const prng = new Prng(seed, 'apart')
  const isApart = drawApart(prng)
  const profile = { machinesMax: prng.pick([2, 3, 3, 4]), pagesMax: prng.pick([1, 1, 2]) }
  // The rules of large rooms, in small ones.
  const linkedTabs = prng.pick([LIMITS.linkedTabs, LIMITS.linkedTabs, 1, 0])
  const verdict = await runSeed({
    seed,
    surround: (simulation, profile, sent) => (network = new MeshNetwork(simulation, profile, sent, isApart, linkedTabs)),
    profile,
    ...(trace === undefined ? {} : { trace }),
  })
  return { ...verdict, carried: network!.count('carried'), byServer: network!.byServer }
}

/** Mostly the first two, since there may be no third. */
function drawApart(prng: Prng): Barrier {
  const [one, other] = prng.pick([
    [0, 1],
    [1, 0],
    [1, 2],
    [2, 0],
  ] as const)
  const isOneWay = prng.chance(0.3)
  return ({ machine: from }, { machine: to }) => (from === one && to === other) || (!isOneWay && from === other && to === one)
}
