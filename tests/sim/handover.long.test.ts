import { describe, expect, test } from 'vitest'
import { runHandoverSeed, type Scenario, type Variant } from './handover/run.ts'

/** Admission and promotion take two round trips and three saves, with the longest delays of the simulation. */
const PROMOTED_WITHIN = 300
/** Dense while the membership changes, then around the end of a learner's first second. */
const MOMENTS = [...Array.from({ length: 8 }, (_, k) => 20 * k), PROMOTED_WITHIN, 600, 1_000, 1_100, 2_000]

describe.each(['list', 'room'] as const)(
  'A19 L14: the host of a %s closes shortly after a newcomer arrived',
  (kind) => {
    async function sweep<Moment extends Scenario['closesAfter']>(variant: Variant, moments: readonly Moment[]) {
      const results = []
      for (const [k, closesAfter] of moments.entries()) {
        results.push({ closesAfter, ...(await runHandoverSeed({ seed: 1 + k, kind, variant, closesAfter })) })
      }
      expect(results.filter(({ violation }) => violation !== null)).toEqual([])
      return results
    }

    test.each<Variant>(['returns later', 'returns behind a partition', 'has two newcomers'])(
      'the newcomer continues after a few round trips, and all agree in the end, if the host %s',
      async (variant) => {
        const results = await sweep(variant, MOMENTS)
        expect(
          results.filter(({ closesAfter, hasContinued }) => closesAfter >= PROMOTED_WITHIN && !hasContinued),
        ).toEqual([])
      },
    )

    test('the newcomer continues if the host has stored its promotion, although that is not committed', async () => {
      const results = await sweep('returns behind a partition', Array<'stored'>(6).fill('stored'))
      expect(results.filter(({ hasContinued }) => !hasContinued)).toEqual([])
      expect(results.some(({ wasChanging }) => wasChanging)).toBe(true)
    })

    test('a host that closes while it saves the promotion never leads beside the newcomer', async () => {
      const results = await sweep('returns behind a partition', Array<'appended'>(6).fill('appended'))
      expect(results.some(({ hasContinued }) => !hasContinued)).toBe(true)
    })

    test.each<Variant>(['reloads', 'has a second tab that stays'])(
      'the newcomer always continues if the host %s',
      async (variant) => {
        expect((await sweep(variant, MOMENTS)).filter(({ hasContinued }) => !hasContinued)).toEqual([])
      },
    )

    test('the newcomer continues if the host closes both of its tabs once the second one has lost its vote', async () => {
      const results = await sweep('has a second tab that closes too', MOMENTS)
      expect(
        results.filter(({ closesAfter, hasContinued }) => closesAfter >= 2 * PROMOTED_WITHIN && !hasContinued),
      ).toEqual([])
    })

    test.each<Variant>(['has a newcomer without storage', 'loses its farewell'])(
      'the newcomer waits until the host returns if the host %s',
      async (variant) => {
        expect((await sweep(variant, MOMENTS)).filter(({ hasContinued }) => hasContinued)).toEqual([])
      },
    )
  },
)
