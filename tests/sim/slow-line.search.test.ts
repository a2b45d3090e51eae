/** Every kind of list and room with a backlog on throttled mobile data. */
import { describe, expect, test } from 'vitest'
import { SCENARIOS, type SlowLineOptions } from './slow-line/slow-line.ts'

const KINDS: readonly Omit<SlowLineOptions, 'bandwidth'>[] = [
  { app: 'unkept list', isDirect: true },
  { app: 'unkept list', isDirect: false },
  { app: 'readable list', isDirect: false },
  { app: 'encrypted list', isDirect: false },
  { app: 'unkept room', isDirect: true },
  { app: 'unkept room', isDirect: false },
  { app: 'kept room', isDirect: false },
]

describe.each(KINDS)('$app, with direct links: $isDirect', (kind) => {
  describe.each([
    [128, 15],
    [64, 50],
  ])('C1b N3d: at %i kbit/s and within %i s', (bandwidth, seconds) => {
    test.each(Object.entries(SCENARIOS))('a phone %s', async (_, run) => {
      expect(await run({ ...kind, bandwidth })).toBeLessThan(1_000 * seconds)
    })
  })
})
