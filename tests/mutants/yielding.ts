/** Mutants for bugs in which of several nodes campaigns first. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const election = inFile('election')

const GIVES_WAY = 'if (asked.preVote ? granted : node.settings.preVote) giveWay'
const GOES_ON = '(!isEven || asked.from < node.id)'

export const GIVING_WAY: readonly Mutant[] = [
  mutant('no candidate gives way to one that asked first', 'ours', election(GIVES_WAY, 'if (asked.term < 0) giveWay', 'answerVote')),
  mutant(
    'candidates give way also to one that cannot win',
    'ours',
    election(GIVES_WAY, 'if (asked.preVote || node.settings.preVote) giveWay', 'answerVote'),
  ),
  mutant(
    'no node gives way to a candidate that has a majority of pre-votes',
    'ours',
    election(GIVES_WAY, 'if (asked.preVote && granted) giveWay', 'answerVote'),
  ),
  mutant(
    'without pre-votes, a vote request counts as proof of a majority of pre-votes',
    'ours',
    election(GIVES_WAY, 'if (!asked.preVote || granted) giveWay', 'answerVote'),
  ),
  mutant(
    'a candidate gives way again and again',
    'ours',
    election("if (role.name !== 'follower' || role.graced) return", "if (role.name !== 'follower') return", 'giveWay'),
  ),
  mutant(
    'a node that gives way campaigns sooner for it',
    'ours',
    election(
      'Math.max(role.deadline, moment.now + paced(node, node.settings.heartbeat))',
      'moment.now + paced(node, node.settings.heartbeat)',
      'giveWay',
    ),
  ),
  mutant('if two candidates ask each other, both give way', 'ours', election(GOES_ON, 'true', 'giveWay')),
  mutant('if two candidates ask each other, neither gives way', 'ours', election(GOES_ON, 'false', 'giveWay')),
  mutant(
    'if two candidates ask each other, the one with the longer log gives way',
    'ours',
    election(GOES_ON, 'asked.from < node.id', 'giveWay'),
  ),
]
