/** The front page's texts about lists and share links. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Elsewhere, ListSummary, Millis } from '../../view.ts'
import { GENERAL, count, listUsers, nameOf, sentences, when } from './general.ts'
import { isolate } from './user-text.ts'

export const PROBLEMS = textsOf('problems')
const FRONT = textsOf('front')

/** A list's summary on the front page. `holds`: its item count and pending edits. `has`: who else has it. */
export function summaryTexts(list: ListSummary, now: Millis): { readonly holds: string; readonly has: string } {
  return { holds: contentsText(list, now), has: holdersText(list) }
}

function contentsText({ items, pending, agreedAt }: ListSummary, now: Millis): string {
  if (pending > 0) return FRONT.pending(items, pending)
  return agreedAt === null ? count(items, 'item') : FRONT.agreed(items, when(agreedAt, now))
}

function holdersText({ latest, others, onlyHere }: ListSummary): string {
  if (latest !== null) return FRONT.hasLatest(nameOf(latest))
  if (others.length > 0) return FRONT.withPeople(listUsers(others))
  return onlyHere ? GENERAL.onlyThisBrowser : ''
}

/** The confirmation text for forgetting a list. `pending`: how many of this browser's edits are not agreed yet. */
export function forgetWarning({ others, onlyHere }: Elsewhere, pending: number): string {
  if (onlyHere) return FRONT.willBeGone
  const people = new Set(others.map((person) => person.id)).size
  const othersKeep = people === 0 ? FRONT.othersKeep : FRONT.theyKeep(listUsers(others), people)
  if (pending > 0) return sentences(othersKeep, FRONT.wouldBeLost(pending))
  return people === 0 ? othersKeep : sentences(othersKeep, FRONT.whileOpen)
}

export function forgetTitle(name: string): string {
  return FRONT.forgetTitle(isolate(name))
}

export function reminder(link: string): string {
  return FRONT.reminder(link)
}
