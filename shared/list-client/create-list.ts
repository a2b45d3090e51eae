/** Creates the first node of a new list. */
import { create } from '../host/node-start.ts'
import type { OpenedNode, NodeIdentity } from '../host/node-start.ts'
import type { Disk, Result, SaveError } from '../host/ports.ts'
import { LEVELS } from '../limits.ts'
import type { Body, Entry, Member } from '../raft/types.ts'
import { packCommand } from '../wire/commands.ts'

/**
 * Creates a single-node cluster, durable in one record before its link is shown (K4). Only "New list" and import call
 * this. `more` are further commands of the session, after the first one, which names the list. `level` is the feature
 * level that they need.
 */
export function createListNode(
  disk: Disk,
  identity: NodeIdentity,
  name: string,
  session: string,
  more: readonly Uint8Array[] = [],
  level: number = LEVELS.min,
): Promise<Result<OpenedNode, SaveError>> {
  const founder: Member = { node: identity.node, machine: identity.machine, levels: LEVELS, votes: true }
  const commands = [packCommand({ type: 'rename', name }), ...more].map((bytes, before): Body => {
    return { type: 'command', command: { header: { session, seq: before + 1, settled: before }, bytes } }
  })
  const bodies: readonly Body[] = [
    { type: 'configuration', configuration: { voters: [founder], learners: [] } },
    { type: 'level', level },
    ...commands,
  ]
  const entries = bodies.map((body, offset): Entry => ({ index: offset + 1, term: 1, time: identity.at, body }))
  // The node is the only voter and this record is durable before any peer can see it, so its entries are committed.
  return create(disk, identity, { term: 1, votedFor: identity.node, commitIndex: entries.length, entries })
}
