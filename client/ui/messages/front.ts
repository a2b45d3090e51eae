/** The texts of the front page about lists and links. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Elsewhere, ListSummary, Millis } from '../../view.ts'
import { WORDS, count, named, nameOf, sentences, when } from './general.ts'
import { theirs } from './user-text.ts'

export const PROBLEMS = textsOf('problems')
const FRONT = textsOf('front')

/** A list on the front page: how much it has and what is not agreed yet, then who has it. */
export function summaryWords(list: ListSummary, now: Millis): { readonly holds: string; readonly has: string } {
  return { holds: holdsWords(list, now), has: hasWords(list) }
}

function holdsWords({ items, pending, agreedAt }: ListSummary, now: Millis): string {
  if (pending > 0) return FRONT.pending(items, pending)
  return agreedAt === null ? count(items, 'item') : FRONT.agreed(items, when(agreedAt, now))
}

function hasWords({ latest, others, onlyHere }: ListSummary): string {
  if (latest !== null) return FRONT.hasLatest(nameOf(latest))
  if (others.length > 0) return FRONT.withPeople(named(others))
  return onlyHere ? WORDS.onlyThisBrowser : ''
}

/** `pending`: how many edits of this browser are not agreed yet. */
export function forgetWords({ others, onlyHere }: Elsewhere, pending: number): string {
  if (onlyHere) return FRONT.willBeGone
  const people = new Set(others.map((person) => person.id)).size
  const kept = people === 0 ? FRONT.othersKeep : FRONT.theyKeep(named(others), people)
  if (pending > 0) return sentences(kept, FRONT.wouldBeLost(pending))
  return people === 0 ? kept : sentences(kept, FRONT.whileOpen)
}

export function forgetTitle(name: string): string {
  return FRONT.forgetTitle(theirs(name))
}

export function reminder(link: string): string {
  return FRONT.reminder(link)
}
