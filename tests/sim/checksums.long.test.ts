/** Checksums detect a tab whose in-memory list is corrupt, while the other tabs continue. */
import { describe, expect, test } from 'vitest'
import type { Fault } from './harness/fault-schedule.ts'
import { runSeed, scheduleOf } from './harness/run.ts'

const ARRIVALS: readonly Fault[] = [10, 20].map((at) => ({ at, kind: 'new-machine', who: 0, other: 0, lasts: 0 }))
const CALM = {
  loss: 0,
  duplicate: 0,
  reorder: 0,
  spike: 0,
  farewellLoss: 0,
  farewellCut: 0,
  delayMax: 2,
  handshake: [20, 60] as const,
}

async function runWithFaults(
  checksumEvery: number,
  ...faults: readonly Fault[]
): Promise<{ readonly invariant: string | null; readonly lines: string[] }> {
  const { network, disk, settings } = scheduleOf(1).profile
  const lines: string[] = []
  const { violation } = await runSeed({
    seed: 1,
    profile: {
      quiet: 5_000,
      chaos: 3_000,
      machinesMax: 3,
      pagesMax: 1,
      isAtLeaders: false,
      commandEvery: 60,
      checksumEvery,
      network: { ...network, ...CALM },
      disk: { ...disk, saveMin: 1, saveMax: 2, slow: 0, failure: 0 },
      settings: { ...settings, electionMax: 300, preVote: true, appendBytes: 2_000 },
    },
    faults: [...ARRIVALS, ...faults],
    trace: (line) => lines.push(line),
  })
  return { invariant: violation?.invariant ?? null, lines }
}

const countLines = (lines: readonly string[], what: RegExp): number => lines.filter((line) => what.test(line)).length
/** Corrupts the last of the three tabs, which is a follower because the creator leads. */
const corrupt: Fault = { at: 6_000, kind: 'corrupt', who: 0.9, other: 0, lasts: 0 }

describe('checksums', () => {
  test('C11: a tab with a corrupt list stops at one of the next checksums and recovers after a reload, while the others keep agreeing', async () => {
    const { invariant, lines } = await runWithFaults(10, corrupt)
    expect(countLines(lines, /is corrupt/)).toBe(1)
    const stopped = lines.filter((line) => /stopped .*: disagrees/.test(line))
    expect(stopped.map((line) => Number(line.slice(0, 10)) < 8_000)).toEqual([true])
    expect(invariant).toBeNull()
  })

  test('C10: no tab stops when all replicas are intact, even with a checksum every two entries', async () => {
    const { invariant, lines } = await runWithFaults(2)
    expect(countLines(lines, /"type":"checksum"/)).toBeGreaterThan(20)
    expect(countLines(lines, /disagrees/)).toBe(0)
    expect(invariant).toBeNull()
  })
})
