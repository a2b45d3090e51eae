/** Mutants for bugs in which of several nodes campaigns first. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const election = inFile('election')

const GIVES_WAY = 'if (asked.preVote ? granted : node.settings.preVote) deferToCandidate'
const GOES_ON = '(!isEven || asked.from < node.id)'

export const GIVING_WAY: readonly Mutant[] = [
  mutant(
    'no candidate gives way to one that asked first',
    'ours',
    election(GIVES_WAY, 'if (asked.term < 0) deferToCandidate', 'handleRequestVote'),
  ),
  mutant(
    'candidates give way also to one that cannot win',
    'ours',
    election(GIVES_WAY, 'if (asked.preVote || node.settings.preVote) deferToCandidate', 'handleRequestVote'),
  ),
  mutant(
    'no node gives way to a candidate that has a majority of pre-votes',
    'ours',
    election(GIVES_WAY, 'if (asked.preVote && granted) deferToCandidate', 'handleRequestVote'),
  ),
  mutant(
    'without pre-votes, a vote request counts as proof of a majority of pre-votes',
    'ours',
    election(GIVES_WAY, 'if (!asked.preVote || granted) deferToCandidate', 'handleRequestVote'),
  ),
  mutant(
    'a candidate gives way again and again',
    'ours',
    election("if (role.name !== 'follower' || role.graced) return", "if (role.name !== 'follower') return", 'deferToCandidate'),
  ),
  mutant(
    'a node that gives way campaigns sooner for it',
    'ours',
    election(
      'Math.max(role.deadline, moment.now + paced(node, node.settings.heartbeat))',
      'moment.now + paced(node, node.settings.heartbeat)',
      'deferToCandidate',
    ),
  ),
  mutant('if two candidates ask each other, both give way', 'ours', election(GOES_ON, 'true', 'deferToCandidate')),
  mutant('if two candidates ask each other, neither gives way', 'ours', election(GOES_ON, 'false', 'deferToCandidate')),
  mutant(
    'if two candidates ask each other, the one with the longer log gives way',
    'ours',
    election(GOES_ON, 'asked.from < node.id', 'deferToCandidate'),
  ),
]
