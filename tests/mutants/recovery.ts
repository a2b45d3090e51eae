/** Mutants for bugs in one vote for each machine, and in one of two machines continuing alone. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const autopilot = inFile('autopilot')
const members = inFile('memberHealth')
const membership = inFile('membership')

const orphans = inFile('orphans')

export const RECOVERY: readonly Mutant[] = [
  mutant(
    'of two clusters of a list the newer one wins',
    'ours',
    inFile('newCluster')('(isMinority ? step : -step)', '(isMinority ? -step : -step)', 'nextClusterId'),
  ),
  mutant(
    'a value that two clusters both changed is taken from the returning cluster',
    'ours',
    inFile('diff')("=== 'no' ? 'new' : 'conflict'", "=== 'no' ? 'new' : 'old'", '#pickWinner'),
  ),
  mutant(
    'a command that was refused on one side counts as seen there',
    'ours',
    inFile('diff')("?.ok === false ? 'unsure' : 'yes'", "?.ok === false ? 'yes' : 'yes'", 'hasSeen'),
  ),
  mutant(
    'the conflicts that a guest finds count as seen',
    'ours',
    inFile('unionPlan')('if (seqs.length === 0) return row', 'if (seqs.length >= 0) return row', 'withRefusals'),
  ),
  mutant(
    'a new leader refuses what it does not know yet',
    'ours',
    inFile('admission')('isCurrent && !awaitsLevel', '!awaitsLevel', '#check'),
  ),
  mutant(
    'a leader whose tab becomes hidden does not transfer leadership',
    'ours',
    autopilot('(!isSeen(own) || editor', '(isSeen(own) && editor', 'isOnDeviceInUse'),
  ),
  mutant(
    'the tab in which a user edits becomes leader, however many machines there are',
    'ours',
    autopilot('.size !== 2) return false', '.size < 2) return false', 'isOnDeviceInUse'),
  ),
  mutant(
    'the nodes of older configurations that may still be in force are not sought',
    'ours',
    orphans(
      'node.configurations.map((placed) => placed.configuration)',
      'node.configurations.slice(-1).map((placed) => placed.configuration)',
      'neededBy',
    ),
  ),
  mutant(
    'a silent one of two voters is never removed',
    'ours',
    autopilot(
      'if (silence < timeout) continue',
      'if (silence < timeout || inForce.voters.length === 2) continue',
      'removeSilent',
    ),
  ),
  mutant(
    'a leader that slept takes the others for silent',
    'ours',
    members(
      'Math.max(peer.ackedSentAt, peer.since, asksSince)',
      'Math.max(peer.ackedSentAt, peer.since, 0 * asksSince)',
      'lastContact',
    ),
  ),
  mutant(
    'with two voters, neither continues alone while the addition of the other is uncommitted',
    'ours',
    members('(isHeldUp && !isInEveryMajority(node))', 'isHeldUp', 'clusterStatus'),
  ),
  mutant(
    'a voter is removed while a change is in flight, though the others have a quorum without the leader',
    'ours',
    membership(
      'isVoter(newConfiguration, node.id) && isInEveryMajority(node)',
      'isVoter(newConfiguration, node.id)',
      'isChangeAllowed',
    ),
    members(
      '(isHeldUp && !isInEveryMajority(node))',
      '(isHeldUp && !isInEveryMajority(node) && node.currentTerm < 0)',
      'clusterStatus',
    ),
  ),
  mutant(
    'a machine keeps all its votes beside others',
    'ours',
    autopilot('promote(cluster) ?? demote(cluster)', 'promote(cluster)', 'autopilot'),
  ),
  mutant(
    'a machine gets a second vote beside others',
    'ours',
    autopilot(
      'couldVote(cluster, learner) && !isSecondOnMachine(cluster, learner)',
      'couldVote(cluster, learner)',
      'isPromotable',
    ),
  ),
  mutant(
    'the leader gives its vote to another tab of its machine',
    'ours',
    autopilot('!cluster.isShared || member === cluster.node.id', '!cluster.isShared', 'isSecondOnMachine'),
  ),
  mutant(
    'the replacement of a second voter is added after that voter is removed',
    'ours',
    autopilot('isSilent(cluster, voter) || isSecondOnMachine(cluster, voter)', 'isSilent(cluster, voter)', 'mayGo'),
  ),
]
