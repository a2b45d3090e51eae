/**
 * Each person has a flag with a colour and a pattern. Both are computed from the person's id, so every tab draws the same flag. A person
 * without a name is called by the flag, for example "Plum".
 */
import type { Flag, Hue, Pattern, PersonId, Tab } from './view.ts'

export const HUES = ['cobalt', 'vermilion', 'viridian', 'ochre', 'plum', 'rose', 'umber', 'slate'] as const satisfies readonly Hue[]
export const PATTERNS = ['halves', 'diamond', 'cross', 'slash', 'border', 'bars', 'quarters', 'disc'] as const satisfies readonly Pattern[]

/** The flag that this id prefers, if nobody else has it. */
export function flagOf(person: PersonId): Flag {
  const drawn = hash(person)
  return { hue: at(HUES, drawn), pattern: at(PATTERNS, drawn >>> 3) }
}

/**
 * The flags of all people in a list. The first eight differ from each other in colour and in pattern, and so do the next eight. Earlier
 * people keep their preferred flag. So `people` must be in an order that all tabs share and that grows only at its end; otherwise a
 * newcomer would change the flags of others. Duplicates are ignored. The flags in `given` stay as they are.
 */
export function flagsOf(people: readonly PersonId[], given: ReadonlyMap<PersonId, Flag> = new Map()): ReadonlyMap<PersonId, Flag> {
  const flags = new Map<PersonId, Flag>()
  let hues = new Set<Hue>()
  let patterns = new Set<Pattern>()
  for (const person of [...given.keys(), ...people]) {
    if (flags.has(person)) continue
    if (hues.size === HUES.length) {
      hues = new Set()
      patterns = new Set()
    }
    const drawn = hash(person)
    const flag = given.get(person) ?? { hue: firstFree(HUES, drawn, hues), pattern: firstFree(PATTERNS, drawn >>> 3, patterns) }
    hues.add(flag.hue)
    patterns.add(flag.pattern)
    flags.set(person, flag)
  }
  return flags
}

/** The first tab of a person has the colour of the flag, and each further one another. */
export function hueOfTab(hue: Hue, number: number): Hue {
  return at(HUES, HUES.indexOf(hue) + number - 1)
}

/** The colour of a tab's boat. */
export function hueOf({ boat, person }: Pick<Tab, 'boat' | 'person'>): Hue {
  return boat?.hue ?? person.flag.hue
}

/** The order of a person's tabs. Those without numbers have any order, which is the same in every tab. */
export function byNumber(one: Pick<Tab, 'boat' | 'id'>, other: Pick<Tab, 'boat' | 'id'>): number {
  return (one.boat?.number ?? 0) - (other.boat?.number ?? 0) || (one.id < other.id ? -1 : 1)
}

function firstFree<T>(choices: readonly T[], wanted: number, taken: ReadonlySet<T>): T {
  for (let step = 0; step < choices.length; step++) {
    const choice = at(choices, wanted + step)
    if (!taken.has(choice)) return choice
  }
  return at(choices, wanted)
}

function at<T>(choices: readonly T[], index: number): T {
  return choices[index % choices.length]!
}

/** FNV-1a over UTF-16 units, with the high bits mixed in: ids differ in few characters, but flags should differ clearly. */
export function hash(text: string): number {
  let sum = 0x811c9dc5
  for (let i = 0; i < text.length; i++) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193)
  return (sum ^ (sum >>> 15)) >>> 0
}
