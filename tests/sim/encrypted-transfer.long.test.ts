/** What a visit to an encrypted list of 1,000 items costs, in KiB and in virtual time. */
import { expect, test } from 'vitest'
import { buildWithMutant } from '../mutants/inject.ts'
import type * as Transfers from './encrypted/transfers.ts'

const { LongList } = await buildWithMutant<typeof Transfers>('tests/sim/encrypted/transfers.ts')

test('K43: a newcomer to an encrypted list of 1,000 items uploads at most 30 KiB, and downloads the list once', async () => {
  const list = await LongList.create()
  const { logSize } = list
  const { up, down } = await list.visit(list.deployment.newMachine())
  expect(up).toBeLessThan(30)
  expect(down).toBeLessThan(logSize + 30)
})

test("K44a: two devices that take turns download at most 30 KiB each time, with the other's ten edits", async () => {
  const list = await LongList.create()
  await list.visit(list.deployment.newMachine())
  const downloads: number[] = []
  for (let k = 0; k < 4; k++) downloads.push((await list.visit(list.deployment.browsers[k % 2]!, { edits: 10 })).down)
  expect(Math.max(...downloads)).toBeLessThan(30)
})

test.each([64, 32])(
  "K44a: at %i kbit/s, a returning device's first edit takes less than sending 16 KiB",
  async (bandwidth) => {
    const list = await LongList.create()
    await list.visit(list.deployment.newMachine())
    const { firstEdit, grants } = await list.visit(list.deployment.browsers[0]!, { bandwidth })
    expect(grants).toBe(1)
    expect(firstEdit).toBeLessThan((16 * 1_024 * 8) / bandwidth)
  },
)

test('K44b: at 32 kbit/s, a newcomer downloads the log without losing its socket', async () => {
  const list = await LongList.create()
  expect((await list.visit(list.deployment.newMachine(), { bandwidth: 32 })).grants).toBe(1)
})

test('K44a: a download continues where it broke off', async () => {
  const list = await LongList.create()
  const { logSize } = list
  const resetAfter = (0.8 * logSize * 1_024 * 8) / 64
  const { down, grants } = await list.visit(list.deployment.newMachine(), { bandwidth: 64, resetAfter })
  expect(grants).toBe(2)
  expect(down).toBeLessThan(1.5 * logSize)
})
