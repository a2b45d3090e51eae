import { expect, test } from 'vitest'
import type * as Kinds from '../../scripts/sim-kinds.ts'
import { buildWithMutant } from '../mutants/inject.ts'
import { ROLLBACKS, SERVER_FAULTS } from './database/faults.ts'
import { FIRST_DATABASE_SEED } from './database/server-pair.ts'
import { COUNTS } from './seed-counts.ts'

const { runIn } = await buildWithMutant<typeof Kinds>('scripts/sim-kinds.ts')

/** None of the gate's other seeds draws this fault. */
const FREEZES_SERVER = FIRST_DATABASE_SEED + 48

async function search(kind: Kinds.SimulationKind, count: number, more: readonly number[] = []) {
  const violations: string[] = []
  const faults = new Set<string>()
  const trace = (line: string): void =>
    void faults.add(/(?<= FAULT ).*|pauses its polls|suspends itself/.exec(line)?.[0] ?? '')
  for (const seed of new Set([...Array.from({ length: count }, (_, k) => FIRST_DATABASE_SEED + k), ...more])) {
    const { violation } = await runIn[kind]({ seed, trace })
    if (violation === null) continue
    violations.push(`npm run sim -- --${kind} --seed ${seed}: ${violation.invariant}: ${violation.detail}`)
  }
  return { violations, faults }
}

test('K60 to K63: no displaced holder of a list confirms an edit or answers a read when two servers and their database fail', async () => {
  const { violations, faults } = await search('encrypted', COUNTS.database, [FREEZES_SERVER])
  expect(violations).toEqual([])
  expect(Object.keys({ ...SERVER_FAULTS, ...ROLLBACKS }).filter((name) => !faults.has(name))).toEqual([])
})

test('K60 to K65: a kept room neither diverges nor loses a command when two servers and their database fail or sleep', async () => {
  const { violations, faults } = await search('kept-rooms', COUNTS.databaseRooms)
  expect(violations).toEqual([])
  expect([...faults]).toEqual(expect.arrayContaining(['pauses its polls', 'suspends itself']))
})

test('a seed with two servers and a database has the same trace each time', async () => {
  const traces: string[][] = [[], []]
  for (const lines of traces) await runIn.encrypted({ seed: FIRST_DATABASE_SEED, trace: (line) => lines.push(line) })
  expect(traces[1]).toEqual(traces[0])
})
