/**
 * One run of the mesh simulation: pages use the real mesh, including relays, and two of the browsers are permanently
 * cut off from each other in one or both directions. All tabs must still agree.
 */
import { LIMITS } from '../../../shared/limits.ts'
import { Prng } from '../../../shared/sim/prng.ts'
import { runSeed } from '../harness/run.ts'
import type { Barrier } from '../../../shared/sim/transport.ts'
import type { RunResult } from '../harness/run-result.ts'
import type { Trace } from '../../../shared/sim/simulation.ts'
import { MeshNetwork } from './network.ts'

export interface MeshRunResult extends RunResult {
  /** Number of fragments that pages relayed for their peers. */
  readonly carried: number
  /** Number of signals in which the server relayed frames. */
  readonly byServer: number
}

export async function runMeshSeed({
  seed,
  trace,
}: {
  readonly seed: number
  readonly trace?: Trace
}): Promise<MeshRunResult> {
  let network: MeshNetwork | null = null
  const prng = new Prng(seed, 'apart')
  const permanentCut = drawPermanentCut(prng)
  const profile = { machinesMax: prng.pick([2, 3, 3, 4]), pagesMax: prng.pick([1, 1, 2]) }
  // A low limit makes small rooms use the sparse topology of large ones.
  const linkedTabs = prng.pick([LIMITS.linkedTabs, LIMITS.linkedTabs, 1, 0])
  const result = await runSeed({
    seed,
    surround: (simulation, profile, sent) =>
      (network = new MeshNetwork(simulation, profile, sent, permanentCut, linkedTabs)),
    profile,
    ...(trace === undefined ? {} : { trace }),
  })
  return { ...result, carried: network!.count('carried'), byServer: network!.byServer }
}

/** Draws the permanent cut. It is often between the first two browsers, since there may be no third. */
function drawPermanentCut(prng: Prng): Barrier {
  const [one, other] = prng.pick([
    [0, 1],
    [1, 0],
    [1, 2],
    [2, 0],
  ] as const)
  const isOneWay = prng.chance(0.3)
  return ({ machine: from }, { machine: to }) =>
    (from === one && to === other) || (!isOneWay && from === other && to === one)
}
