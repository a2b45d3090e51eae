/** Mutants for bugs in state transfer while there is no leader. */
import { inFile, mutant } from './mutant.ts'
import type { Mutant } from './mutant.ts'

const snapshot = inFile('snapshot')
const lending = inFile('stateTransfer')

export const LENDING: readonly Mutant[] = [
  mutant(
    'the whole log is lent, not what is applied',
    'ours',
    lending('const index = replica.lastApplied', 'const index = log.lastIndex', 'appliedSnapshot'),
  ),
  mutant(
    'a node that receives a state transfer stays in its old term',
    'ours',
    snapshot('Math.max(node.currentTerm, snapshot.term)', 'node.currentTerm', 'installTransferred'),
  ),
  mutant(
    'an older copy replaces a newer one',
    'ours',
    snapshot(
      'if (!commitIfLogCovers(node, snapshot)) replaceLog',
      'if (node.log.termAt(snapshot.index) !== snapshot.term) replaceLog',
      'installTransferred',
    ),
  ),
  mutant(
    'a member takes over what it is lent',
    'ours',
    snapshot(
      'leaderOf(node) !== null || isMember(configurationOf(node), node.id)',
      'leaderOf(node) !== null',
      'installTransferred',
    ),
  ),
  mutant(
    'a second-hand copy counts as the log of a member',
    'ours',
    inFile('reconciler')(
      'this.#held.locks === null || !isMember(configurationIn(read.value), record.node)',
      'this.#held.locks === null',
      '#open',
    ),
  ),
]
