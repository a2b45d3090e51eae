/** Mutants for bugs in the autopilot's changes of members, and in which nodes a host believes. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const autopilot = inFile('autopilot')
const members = inFile('memberHealth')
const host = inFile('host')
const frames = inFile('frameIo')
const pilot = inFile('autopilotDriver')

const PILOT_ONE = members(
  'const isHeldUp = isChangeInFlight(node)',
  'const isHeldUp = node.currentTerm < 0 && isChangeInFlight(node)',
  'clusterStatus',
)
const PILOT_TERM = members(
  '  if (node.log.termAt(node.commitIndex) !== node.currentTerm) return null\n',
  '',
  'clusterStatus',
)

export const POLICY: readonly Mutant[] = [
  mutant(
    'a node that was just added counts as silent',
    'etcd a3afec7 / cb7538b',
    members(
      'Math.max(peer.ackedSentAt, peer.since, asksSince)',
      'Math.max(peer.ackedSentAt, asksSince)',
      'lastContact',
    ),
  ),
  mutant(
    'a leader takes itself for silent',
    'etcd a3afec7 / cb7538b',
    members('return peer === undefined ? now :', 'return peer === undefined ? 0 :', 'lastContact'),
  ),
  mutant('the autopilot asks while a change is in flight', 'ours', PILOT_ONE),
  mutant(
    "the autopilot asks before an entry of the leader's term is committed",
    'raft-dev 2015, single-server changes',
    PILOT_TERM,
  ),
  mutant(
    'a node that said farewell is removed at once, even if its tab only reloads',
    'ours',
    autopilot(
      'if (!hasNoSpareVoter && now - farewellAt < AUTOPILOT.reload) continue',
      'void hasNoSpareVoter',
      'removeLeaver',
    ),
  ),
  mutant(
    'a node that said farewell is never removed at once',
    'ours',
    autopilot('if (!hasNoSpareVoter && now - farewellAt', 'if (now - farewellAt', 'removeLeaver'),
  ),
  mutant(
    'a node that said farewell and answers again is removed all the same',
    'ours',
    members(
      'farewellAt !== undefined && member !== node.id && (progress.get(member)?.ackedSentAt ?? -Infinity) <= farewellAt',
      'farewellAt !== undefined && member !== node.id && progress.size >= 0',
      'hasLeft',
    ),
  ),
  mutant(
    'the farewell of an older start counts',
    'ours',
    pilot(
      'if (incarnation >= routes.incarnationOf(node)) this',
      'if (incarnation >= 0 || routes) this',
      'handleFarewell',
    ),
  ),
  mutant(
    'a silent one of three is removed after ten seconds',
    'ours',
    autopilot(
      'removeEarly ? AUTOPILOT.silent : AUTOPILOT.silentAlone',
      'removeEarly || inForce.voters.length > 2 ? AUTOPILOT.silent : AUTOPILOT.silentAlone',
      'removeSilent',
    ),
  ),
  mutant(
    'a silent voter is never swapped',
    'ours',
    autopilot('inForce.voters.some(mayGo) ||', 'false ||', 'promote'),
    autopilot('const removeEarly = isEven || (inForce', 'const removeEarly = isEven && (inForce', 'removeSilent'),
  ),
  mutant(
    'a silent learner stays for ever',
    'ours',
    autopilot(
      '!isVoter(inForce, member) ? AUTOPILOT.silentLearner',
      '!isVoter(inForce, member) ? Infinity',
      'removeSilent',
    ),
  ),
  mutant(
    'a learner becomes a voter before it has all committed entries',
    'ours',
    members('peer.matchIndex >= node.commitIndex && ', '', 'couldVote'),
  ),
  mutant(
    'a learner votes as soon as it is up',
    'ours',
    members(' && now >= promotableFrom(cluster, learner)', ' && now > 0', 'couldVote'),
  ),
  mutant(
    'a learner that fell silent is made a voter',
    'ours',
    members(
      'peer.matchIndex >= node.commitIndex && isLive(cluster, learner.node)',
      'peer.matchIndex >= node.commitIndex',
      'couldVote',
    ),
  ),
  mutant(
    'the autopilot asks for a vote for guests',
    'ours',
    members('return learner.votes && supportsLevel && needsVote', 'return supportsLevel && needsVote', 'couldVote'),
  ),
  mutant(
    'a tab gets a second voter',
    'ours',
    members('!tab.hosted.some((id) => isVoter(inForce, id))', 'true', 'couldVote'),
  ),
  mutant(
    'a node that said farewell counts as alive',
    'ours',
    members(' && !hasLeft(cluster, member)\n}', '\n}', 'isLive'),
  ),
  mutant(
    'a learner that says farewell is removed at once',
    'ours',
    autopilot(
      'const hasNoSpareVoter = isVoter(inForce, member) && liveVoters',
      'const hasNoSpareVoter = liveVoters',
      'removeLeaver',
    ),
  ),
  mutant(
    'a silent voter of four keeps its vote for minutes',
    'ours',
    autopilot(
      'const isEven = inForce.voters.length % 2 === 0',
      'const isEven = inForce.voters.length < 0',
      'removeSilent',
    ),
  ),
  mutant(
    'a silent one of three is removed before its replacement is ready',
    'ours',
    autopilot(
      'inForce.learners.some((learner) => isPromotable(cluster, learner))',
      'inForce.learners.length > 0',
      'removeSilent',
    ),
  ),
  mutant(
    'a silent voter is removed before its replacement is added',
    'ours',
    autopilot(' && promote(cluster) === null)', ')', 'removeSilent'),
  ),
  mutant(
    'a tab keeps its first voter, not its main one',
    'ours',
    autopilot('voting.includes(main.node) ? main.node : voting[0]', 'voting[0]', 'removeExtraNodes'),
  ),
  mutant(
    'a sixth node becomes a voter although no voter is silent',
    'ours',
    autopilot('inForce.voters.some(mayGo) ||', 'inForce.voters.length > 0 ||', 'promote'),
    autopilot('&& !inForce.voters.some(mayGo)', '&& false', 'promote'),
  ),
  mutant(
    'a member that cannot be removed blocks the removal of all others',
    'ours',
    autopilot(
      'cluster, next, member, farewellAt)\n    if (change !== null) return change',
      'cluster, next, member, farewellAt)\n    return change',
      'removeLeaver',
    ),
  ),
  mutant('a member is let in twice', 'ours', autopilot('!isMember(inForce, main.node)', "main.node !== ''", 'admit')),
  mutant('a surplus voter stays', 'ours', autopilot('?? removeExtraNodes(cluster) ??', '??', 'autopilot')),
  mutant(
    'a surplus leader removes itself',
    'ours',
    autopilot(
      "if (id === node.id) return keep === undefined || cluster.isHeldUp ? null : { type: 'transfer', to: keep }\n",
      '',
      'removeExtraNodes',
    ),
  ),
  mutant(
    'any number of tabs votes',
    'ours',
    autopilot('if (inForce.voters.length >= voterSlots) return null', 'void voterSlots', 'promote'),
  ),
  mutant(
    'any number of members is let in',
    'ours',
    autopilot(
      '.slice(0, membersMax - inForce.voters.length - staying.length)',
      '.slice(0 * membersMax * membersOf(inForce).length)',
      'admit',
    ),
  ),
  mutant(
    'new members are added before urgent changes are made',
    'ours',
    autopilot('return ( removeLeaver(cluster) ??', 'return ( admit(cluster) ?? removeLeaver(cluster) ??', 'autopilot'),
  ),
  mutant(
    'surplus nodes go before leavers',
    'ours',
    autopilot(
      'return ( removeLeaver(cluster) ?? removeSilent(cluster) ?? removeExtraNodes(cluster) ??',
      'return ( removeExtraNodes(cluster) ?? removeLeaver(cluster) ?? removeSilent(cluster) ??',
      'autopilot',
    ),
  ),
  mutant(
    'the autopilot asks during a transfer',
    'thesis 3.10',
    members('role.transfer !== null || (isHeldUp', '(isHeldUp', 'clusterStatus'),
  ),
]

export const STRANGERS: readonly Mutant[] = [
  mutant(
    'a node of another cluster is let in',
    'NuRaft f51ca25, 83a847b',
    host('if (refusal !== null) return transport.refuse(tab, refusal)\n', '', '#handleHello'),
    frames("if (decoded.value.cluster !== cluster) return this.#refuse('another cluster')", '', 'open'),
  ),
  mutant(
    'frames of another cluster are read',
    'NuRaft f51ca25, 83a847b',
    frames("if (decoded.value.cluster !== cluster) return this.#refuse('another cluster')", '', 'open'),
  ),
  mutant(
    'messages are taken from a tab that does not host their sender',
    'ours',
    host("else if (this.routes.tabOf(message.from) !== tab) this.frames.count('not its tab')\n", '', '#receive'),
  ),
]
