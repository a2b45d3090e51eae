/** Mutants for bugs in tabs whose timers are late. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const autopilot = inFile('autopilot')
const punctuality = inFile('timerLag')
const pilot = inFile('autopilotDriver')
const hello = inFile('hello')

export const PUNCTUALITY: readonly Mutant[] = [
  mutant(
    'a leader that is on time hands over',
    'ours',
    autopilot('(isLate(node.id) || (', '(isLate(node.id) || true || (', 'handOver'),
  ),
  mutant(
    'a late leader hands over to another late one',
    'ours',
    autopilot('!isLate(voter) && isLive', 'isLive', 'couldLead'),
  ),
  mutant(
    'a tab that cannot be seen counts as on time',
    'ours',
    autopilot('?.late ?? true', '?.late ?? false', 'isLate'),
  ),
  mutant(
    'a lagging leader transfers leadership to a silent node',
    'ours',
    autopilot('!isLate(voter) && isLive(cluster, voter) &&', '!isLate(voter) &&', 'couldLead'),
  ),
  mutant(
    'a late leader hands over to a node that lacks committed entries',
    'ours',
    autopilot('?.matchIndex ?? 0) >= node.commitIndex', '?.matchIndex ?? 0) >= 0', 'couldLead'),
  ),
  mutant(
    'a late leader hands over to an older build than the list',
    'ours',
    autopilot(' && reaches(levels, cluster.level)', '', 'couldLead'),
  ),
  mutant(
    'a late leader hands over to the farthest',
    'ours',
    autopilot('a.distance - b.distance', 'b.distance - a.distance', 'handOver'),
  ),
  mutant(
    'a late leader hands over again and again',
    'ours',
    pilot(
      'now - this.#handedOverAt < minInterval',
      'now === this.#handedOverAt && minInterval > 0',
      '#throttleTransfer',
    ),
  ),
  mutant('one stall makes a tab late', 'ours', punctuality('lateCount > SAMPLES / 2', 'lateCount > 0', '#addSample')),
  mutant('a tab is never late', 'ours', punctuality('lateCount > SAMPLES / 2', 'lateCount > SAMPLES', '#addSample')),
  mutant(
    'a tab that is on time again still counts as late',
    'ours',
    punctuality('STAYS_LATE: Millis = 30_000', 'STAYS_LATE: Millis = 0'),
  ),
  mutant(
    'a tab does not report that its timers lag',
    'ours',
    hello('hello.late, ...optional', 'false, ...optional', 'encodeHello'),
  ),
]
