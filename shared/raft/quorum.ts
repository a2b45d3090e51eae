/**
 * Majorities. Votes and acks are counted by going through the voters of a configuration, so those of other nodes never
 * count (E6).
 */
import type { Configuration, Index, Member, NodeId } from './types.ts'

export const NO_CONFIGURATION: Configuration = { voters: [], learners: [] }

export function majorityOf(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1
}

export function isVoter(configuration: Configuration, node: NodeId): boolean {
  return configuration.voters.some((member) => member.node === node)
}

export function isMember(configuration: Configuration, node: NodeId): boolean {
  return isVoter(configuration, node) || configuration.learners.some((member) => member.node === node)
}

export function membersOf(configuration: Configuration): readonly Member[] {
  return configuration.learners.length === 0
    ? configuration.voters
    : [...configuration.voters, ...configuration.learners]
}

/** The configuration with `node` removed. */
export function without({ voters, learners }: Configuration, node: NodeId): Configuration {
  return {
    voters: voters.filter((member) => member.node !== node),
    learners: learners.filter((member) => member.node !== node),
  }
}

/** True if `predicate` holds for a majority of the voters. False if there are no voters. */
export function isQuorum(configuration: Configuration, predicate: (node: NodeId) => boolean): boolean {
  let voterCount = 0
  for (const member of configuration.voters) if (predicate(member.node)) voterCount++
  return voterCount >= majorityOf(configuration.voters.length)
}

/** The highest index that a majority of the voters has reached. 0 if there are no voters. */
export function quorumIndex(configuration: Configuration, indexOf: (node: NodeId) => Index): Index {
  const indexes = configuration.voters.map((member) => indexOf(member.node)).sort((a, b) => b - a)
  return indexes[majorityOf(indexes.length) - 1] ?? 0
}
