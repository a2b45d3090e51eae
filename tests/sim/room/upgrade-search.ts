import { buildWithMutant } from '../../mutants/inject.ts'
import type { Patch } from '../../mutants/mutant.ts'
import { OLDER_AUTOPILOT } from '../room-upgrade-mutants.ts'
import type { Library } from './upgrade-browsers.ts'
import type * as Upgrade from './upgrade-run.ts'

/** With patches, it stops at the first violation. */
export async function searchUpgradeSeeds(
  patches: readonly Patch[],
  count: number,
): Promise<readonly Upgrade.UpgradeRunResult[]> {
  const { runUpgradeSeed } = await buildWithMutant<typeof Upgrade>('tests/sim/room/upgrade-run.ts', patches)
  const olderLibrary = await buildWithMutant<Library>('tests/sim/room/upgrade-library.ts', OLDER_AUTOPILOT)
  const results: Upgrade.UpgradeRunResult[] = []
  for (let seed = 1; seed <= count; seed++) {
    results.push(await runUpgradeSeed(seed, olderLibrary))
    if (patches.length > 0 && results.at(-1)!.violation !== null) break
  }
  return results
}
