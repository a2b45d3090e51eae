/** Additional users of the full-stack simulation, who keep the list in sections. */
import type { Millis } from '../../../shared/host/ports.ts'
import { TAKE_LEVEL } from '../../../shared/limits.ts'
import { pendingCommands } from '../../../shared/list-client/pending-commands.ts'
import { overlay } from '../../../shared/list/optimistic.ts'
import { mayEdit } from '../../../shared/sim/clients.ts'
import type { Cluster } from '../../../shared/sim/cluster.ts'
import { sectionCommand } from '../recovery/section-workload.ts'

/**
 * Submits random commands from random pages until `until`. Each is based on what its page shows, which may be outdated.
 */
export function startSectionEditing(cluster: Cluster, until: Millis): void {
  const { simulation, clients, profile } = cluster
  const prng = simulation.prng('sections')
  let count = 0
  const step = (): void => {
    if (simulation.now > until) return
    // Below that level, the ordinary commands that `sectionCommand` also chooses would have unknown fields.
    const ready = cluster.pages.filter((page) => mayEdit(page) && page.client!.replica.level >= TAKE_LEVEL)
    if (ready.length > 0) {
      const page = prng.pick(ready)
      const { level, agreed } = page.client!.replica
      const seen = overlay(level, agreed, pendingCommands(page.client!)).list
      clients.submit(page, sectionCommand(seen, level, prng, `row ${++count}`))
    }
    simulation.after(prng.between(0, profile.commandEvery), step)
  }
  step()
}
