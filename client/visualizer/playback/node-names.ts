/** How sentences name nodes. */
import type { NodeId } from '../../../shared/raft/types.ts'
import { ENGLISH, type Says } from './narration-en.ts'
import type { Participant } from '../../../shared/trace/types.ts'

export type NodeNames = (node: NodeId) => string

/** The person's name. Several tabs of one person are numbered, and so are nodes without a name. */
export function namesOf(crew: readonly Participant[], says: Says = ENGLISH): NodeNames {
  const named = new Map<NodeId, string>()
  for (const [k, { node, person, name }] of crew.entries()) {
    const own = crew.filter((other) => other.person === person && other.name === name)
    const number = own.findIndex((other) => other.node === node) + 1
    if (name === '') named.set(node, says.node(k + 1))
    else named.set(node, own.length > 1 ? `${name} ${number}` : name)
  }
  return (node) => named.get(node) ?? says.somebody
}
