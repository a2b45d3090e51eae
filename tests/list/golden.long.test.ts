import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { REFUSALS } from '../../shared/list/commands.ts'
import { hash, tally } from './golden.ts'
import type { Golden } from './golden.ts'

/** Every level that was ever released. Never change a hash in the golden files: the meaning of a level is fixed. */
describe.each([1, 2, 3, 4, 5, 6, 7])('level %i', (level) => {
  const golden = JSON.parse(readFileSync(new URL(`golden-level-${level}.json`, import.meta.url), 'utf8')) as Golden

  test('replaying the golden log gives the recorded hashes of states and outcomes', () => {
    const counts = golden.hashes.map(([count]) => count)
    expect(counts.at(-1)).toBe(golden.rows.length)
    expect(hash(level, golden.rows, counts)).toEqual(golden.hashes)
  })

  test('the golden log covers every refusal and every kind of outcome', () => {
    const covered = [...tally(level, golden.rows).keys()]
    expect(covered).toEqual(
      expect.arrayContaining([
        ...REFUSALS,
        'ok',
        'repeated',
        'settled',
        'gap',
        'none',
        ...(level >= 2 ? ['expired'] : []),
      ]),
    )
    expect(covered).not.toContain('stopped')
  })
})
