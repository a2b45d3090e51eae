/** Encodes a farewell as one frame per receiving tab, each small enough to be delivered while the page closes (L4). */
import { farewells } from '../raft/farewell.ts'
import type { Leaver } from '../raft/farewell.ts'
import type { Farewell, Message } from '../raft/messages.ts'
import type { RaftNode } from '../raft/node.ts'
import { LIMITS } from '../limits.ts'
import { encodeFrame } from '../wire/envelope.ts'
import type { ClusterId } from '../wire/envelope.ts'
import type { Millis, TabId } from './ports.ts'
import type { Routes } from './routes.ts'

/**
 * Returns the frames in sending order, the first successor's first. `sender` is the leader if it is leaving, otherwise
 * any node of the tab.
 */
export function farewellFrames(
  sender: RaftNode,
  leavers: readonly Leaver[],
  cluster: ClusterId,
  routes: Routes,
  now: Millis,
): readonly { readonly tab: TabId; readonly message: Uint8Array; readonly farewell: Farewell }[] {
  const encode = (message: Message): Uint8Array => encodeFrame(cluster, [message])
  const frames = new Map<TabId, Farewell>()
  for (const farewell of farewells(
    sender,
    leavers,
    { now, random: 0 },
    (candidate) => encode(candidate).length <= LIMITS.farewellBytes,
  )) {
    const tab = routes.tabOf(farewell.to)
    if (tab !== null && !frames.has(tab)) frames.set(tab, farewell)
  }
  return [...frames].map(([tab, farewell]) => ({ tab, message: encode(farewell), farewell }))
}
