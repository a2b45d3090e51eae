/**
 * Each person has a flag with a colour and a pattern. Both are computed from the person's id, so every tab draws the
 * same flag. A person without a name is called by the flag, for example "Plum".
 */
import type { Flag, Hue, Pattern, PersonId, Tab } from './view.ts'

export const HUES = [
  'cobalt',
  'vermilion',
  'viridian',
  'ochre',
  'plum',
  'rose',
  'umber',
  'slate',
] as const satisfies readonly Hue[]
export const PATTERNS = [
  'halves',
  'diamond',
  'cross',
  'slash',
  'border',
  'bars',
  'quarters',
  'disc',
] as const satisfies readonly Pattern[]

/** The preferred flag of this id, used unless another person already has it. */
export function flagOf(person: PersonId): Flag {
  const hashed = hash(person)
  return { hue: at(HUES, hashed), pattern: at(PATTERNS, hashed >>> 3) }
}

/**
 * The flags of all people in a list. The first eight differ from each other in colour and in pattern, and so do the
 * next eight. Earlier people keep their preferred flag. So `people` must be in an order that all tabs share and that
 * grows only at its end; otherwise a newcomer would change the flags of others. Duplicates are ignored. The flags in
 * `given` stay as they are.
 */
export function flagsOf(
  people: readonly PersonId[],
  given: ReadonlyMap<PersonId, Flag> = new Map(),
): ReadonlyMap<PersonId, Flag> {
  const flags = new Map<PersonId, Flag>()
  let hues = new Set<Hue>()
  let patterns = new Set<Pattern>()
  for (const person of [...given.keys(), ...people]) {
    if (flags.has(person)) continue
    if (hues.size === HUES.length) {
      hues = new Set()
      patterns = new Set()
    }
    const hashed = hash(person)
    const flag = given.get(person) ?? {
      hue: firstFree(HUES, hashed, hues),
      pattern: firstFree(PATTERNS, hashed >>> 3, patterns),
    }
    hues.add(flag.hue)
    patterns.add(flag.pattern)
    flags.set(person, flag)
  }
  return flags
}

/** A person's first tab has the flag's colour. Each further tab takes the next one in HUES. */
export function hueOfTab(hue: Hue, number: number): Hue {
  return at(HUES, HUES.indexOf(hue) + number - 1)
}

/** The colour of a tab's boat icon, or of its person's flag if the tab has no boat yet. */
export function hueOf({ boat, person }: Pick<Tab, 'boat' | 'person'>): Hue {
  return boat?.hue ?? person.flag.hue
}

/** Orders a person's tabs by boat number, then by id, so that every tab computes the same order. */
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

/**
 * FNV-1a over UTF-16 units, with the high bits mixed in: ids differ in few characters, but flags should differ clearly.
 */
export function hash(text: string): number {
  let sum = 0x811c9dc5
  for (let i = 0; i < text.length; i++) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193)
  return (sum ^ (sum >>> 15)) >>> 0
}
