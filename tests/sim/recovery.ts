/**
 * Runs the quorum-loss simulation over a range of seeds: devices are lost, users force new clusters whether needed or
 * not, and all reconnect.
 */
import type * as Parted from './recovery/run.ts'
import type { Patch } from '../mutants/mutant.ts'
import { buildWithMutant } from '../mutants/inject.ts'

const ENTRY = 'tests/sim/recovery/run.ts'

interface SearchResult {
  readonly broken: readonly string[]
  readonly clusters: number
  readonly survivors: number
  readonly steps: number
  readonly unions: number
  readonly listed: number
  readonly borrowed: number
  readonly sectionCommands: number
  readonly hiddenTransfers: number
  readonly offers: number
}

/** Runs `count` seeds, starting at `first`. With `stopsAtFirst`, stops at the first violation. */
export async function searchQuorumLossSeeds(
  patches: readonly Patch[],
  first: number,
  count: number,
  stopsAtFirst = false,
  options: Omit<Parted.QuorumLossOptions, 'seed'> = {},
): Promise<SearchResult> {
  const { runQuorumLossSeed: runPartedSeed } = await buildWithMutant<typeof Parted>(ENTRY, patches)
  const broken: string[] = []
  let [clusters, survivors, steps, unions, listed, borrowed, sectionCommands] = [0, 0, 0, 0, 0, 0, 0]
  let [hiddenTransfers, offers] = [0, 0]
  for (let seed = first; seed < first + count; seed++) {
    const result = await runPartedSeed({ seed, ...options })
    clusters += result.clusters
    survivors += result.survivors
    steps += result.steps
    unions += result.unions
    listed += result.listed
    borrowed += result.borrowed
    sectionCommands += result.sectionCommands ?? 0
    offers += result.offers ?? 0
    hiddenTransfers += result.hiddenTransfers ?? 0
    if (result.violation !== null) {
      broken.push(`seed ${seed}: ${result.violation.invariant}: ${result.violation.detail}`)
    }
    if (stopsAtFirst && broken.length > 0) break
  }
  return { broken, clusters, survivors, steps, unions, listed, borrowed, sectionCommands, hiddenTransfers, offers }
}
