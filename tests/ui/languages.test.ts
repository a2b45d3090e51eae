/** Every dictionary has all the English entries, with the same arguments in them. */
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { ar } from '../../client/i18n/ar.ts'
import { de } from '../../client/i18n/de.ts'
import { en, type Texts } from '../../client/i18n/en.ts'
import { es } from '../../client/i18n/es.ts'
import { localeFormat } from '../../client/i18n/format.ts'
import { fr } from '../../client/i18n/fr.ts'
import { ja } from '../../client/i18n/ja.ts'
import { LANGUAGES } from '../../client/i18n/language.svelte.ts'
import { entriesOf, filled } from './dictionary-entries.ts'

const OTHERS: readonly (readonly [code: string, texts: Texts])[] = Object.entries({ ar, de, es, fr, ja })
/** These entries take arrays as arguments, and have their own test. */
const ARRAY_ENTRIES = new Set(['events.madeBy', 'events.sum'])

/** Arguments that are a device kind are translated, so they do not appear verbatim. */
const isDeviceKind = (path: string, mark: string): boolean =>
  path === 'people.device'
    ? mark === '⟨1⟩'
    : mark === '⟨0⟩' && /^(missing\.consequence|back\.(wentOn|had.*))$/.test(path)

const ENGLISH = entriesOf(en)

test('every selectable language has a dictionary', () => {
  expect(Object.keys(LANGUAGES).toSorted()).toEqual(['en', ...OTHERS.map(([code]) => code)].toSorted())
})

describe.each(OTHERS)('%s', (code, texts) => {
  const entries = entriesOf(texts)

  test('the dictionary has every English entry, and none is empty', () => {
    expect([...entries.keys()].toSorted()).toEqual([...ENGLISH.keys()].toSorted())
    const empty = [...entries]
      .filter(([path, entry]) => !ARRAY_ENTRIES.has(path) && filled(entry).trim() === '')
      .map(([path]) => path)
    // Japanese has no space between sentences.
    expect(empty.filter((path) => path !== 'general.space')).toEqual([])
  })

  test('each entry uses every name and number argument that the English entry uses', () => {
    const missing = [...ENGLISH].flatMap(([path, entry]) => {
      if (ARRAY_ENTRIES.has(path)) return []
      const text = filled(entries.get(path)!)
      const marks = filled(entry).match(/⟨\d⟩/g) ?? []
      // A placeholder that is formatted as a number comes out as NaN.
      const isUsed = (mark: string): boolean => text.includes(mark) || text.includes(texts.format.number(NaN))
      return marks.filter((mark) => !isDeviceKind(path, mark) && !isUsed(mark)).map(() => path)
    })
    expect(missing).toEqual([])
  })

  test("each button's accessible name contains its visible label", () => {
    const { allDone, deleted, general, items, taking } = texts
    const pairs = [
      [allDone.hide, allDone.hideCount(4)],
      [allDone.show, allDone.showCount(4)],
      [allDone.untick, allDone.untickCount(4)],
      [allDone.delete, allDone.deleteCount(4)],
      [deleted.restore, deleted.restoreOf('Rope')],
      [general.tick, items.tick('Rope')],
      [general.untick, items.untick('Rope')],
      [general.delete, items.delete('Rope')],
      [taking.take, taking.takeOf('Rope')],
      [taking.takeIt, taking.takeItOf('Rope')],
      [taking.unassign, taking.unassignOf('Rope')],
    ] as const
    expect(pairs.filter(([text, name]) => !name.toLowerCase().includes(text.toLowerCase()))).toEqual([])
  })

  test('"share" and "partition" have different translations', async () => {
    const { [code]: lab } = (await import(`../../client/visualizer/i18n/${code}.ts`)) as {
      readonly [code: string]: { readonly tools: { readonly partition: string } }
    }
    expect(lab!.tools.partition).not.toBe(texts.general.share)
  })

  test('the activity summary includes the time, the user and the count', () => {
    const parts = [
      { who: 'Ben', did: 'added' },
      { who: null, did: 'edited' },
    ] as const
    expect(texts.events.madeBy(parts)).toContain('Ben')
    const sum = texts.events.sum('SINCE', [{ who: 'Ben', did: [['added', 3] as const, ['renamed', 1] as const] }])
    for (const part of ['SINCE', 'Ben', '3']) expect(sum).toContain(part)
  })
})

/** The number of distinct word forms for the counts 1, 2, 5, 11 and 100. */
const forms = (counted: (n: number) => string) =>
  new Set([1, 2, 5, 11, 100].map((n) => counted(n).replaceAll(/[\d\s]/g, ''))).size

test.each([
  ['en', en, 2],
  ['de', de, 2],
  ['es', es, 2],
  ['fr', fr, 2],
  ['ja', ja, 1],
  ['ar', ar, 5],
] as const)('the %s dictionary has the expected number of plural forms', (_, { counted, toasts }, count) => {
  expect(forms(counted.item)).toBe(count)
  expect(forms(counted.line)).toBe(count)
  expect(forms(toasts.added)).toBe(count)
})

test.each(['de-AT@euro', 'de_AT.UTF-8', 'de-AT;q=0.9', ' DE-at', 'de-AT-', 'de-AT-x', 'de-AT-AT', 'de-AT,en'])(
  "dates follow the region of the browser's malformed language tag %j",
  (tag) => {
    vi.stubGlobal('navigator', { languages: ['', 'C', '*', 'de-', 'de--CH', tag] })
    onTestFinished(() => void vi.unstubAllGlobals())
    expect(localeFormat('de').date(new Date(2027, 0, 3), false)).toBe('3. Jänner')
  },
)
