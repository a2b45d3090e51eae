/** Display names for nodes in the narration. */
import type { NodeId } from '../../../shared/raft/types.ts'
import { ENGLISH, type NarrationTexts } from './narration-en.ts'
import type { Participant } from '../../../shared/trace/types.ts'

export type NodeNames = (node: NodeId) => string

/** Names each node after its person. Several tabs of one person are numbered, and so are unnamed nodes. */
export function namesOf(participants: readonly Participant[], texts: NarrationTexts = ENGLISH): NodeNames {
  const named = new Map<NodeId, string>()
  for (const [k, { node, person, name }] of participants.entries()) {
    const own = participants.filter((other) => other.person === person && other.name === name)
    const number = own.findIndex((other) => other.node === node) + 1
    if (name === '') named.set(node, texts.node(k + 1))
    else named.set(node, own.length > 1 ? `${name} ${number}` : name)
  }
  return (node) => named.get(node) ?? texts.somebody
}
