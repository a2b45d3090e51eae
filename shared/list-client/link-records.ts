/** Finds the successor of a replaced link from the facts that this browser has stored. */
import type { ListRecord, Registry } from '../supervisor/ports.ts'
import { splitRecords } from '../supervisor/records.ts'

/** Stands for the successor's id if the server has reported the replacement without proving that id. */
export const UNKNOWN_SUCCESSOR = '?'

export const isKnownSuccessor = (id: string | null): boolean => id !== null && id !== UNKNOWN_SUCCESSOR

/**
 * The secret under which this browser has the list of `room` now. Null if it has no successor, or has forgotten it.
 * A caller that has read the lists passes them as `snapshot`, so that a successor stored since then does not count.
 */
export async function storedSuccessor(
  registry: Registry,
  room: string,
  snapshot?: readonly ListRecord[],
): Promise<string | null> {
  const chain = [room]
  for (;;) {
    const next = splitRecords(await registry.nodes(chain[0]!)).link.successorRoom
    if (next === null || chain.includes(next)) break
    chain.unshift(next)
  }
  const lists = chain.length > 1 ? (snapshot ?? (await registry.lists())) : []
  return chain.slice(0, -1).flatMap((one) => lists.find((list) => list.room === one)?.secret ?? [])[0] ?? null
}
