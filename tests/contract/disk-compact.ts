/** The contract of every Disk for journals that are compacted while they are open (J7). */
import {
  BIRTH,
  bytes,
  created,
  noise,
  opened,
  record,
  saved,
  stored,
  type DiskEnvironment,
} from './disk-environment.ts'
import { check, same, type ContractScenario } from './scenario.ts'

const COLLISION = { ok: false, error: { type: 'collision' } } as const

export const compactionScenarios: readonly ContractScenario<DiskEnvironment>[] = [
  {
    title: 'compact() deletes older records except the first of this opening, and numbering continues',
    async play(environment) {
      const node = environment.node()
      await saved(await created(environment.disk(), node), 2, bytes(2))
      const { journal } = await opened(environment.disk(), node, { records: [bytes(3)], replace: false })
      await saved(journal, 4, bytes(4))
      await saved(journal, 5, bytes(5))
      same(await journal.compact(6, [bytes(60), bytes(70)]), { ok: true, value: null }, 'compact')
      same(await stored(environment, node), [record(3, bytes(3)), record(6, bytes(60)), record(7, bytes(70))], 'stored')
      await saved(journal, 8, bytes(8))
      same(await journal.compact(9, [bytes(90)]), { ok: true, value: null }, 'again')
      same(await stored(environment, node), [record(3, bytes(3)), record(9, bytes(90))], 'stored')
    },
  },
  {
    title: 'a compaction that is requested right before close() is stored, with its records as they were then',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      const content = bytes(2)
      const compacted = journal.compact(2, [content])
      content.fill(9)
      journal.close()
      same(await compacted, { ok: true, value: null }, 'compact')
      same(await stored(environment, node), [record(1, BIRTH), record(2, bytes(2))], 'stored')
    },
  },
  {
    title: 'compacting a newly created journal keeps its first record',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      await saved(journal, 2, bytes(2))
      same(await journal.compact(3, [bytes(30)]), { ok: true, value: null }, 'compact')
      same(await stored(environment, node), [record(1, BIRTH), record(3, bytes(30))], 'stored')
      same(await environment.disk().create(node, bytes(9)), COLLISION, 'create')
    },
  },
  {
    title: '◆ a late write of the previous host collides after a compaction, and stores nothing',
    async play(environment) {
      const node = environment.node()
      const dead = await created(environment.disk(), node)
      await saved(dead, 2, bytes(2))
      const { journal } = await opened(environment.disk(), node, { records: [bytes(3)], replace: false })
      await saved(journal, 4, bytes(4))
      same(await journal.compact(5, [bytes(50)]), { ok: true, value: null }, 'compact')
      same(await dead.append(3, bytes(66)), COLLISION, 'late write')
      same(await dead.compact(3, [bytes(66), bytes(67)]), COLLISION, 'late compaction')
      same(await stored(environment, node), [record(3, bytes(3)), record(5, bytes(50))], 'stored')
    },
  },
  {
    title: '◆ a compaction with a record number that is taken stores and deletes nothing',
    async play(environment) {
      const node = environment.node()
      const dead = await created(environment.disk(), node)
      await saved(dead, 2, bytes(2))
      const { journal } = await opened(environment.disk(), node, { records: [bytes(3)], replace: false })
      await saved(journal, 4, bytes(4))
      same(await dead.compact(3, [bytes(66)]), COLLISION, 'at its first')
      same(await dead.compact(4, [bytes(66), bytes(67)]), COLLISION, 'at its second')
      same(
        await stored(environment, node),
        [record(1, BIRTH), record(2, bytes(2)), record(3, bytes(3)), record(4, bytes(4))],
        'stored',
      )
    },
  },
  {
    title: 'a compaction that aborts leaves everything as it was, and works when it is tried again',
    needs: 'abortNext',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      await saved(journal, 2, bytes(2))
      environment.abortNext?.()
      const outcome = await journal.compact(3, [bytes(30), bytes(40)])
      check(!outcome.ok && outcome.error.type === 'aborted', `compact: ${JSON.stringify(outcome)}`)
      same(await stored(environment, node), [record(1, BIRTH), record(2, bytes(2))], 'stored')
      same(await journal.compact(3, [bytes(30), bytes(40)]), { ok: true, value: null }, 'again')
      same(await stored(environment, node), [record(1, BIRTH), record(3, bytes(30)), record(4, bytes(40))], 'stored')
    },
  },
  {
    title: 'a megabyte written by compact() reads back unchanged, and a closed journal refuses compact()',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      const pieces = [noise(400_000), noise(400_000), noise(200_000)]
      same(await journal.compact(2, pieces), { ok: true, value: null }, 'compact')
      same(
        await stored(environment, node),
        [record(1, BIRTH), ...pieces.map((piece, k) => record(k + 2, piece))],
        'stored',
      )
      journal.close()
      const outcome = await journal.compact(5, [bytes(5)])
      check(!outcome.ok && outcome.error.type === 'aborted', 'compact a closed journal')
    },
  },
]
