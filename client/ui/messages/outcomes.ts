/** UI texts that say how much of an action took effect, and why the rest did not. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { AddSummary, FailedStep, LeftItem, StepSummary, Toast } from '../../view.ts'
import { authorName, sentences, short, GENERAL } from './general.ts'
import { isolate } from './user-text.ts'

const TOASTS = textsOf('toasts')
const FORMAT = textsOf('format')
const EVENT_TEXTS = textsOf('events')

/** More items than this are counted instead of named. */
const NAMED_MAX = 3

/** One phrase has no full stop. Several become sentences. */
export function phrases(all: readonly string[]): string {
  const given = [...new Set(all)].filter((phrase) => phrase !== '')
  return given.length < 2
    ? (given[0] ?? '')
    : sentences(...given.map((one) => (one.endsWith(GENERAL.stop) ? one : one + GENERAL.stop)))
}

export function summaryPhrases(summary: StepSummary | FailedStep): readonly string[] {
  switch (summary.is) {
    case 'deleted':
      return [TOASTS[summary.heading ? 'deletedHeading' : 'deleted'](isolate(short(summary.text)))]
    case 'restored':
      return [TOASTS.restored(isolate(short(summary.text)))]
    case 'deleted-done':
      return [TOASTS.deletedDone(summary.count)]
    case 'unticked':
      return [TOASTS.unticked(summary.count)]
    case 'added':
      return addedPhrases(summary)
    case 'sorted':
    case 'undone':
    case 'redone':
    case 'not-undone':
    case 'not-redone':
    case 'not-deleted':
    case 'not-unticked':
      return [TOASTS[summary.is]]
  }
}

function addedPhrases({ count, untick = [], skipped = [], repeated = [] }: AddSummary): readonly string[] {
  const about = (
    texts: readonly string[],
    named: (texts: string) => string,
    counted: (items: number) => string,
  ): string => {
    if (texts.length > NAMED_MAX) return counted(texts.length)
    const quoted = texts.map((text) => TOASTS.quoted(isolate(short(text))))
    return texts.length === 0 ? '' : named(FORMAT.list(quoted, 'and'))
  }
  const textOf = ({ text }: { readonly text: string }): string => text
  return [
    count > 0 ? TOASTS.added(count) : '',
    about(untick.map(textOf), TOASTS.untickedNamed, TOASTS.unticked),
    about(skipped.map(textOf), TOASTS.skipped, (items) => TOASTS.skipped(textsOf('counted').item(items))),
    about(repeated, TOASTS.repeated, (items) => TOASTS.repeated(textsOf('counted').item(items))),
  ]
}

/** `limitText` explains a refusal that no person caused. */
export function leftAloneText(
  { summary, causes }: Extract<Toast, { is: 'failed' }>,
  limitText: (why: 'full' | 'too-long') => string,
): string {
  const causeText = (cause: LeftItem): string => {
    if (!('text' in cause)) return limitText(cause.why)
    const [who, text] = [cause.by === 'me' ? null : authorName(cause.by), isolate(short(cause.text))]
    return cause.why === 'renamed'
      ? EVENT_TEXTS.announcement(who, 'renamed', TOASTS.quoted(text))
      : TOASTS.unchanged(text, who, cause.why, cause.stays)
  }
  return phrases([
    ...(summary === null ? [] : summaryPhrases(summary)),
    ...causes.slice(0, NAMED_MAX).map(causeText),
    causes.length > NAMED_MAX ? TOASTS.moreUnchanged(causes.length - NAMED_MAX) : '',
  ])
}
