/** The English dictionary uses the words that people know from other apps. */
import { expect, test } from 'vitest'
import { en } from '../../client/i18n/en.ts'
import { entriesOf, filled } from './dictionary-entries.ts'

/** Wording that new users could not decode, and what to write instead. */
const RETIRED: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/^Fine$/, 'OK'],
  [/^Use (that|mine)($|:)/, 'Use my version'],
  [/^Look$/, 'Review'],
  [/^As the /, 'default'],
  [/\b(in|out of) (touch|sight|reach)\b/i, 'connected'],
  [/\bletters?\b/i, 'characters'],
  [/\b(no|some|is) room\b/i, 'storage space'],
  [/\b(bring|brought) (it )?(in|back)\b/i, 'import, restore'],
  [/\b(comes?|came) in\b/i, 'merged'],
  [/\bread along\b/i, 'read-only'],
  [/\bby itself\b/i, 'automatically'],
  [/\blong way\b/i, 'indirect connection'],
  [/\blast here\b/i, 'last seen'],
  [/\blet go\b/i, 'unassign'],
  [/\blend\b/i, 'get a copy'],
  [/\bin company\b/i, 'share'],
  [/\btake .+ too\b/i, 'include'],
  [/\bcall me\b/i, 'save name'],
  [/\byou are on the list\b/i, 'joined'],
  [/\bserver forgets\b/i, 'deleting'],
]

/** These entries take arrays as arguments, so `filled` cannot call them. */
const ARRAY_ENTRIES = new Set(['events.madeBy', 'events.sum'])
const TEXTS = [...entriesOf(en)]
  .filter(([path]) => !ARRAY_ENTRIES.has(path))
  .map(([path, entry]) => ({ path, text: filled(entry) }))

test.each(RETIRED)('no English text matches %s, for which the usual wording is "%s"', (pattern) => {
  expect(TEXTS.filter(({ text }) => pattern.test(text))).toEqual([])
})
