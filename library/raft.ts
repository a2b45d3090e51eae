/** `flotilla/raft`: the core of Raft as a pure function, with the types of its inputs and outputs. */
import { start as startCore, type Durable } from '../shared/raft/node.ts'
import { step as stepCore } from '../shared/raft/step.ts'
import { foundingState } from './bootstrap.ts'
import { copyOf } from './copying.ts'

export { SETTINGS } from '../shared/host/settings.ts'
export type { Message } from '../shared/raft/messages.ts'
export { leaderOf } from '../shared/raft/node.ts'
export type { Durable, RaftNode, Settings } from '../shared/raft/node.ts'
export type { Save } from '../shared/raft/persistence.ts'
export type { Input, Outgoing, Output, Step } from '../shared/raft/step.ts'
export type { Body, Command, Configuration, Entry, Member, Moment, Snapshot } from '../shared/raft/types.ts'

/** Starts a node as a follower, from a copy of its durable state. */
export const start: typeof startCore = (id, durable, settings, moment) =>
  startCore(id, copyOf(durable), settings, moment)

/**
 * Returns the node's next state and its effects, and changes no argument. The inputs are copied, so their buffers may be
 * reused. The effects share their bytes with the node's log: do not change them.
 */
export const step: typeof stepCore = (node, inputs, moment) => stepCore(node, copyOf(inputs), moment)

/**
 * The initial durable state of each of a new cluster's `voters` (node ids):
 * `start(id, founding(voters), SETTINGS, moment)`.
 */
export function founding(voters: readonly string[]): Durable {
  const { term, ...initial } = foundingState(voters)
  return { currentTerm: term, ...initial }
}
