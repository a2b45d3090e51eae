import fc from '../support/fast-check.ts'
import { describe, expect, test, vi } from 'vitest'
import type { Command } from '../../shared/list/commands.ts'
import { LIMITS } from '../../shared/limits.ts'
import { List } from '../../shared/list/list.ts'
import { restore, snapshot } from '../../shared/list/snapshot.ts'
import { anyLevel6Command, SESSIONS } from './arbitrary.ts'
import { Naive } from './naive.ts'

/** Small limits, so that random commands reach them. */
vi.mock('../../shared/limits.ts', () => ({
  UNION_LEVEL: 3,
  TAKE_LEVEL: 4,
  PAST_LEVEL: 4,
  CONDITION_LEVEL: 5,
  SECTION_LEVEL: 6,
  LIMITS: { items: 5, tombstones: 3, itemText: 5, listName: 5, historyEvents: 6, pastText: 60 },
}))

/** Called tens of thousands of times, so `expect` is used only to report a difference. */
function expectSame(got: unknown, wanted: unknown): void {
  if (JSON.stringify(got) !== JSON.stringify(wanted)) expect(got).toEqual(wanted)
}

/** `aim` is the index of an existing item to which the command is redirected. Null leaves the command as it is. */
const turn = fc.record({
  session: fc.constantFrom(...SESSIONS),
  command: anyLevel6Command,
  aim: fc.option(fc.nat({ max: 11 }), { freq: 4 }),
})
const log = fc.array(turn, { maxLength: 60, size: 'max' })

interface Turn {
  readonly session: string
  readonly command: Command
  readonly aim: number | null
}

/** Numbers the commands, directs them at items of the naive list, and applies them to it. */
function* withExpected(turns: readonly Turn[], naive = new Naive(LIMITS)) {
  const seqs = new Map<string, number>()
  for (const { session, command, aim } of turns) {
    const seq = (seqs.get(session) ?? 0) + 1
    seqs.set(session, seq)
    const id = `${session}.${seq}`
    const aimed = aim === null ? command : naive.aim(command, aim)
    // Device clocks differ, and some commands have no timestamp.
    const timed = seq % 4 === 0 ? aimed : { ...aimed, at: (seq * 3) % 7 }
    yield { id, command: timed, expected: naive.apply(aimed, id) }
  }
}

describe('List compared with the reference implementation', () => {
  test('List matches the reference in results, item order and last writers for random commands', async () => {
    const reasons = new Set<string>()
    await fc.assert(
      fc.property(log, (turns) => {
        const list = new List()
        const naive = new Naive(LIMITS)
        for (const { id, command, expected } of withExpected(turns, naive)) {
          const result = list.apply(6, command, { id })
          if (!result.ok) reasons.add(result.reason)
          expectSame(result, expected)
          expectSame(list.view(), { name: naive.name, items: naive.items })
          expectSame(list.size, naive.items.length)
        }
        expect(snapshot(list).items.map(([id]) => id)).toEqual(naive.rows.map((row) => row.id))
        expect(list.namedBy).toBe(naive.namedBy)
        for (const row of naive.rows) {
          expect(list.order.find(row.id)).toMatchObject({
            setBy: row.by,
            cleared: row.cleared,
            lastSection: row.lastSection,
          })
        }
      }),
      { numRuns: 500, seed: 7 },
    )
    expect([...reasons].sort()).toEqual(['changed', 'deleted', 'full', 'gone', 'skipped', 'too-long'])
  })

  test('the linked list is the same forwards and backwards, without duplicates, after every random command', async () => {
    await fc.assert(
      fc.property(log, (turns) => {
        const list = new List()
        for (const { id, command } of withExpected(turns)) {
          list.apply(6, command, { id })
          const forwards: string[] = []
          for (let slot = list.order.first; slot !== null; slot = slot.next) forwards.push(slot.item.id)
          const backwards: string[] = []
          for (let slot = list.order.last; slot !== null; slot = slot.previous) backwards.unshift(slot.item.id)
          expectSame(backwards, forwards)
          expectSame(new Set(forwards).size, forwards.length)
          expectSame(
            forwards.filter((one) => list.order.find(one)?.deleted === true).sort(),
            [...list.tombstones].sort(),
          )
        }
      }),
    )
  })

  test('a list restored from a snapshot at any point gives the same later results and snapshot', async () => {
    await fc.assert(
      fc.property(log, fc.nat({ max: 60 }), (turns, at) => {
        const list = new List()
        let other = new List()
        let count = 0
        for (const { id, command } of withExpected(turns)) {
          if (count === at) other = restore(JSON.parse(JSON.stringify(snapshot(other))))!
          count += 1
          expectSame(other.apply(6, command, { id }), list.apply(6, command, { id }))
        }
        expect(JSON.stringify(snapshot(other))).toBe(JSON.stringify(snapshot(list)))
        expect(other.view()).toEqual(list.view())
      }),
    )
  })

  test('nested clones made at any point evolve independently', async () => {
    const branching = fc.record({ branch: fc.nat(), clones: fc.boolean(), turn })
    await fc.assert(
      fc.property(fc.array(branching, { maxLength: 80, size: 'max' }), (turns) => {
        const branches = [{ list: new List(), naive: new Naive(LIMITS) }]
        turns.forEach(({ branch, clones, turn: { session, command, aim } }, at) => {
          const { list, naive } = branches[branch % branches.length]!
          if (clones && branches.length < 5) branches.push({ list: list.clone(), naive: naive.clone() })
          const id = `${session}.${at + 1}`
          const aimed = aim === null ? command : naive.aim(command, aim)
          expectSame(list.apply(6, aimed, { id }), naive.apply(aimed, id))
        })
        for (const { list, naive } of branches) {
          expectSame(list.view(), { name: naive.name, items: naive.items })
          expectSame(
            snapshot(list).items.map(([id]) => id),
            naive.rows.map((row) => row.id),
          )
        }
      }),
      { numRuns: 300 },
    )
  })
})
