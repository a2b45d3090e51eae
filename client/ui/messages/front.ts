/** The front page's texts about lists and share links. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { FoundLinks, FrontProblem, ImportProgress, ListSummary } from '../../view.ts'
import { GENERAL, count, listNames, listUsers, nameOf, sentences, short } from './general.ts'
import { isolate } from './user-text.ts'

const PROBLEMS = textsOf('problems')
const FRONT = textsOf('front')
export const MOVE = textsOf('move')
const IMPORT_EXPORT = textsOf('importExport')
const ITEM = textsOf('items')
const TOASTS = textsOf('toasts')
const REPLACE_LINK = textsOf('replaceLink')
const SERVER = textsOf('server')
const SERVER_COPY = textsOf('serverCopy')

const NAMES_MAX = 20

export function problemText(problem: FrontProblem): string {
  return problem === 'not-deleted' ? SERVER.notDeleted : PROBLEMS[problem]
}

export function importText(progress: ImportProgress): string {
  if (progress.is === 'running') return FRONT.importing
  const missing = progress.is === 'stopped' ? FRONT.notImported(quotedNames(progress.missing)) : ''
  return sentences(FRONT.imported(progress.done, progress.total), missing)
}

/** A list's summary on the front page. `holds`: what is left. `news`: what is new, or empty. `has`: who else has it. */
export function summaryTexts(list: ListSummary): Readonly<Record<'holds' | 'news' | 'has', string>> {
  const contents = contentsText(list)
  if (list.isReplaced === true) return { holds: `${contents} · ${REPLACE_LINK.mark}`, news: '', has: '' }
  return {
    holds: list.pending > 0 ? FRONT.pending(contents, list.pending) : contents,
    news: list.unseen > 0 ? FRONT.unseen(list.unseen) : '',
    has: holdersText(list),
  }
}

function contentsText({ items, open }: ListSummary): string {
  if (items === null) return FRONT.notOpened
  if (items === 0) return GENERAL.noItemsYet
  if (open === null) return count(items, 'item')
  return open === 0 ? GENERAL.allDone : FRONT.open(open)
}

/** The names of some lists, each in quotation marks. A long enumeration is cut short. */
export function quotedNames(names: readonly string[]): string {
  const shown = names.slice(0, NAMES_MAX).map((name) => TOASTS.quoted(isolate(short(name || IMPORT_EXPORT.file))))
  return listNames(names.length > NAMES_MAX ? [...shown, IMPORT_EXPORT.more(names.length - NAMES_MAX)] : shown)
}

export const isSyncing = ({ sync }: ListSummary): boolean => sync === 'checking' || sync === 'updating'

/** A sentence about these lists. Empty if there are none. */
export function aboutLists(sentence: (names: string) => string, lists: readonly { readonly name: string }[]): string {
  return lists.length === 0 ? '' : sentence(quotedNames(lists.map(({ name }) => name)))
}

export function damagedText({ damaged }: FoundLinks): string {
  return damaged.length === 0 ? '' : MOVE.damaged(quotedNames(damaged))
}

function holdersText(list: ListSummary): string {
  const { latest, others, onlyHere, serverCopy, sync, isStale, items } = list
  if (list.isUploadDue === true) return isSyncing(list) ? FRONT.updating : FRONT.missing
  if (sync === 'updating' || sync === 'behind' || sync === 'missing') return FRONT[sync]
  if (isStale === true && items !== null) return FRONT.stale
  if (latest !== null) return FRONT.hasLatest(nameOf(latest))
  if (others.length > 0) return FRONT.withPeople(listUsers(others))
  if (serverCopy === 'present') return SERVER_COPY.isKept
  return onlyHere ? GENERAL.onlyThisBrowser : ''
}

export function reminder(link: string): string {
  return FRONT.reminder(link)
}

/** The label of the button that opens a list's menu. */
export function actionsLabel(list: string): string {
  return ITEM.actions(list)
}
