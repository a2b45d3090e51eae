/** UI texts about other users' changes since this user last saw the list. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Contribution, ActivityEntry, Millis, Person } from '../../view.ts'
import { listUsers, nameOf, since, authorName } from './general.ts'

const EVENT_TEXTS = textsOf('events')
/** The most phrases such as "added 3" that fit in the summary line. */
const PARTS_MAX = 3

/** "Ben added this" */
export function changeText({ by, did }: ActivityEntry): string {
  return EVENT_TEXTS.didThis(authorName(by), did)
}

/** "Added by Ben, changed by you". Null if no other user is known to have contributed. */
export function madeBy(parts: readonly Contribution[], me: Person): string | null {
  if (parts.every(({ by }) => by.id === me.id)) return null
  return EVENT_TEXTS.madeBy(parts.map(({ by, did }) => ({ did, who: by.id === me.id ? null : nameOf(by) })))
}

/** "Since yesterday: Ben added 3 and finished 2", or "Since Monday: 17 changes by Ben and Chi" */
export function summarizeChanges(changes: readonly ActivityEntry[], from: Millis, now: Millis): string {
  const people = new Map<
    string | null,
    { readonly by: Person | null; readonly did: Map<ActivityEntry['did'], Set<string | null | number>> }
  >()
  // Headings are not items, so they count only if nothing else changed.
  const counted = changes.every(({ heading }) => heading) ? changes : changes.filter(({ heading }) => !heading)
  for (const { by, did, item, number } of counted) {
    const person = people.get(by?.id ?? null) ?? {
      by,
      did: new Map<ActivityEntry['did'], Set<string | null | number>>(),
    }
    people.set(by?.id ?? null, person)
    person.did.set(did, (person.did.get(did) ?? new Set()).add(item ?? number))
  }
  const each = [...people.values()]
  if (each.reduce((parts, { did }) => parts + did.size, 0) > PARTS_MAX) {
    return EVENT_TEXTS.changes(since(from, now), changes.length, listUsers(each.flatMap(({ by }) => by ?? [])))
  }
  return EVENT_TEXTS.sum(
    since(from, now),
    each.map(({ by, did }) => ({
      who: by === null ? null : nameOf(by),
      did: [...did].map(([what, items]) => [what, items.size] as const),
    })),
  )
}
