/**
 * The Disk contract for a database connection that the browser closes: the adapter must find out from the journal what
 * was stored.
 */
import { BIRTH, bytes, created, opened, record, saved, stored, type DiskEnvironment } from './disk-environment.ts'
import type { Loss } from './lose.ts'
import { same, type ContractScenario } from './scenario.ts'

const LOSSES: readonly Loss[] = ['idle', 'stored', 'not-stored']
const OK = { ok: true, value: null } as const

export const lostConnectionScenarios: readonly ContractScenario<DiskEnvironment>[] = [
  {
    title: 'a save whose connection is lost is stored once, and so is what follows',
    needs: 'lose',
    async play(environment) {
      for (const loss of LOSSES) {
        const node = environment.node()
        const journal = await created(environment.disk(), node)
        environment.lose?.(loss)
        same(await journal.append(2, bytes(2)), OK, `${loss}: append`)
        await saved(journal, 3, bytes(3))
        same(
          await stored(environment, node),
          [record(1, BIRTH), record(2, bytes(2)), record(3, bytes(3))],
          `${loss}: stored`,
        )
      }
    },
  },
  {
    title: 'a save that loses its connection repeatedly fails as lost, and is stored once when retried',
    needs: 'lose',
    async play(environment) {
      for (const loss of LOSSES) {
        const node = environment.node()
        const journal = await created(environment.disk(), node)
        environment.lose?.(loss, 2)
        same(await journal.append(2, bytes(2)), { ok: false, error: { type: 'lost' } }, `${loss}: append`)
        same(await journal.append(2, bytes(2)), OK, `${loss}: again`)
        same(await stored(environment, node), [record(1, BIRTH), record(2, bytes(2))], `${loss}: stored`)
      }
    },
  },
  {
    title: 'a compaction whose connection is lost happens once',
    needs: 'lose',
    async play(environment) {
      for (const loss of LOSSES) {
        const node = environment.node()
        const journal = await created(environment.disk(), node)
        await saved(journal, 2, bytes(2))
        environment.lose?.(loss)
        same(await journal.compact(3, [bytes(30), bytes(40)]), OK, `${loss}: compact`)
        same(
          await stored(environment, node),
          [record(1, BIRTH), record(3, bytes(30)), record(4, bytes(40))],
          `${loss}: stored`,
        )
      }
    },
  },
  {
    title: '◆ retrying a lost save collides if another host has continued the journal',
    needs: 'lose',
    async play(environment) {
      for (const loss of LOSSES) {
        const node = environment.node()
        const dead = await created(environment.disk(), node)
        environment.lose?.(loss, 2)
        same(await dead.append(2, bytes(66)), { ok: false, error: { type: 'lost' } }, `${loss}: append`)
        await opened(environment.disk(), node, { records: [bytes(3)], replace: false })
        const before = await stored(environment, node)
        same(await dead.append(2, bytes(66)), { ok: false, error: { type: 'collision' } }, `${loss}: again`)
        same(await stored(environment, node), before, `${loss}: stored`)
      }
    },
  },
  {
    title: 'create() and open() succeed although their connection is lost once',
    needs: 'lose',
    async play(environment) {
      for (const loss of LOSSES) {
        const node = environment.node()
        environment.lose?.(loss)
        await created(environment.disk(), node)
        same(await stored(environment, node), [record(1, BIRTH)], `${loss}: born`)
        environment.lose?.(loss)
        const { journal, last } = await opened(environment.disk(), node, { records: [bytes(9)], replace: false })
        same((await stored(environment, node)).at(-1), record(last, bytes(9)), `${loss}: started`)
        await saved(journal, last + 1, bytes(10))
      }
    },
  },
]
