import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Takeovers from './keeper/takeover.ts'

const { Takeover } = await buildWithMutant<typeof Takeovers>('tests/sim/keeper/takeover.ts')

test.each([1, 2, 3, 4, 5])(
  'K45: an encrypted keeper takes over from %i phones in use, so a newcomer has a leader after all have closed',
  async (phones) => {
    const run = new Takeover(phones)
    await run.start(phones)
    expect(run.leadership?.voters).toHaveLength(phones)
    await run.keep()
    await run.use(15)
    expect(run.leadership?.voters).toEqual(['encrypted'])
    await run.closeAll()
    expect(await run.visit()).toBe(true)
  },
)

test('K45: an encrypted keeper and a remote keeper do not compete for the lead, and survive the holder together', async () => {
  const run = new Takeover(1)
  await run.start(1, true)
  await run.keep()
  await run.use(5)
  const settled = run.leadership
  expect(settled?.voters).toEqual(['encrypted', 'phone', 'remote'])
  await run.use(10)
  expect(run.leadership).toEqual(settled)
  await run.closeAll()
  expect(await run.visit()).toBe(true)
})

test.each([0, 200, 400, 600, 800, 1_000, 1_200, 1_400])(
  'K45: if the holder closes %i ms after the first start of the keeper, its next visit completes the takeover',
  async (delay) => {
    const run = new Takeover(2)
    await run.start(1)
    await run.keep()
    await run.wait(delay)
    await run.closeAll()
    expect(await run.visit(run.phones[0])).toBe(true)
    await run.wait(15_000)
    expect(run.leadership?.voters).toEqual(['encrypted'])
  },
)
