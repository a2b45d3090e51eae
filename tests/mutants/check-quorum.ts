/** Mutants for bugs in when a leader steps down. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const checkQuorum = inFile('checkQuorum')
const step = inFile('step')

const IMPORTED = "import { stepDownIfUnanswered } from './check-quorum.ts'\n"
const ANSWERED = 'quorumIndex(configurationOf(node), (voter) => {'

export const CHECK_QUORUM: readonly Mutant[] = [
  mutant(
    'in a cluster of two, a leader without answers steps down',
    'ours',
    checkQuorum(
      'isIrreplaceable ? moment.now',
      'isIrreplaceable && moment.now < 0 ? moment.now',
      'stepDownIfUnanswered',
    ),
  ),
  mutant(
    'a leader counts on the newest configuration alone, though an older one may be in force',
    'ours',
    inFile('membership')(
      'configurations.slice(Math.max(lastCommittedPosition, 0)).every',
      'configurations.slice(Math.min(lastCommittedPosition, -1)).every',
    ),
  ),
  mutant(
    'a leader that gets no replies does not step down',
    'ours',
    step('stepDownIfUnanswered(ctx)\n  if (hasWon', 'if (hasWon', 'step'),
    step(IMPORTED, ''),
  ),
  mutant(
    'learners keep a leader in office',
    'ours',
    checkQuorum(ANSWERED, 'Math.max(...[...role.progress.keys()].map((voter) => {', 'quorumContactAt'),
    checkQuorum('progress.since)\n  })', 'progress.since)\n  }))'),
  ),
  mutant(
    'one answer keeps a leader in office',
    'ours',
    checkQuorum(
      ANSWERED,
      'Math.max(...configurationOf(node).voters.filter(({ node: voter }) => voter !== node.id).map(({ node: voter }) => {',
      'quorumContactAt',
    ),
    checkQuorum('progress.since)\n  })', 'progress.since)\n  }))'),
  ),
  mutant(
    'a member that was just added counts as silent',
    'etcd a3afec7 / cb7538b',
    checkQuorum('Math.max(progress.ackedSentAt, progress.since)', 'progress.ackedSentAt', 'quorumContactAt'),
  ),
  mutant(
    'a leader counts itself as silent',
    'etcd a3afec7 / cb7538b',
    checkQuorum('progress === undefined ? now :', 'progress === undefined ? -Infinity :', 'quorumContactAt'),
  ),
  mutant(
    'a leader that slept believes in silence at once',
    'ours',
    checkQuorum('!role.graced && moment.now', 'role.graced && moment.now', 'stepDownIfUnanswered'),
  ),
  mutant(
    'a leader that is always late never believes in silence',
    'ours',
    checkQuorum('!role.graced && moment.now', 'moment.now', 'stepDownIfUnanswered'),
  ),
  mutant(
    'silence counts though nothing was asked',
    'ours',
    checkQuorum(
      'return quorumAckedSentAt >= lastHeartbeatAt ? now : quorumAckedSentAt',
      'return quorumAckedSentAt',
      'quorumContactAt',
    ),
  ),
]
