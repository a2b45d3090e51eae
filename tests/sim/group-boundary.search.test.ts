/** Groups around the size at which a room becomes large (N15), in virtual time. */
import { describe, expect, test } from 'vitest'
import { APPS } from './group/group.ts'
import { measureGroup, missedAims } from './group/measure.ts'
import { growAndShrink } from './group/scenarios.ts'

describe.each(APPS)('a %s', (app) => {
  describe.each(['none', 'one', 'a third', 'all'] as const)('with %s of its devices blocked', (blocked) => {
    test.each([8, 9, 10, 11, 12])('meets every aim with %i devices', async (size) => {
      expect(missedAims(await measureGroup({ app, size, blocked }))).toEqual({})
    })

    test('grows and shrinks across nine tabs without a long wait or an interrupted link', async () => {
      const { interruptions, ...figures } = await growAndShrink({ app, blocked })
      expect([interruptions, missedAims(figures)]).toEqual([0, {}])
    })
  })
})
