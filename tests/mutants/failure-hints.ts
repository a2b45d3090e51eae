/** Mutants for bugs in hints that the leader is gone. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const gone = inFile('failureHints')
const deaths = inFile('closedTabWatcher')
const host = inFile('host')

export const GONE: readonly Mutant[] = [
  mutant(
    'a dead leader is still believed in',
    'ours',
    gone('isCertain ? { leader: null, heardAt: -Infinity } : role', 'role', 'handleGone'),
  ),
  mutant(
    'every node reported gone is taken for the leader',
    'ours',
    gone('|| !goneNodes.includes(node.role.leader)', '', 'handleGone'),
  ),
  mutant(
    "all nodes that learn of a leader's death campaign at once",
    'ours',
    gone('suspectAt + successorDelay(node, rank)', 'suspectAt', 'handleGone'),
  ),
  mutant(
    'a node that is gone gets a turn to campaign',
    'ours',
    gone('.voters.filter((voter) => !goneNodes.includes(voter.node))', '.voters', 'handleGone'),
  ),
  mutant(
    'a hint that the leader is gone delays nodes that were about to campaign',
    'ours',
    gone('Math.min(role.deadline, suspectAt', 'Math.max(role.deadline, suspectAt', 'handleGone'),
  ),
  mutant(
    'a hint is a fact',
    'ours',
    gone('const suspectAt = isCertain ?', 'const suspectAt = isCertain || !isCertain ?', 'handleGone'),
  ),
  mutant(
    'a leader that is doubted is forgotten',
    'ours',
    gone('const leaderContact = isCertain ?', 'const leaderContact = isCertain || !isCertain ?', 'handleGone'),
  ),
  mutant(
    'voters that heard the leader lately refuse a candidate that follows a hint',
    'ours',
    gone("reason: 'leader-gone', deadline", "reason: 'timeout', deadline", 'handleGone'),
  ),
  mutant(
    'the locks of other tabs are not watched',
    'ours',
    deaths('this.#locks === null || this.#watched.has(tab)', 'tab.length > 0 || this.#watched.has(tab)', '#setWatched'),
  ),
  mutant(
    'a leader is doubted as soon as it owes one heartbeat',
    'ours',
    gone('const MISSED_HEARTBEATS = 2', 'const MISSED_HEARTBEATS = 1'),
  ),
  mutant(
    'heartbeats that have become rare are owed as early as ever',
    'ours',
    gone(
      'MISSED_HEARTBEATS * paced(node, node.settings.heartbeat)',
      'MISSED_HEARTBEATS * node.settings.heartbeat',
      'handleGone',
    ),
    gone('import { configurationOf, paced } from', 'import { configurationOf } from'),
  ),
  mutant(
    'all that doubt a leader which has been silent ask at once',
    'ours',
    gone('Math.max(moment.now, role.heardAt + MISSED_HEARTBEATS', '(role.heardAt + MISSED_HEARTBEATS', 'handleGone'),
  ),
  mutant(
    'a tab that is out of sight is waited for',
    'ours',
    deaths('if (!tabs.includes(tab)) this.#forget(tab)', 'if (!tabs.includes(tab)) void tab', '#setWatched'),
  ),
  mutant(
    'a hidden tab is waited for again and again',
    'ours',
    deaths('    this.#watched.get(tab)?.()\n', '', '#forget'),
  ),
  mutant(
    'a tab that becomes visible again is not waited for',
    'ours',
    deaths('    this.#watched.delete(tab)\n', '', '#forget'),
  ),
  mutant(
    'a tab is watched again at every update',
    'ours',
    deaths('this.#locks === null || this.#watched.has(tab)', 'this.#locks === null', '#setWatched'),
  ),
  mutant('a tab that left is still notified of closed tabs', 'ours', deaths('    this.#setWatched([])\n', '', 'end')),
  mutant(
    'locks of tabs of other machines are waited for',
    'ours',
    inFile('supervisor')(
      '.filter(({ hello }) => hello.machine === this.host.options.machine) .map(({ tab }) => tab)',
      '.map(({ tab }) => tab)',
      '#tick',
    ),
  ),
  mutant(
    'a freed lock is a hint like any',
    'ours',
    inFile('supervisor')('this.host.handleTabGone(tab, true)', 'this.host.handleTabGone(tab, false)'),
  ),
  mutant(
    'a hint from the signaling server counts as certain',
    'ours',
    host(
      'left: (tab) => this.handleTabGone(tab, false)',
      'left: (tab) => this.handleTabGone(tab, true)',
      'constructor',
    ),
  ),
  mutant(
    'if a tab moved some nodes elsewhere, all its nodes count as gone',
    'ours',
    inFile('routes')(
      'return hosted.map(({ node }) => node).filter((node) => this.tabOf(node) === tab)',
      'return hosted.map(({ node }) => node)',
    ),
  ),
]
