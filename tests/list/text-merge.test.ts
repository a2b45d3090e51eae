import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { merge } from '../../shared/list/text-merge.ts'
import { BOTH_STAY, LATER_STANDS } from './text-merge-cases.ts'

describe('merging two changes of one text', () => {
  test.each(BOTH_STAY)('merge preserves the words of both edits: %s', (_, base, earlier, later, text) => {
    expect(merge(base, earlier, later)).toEqual({ text, isConflict: false })
  })

  test.each(LATER_STANDS)(
    'merge reports a conflict and prefers the later edit: %s',
    (_, base, earlier, later, text) => {
      expect(merge(base, earlier, later)).toEqual({ text, isConflict: true })
    },
  )

  const words = fc
    .array(fc.constantFrom('milk', 'oat', ',', ' ', '牛', '👍🏽', '\u200D', 'é', 'e\u0301'), { maxLength: 8 })
    .map((all) => all.join(''))

  test('merge applies a one-sided change, and applies identical changes once', async () => {
    await fc.assert(
      fc.property(words, words, (base, now) => {
        expect(merge(base, now, base)).toEqual({ text: now, isConflict: false })
        expect(merge(base, base, now)).toEqual({ text: now, isConflict: false })
        expect(merge(base, now, now)).toEqual({ text: now, isConflict: false })
      }),
      { seed: 7 },
    )
  })

  test('a merged text has the words that both edits added, unless they conflict', async () => {
    const seen = { isConflict: 0, merges: 0 }
    await fc.assert(
      fc.property(
        fc.array(fc.nat(9), { minLength: 2, maxLength: 9 }),
        fc.nat(),
        fc.nat(),
        fc.boolean(),
        (numbers, a, b, replaces) => {
          const old = numbers.map((n) => `w${n}`)
          const add = (word: string, at: number) => old.toSpliced(at % old.length, replaces ? 1 : 0, word).join(' ')
          const { text, isConflict } = merge(old.join(' '), add('ada', a), add('ben', b))
          expect(text.split(' ')).toContain('ben')
          if (!isConflict) expect(text.split(' ')).toContain('ada')
          seen[isConflict ? 'isConflict' : 'merges'] += 1
        },
      ),
      { seed: 7 },
    )
    expect(seen.merges).toBeGreaterThan(50)
    expect(seen.isConflict).toBeGreaterThan(0)
  })

  test("merge handles long texts by treating each side's differences as one change", () => {
    const base = '木'.repeat(1_999)
    const [earlier, later] = [`${'林'.repeat(1_000)}${base.slice(1_000)}`, `${base.slice(0, 1_500)}${'森'.repeat(499)}`]
    expect(merge(base, earlier, later)).toEqual({
      text: `${'林'.repeat(1_000)}${'木'.repeat(500)}${'森'.repeat(499)}`,
      isConflict: false,
    })
    expect(merge(base, `x${'林'.repeat(1_997)}x`, `y${'森'.repeat(1_997)}y`).isConflict).toBe(true)
  })
})
