/**
 * Locale-specific formatting of numbers, plurals, lists and dates. The `Intl` formatters are created lazily, because
 * each delays the page load by a few milliseconds.
 */
import { browserLanguages } from './browser-languages.ts'

export interface LocaleFormat {
  readonly number: (n: number) => string
  readonly list: (names: readonly string[], last: 'and' | 'or') => string
  /** "18:04" */
  readonly time: (at: Date) => string
  /** "Monday" */
  readonly weekday: (at: Date) => string
  /** "2 November", or "2 November 2023". */
  readonly date: (at: Date, hasYear: boolean) => string
}

/** If `language` has no region, the browser's region (as in "de-CH" or "ar-EG") determines digits and separators. */
export function localeFormat(language: string): LocaleFormat {
  const locale = browserLanguages().find((one) => one.startsWith(`${language}-`)) ?? language
  let numbers: Intl.NumberFormat | undefined
  return {
    number: (n) => (numbers ??= new Intl.NumberFormat(locale)).format(n),
    list: (names, last) =>
      new Intl.ListFormat(locale, { type: last === 'or' ? 'disjunction' : 'conjunction' }).format(names),
    time: (at) => at.toLocaleTimeString(locale, { hour: '2-digit', minute: '2-digit' }),
    weekday: (at) => at.toLocaleDateString(locale, { weekday: 'long' }),
    date: (at, hasYear) =>
      at.toLocaleDateString(locale, { day: 'numeric', month: 'long', ...(hasYear ? { year: 'numeric' } : {}) }),
  }
}

/** Picks the plural form for a number. `Form`: the Unicode plural categories of the language. */
export type Plural<Form extends Intl.LDMLPluralRule> = (n: number, forms: { readonly [form in Form]: string }) => string

export function pluralRules<Form extends Intl.LDMLPluralRule>(language: string): Plural<Form | 'other'> {
  let rules: Intl.PluralRules | undefined
  return (n, forms) => {
    const all: { readonly [form in Intl.LDMLPluralRule]?: string } & { readonly other: string } = forms
    return all[(rules ??= new Intl.PluralRules(language)).select(n)] ?? all.other
  }
}
