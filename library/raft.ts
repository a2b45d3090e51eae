/** `flotilla/raft`: the core of Raft as a pure function, with the types of its inputs and outputs. */
import type { Durable } from '../shared/raft/node.ts'
import { foundingState } from './bootstrap.ts'

export { SETTINGS } from '../shared/host/settings.ts'
export type { Message } from '../shared/raft/messages.ts'
export { leaderOf, start } from '../shared/raft/node.ts'
export type { Durable, RaftNode, Settings } from '../shared/raft/node.ts'
export type { Save } from '../shared/raft/persistence.ts'
export { step } from '../shared/raft/step.ts'
export type { Input, Outgoing, Output, Step } from '../shared/raft/step.ts'
export type { Body, Command, Configuration, Entry, Member, Moment, Snapshot } from '../shared/raft/types.ts'

/**
 * The initial durable state of each of a new cluster's `voters` (node ids):
 * `start(id, founding(voters), SETTINGS, moment)`.
 */
export function founding(voters: readonly string[]): Durable {
  const { term, ...initial } = foundingState(voters)
  return { currentTerm: term, ...initial }
}
