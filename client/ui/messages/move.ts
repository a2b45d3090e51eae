/** What the old device says about a move: which lists still need it (K16b). */
import type { ListSummary } from '../../view.ts'
import { aboutLists, isSyncing, MOVE } from './front.ts'

const NEEDS = ['unsent', 'notKept', 'unconfirmed', 'replaced'] as const

/** Never empty. `MOVE.ready` comes only alone. */
export function moveTexts(lists: readonly ListSummary[]): readonly string[] {
  const copies = lists.filter(({ isOnlyLink }) => isOnlyLink !== true)
  const texts = NEEDS.map((need) =>
    aboutLists(
      MOVE[need],
      copies.filter((list) => needsOf(list).includes(need)),
    ),
  ).filter((text) => text !== '')
  if (copies.some(isSyncing)) return [...texts, MOVE.checking]
  return texts.length > 0 ? texts : [MOVE.ready]
}

function needsOf(list: ListSummary): readonly (typeof NEEDS)[number][] {
  const hasEdits = list.pending > 0 || list.needsDecision === true
  if (list.isReplaced === true) return ['replaced']
  if (list.serverCopy !== 'present') return hasEdits ? ['notKept', 'unsent'] : ['notKept']
  if (hasEdits) return ['unsent']
  return list.sync === 'current' || isSyncing(list) ? [] : ['unconfirmed']
}
