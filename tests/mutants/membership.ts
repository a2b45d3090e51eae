/** Mutants for bugs in changes of membership: the mechanism, and the autopilot that asks for them. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'
import { POLICY, STRANGERS } from './autopilot.ts'

const membership = inFile('membership')
const members = inFile('memberHealth')
const node = inFile('node')
const replication = inFile('replication')

const MECHANISM_ONE = membership(
  '(!isChangeInFlight(node) || (removedVoters.length === 1 && isVoter(newConfiguration, node.id) && isInEveryMajority(node))) &&',
  '',
  'isChangeAllowed',
)
const PILOT_ONE = members(
  'const isHeldUp = isChangeInFlight(node)',
  'const isHeldUp = node.currentTerm < 0 && isChangeInFlight(node)',
  'clusterStatus',
)
const MECHANISM_TERM = membership(
  '    node.log.termAt(node.commitIndex) === node.currentTerm &&\n',
  '',
  'isChangeAllowed',
)
const PILOT_TERM = members(
  '  if (node.log.termAt(node.commitIndex) !== node.currentTerm) return null\n',
  '',
  'clusterStatus',
)

const MECHANISM: readonly Mutant[] = [
  mutant(
    'a second change does not wait for the first, neither in the autopilot nor in the core',
    'ours',
    MECHANISM_ONE,
  ),
  mutant('a second change does not wait for the first', 'ours', MECHANISM_ONE, PILOT_ONE),
  mutant(
    "a change is made before an entry of the leader's term is committed, by autopilot and core",
    'raft-dev 2015, single-server changes',
    MECHANISM_TERM,
  ),
  mutant(
    "a change is made before an entry of the leader's term is committed",
    'raft-dev 2015, single-server changes',
    MECHANISM_TERM,
    PILOT_TERM,
  ),
  mutant(
    'a change replaces another one than it names',
    'ours',
    membership('configurationIndex(node) === expectedIndex &&', '', 'isChangeAllowed'),
  ),
  mutant(
    'a change adds or removes any number of voters',
    'thesis 4.1',
    membership('addedVoters.length + removedVoters.length <= 1 &&', '', 'isChangeAllowed'),
  ),
  mutant(
    'a guest is made a voter',
    'ours',
    membership(
      'member.votes && isMember(oldConfiguration, member.node)',
      'isMember(oldConfiguration, member.node)',
      'isChangeAllowed',
    ),
    members('return learner.votes && supportsLevel && needsVote', 'return supportsLevel && needsVote', 'couldVote'),
  ),
  mutant(
    'a stranger is made a voter',
    'ours',
    membership('member.votes && isMember(oldConfiguration, member.node)', 'member.votes', 'isChangeAllowed'),
  ),
  mutant(
    'the last voter is removed',
    'ours',
    membership('&&\n    newConfiguration.voters.length > 0', '', 'isChangeAllowed'),
  ),
  mutant(
    'a change is made during a transfer',
    'thesis 3.10',
    membership('    (node.role as Leader).transfer === null &&\n', '', 'isChangeAllowed'),
  ),
  mutant(
    'a configuration is in force once it is committed',
    'etcd e6ce296 (#12134), issues #7280, #11284',
    node(
      'return node.configurations.at(-1)?.configuration ?? NO_CONFIGURATION',
      'return (node.configurations.findLast(({ index }) => index <= node.commitIndex) ?? node.configurations[0])?.configuration ?? NO_CONFIGURATION',
      'configurationOf',
    ),
  ),
  mutant(
    'a configuration is not rolled back with its entry',
    'RedisLabs/raft#8',
    replication(
      'node.configurations = node.configurations.filter( (placedConfiguration) => placedConfiguration.index <= lastMatchingIndex, )',
      '',
      'mergeEntries',
    ),
  ),
  mutant(
    'with a configuration the one before it is rolled back too',
    'RedisLabs/raft#8',
    replication(
      'placedConfiguration.index <= lastMatchingIndex',
      'placedConfiguration.index < ctx.node.commitIndex',
      'mergeEntries',
    ),
  ),
  mutant(
    'configurations are forgotten before they are committed',
    'ours',
    inFile('step')('placedConfiguration.index <= node.commitIndex', 'placedConfiguration.index <= node.log.lastIndex'),
  ),
  mutant(
    'a leader that removed itself steps down at once',
    'thesis 4.2.2',
    membership(
      "node.role.name !== 'leader' || isChangeInFlight(node) || isVoter",
      "node.role.name !== 'leader' || isVoter",
      'stepDownIfRemoved',
    ),
  ),
  mutant(
    'a leader that removed itself does not step down',
    'etcd 8b0d0e9',
    membership(
      'isVoter(configurationOf(node), node.id)) return\n  becomeFollower',
      'isVoter(configurationOf(node), node.id) || node.log.lastIndex > 0) return\n  becomeFollower',
      'stepDownIfRemoved',
    ),
  ),
  mutant(
    'a removed node does not learn that it was removed',
    'ours',
    membership('until: moment.now + DEPARTING_MS', 'until: moment.now', 'changeConfiguration'),
  ),
  mutant(
    'a removed node is told so for ever',
    'ours',
    membership(
      'moment.now >= departure.until',
      'moment.now < departure.until && departure.until === -Infinity',
      'dropDeparted',
    ),
  ),
  mutant(
    'a removed node is forgotten before it learns that it was removed',
    'ours',
    replication('reply.commitIndex >= progress.departing.index', 'reply.commitIndex >= 0', 'handleAppendReply'),
  ),
  mutant(
    'a node that was added again is still treated as removed',
    'ours',
    membership(
      '{ ...progress, departing: null, since: moment.now }',
      '{ ...progress, since: moment.now }',
      'changeConfiguration',
    ),
  ),
  mutant(
    'a silent node that was added again counts as silent since before its removal',
    'ours',
    membership(
      '{ ...progress, departing: null, since: moment.now }',
      '{ ...progress, departing: null }',
      'changeConfiguration',
    ),
  ),
]

const ANSWERED = 'if (answered.length < needed) return null'

const GUARD: readonly Mutant[] = [
  mutant('a change is made though too few answered', 'ours', members(ANSWERED, 'void needed', 'committableChange')),
  mutant(
    'the node that a change is about counts for it',
    'ours',
    members(
      'const countsAbout = needed === before || next.voters.length === 2',
      'const countsAbout = needed >= before || next.voters.length === 2',
      'committableChange',
    ),
  ),
  mutant(
    'an ack from before the reason was known counts',
    'ours',
    members(
      'Math.max(reasonKnownAt, freshFrom(cluster, peer))',
      'Math.min(reasonKnownAt, 0) + freshFrom(cluster, peer)',
      'committableChange',
    ),
  ),
  mutant(
    'an old ack counts',
    'ours',
    members('Math.max(reasonKnownAt, freshFrom(cluster, peer))', 'reasonKnownAt', 'committableChange'),
  ),
  mutant(
    'the second node of a cluster becomes a voter before it answered',
    'ours',
    members('needed === before || next.voters.length === 2', 'needed === before', 'committableChange'),
  ),
]

export const MEMBERSHIP: readonly Mutant[] = [...MECHANISM, ...GUARD, ...POLICY, ...STRANGERS]
