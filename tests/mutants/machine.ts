/** Mutants that let replicas differ undetected. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const checksums = inFile('checksum')
const marks = inFile('applier')
const host = inFile('host')
const autopilot = inFile('autopilot')
const members = inFile('memberHealth')
const election = inFile('election')
const node = inFile('node')
const proposal = inFile('proposal')

export const MACHINE: readonly Mutant[] = [
  mutant(
    'a replica continues after a checksum mismatch',
    'ours',
    checksums(
      'return isSameHash(own.hash(), hash)',
      'return isSameHash(own.hash(), own.hash()) || hash.length < 0',
      'agrees',
    ),
  ),
  mutant(
    'a replica without a checksum to compare counts as different',
    'ours',
    checksums('if (own === undefined) return true', 'if (own === undefined) return false', 'agrees'),
  ),
  mutant(
    'checksums that arrive in a long batch are never compared',
    'ours',
    checksums(
      'return isSameHash(deferred.own.hash(), deferred.hash) ?',
      'return isSameHash(deferred.own.hash(), deferred.own.hash()) ?',
      'overdue',
    ),
  ),
  mutant(
    'checksums that arrive in a long batch are compared after a snapshot is stored',
    'ours',
    inFile('hostedReplica')('    this.compare()\n', ''),
  ),
  mutant(
    'checksums that arrive in a long batch are compared although a snapshot replaced the state',
    'ours',
    checksums('    this.#local = []\n    this.#deferred = null', '    this.#local = []', 'clear'),
  ),
  mutant(
    'only the beginning of a hash is compared',
    'ours',
    checksums('a.length === b.length && a.every', 'a.every', 'isSameHash'),
  ),
  mutant(
    'a checksum from before a snapshot is compared after it',
    'ours',
    checksums('  clear(): void {\n    this.#local = []\n', '  clear(): void {\n'),
  ),
  mutant(
    'a leader notes a checksum again in every turn',
    'ours',
    marks('checksum === null || checksum.index <= this.#checksumAt', 'checksum === null', '#checksum'),
  ),
  mutant(
    'a new leader notes no checksum that it noted in an earlier term',
    'ours',
    marks('[this.#term, this.#checksumAt, this.#level] = [currentTerm, 0, 0]', 'this.#term = currentTerm', 'due'),
  ),
  mutant(
    'a checksum that a transfer drops counts as noted',
    'ours',
    marks(
      "role.name !== 'leader' || role.transfer !== null) return null",
      "role.name !== 'leader') return null",
      'due',
    ),
  ),
  mutant(
    'a leader that hands over notes checksums',
    'thesis 3.10',
    proposal("role.name === 'leader' && role.transfer === null) append", "role.name === 'leader') append", 'mark'),
  ),
  mutant(
    'a diverged replica keeps running',
    'ours',
    host('return this.#handleMismatch(replica.stop.index)', 'void runner.stop', '#afterStep'),
  ),
  mutant(
    'the level is raised beyond what a learner can apply',
    'ours',
    marks('membersOf(configurationOf(node)).map((member)', 'configurationOf(node).voters.map((member)', 'commonLevel'),
    marks("import { membersOf } from '../raft/quorum.ts'\n", ''),
  ),
  mutant(
    'the level is raised beyond what its own build can apply',
    'ours',
    marks('Math.min( levels.max, ...', 'Math.min(levels.max + 9, ...', 'commonLevel'),
  ),
  mutant(
    'an absent member of an old release holds the level down',
    'ours',
    marks('Math.max(member.levels.max, oldestLevel)', 'Math.max(member.levels.max, oldestLevel * 0)', 'commonLevel'),
  ),
  mutant(
    'the level is raised while a change is in flight',
    'ours',
    marks('if (isChangeInFlight(node)) return null\n', 'void isChangeInFlight\n', '#raiseLevel'),
  ),
  mutant(
    'a node that cannot apply the current level campaigns',
    'ours',
    node('if (node.abstains) return false\n', '', 'mayCampaign'),
  ),
  mutant(
    'a leader that cannot apply the current level does not step down',
    'ours',
    election("if (node.role.name !== 'follower') becomeFollower(ctx, node.currentTerm, null)\n}", '}', 'abstain'),
  ),
  mutant(
    'a learner of an old build is promoted',
    'ours',
    members('reaches(learner.levels, cluster.level)', 'cluster.level > 0', 'couldVote'),
  ),
  mutant(
    'the older of two tabs decides what a node can apply',
    'ours',
    autopilot('b.since - a.since', 'a.since - b.since', 'updateLevels'),
  ),
  mutant(
    'a leader is asked to step down in every step',
    'ours',
    marks("return node.abstains ? null : { type: 'abstain' }", "return { type: 'abstain' }", 'due'),
  ),
]
