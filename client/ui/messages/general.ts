/** UI texts shared by several components, and formatting of counts, names and times. */
import { textsOf } from '../../i18n/language.svelte.ts'
import type { Texts } from '../../i18n/en.ts'
import { characters } from '../../../shared/graphemes.ts'
import type { ListView, Millis, Person } from '../../view.ts'
import { isolate } from './user-text.ts'

/** The longest name of a list, in UTF-16 code units. */
export const NAME_MAX = 200

export const GENERAL = textsOf('general')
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

/**
 * Lists users by name, each once: "Ben", "Ben and Chi", "Ben, Chi and Dov". A long list is cut to "Ben, Chi, Dov and 27
 * others".
 */
export function listUsers(people: readonly Person[], last: 'and' | 'or' = 'and'): string {
  const names = [...new Map(people.map((person) => [person.id, nameOf(person)])).values()]
  return FORMAT.list(
    names.length > NAMES_MAX ? [...names.slice(0, NAMES_OF_MANY), PEOPLE.others(names.length - NAMES_OF_MANY)] : names,
    last,
  )
}

/** Joins distinct names: "Ben’s phone", "Ben’s phone and Chi’s tablet". */
export function listNames(names: readonly string[], last: 'and' | 'or' = 'and'): string {
  return FORMAT.list([...new Set(names)], last)
}

/** A user's name for use in a sentence: "Ben", or "Benさん" in Japanese. A server gets no honorific. */
export function nameOf({ name, isServer }: Pick<Person, 'name' | 'isServer'>): string {
  return isServer === true ? isolate(name) : PEOPLE.called(isolate(name))
}

/** The user's name, or the text "Somebody" for an unknown user. */
export function authorName(by: Person | null): string {
  return by === null ? GENERAL.somebody : nameOf(by)
}

export function sentences(...all: readonly string[]): string {
  return all.filter((sentence) => sentence !== '').join(GENERAL.space)
}

export function youAre(me: Person): string {
  return PEOPLE.youAre(isolate(me.name))
}

/** The share dialog's title and its screen reader label. */
export function shareTitles(list: string): { readonly title: string; readonly label: string } {
  return { title: PEOPLE.shareTitle(isolate(list)), label: PEOPLE.shareLabel(isolate(list)) }
}

/** Shown instead of the item counts while the list is being copied from a peer. */
export function copyingText({ from }: Extract<ListView, { at: 'copying' }>): string {
  return PEOPLE.copyingFrom(nameOf(from))
}

/** The message for a name that is too long. `max`: the limit in UTF-16 units. */
export function nameTooLongText(max: number): string {
  return PEOPLE.nameLimit(max)
}

/** A relative time: "today 18:04", "yesterday", "Monday", "2 November" or "2 November 2023". */
export function when(at: Millis, now: Millis): string {
  return relativeTime(at, now, WHEN)
}

/** Like `when`, in the form that follows "since". */
export function since(at: Millis, now: Millis): string {
  return relativeTime(at, now, SINCE)
}

function relativeTime(at: Millis, now: Millis, texts: Texts['when']): string {
  const then = new Date(at)
  const today = new Date(now)
  if (then.toDateString() === today.toDateString()) return texts.today(FORMAT.time(then))
  if (then.toDateString() === new Date(today.getFullYear(), today.getMonth(), today.getDate() - 1).toDateString()) {
    return texts.yesterday
  }
  const isThisWeek = at < now && at >= new Date(today.getFullYear(), today.getMonth(), today.getDate() - 6).getTime()
  return isThisWeek
    ? texts.weekday(FORMAT.weekday(then))
    : texts.date(FORMAT.date(then, then.getFullYear() !== today.getFullYear()))
}

/** Collapses a text to one line and truncates it to `max` grapheme clusters. */
export function short(text: string, max = 40): string {
  const line = text.replaceAll(/\s+/g, ' ')
  if (line.length <= max) return line
  const prefix: string[] = []
  for (const character of characters(line)) {
    if (prefix.push(character) > max) {
      return `${prefix
        .slice(0, max - 1)
        .join('')
        .trimEnd()}…`
    }
  }
  return line
}
