/**
 * Detects that this tab is offline with its own copy. That is a normal state: the list stays editable, and edits wait
 * for the other members.
 */
import type { ClusterView, Person, Tab } from '../../view.ts'

/** True if other browsers have voters, but only this browser is connected. */
export function isAlone({ health, tabs }: ClusterView): boolean {
  const here = tabs.filter(({ reach }) => reach === 'up')
  return health === 'no-majority' && here.every(({ mine }) => mine) && here.filter(({ voter }) => voter).length < 2
}

/** Whether this browser has ever met the tab's user. If not, the user's id is just the tab's id. */
export function isKnown({ id, person }: Tab): boolean {
  return person.id !== id
}

/** The users whose disconnected voters the edits wait for. Empty if any of them is unknown. */
export function absentees({ tabs }: ClusterView): readonly Person[] {
  const lost = tabs.filter(({ mine, reach, voter }) => !mine && reach !== 'up' && voter)
  if (!lost.every(isKnown)) return []
  const people = lost.map(({ person }) => person)
  return [...new Map(people.map((person) => [person.id, person])).values()]
}
