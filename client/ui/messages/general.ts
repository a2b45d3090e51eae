/** Texts that several parts of the page use, and how numbers, names and times are written. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Texts } from '../../i18n/en.ts'
import { characters } from '../../text/graphemes.ts'
import type { ListView, Millis, Person } from '../../view.ts'
import { theirs } from './user-text.ts'

export const WORDS = textsOf('general')
const FORMAT = textsOf('format')
const COUNTED = textsOf('counted')
const PEOPLE = textsOf('people')
const WHEN = textsOf('when')
const SINCE = textsOf('since')

const NAMES_MAX = 5
const NAMES_OF_MANY = 3

/** "1 item", "2 items" */
export function count(n: number, what: keyof Texts['counted']): string {
  return COUNTED[what](n)
}

/** "Ben", "Ben and Chi", "Ben, Chi and Dov"; each name once. Of many: "Ben, Chi, Dov and 27 others". */
export function named(people: readonly Person[], last: 'and' | 'or' = 'and'): string {
  const names = [...new Map(people.map((person) => [person.id, nameOf(person)])).values()]
  return FORMAT.list(
    names.length > NAMES_MAX ? [...names.slice(0, NAMES_OF_MANY), PEOPLE.others(names.length - NAMES_OF_MANY)] : names,
    last,
  )
}

/** "Ben’s phone", "Ben’s phone and Chi’s tablet". */
export function listed(names: readonly string[], last: 'and' | 'or' = 'and'): string {
  return FORMAT.list([...new Set(names)], last)
}

/** "Ben", in Japanese "Benさん". */
export function nameOf({ name }: Pick<Person, 'name'>): string {
  return PEOPLE.called(theirs(name))
}

/** The name, or "Somebody". */
export function whoWas(by: Person | null): string {
  return by === null ? WORDS.somebody : nameOf(by)
}

export function sentences(...all: readonly string[]): string {
  return all.filter((sentence) => sentence !== '').join(WORDS.space)
}

export function youAre(me: Person): string {
  return PEOPLE.youAre(theirs(me.name))
}

/** The title of the sheet, and its name for screen readers. */
export function shareWords(list: string): { readonly title: string; readonly label: string } {
  return { title: PEOPLE.shareTitle(theirs(list)), label: PEOPLE.shareLabel(theirs(list)) }
}

/** Shown instead of the counts while the list is being copied. */
export function copying({ from }: Extract<ListView, { at: 'copying' }>): string {
  return PEOPLE.copyingFrom(nameOf(from))
}

/** Whose copy is shown, for a tab that has none. */
export function othersCopy({ from, asOf }: Extract<ListView, { at: 'reading' }>, now: Millis = Date.now()): string {
  return PEOPLE.copyOf(nameOf(from), when(asOf, now))
}

/** `max`: the limit of the name in UTF-16 units. */
export function nameIsFull(max: number): string {
  return PEOPLE.nameIsFull(max)
}

/** "today 18:04", "yesterday", "Monday", "2 November", "2 November 2023". */
export function when(at: Millis, now: Millis): string {
  return inWords(at, now, WHEN)
}

/** The same after "since". */
export function since(at: Millis, now: Millis): string {
  return inWords(at, now, SINCE)
}

function inWords(at: Millis, now: Millis, words: Texts['when']): string {
  const then = new Date(at)
  const today = new Date(now)
  if (then.toDateString() === today.toDateString()) return words.today(FORMAT.time(then))
  if (then.toDateString() === new Date(today.getFullYear(), today.getMonth(), today.getDate() - 1).toDateString()) return words.yesterday
  const isThisWeek = at < now && at >= new Date(today.getFullYear(), today.getMonth(), today.getDate() - 6).getTime()
  return isThisWeek ? words.weekday(FORMAT.weekday(then)) : words.date(FORMAT.date(then, then.getFullYear() !== today.getFullYear()))
}

/** One line of at most `max` characters, as people count them. */
export function short(text: string, max = 40): string {
  const line = text.replaceAll(/\s+/g, ' ')
  if (line.length <= max) return line
  const kept: string[] = []
  for (const character of characters(line))
    if (kept.push(character) > max)
      return `${kept
        .slice(0, max - 1)
        .join('')
        .trimEnd()}…`
  return line
}
