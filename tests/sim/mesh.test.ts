/** The code that links tabs in browsers, in simulated worlds: two browsers never reach each other, and frames go round. */
import { expect, test } from 'vitest'
import { search } from './mesh.ts'
import { COUNTS } from './full-stack.ts'

test('N7, N10, N15: all laws hold and everybody agrees though two browsers never reach each other', async () => {
  const { broken, carried, byServer } = await search([], COUNTS.meshed)
  expect(broken).toEqual([])
  expect(carried).toBeGreaterThan(5 * COUNTS.meshed)
  expect(byServer).toBeGreaterThan(5 * COUNTS.meshed)
})
