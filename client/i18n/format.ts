/**
 * Numbers, plurals, lists and dates as people of a language write them, by `Intl`. Its parts are made at their first use, because each
 * delays the page by some milliseconds.
 */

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

/** Without a region in `language`, the browser's decides about digits and separators: "de-CH", "ar-EG". */
export function formatOf(language: string): LocaleFormat {
  const regional = typeof navigator === 'undefined' ? [] : navigator.languages
  const locale = regional.find((one) => one.startsWith(`${language}-`)) ?? language
  let numbers: Intl.NumberFormat | undefined
  return {
    number: (n) => (numbers ??= new Intl.NumberFormat(locale)).format(n),
    list: (names, last) => new Intl.ListFormat(locale, { type: last === 'or' ? 'disjunction' : 'conjunction' }).format(names),
    time: (at) => at.toLocaleTimeString(locale, { hour: '2-digit', minute: '2-digit' }),
    weekday: (at) => at.toLocaleDateString(locale, { weekday: 'long' }),
    date: (at, hasYear) => at.toLocaleDateString(locale, { day: 'numeric', month: 'long', ...(hasYear ? { year: 'numeric' } : {}) }),
  }
}

/** Chooses the form for a number. `Form`: the forms of the language, by the rules of Unicode. */
export type Plural<Form extends Intl.LDMLPluralRule> = (n: number, forms: { readonly [form in Form]: string }) => string

export function pluralOf<Form extends Intl.LDMLPluralRule>(language: string): Plural<Form | 'other'> {
  let rules: Intl.PluralRules | undefined
  return (n, forms) => {
    const all: { readonly [form in Intl.LDMLPluralRule]?: string } & { readonly other: string } = forms
    return all[(rules ??= new Intl.PluralRules(language)).select(n)] ?? all.other
  }
}
