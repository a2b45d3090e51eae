/** This tab is alone with its copy. That is normal: the list can be edited, and new edits wait for the others. */
import type { ClusterView, Person, Tab } from '../../view.ts'

/** True if other browsers vote too, but only this one is connected. */
export function isAlone({ mood, tabs }: ClusterView): boolean {
  const here = tabs.filter(({ reach }) => reach === 'up')
  return mood === 'too-few' && here.every(({ mine }) => mine) && here.filter(({ voter }) => voter).length < 2
}

/** The person of a lost tab is unknown if this browser never met it. It then has the id of the tab. */
export function isKnown({ id, person }: Tab): boolean {
  return person.id !== id
}

/** The people for whom edits wait. Empty if nobody here knows them all. */
export function absentees({ tabs }: ClusterView): readonly Person[] {
  const lost = tabs.filter(({ mine, reach, voter }) => !mine && reach === 'lost' && voter)
  if (!lost.every(isKnown)) return []
  const people = lost.map(({ person }) => person)
  return [...new Map(people.map((person) => [person.id, person])).values()]
}
