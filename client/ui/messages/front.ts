/** The front page's texts about lists and share links. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { FrontProblem, ListSummary, Millis } from '../../view.ts'
import { GENERAL, count, listUsers, nameOf, when } from './general.ts'

const PROBLEMS = textsOf('problems')
const FRONT = textsOf('front')
const REPLACE_LINK = textsOf('replaceLink')
const SERVER = textsOf('server')
const SERVER_COPY = textsOf('serverCopy')

export function problemText(problem: FrontProblem): string {
  return problem === 'not-deleted' ? SERVER.notDeleted : PROBLEMS[problem]
}

/** A list's summary on the front page. `holds`: its item count and pending edits. `has`: who else has it. */
export function summaryTexts(list: ListSummary, now: Millis): { readonly holds: string; readonly has: string } {
  if (list.isReplaced === true) return { holds: `${count(list.items, 'item')} · ${REPLACE_LINK.mark}`, has: '' }
  return { holds: contentsText(list, now), has: holdersText(list) }
}

function contentsText({ items, pending, agreedAt }: ListSummary, now: Millis): string {
  if (pending > 0) return FRONT.pending(items, pending)
  return agreedAt === null ? count(items, 'item') : FRONT.agreed(items, when(agreedAt, now))
}

function holdersText({ latest, others, onlyHere, serverCopy }: ListSummary): string {
  if (latest !== null) return FRONT.hasLatest(nameOf(latest))
  if (others.length > 0) return FRONT.withPeople(listUsers(others))
  if (serverCopy === 'present') return SERVER_COPY.isKept
  return onlyHere ? GENERAL.onlyThisBrowser : ''
}

export function reminder(link: string): string {
  return FRONT.reminder(link)
}
