/** Every language says everything that English says, with the same names and numbers in it. */
import { describe, expect, test } from 'vitest'
import { ar } from '../../client/i18n/ar.ts'
import { de } from '../../client/i18n/de.ts'
import { en, type Texts } from '../../client/i18n/en.ts'
import { es } from '../../client/i18n/es.ts'
import { fr } from '../../client/i18n/fr.ts'
import { ja } from '../../client/i18n/ja.ts'
import { LANGUAGES } from '../../client/i18n/language.svelte.ts'
import { entriesOf, filled } from './entries.ts'

const OTHERS: readonly (readonly [code: string, texts: Texts])[] = Object.entries({ ar, de, es, fr, ja })
/** These take lists, and have a test of their own. */
const OF_LISTS = new Set(['deeds.madeBy', 'deeds.sum'])

/** The kind of a device is translated, so it is not among the names. */
const isKind = (path: string, mark: string): boolean =>
  path === 'people.device' ? mark === '⟨1⟩' : mark === '⟨0⟩' && /^(missing\.consequence|back\.(wentOn|had.*))$/.test(path)

const ENGLISH = entriesOf(en)

test('there is a file for each language to choose', () => {
  expect(Object.keys(LANGUAGES).toSorted()).toEqual(['en', ...OTHERS.map(([code]) => code)].toSorted())
})

describe.each(OTHERS)('%s', (code, texts) => {
  const entries = entriesOf(texts)

  test('has every text, and none is empty', () => {
    expect([...entries.keys()].toSorted()).toEqual([...ENGLISH.keys()].toSorted())
    const empty = [...entries].filter(([path, entry]) => !OF_LISTS.has(path) && filled(entry).trim() === '').map(([path]) => path)
    // Japanese has nothing between sentences.
    expect(empty.filter((path) => path !== 'general.space')).toEqual([])
  })

  test('says every name and number that English says', () => {
    const missing = [...ENGLISH].flatMap(([path, entry]) => {
      if (OF_LISTS.has(path)) return []
      const words = filled(entries.get(path)!)
      const marks = filled(entry).match(/⟨\d⟩/g) ?? []
      // As a number, a mark is none.
      const isSaid = (mark: string): boolean => words.includes(mark) || words.includes(texts.format.number(NaN))
      return marks.filter((mark) => !isKind(path, mark) && !isSaid(mark)).map(() => path)
    })
    expect(missing).toEqual([])
  })

  test('calls a button by the words on it, and more', () => {
    const { allDone, deleted, general, items, taking } = texts
    const pairs = [
      [allDone.hide, allDone.hideSo(4)],
      [allDone.show, allDone.showSo(4)],
      [allDone.untick, allDone.untickSo(4)],
      [allDone.delete, allDone.deleteSo(4)],
      [deleted.back, deleted.bringBack('Rope')],
      [general.tick, items.tick('Rope')],
      [general.untick, items.untick('Rope')],
      [general.delete, items.delete('Rope')],
      [taking.take, taking.takeOf('Rope')],
      [taking.takeIt, taking.takeItOf('Rope')],
      [taking.giveBack, taking.giveBackOf('Rope')],
    ] as const
    expect(pairs.filter(([words, name]) => !name.toLowerCase().includes(words.toLowerCase()))).toEqual([])
  })

  test('to share a list and to partition the network are different words', async () => {
    const { [code]: lab } = (await import(`../../client/visualizer/i18n/${code}.ts`)) as {
      readonly [code: string]: { readonly tools: { readonly partition: string } }
    }
    expect(lab!.tools.partition).not.toBe(texts.general.share)
  })

  test('sums up what people did', () => {
    const parts = [
      { who: 'Ben', did: 'added' },
      { who: null, did: 'edited' },
    ] as const
    expect(texts.deeds.madeBy(parts)).toContain('Ben')
    const sum = texts.deeds.sum('SINCE', [{ who: 'Ben', did: [['added', 3] as const, ['renamed', 1] as const] }])
    for (const said of ['SINCE', 'Ben', '3']) expect(sum).toContain(said)
  })
})

/** The words for 1, 2, 5, 11 and 100 without the numbers: how many of them differ. */
const forms = (counted: (n: number) => string) => new Set([1, 2, 5, 11, 100].map((n) => counted(n).replaceAll(/[\d\s]/g, ''))).size

test.each([
  ['en', en, 2],
  ['de', de, 2],
  ['es', es, 2],
  ['fr', fr, 2],
  ['ja', ja, 1],
  ['ar', ar, 5],
] as const)('%s has its plural forms', (_, { counted, toasts }, count) => {
  expect(forms(counted.item)).toBe(count)
  expect(forms(counted.line)).toBe(count)
  expect(forms(toasts.added)).toBe(count)
})
