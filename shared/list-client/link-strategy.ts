/** Extends a list's recovery strategy, so that no switch or merge of clusters undoes the replacement of its link. */
import type { NodeId } from '../host/ports.ts'
import type { CommandResult } from '../list/commands.ts'
import type { RecoveryStrategy } from '../recovery/strategy.ts'
import { packReplace } from './final-entry.ts'
import type { ListReplica } from './list-replica.ts'
import type { ReplacedLink } from './replaced-link.ts'

type ListStrategy = RecoveryStrategy<CommandResult, ListReplica>

/**
 * `replaced` gets each cluster's replica before it applies anything. `merged` gets each node once its log is merged.
 */
export function withReplacements(strategy: ListStrategy, replaced: ReplacedLink, merged: Set<NodeId>): ListStrategy {
  return {
    ...strategy,
    content(unreported) {
      const setup = strategy.content(unreported)
      replaced.replica = setup.replica
      return setup
    },
    async missingCommands(input) {
      const missing = await strategy.missingCommands(input)
      if (missing?.length !== 0) return missing
      const command = missingReplacement(input.replica, input.supervisor.replica)
      if (command !== null) {
        return [{ session: await input.newSession(), settled: 0, last: 1, commands: [{ seq: 1, command }] }]
      }
      merged.add(input.node)
      return missing
    },
  }
}

/**
 * The old log's final command, which may have been committed in its cluster. That of a predecessor does not concern
 * this list.
 */
function missingReplacement({ link: old }: ListReplica, { link: now }: ListReplica): Uint8Array | null {
  const isSameLink = old.predecessors?.at(-1)?.[0] === now.predecessors?.at(-1)?.[0]
  return isSameLink && old.replacedBy !== undefined && now.replacedBy === undefined ? packReplace(old.replacedBy) : null
}
