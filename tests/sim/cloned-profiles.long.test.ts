/** Simulates browser profiles that are moved, or cloned and run beside their original. */
import { describe, expect, test } from 'vitest'
import type { Fault } from './harness/fault-schedule.ts'
import { runSeed, scheduleOf } from './harness/run.ts'
import type { FullStackResult } from './harness/run.ts'

/** With these arrivals there are three browsers with one tab each. The tests' faults hit the first. */
const ARRIVALS: readonly Fault[] = [10, 20].map((at) => ({ at, kind: 'new-machine', who: 0, other: 0, lasts: 0 }))
const PROFILE = { quiet: 5_000, chaos: 3_000, machinesMax: 3, pagesMax: 1, isAtLeaders: false, commandEvery: 60 }

async function runWithFaults(
  seed: number,
  ...faults: readonly Fault[]
): Promise<{ readonly verdict: FullStackResult; readonly lines: readonly string[] }> {
  const { network, disk, settings } = scheduleOf(seed).profile
  const calm = {
    loss: 0,
    duplicate: 0,
    reorder: 0,
    spike: 0,
    farewellLoss: 0,
    farewellCut: 0,
    delayMax: 2,
    handshake: [20, 60] as const,
  }
  const lines: string[] = []
  const verdict = await runSeed({
    seed,
    profile: {
      ...PROFILE,
      network: { ...network, ...calm },
      disk: { ...disk, saveMin: 1, saveMax: 2, slow: 0, failure: 0 },
      settings: { ...settings, electionMax: 300, preVote: true, appendBytes: 2_000 },
    },
    faults: [...ARRIVALS, ...faults],
    trace: (line) => lines.push(line),
  })
  return { verdict, lines }
}

const seen = (lines: readonly string[], what: RegExp): number => lines.filter((line) => what.test(line)).length

describe('cloned and moved profiles', () => {
  test('a profile that moves to another browser continues as the same node, and every invariant holds', async () => {
    const { verdict, lines } = await runWithFaults(1, { at: 6_000, kind: 'move', who: 0, other: 0, lasts: 300 })
    expect(seen(lines, /disk +is moved/)).toBe(1)
    expect(seen(lines, /refuses .*: copied/)).toBe(0)
    expect(verdict).toMatchObject({ violation: null, tolerated: null })
  })

  test('a cloned profile that can reach its running original is refused promptly, and every invariant holds', async () => {
    for (const seed of [1, 3, 4]) {
      const { verdict, lines } = await runWithFaults(seed, { at: 6_000, kind: 'copy', who: 0, other: 0, lasts: 300 })
      expect(seen(lines, /disk +is copied/)).toBe(1)
      const refusedAt = lines.filter((line) => /refuses .*: copied/.test(line)).map((line) => Number(line.slice(0, 10)))
      expect(refusedAt.length).toBeGreaterThan(0)
      expect(refusedAt[0]).toBeLessThan(9_000)
      expect(verdict).toMatchObject({ violation: null, tolerated: null })
    }
  })

  // The original commits the entry before anyone has met the clone, and a lagging voter then elects the clone.
  test('a clone that misses an entry of its original can violate a cluster-wide invariant, but no other', async () => {
    const { verdict } = await runWithFaults(20, { at: 6_000, kind: 'copy', who: 0, other: 0, lasts: 300 })
    expect(verdict).toMatchObject({ violation: null, tolerated: { invariant: 'Leader Completeness' } })
  })

  test('a cloned profile that is partitioned from its original can violate a cluster-wide invariant, but no other', async () => {
    const partition: Fault = { at: 5_900, kind: 'partition', who: 0.9, other: 0.1, lasts: 2_000 }
    const harmed: string[] = []
    for (let seed = 1; seed <= 6 && harmed.length === 0; seed++) {
      const { verdict } = await runWithFaults(seed, partition, {
        at: 6_000,
        kind: 'copy',
        who: 0,
        other: 0,
        lasts: 300,
      })
      expect(verdict.violation).toBeNull()
      if (verdict.tolerated !== null) harmed.push(verdict.tolerated.invariant)
    }
    expect(harmed, 'some seed must violate a suspended invariant').not.toEqual([])
  })
})

test('random fault schedules both move and clone profiles', async () => {
  const kinds = (seed: number): readonly string[] => scheduleOf(seed).faults.map(({ kind }) => kind)
  const first = (kind: string, seen: RegExp) => async (): Promise<boolean> => {
    for (let seed = 1; seed <= 200; seed++) {
      const lines: string[] = []
      if (!kinds(seed).includes(kind)) continue
      await runSeed({ seed, trace: (line) => lines.push(line) })
      if (lines.some((line) => seen.test(line))) return true
    }
    return false
  }
  expect(await first('move', /disk +is moved/)()).toBe(true)
  expect(await first('copy', /disk +is copied/)()).toBe(true)
})

test('random runs cover farewells that are sent, dropped entirely, and cut off partway', async () => {
  const ends = new Set<string>()
  for (let seed = 1; seed <= 40 && ends.size < 3; seed++) {
    await runSeed({
      seed,
      trace: (line) => {
        const cut = /is cut off after (\d+) of (\d+) farewells/.exec(line)
        if (cut !== null) ends.add(cut[1] === '0' ? 'never' : 'cut off')
        else if (line.includes('"type":"Farewell"')) ends.add('some')
      },
    })
  }
  expect([...ends].toSorted()).toEqual(['cut off', 'never', 'some'])
})
