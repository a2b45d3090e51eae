/** The contract of every Disk (J1 to J8). */
import type { JournalRecord } from '../../shared/host/ports.ts'
import { BIRTH, bytes, created, opened, record, saved, stored, type DiskEnvironment } from './disk-environment.ts'
import { compactionScenarios } from './disk-compact.ts'
import { lostConnectionScenarios } from './disk-lost.ts'
import { failureScenarios } from './disk-failures.ts'
import { check, same, within, type ContractScenario } from './scenario.ts'

export const diskScenarios: readonly ContractScenario<DiskEnvironment>[] = [
  ...failureScenarios,
  ...compactionScenarios,
  ...lostConnectionScenarios,
  {
    title: 'create() stores its record under number 1',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      journal.close()
      same(await stored(environment, node), [{ number: 1, bytes: BIRTH }], 'stored')
    },
  },
  {
    title: 'a journal may begin with several records, from number 1 on',
    async play(environment) {
      const node = environment.node()
      const begun = await environment.disk().create(node, BIRTH, bytes(2), bytes(3))
      check(begun.ok, 'created')
      if (begun.ok) await saved(begun.value, 4, bytes(4))
      same(
        await stored(environment, node),
        [record(1, BIRTH), record(2, bytes(2)), record(3, bytes(3)), record(4, bytes(4))],
        'stored',
      )
    },
  },
  {
    title: 'a second create() collides and leaves the journal unchanged',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      await saved(journal, 2, bytes(2))
      same(
        await environment.disk().create(node, bytes(9)),
        { ok: false, error: { type: 'collision' } },
        'second create',
      )
      same(await stored(environment, node), [record(1, BIRTH), record(2, bytes(2))], 'stored')
    },
  },
  {
    title: 'create collides with a journal that was rewritten, whose record 1 is gone',
    async play(environment) {
      const node = environment.node()
      await created(environment.disk(), node)
      await opened(environment.disk(), node, { records: [bytes(7)], replace: true })
      same(
        await environment.disk().create(node, bytes(9)),
        { ok: false, error: { type: 'collision' } },
        'second create',
      )
      same(await stored(environment, node), [record(2, bytes(7))], 'stored')
    },
  },
  {
    title: 'opening never creates: a missing journal is missing and leaves nothing behind',
    async play(environment) {
      const node = environment.node()
      const before = await environment.names()
      for (let i = 0; i < 2; i++) {
        const outcome = await environment.disk().open(node, () => {
          throw new Error('begin was called')
        })
        same(outcome, { ok: false, error: { type: 'missing' } }, 'open')
      }
      same([...(await environment.names())].sort(), [...before].sort(), 'names')
    },
  },
  {
    title: 'records come back in order of number, byte for byte',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      const all = Uint8Array.from({ length: 256 }, (_, i) => i)
      const long = new Uint8Array(300_000).fill(170)
      const contents = [...Array.from({ length: 12 }, (_, i) => bytes(i)), bytes(), all, long]
      for (const [i, content] of contents.entries()) await saved(journal, i + 2, content)
      same(
        await stored(environment, node),
        [record(1, BIRTH), ...contents.map((content, i) => record(i + 2, content))],
        'stored',
      )
    },
  },
  {
    title: 'open() appends under the next numbers and returns the last one',
    async play(environment) {
      const node = environment.node()
      await saved(await created(environment.disk(), node), 2, bytes(2))
      const first = await opened(environment.disk(), node, { records: [bytes(3), bytes(4)], replace: false })
      same(first.last, 4, 'last')
      await saved(first.journal, 5, bytes(5))
      const second = await opened(environment.disk(), node, { records: [], replace: false })
      same(second.last, 5, 'last')
      await saved(second.journal, 6, bytes(6))
      same(
        (await stored(environment, node)).map(({ number }) => number),
        [1, 2, 3, 4, 5, 6],
        'numbers',
      )
    },
  },
  {
    title: 'an acknowledged record is visible to another page at once',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      for (let number = 2; number <= 6; number++) {
        await saved(journal, number, bytes(number))
        same((await stored(environment, node)).at(-1), record(number, bytes(number)), 'newest')
      }
    },
  },
  {
    title: 'a record that is a view of a larger buffer is copied when it is appended',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      const large = new Uint8Array(64).fill(1)
      const save = journal.append(2, large.subarray(8, 11))
      large.fill(2)
      check((await save).ok, 'append')
      const [, newest] = await stored(environment, node)
      same(newest, record(2, bytes(1, 1, 1)), 'newest')
      same(newest?.bytes.buffer.byteLength, 3, 'bytes kept')
    },
  },
  {
    title: '◆ a late write of a dead host collides and stores nothing',
    async play(environment) {
      const node = environment.node()
      const dead = await created(environment.disk(), node)
      await saved(dead, 2, bytes(2))
      const { journal, last } = await opened(environment.disk(), node, { records: [bytes(3)], replace: false })
      same(last, 3, 'last')
      same(await dead.append(3, bytes(66)), { ok: false, error: { type: 'collision' } }, 'late write')
      await saved(journal, 4, bytes(4))
      same(await dead.append(4, bytes(66)), { ok: false, error: { type: 'collision' } }, 'later write')
      same(
        await stored(environment, node),
        [record(1, BIRTH), record(2, bytes(2)), record(3, bytes(3)), record(4, bytes(4))],
        'stored',
      )
    },
  },
  {
    title: '◆ a write in flight while the next host opens either lands before that read or collides',
    async play(environment) {
      const node = environment.node()
      const dead = await created(environment.disk(), node)
      const late = dead.append(2, bytes(66))
      let read: readonly JournalRecord[] = []
      const open = environment.disk().open(node, (records) => {
        read = records
        return { ok: true, value: { records: [bytes(3)], replace: false } }
      })
      const [first, second] = await Promise.all([late, open])
      check(second.ok, 'open')
      same(
        first.ok,
        read.some(({ number }) => number === 2),
        'acknowledged and read',
      )
      if (!first.ok) same(first.error, { type: 'collision' }, 'late write')
      same(await stored(environment, node), [...read, record(second.value.last, bytes(3))], 'stored')
    },
  },
  {
    title: 'open() with replace deletes all older records in the same transaction, and numbering continues',
    async play(environment) {
      const node = environment.node()
      const dead = await created(environment.disk(), node)
      await saved(dead, 2, bytes(2))
      const { journal, last } = await opened(environment.disk(), node, {
        records: [bytes(30), bytes(40)],
        replace: true,
      })
      same(last, 4, 'last')
      same(await dead.append(3, bytes(66)), { ok: false, error: { type: 'collision' } }, 'late write')
      await saved(journal, 5, bytes(5))
      same(await stored(environment, node), [record(3, bytes(30)), record(4, bytes(40)), record(5, bytes(5))], 'stored')
    },
  },
  {
    title: 'open() writes nothing if its callback refuses',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      const outcome = await environment.disk().open(node, () => ({ ok: false, error: 'damaged' }))
      same(outcome, { ok: false, error: { type: 'refused', error: 'damaged' } }, 'open')
      same(await stored(environment, node), [record(1, BIRTH)], 'stored')
      await saved(journal, 2, bytes(2))
    },
  },
  {
    title: 'open() writes nothing and rejects if its callback throws',
    async play(environment) {
      const node = environment.node()
      await created(environment.disk(), node)
      const thrown = await environment
        .disk()
        .open(node, () => {
          throw new Error('a broken program')
        })
        .then(
          () => 'nothing',
          (error: Error) => error.message,
        )
      same(thrown, 'a broken program', 'thrown')
      same(await stored(environment, node), [record(1, BIRTH)], 'stored')
    },
  },
  {
    title: 'a record with a flipped byte is returned as it is, for the decoder to judge',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      await saved(journal, 2, bytes(8, 8))
      journal.close()
      await environment.flip(node, 2)
      same(await stored(environment, node), [record(1, BIRTH), record(2, bytes(9, 8))], 'stored')
    },
  },
  {
    title: 'an open journal does not block its deletion; afterwards appends abort and open() finds none',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      await saved(journal, 2, bytes(2))
      await within(5_000, 'deleting under an open journal', environment.destroy(node))
      for (let i = 0; i < 2; i++) {
        const outcome = await journal.append(3, bytes(3))
        check(!outcome.ok && outcome.error.type === 'aborted', `append to what is gone: ${JSON.stringify(outcome)}`)
      }
      const open = await environment.disk().open(node, () => ({ ok: true, value: { records: [], replace: false } }))
      same(open, { ok: false, error: { type: 'missing' } }, 'open')
      journal.close()
    },
  },
  {
    title: 'remove() deletes a journal, ignores a missing one, and frees the name',
    async play(environment) {
      const node = environment.node()
      const before = await environment.names()
      await environment.disk().remove(node)
      const journal = await created(environment.disk(), node)
      await within(5_000, 'remove', environment.disk().remove(node))
      same([...(await environment.names())].sort(), [...before].sort(), 'names')
      check(!(await journal.append(2, bytes(2))).ok, 'append to a removed journal succeeds')
      await created(environment.disk(), node)
      same(await stored(environment, node), [record(1, BIRTH)], 'stored')
    },
  },
  {
    title: 'appending to a closed journal fails as aborted',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      journal.close()
      journal.close()
      const outcome = await journal.append(2, bytes(2))
      check(!outcome.ok && outcome.error.type === 'aborted', 'append to a closed journal')
      same(await stored(environment, node), [record(1, BIRTH)], 'stored')
    },
  },
  {
    title: 'a record that is appended right before close() is stored',
    async play(environment) {
      const node = environment.node()
      const journal = await created(environment.disk(), node)
      const last = saved(journal, 2, bytes(2))
      journal.close()
      await last
      same(await stored(environment, node), [record(1, BIRTH), record(2, bytes(2))], 'stored')
    },
  },
  {
    title: 'the journals of two nodes are kept apart',
    async play(environment) {
      const [a, b] = [environment.node(), environment.node()]
      const disk = environment.disk()
      const [first, second] = [await created(disk, a), await created(disk, b)]
      await Promise.all([saved(first, 2, bytes(1)), saved(second, 2, bytes(2))])
      same(await stored(environment, a), [record(1, BIRTH), record(2, bytes(1))], 'first')
      same(await stored(environment, b), [record(1, BIRTH), record(2, bytes(2))], 'second')
    },
  },
]
