/**
 * Mutants for the model checker's self-test: each disables one rule, and names the model that yields a counterexample.
 * The patches have the format of tests/mutants.
 */
import { inFile, type Patch } from '../mutants/mutant.ts'
import { IDLE_RULES } from './idle-mutants.ts'
import type { Invariants } from './moves.ts'

export interface ModelMutant {
  readonly rule: string
  readonly model: string
  readonly patches: readonly Patch[]
  /**
   * `harm` if the search can reach the safety violation that the rule prevents. With `all`, it stops at the first
   * promise that is not durable.
   */
  readonly invariants: Invariants
  /** Matches the message of the violated invariant. */
  readonly invariant: RegExp
  /** The length of a shortest counterexample. */
  readonly moves: number
}

const raft = (file: Parameters<typeof inFile>[0], find: string, replace: string): Patch => inFile(file)(find, replace)

const ACK_OF_OWN_STEP = raft('persistence', 'return saveInFlight?.number ?? null', 'return null')
const OWN_VOTE_AT_ONCE = raft(
  'election',
  'saves.durable.term === currentTerm && saves.durable.votedFor === id\n  return isQuorum',
  'saves.durable.term >= 0\n  return isQuorum',
)
const COUNTS_UNSAVED = raft(
  'replication',
  'voter === id ? saves.durable.lastIndex : (role.progress.get(voter)?.matchIndex ?? 0),\n  )\n  if',
  'voter === id ? log.lastIndex + 0 * saves.durable.lastIndex : (role.progress.get(voter)?.matchIndex ?? 0),\n  )\n  if',
)

const NO_DURABILITY_ASSERT = raft(
  'invariants',
  "assert(durable.term === node.currentTerm, 'a leader is durable in its term')",
  'void durable',
)

export const MODEL_MUTANTS: readonly ModelMutant[] = [
  {
    rule: 'a vote waits for the newest save issued or owed',
    model: 'a vote request repeated while its save is in flight',
    patches: [ACK_OF_OWN_STEP],
    invariants: 'harm',
    invariant: /second to lead term 1/,
    moves: 12,
  },
  {
    rule: 'RequestVote waits for term and own vote',
    model: 'a vote request repeated while its save is in flight',
    patches: [
      raft('election', 'sendWhenDurable(ctx, { ...voteRequest(', 'send(ctx, { ...voteRequest('),
      NO_DURABILITY_ASSERT,
    ],
    invariants: 'harm',
    invariant: /second to lead term 1/,
    moves: 12,
  },
  {
    rule: 'an ack waits for the newest save issued or owed',
    model: 'a repeated AppendEntries while its save is in flight',
    patches: [ACK_OF_OWN_STEP],
    invariants: 'harm',
    invariant: /Leader Completeness/,
    moves: 12,
  },
  {
    rule: 'an ack waits for the newest save issued or owed: the first promise broken',
    model: 'a repeated AppendEntries while its save is in flight',
    patches: [ACK_OF_OWN_STEP],
    invariants: 'all',
    invariant: /before it is durable/,
    moves: 3,
  },
  {
    rule: 'an answer to a pre-vote is no vote',
    model: 'an election with pre-vote',
    patches: [
      raft(
        'election',
        "role.name === 'candidate' && !reply.preVote && reply.asked",
        "role.name === 'candidate' && reply.asked",
      ),
    ],
    invariants: 'harm',
    invariant: /second to lead term 1/,
    moves: 9,
  },
  {
    rule: 'the target of a transfer needs votes like any candidate',
    model: 'a leader hands over',
    patches: [
      raft(
        'step',
        "campaignNow(ctx, 'transfer')",
        "campaignNow(ctx, 'transfer')\n  const { role } = ctx.node\n  if (role.name === 'candidate') ctx.node.role = { ...role, granted: new Set(['n1']) }",
      ),
    ],
    invariants: 'harm',
    invariant: /second to lead term 2/,
    moves: 8,
  },
  {
    rule: 'a hint is never written beside a save',
    model: 'hints between saves',
    patches: [
      {
        file: 'tests/explore/journal.ts',
        find: 'core !== null && save === null && core',
        replace: 'core !== null && core',
      },
    ],
    invariants: 'harm',
    invariant: /contradicts itself/,
    moves: 8,
  },
  {
    rule: 'the own vote counts only when it is durable',
    model: 'a sole voter with a learner that crashes in its first term',
    patches: [OWN_VOTE_AT_ONCE, NO_DURABILITY_ASSERT],
    invariants: 'harm',
    invariant: /second to lead term 1/,
    moves: 4,
  },
  {
    rule: 'a leader counts itself only for what is durable',
    model: 'a sole voter with a learner that crashes in its first term',
    patches: [COUNTS_UNSAVED],
    invariants: 'harm',
    invariant: /State Machine Safety/,
    moves: 6,
  },
  {
    rule: 'only an entry of its own term is committed by counting',
    model: 'Figure 8 with saves in flight',
    patches: [raft('replication', 'log.termAt(quorumMatch) === currentTerm) node', 'currentTerm > 0) node')],
    invariants: 'harm',
    invariant: /Leader Completeness/,
    moves: 14,
  },
  {
    rule: 'a node that its own uncommitted log removes still campaigns',
    model: 'two voters, one of which is removed, with crashes',
    patches: [
      raft(
        'node',
        'isChangeInFlight(node) && previousConfiguration !== undefined &&',
        'isChangeInFlight(node) && previousConfiguration === undefined &&',
      ),
    ],
    invariants: 'harm',
    invariant: /wedged for good/,
    moves: 3,
  },
  {
    rule: '... not counting itself',
    model: 'two voters, one of which is removed, with crashes',
    patches: [
      raft(
        'election',
        'return isQuorum(configurationOf(node), (voter) => (voter === id ? isOwnVoteDurable : role.granted.has(voter)))',
        'return role.granted.size + (isOwnVoteDurable ? 1 : 0) > configurationOf(node).voters.length / 2',
      ),
    ],
    invariants: 'harm',
    invariant: /Leader Completeness/,
    moves: 8,
  },
  {
    rule: 'the own vote counts only when it is durable',
    model: 'two voters with leaving and return',
    patches: [OWN_VOTE_AT_ONCE, NO_DURABILITY_ASSERT],
    invariants: 'harm',
    invariant: /second to lead term 2/,
    moves: 10,
  },
  {
    rule: 'a leader counts itself only for what is durable',
    model: 'two voters with leaving and return',
    patches: [COUNTS_UNSAVED],
    invariants: 'harm',
    invariant: /State Machine Safety/,
    moves: 7,
  },
  {
    rule: 'a sole voter never leaves',
    model: 'a sole voter with a learner leaves',
    patches: [
      raft(
        'farewell',
        'const newConfiguration = without(oldConfiguration, node.id)',
        'const rest = without(oldConfiguration, node.id)\n  const newConfiguration = rest.voters.length > 0 ? rest : { voters: rest.learners, learners: [] }',
      ),
    ],
    invariants: 'harm',
    invariant: /second to lead term 2/,
    moves: 8,
  },
  {
    rule: 'one change is in flight at a time',
    model: '3 -> 2 -> 1',
    patches: [
      raft(
        'membership',
        '(!isChangeInFlight(node) || (removedVoters.length === 1 && isVoter(newConfiguration, node.id) && isInEveryMajority(node)))',
        'isInEveryMajority',
      ),
    ],
    invariants: 'harm',
    invariant: /Leader Completeness/,
    moves: 8,
  },
  {
    rule: 'only who is in every majority removes a voter while a change is in flight',
    model: '3 -> 2 -> 1',
    patches: [
      raft(
        'membership',
        'isVoter(newConfiguration, node.id) && isInEveryMajority(node)',
        'isVoter(newConfiguration, node.id)',
      ),
    ],
    invariants: 'harm',
    invariant: /Leader Completeness/,
    moves: 8,
  },
  {
    rule: 'a leader counts itself only for what is durable',
    model: '1 -> 2 -> 1, whether or not the second ever stored its addition',
    patches: [COUNTS_UNSAVED],
    invariants: 'harm',
    invariant: /State Machine Safety/,
    moves: 5,
  },
  {
    rule: 'no change is made before the leader committed an entry of its own term, not by one of two either',
    model: 'one of two goes on, and a third was added whom it does not know',
    patches: [raft('membership', '    node.log.termAt(node.commitIndex) === node.currentTerm &&\n', '')],
    invariants: 'harm',
    invariant: /Leader Completeness/,
    moves: 14,
  },
  {
    rule: 'no removal goes with a farewell while a change is in flight',
    model: 'three voters, the leader leaves while its change is in flight',
    patches: [
      raft(
        'farewell',
        '(!isChangeInFlight(node) || hasDurableTwoVoterConfiguration(node)) &&\n    newConfiguration.voters',
        '    newConfiguration.voters',
      ),
    ],
    invariants: 'harm',
    invariant: /second to lead term 2/,
    moves: 10,
  },
  {
    rule: 'a leader hands over to its second voter only once it has stored the promotion',
    model: 'a sole voter promotes its learner and leaves',
    patches: [raft('farewell', 'index <= node.saves.durable.lastIndex', 'index <= node.log.lastIndex')],
    invariants: 'harm',
    invariant: /second to lead term 2/,
    moves: 7,
  },
  {
    rule: 'a removal goes with a farewell only where it decides something',
    model: 'two of three voters leave',
    patches: [
      raft(
        'farewell',
        'return isQuorum(newConfiguration, getsRemoval) && !isQuorum(oldConfiguration, getsRemoval) ? messagesWithRemoval : messages',
        'return isQuorum(newConfiguration, getsRemoval) || !isQuorum(oldConfiguration, getsRemoval) ? messagesWithRemoval : messages',
      ),
    ],
    invariants: 'harm',
    invariant: /cannot go on/,
    moves: 4,
  },
  {
    rule: 'a leader counts itself only for what is durable',
    model: '1 -> 2 promotion with a crash',
    patches: [COUNTS_UNSAVED],
    invariants: 'harm',
    invariant: /State Machine Safety/,
    moves: 5,
  },
  {
    rule: 'a majority of the new voters answered since',
    model: 'an absent learner is not made the second voter',
    patches: [raft('memberHealth', 'if (answered.length < needed) return null', 'void needed')],
    invariants: 'harm',
    invariant: /cannot go on/,
    moves: 3,
  },
  {
    rule: 'a majority of the new voters answered since',
    model: 'a surplus node removed from five of which two are away',
    patches: [raft('memberHealth', 'if (answered.length < needed) return null', 'void needed')],
    invariants: 'harm',
    invariant: /cannot go on/,
    moves: 4,
  },
  {
    rule: '... after the reason was known',
    model: 'a surplus node removed from five of which two are away',
    patches: [
      raft(
        'memberHealth',
        '(reasonKnownAt, freshFrom(cluster, peer))',
        '(reasonKnownAt, freshFrom(cluster, peer)) - 5_000',
      ),
    ],
    invariants: 'harm',
    invariant: /cannot go on/,
    moves: 4,
  },
  {
    rule: 'a start takes a number, and a write never replaces a record',
    model: 'a journal takeover with a late write',
    patches: [
      {
        file: 'shared/wire/journal-replay.ts',
        find: ": [encodeRecord(number, { kind: 'start', incarnation: state.incarnation, nonce })]",
        replace: ': []',
      },
      {
        file: 'tests/explore/journal.ts',
        find: 'if (number <= journal.records.length) return null\n  const { number: _, ...content } = save',
        replace:
          "const { number: _, ...content } = save\n  if (number <= journal.records.length) {\n    const records = journal.records.with(number - 1, { kind: 'save', ...content })\n    const durable = records.reduce((so, r) => (r.kind === 'save' ? taken(so, r) : so), { ...records[0], currentTerm: 0 })\n    return { ...journal, records, durable }\n  }",
      },
    ],
    invariants: 'harm',
    invariant: /contradicts itself/,
    moves: 15,
  },
  ...IDLE_RULES,
  {
    rule: 'a follower counts itself only for what is durable',
    model: 'a follower commits first, and another node is elected',
    patches: [inFile('replication')('node.saves.durable.lastIndex', 'node.log.lastIndex', 'commitAsFollower')],
    invariants: 'harm',
    invariant: /Leader Completeness/,
    moves: 11,
  },
  {
    rule: 'a leader reports only what is durable',
    model: 'a follower commits first, while the leader removes voters',
    patches: [inFile('replication')('node.saves.durable.lastIndex', 'node.log.lastIndex', 'committableBy')],
    invariants: 'all',
    invariant: /which no majority has stored/,
    moves: 3,
  },
]
