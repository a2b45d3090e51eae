/** Mutants for bugs in which of several nodes campaigns first. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const election = inFile('election')

const GIVES_WAY = 'if (request.preVote ? isGranted : node.settings.preVote) deferToCandidate'
const GOES_ON = '(!areLogsEqual || request.from < node.id)'

export const GIVING_WAY: readonly Mutant[] = [
  mutant(
    'no candidate defers to one that asked first',
    'ours',
    election(GIVES_WAY, 'if (request.term < 0) deferToCandidate', 'handleRequestVote'),
  ),
  mutant(
    'candidates defer even to one that cannot win',
    'ours',
    election(GIVES_WAY, 'if (request.preVote || node.settings.preVote) deferToCandidate', 'handleRequestVote'),
  ),
  mutant(
    'no node defers to a candidate that has a majority of pre-votes',
    'ours',
    election(GIVES_WAY, 'if (request.preVote && isGranted) deferToCandidate', 'handleRequestVote'),
  ),
  mutant(
    'without pre-votes, a vote request counts as proof of a majority of pre-votes',
    'ours',
    election(GIVES_WAY, 'if (!request.preVote || isGranted) deferToCandidate', 'handleRequestVote'),
  ),
  mutant(
    'a candidate defers without limit',
    'ours',
    election(
      "if (role.name !== 'follower' || role.graced) return",
      "if (role.name !== 'follower') return",
      'deferToCandidate',
    ),
  ),
  mutant(
    'deferring to a candidate shortens the election timeout',
    'ours',
    election(
      'Math.max(role.deadline, moment.now + paced(node, node.settings.heartbeat))',
      'moment.now + paced(node, node.settings.heartbeat)',
      'deferToCandidate',
    ),
  ),
  mutant('if two candidates ask each other, both defer', 'ours', election(GOES_ON, 'true', 'deferToCandidate')),
  mutant('if two candidates ask each other, neither defers', 'ours', election(GOES_ON, 'false', 'deferToCandidate')),
  mutant(
    'if two candidates ask each other, the one with the longer log defers',
    'ours',
    election(GOES_ON, 'request.from < node.id', 'deferToCandidate'),
  ),
]
