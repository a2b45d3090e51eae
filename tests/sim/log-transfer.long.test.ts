import { describe, expect, test } from 'vitest'
import { TIMES } from '../../shared/limits.ts'
import { FAULTS, KINDS, runTransferSeed, type Kind, type SenderFault, type TransferResult } from './log-transfer/run.ts'

const SEEDS = [1, 2, 3]
/** One round trip and the creation of the node, with the longest delays of the simulation. */
const PROMPTLY = 250

async function resultsOf(kind: Kind, fault: SenderFault): Promise<readonly TransferResult[]> {
  const results: TransferResult[] = []
  for (const seed of SEEDS) results.push(await runTransferSeed({ seed, kind, fault }))
  return results
}

describe.each(KINDS)('I10: a newcomer to a %s', (kind) => {
  test.each(FAULTS)(
    'becomes a member with the agreed state if the fault of the peer that it asks is: %s',
    async (fault) => {
      const results = await resultsOf(kind, fault)
      expect(results.map(({ violation }) => violation)).toEqual(SEEDS.map(() => null))
      expect(results.map(({ isFetched }) => isFetched)).toEqual(SEEDS.map(() => fault === 'none'))
      const isSilent = fault === 'crashes' || fault === 'is partitioned'
      // The loss of the link ends the wait for a silent peer, before the request times out.
      expect(Math.max(...results.map(({ waited }) => waited))).toBeLessThan(isSilent ? TIMES.resend : PROMPTLY)
    },
  )
})
