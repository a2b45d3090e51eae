/**
 * What a browser stores about the replacement of a list's link. Each fact has its own registry record, so that two tabs never overwrite
 * each other. The records have the shape of an empty conflicts record, which every build leaves alone.
 */
import type { NodeRecord, Registry } from '../supervisor/ports.ts'

export type LinkFact =
  /** The link was replaced. The value is the successor's id, or `UNKNOWN_SUCCESSOR`. */
  | 'replaced'
  /** This browser has begun to replace the link. The value is the new secret. */
  | 'new secret'
  /** This browser has the list under a newer link. The value is its room, so that forgetting that list forgets its secret. */
  | 'successor'
  /** This browser has begun to store the list as an independent one, because a successor lacks some of it. The value is its secret. */
  | 'copy secret'
  /** The server is yet to be asked to keep this list in place of its predecessor. The value is the predecessor's secret. */
  | 'kept predecessor'
  /** Markers of earlier links, which the list itself may lack. The value has them separated by spaces. */
  | 'markers'

/** Stands for the successor's id if the server has reported the replacement without proving that id. */
export const UNKNOWN_SUCCESSOR = '?'

interface LinkRecord extends NodeRecord {
  readonly link?: string
}

const keyOf = (room: string, fact: LinkFact): string => `${fact} of ${room}`

export const isLinkRecord = ({ link }: LinkRecord): boolean => link !== undefined

/** The fact's value among a room's records, or null. */
export function factIn(records: readonly LinkRecord[], fact: LinkFact): string | null {
  return records.find(({ node, room }) => node === keyOf(room, fact))?.link ?? null
}

export function putFact(registry: Registry, room: string, fact: LinkFact, link: string): Promise<void> {
  const record: LinkRecord = { node: keyOf(room, fact), room, lastTerm: 0, lastIndex: 0, incarnation: 1, retired: true, clashes: [], link }
  return registry.putNode(record)
}

export function removeFact(registry: Registry, room: string, fact: LinkFact): Promise<void> {
  return registry.removeNode(keyOf(room, fact))
}

/** The secret under which this browser has the list of `room` now. Null if it has no successor, or has forgotten it. */
export async function storedSuccessor(registry: Registry, room: string): Promise<string | null> {
  const chain = [room]
  for (;;) {
    const next = factIn(await registry.nodes(chain[0]!), 'successor')
    if (next === null || chain.includes(next)) break
    chain.unshift(next)
  }
  const lists = chain.length > 1 ? await registry.lists() : []
  return chain.slice(0, -1).flatMap((one) => lists.find((list) => list.room === one)?.secret ?? [])[0] ?? null
}
