/** The Disk contract for failed writes: the quota is exceeded, or a transaction is aborted. */
import { BIRTH, bytes, created, noise, record, saved, stored, type DiskEnvironment } from './disk-environment.ts'
import { check, same, type ContractScenario } from './scenario.ts'

export const failureScenarios: readonly ContractScenario<DiskEnvironment>[] = [
  {
    // This scenario comes first, because Chromium caches the free quota for half a minute.
    title: 'a write beyond the quota fails as full, stores nothing, and succeeds under the same number later',
    needs: 'room',
    async play(environment) {
      const node = environment.node()
      const large = noise(200_000)
      await environment.room?.('tight')
      const journal = await created(environment.disk(), node)
      let number = 1
      let append = await journal.append(++number, large)
      while (append.ok && number < 10) append = await journal.append(++number, large)
      const again = await journal.append(number, large)
      const open = await environment
        .disk()
        .open(node, () => ({ ok: true, value: { records: [large, large], replace: false } }))
      const create = await environment.disk().create(environment.node(), large)
      await environment.room?.('ample')
      for (const outcome of [append, again, open, create]) {
        same(outcome, { ok: false, error: { type: 'full' } }, 'outcome')
      }
      const before = await stored(environment, node)
      same(before.length, number - 1, 'records')
      await saved(journal, number, large)
      same((await stored(environment, node)).at(-1), record(number, large), 'newest')
    },
  },
  {
    title: 'an aborted transaction stores nothing, and its number is free for a retry',
    needs: 'abortNext',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      environment.abortNext?.()
      const outcome = await journal.append(2, bytes(66))
      check(!outcome.ok && outcome.error.type === 'aborted', `append: ${JSON.stringify(outcome)}`)
      same(await stored(environment, node), [record(1, BIRTH)], 'stored')
      await saved(journal, 2, bytes(2))
      same(await stored(environment, node), [record(1, BIRTH), record(2, bytes(2))], 'stored')
    },
  },
  {
    title: 'an aborted start leaves the journal as it was, replaced or not',
    needs: 'abortNext',
    async play(environment) {
      const node = environment.node()
      await saved(await created(environment.disk(), node), 2, bytes(2))
      for (const replace of [false, true]) {
        environment.abortNext?.()
        const outcome = await environment
          .disk()
          .open(node, () => ({ ok: true, value: { records: [bytes(66)], replace } }))
        check(!outcome.ok && outcome.error.type === 'aborted', `open: ${JSON.stringify(outcome)}`)
        same(await stored(environment, node), [record(1, BIRTH), record(2, bytes(2))], 'stored')
      }
    },
  },
  {
    title: 'an aborted create() leaves no journal behind',
    needs: 'abortNext',
    async play(environment) {
      const node = environment.node()
      environment.abortNext?.()
      const outcome = await environment.disk().create(node, BIRTH)
      check(!outcome.ok && outcome.error.type === 'aborted', `create: ${JSON.stringify(outcome)}`)
      const open = await environment.disk().open(node, () => ({ ok: true, value: { records: [], replace: false } }))
      same(open, { ok: false, error: { type: 'missing' } }, 'open')
      await created(environment.disk(), node)
      same(await stored(environment, node), [record(1, BIRTH)], 'stored')
    },
  },
]
