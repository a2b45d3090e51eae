/** Pending commands in a cluster that an older build holds at a lower level. */
import { expect, test } from 'vitest'
import { Proposals } from '../../shared/host/proposals.ts'

const SKIP = Uint8Array.of(0)
const bytes = (n: number): Uint8Array => Uint8Array.of(n)
const store = { put: () => {}, settle: () => {}, drop: () => {} }

test("C21: after one command is refused as invalid, all pending commands are rewritten for the cluster's level and resent", () => {
  const downgrade = (given: Uint8Array) => (given[0]! < 10 ? bytes(given[0]! + 10) : null)
  const proposals = new Proposals<string>('new', store, SKIP, () => {}, downgrade)
  for (const n of [1, 2, 30, 4]) void proposals.submit(bytes(n), 0)
  proposals.due('L', 1, 0)
  proposals.refused({ session: 'new', seq: 1, reason: 'invalid', expected: 1 }, 0)
  expect(proposals.due('L', 1, 0).map((command) => command.bytes[0])).toEqual([11, 12, 30, 14])
})

test('C21: a refused command that cannot be rewritten any further is replaced by a no-op', async () => {
  const downgrade = (given: Uint8Array) => (given[0] === 1 ? bytes(2) : null)
  const proposals = new Proposals<string>('new', store, SKIP, () => {}, downgrade)
  const result = proposals.submit(bytes(1), 0)
  proposals.due('L', 1, 0)
  const refuse = () => proposals.refused({ session: 'new', seq: 1, reason: 'invalid', expected: 1 }, 0)
  refuse()
  expect(proposals.due('L', 1, 0)).toEqual([{ header: { session: 'new', seq: 1, settled: 0 }, bytes: bytes(2) }])
  refuse()
  expect(proposals.due('L', 1, 0)[0]!.bytes).toBe(SKIP)
  proposals.applied('new', 1, 'done', 0)
  refuse()
  expect([await result, proposals.due('L', 1, 0)]).toEqual(['done', []])
})
