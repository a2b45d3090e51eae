/** The conflicts that a list records, through snapshots, further reconciliations and its limits. */
import { expect, test, vi } from 'vitest'
import { LIMITS, SESSIONS } from '../../shared/limits.ts'
import type { Command } from '../../shared/list/commands.ts'
import { shownTo } from '../../shared/list-client/shown-conflicts.ts'
import type { OpenConflict } from '../../shared/list-client/shown-conflicts.ts'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { add, Copy } from '../supervisor/replicas.ts'

vi.mock('../../shared/limits.ts', async (original) => {
  const limits = await original<typeof import('../../shared/limits.ts')>()
  return { ...limits, LIMITS: { ...limits.LIMITS, conflicts: 12, conflictText: 22_000, tombstones: 4 } }
})

const [ANN, BEN, CHI] = ['ann00000', 'ben00000', 'chi00000']
const MILK = 't0_base.1'
const edit = (text: string, id = MILK): Command => ({ type: 'edit', id, revision: 1, text })
let sessions = 0

/** Commits a command in a new session of this person. */
function commit(copy: Copy, person: string, command: object): void {
  expect(copy.commit(`t0_${person}${++sessions}`, 1, packCommand(command))).toMatchObject({ ok: true })
}

/**
 * Merges `old` into `now`. Also checks that one union is enough, and that the result survives a snapshot round trip.
 */
function reconcile(old: Copy, now: Copy): void {
  expect(now.merge(old, `t0_keeper00${++sessions}`)).toMatchObject({ ok: true })
  const snapshot = now.replica.snapshot()
  now.reload()
  expect(now.replica.snapshot()).toEqual(snapshot)
  expect(unionOf(old.replica, now.replica, 0).commands).toEqual([])
}

function forked(items = 1): { readonly old: Copy; readonly now: Copy } {
  const old = new Copy()
  for (let seq = 1; seq <= items; seq++) old.submit('t0_base', seq, add('milk'))
  return { old, now: old.clone() }
}

/** A fork in which Ben's texts lose against Ann's. */
function conflicting(items = 1, text = 'soy milk'): ReturnType<typeof forked> {
  const { old, now } = forked(items)
  for (let seq = 1; seq <= items; seq++) {
    commit(old, BEN, edit(text, `t0_base.${seq}`))
    commit(now, ANN, edit('oat milk', `t0_base.${seq}`))
  }
  return { old, now }
}

const shown = ({ replica }: Copy, person: string): readonly OpenConflict[] =>
  shownTo({ person, present: new Set() }, replica.conflicts.open, replica.agreed)

function decide(copy: Copy, by: string, used = false): void {
  commit(copy, by, { type: 'resolve', conflict: shown(copy, by)[0]!.id, by, used })
}

test('G13b: a conflict stays open until every author of the losing text has dismissed it', () => {
  const { old, now } = conflicting()
  commit(old, CHI, edit('soy milk, 2 bottles'))
  reconcile(old, now)
  decide(now, CHI)
  expect([ANN, BEN, CHI].map((person) => shown(now, person).length)).toEqual([0, 1, 0])
  decide(now, BEN)
  expect(now.replica.conflicts.open).toEqual([])
})

test('G13b: using the losing version closes a conflict for its author, too', () => {
  const { old, now } = conflicting()
  reconcile(old, now)
  decide(now, ANN, true)
  expect(now.replica.conflicts.open).toEqual([])
})

test('G13a: conflicts and decisions are carried through further reconciliations, and an older copy does not reopen them', () => {
  const { old, now } = conflicting()
  const [third, fourth] = [now.clone(), now.clone()]
  reconcile(old, now)
  const older = now.clone()
  reconcile(now, third)
  expect(shown(third, BEN)).toMatchObject([{ isOwn: true, use: [{ text: 'soy milk' }] }])
  decide(now, ANN)
  reconcile(now, third)
  expect([shown(third, CHI).length, shown(third, BEN).length]).toEqual([0, 1])
  decide(now, BEN)
  for (const copy of [third, fourth]) {
    reconcile(now, copy)
    copy.merge(older, `t0_keeper00${++sessions}`)
    expect(copy.replica.conflicts.open).toEqual([])
  }
})

test('G13: a losing text is still offered after another user deleted its item, and after the tombstone is evicted', () => {
  const { old, now } = conflicting()
  reconcile(old, now)
  commit(now, ANN, { type: 'delete', id: MILK })
  expect(shown(now, BEN)).toMatchObject([{ use: [{ type: 'restore' }, { type: 'edit', text: 'soy milk' }] }])
  addAndDelete(now, LIMITS.tombstones)
  expect(shown(now, BEN)).toMatchObject([{ use: [{ type: 'add', text: 'soy milk' }] }])
})

test('G13: a losing take is still offered after the winner has given the item back', () => {
  const { old, now } = forked()
  const take = { type: 'take', id: MILK, taken: true, from: null }
  commit(old, BEN, take)
  commit(now, ANN, take)
  reconcile(old, now)
  commit(now, ANN, { ...take, taken: false, from: now.replica.agreed.order.find(MILK)!.item.holder })
  expect(shown(now, BEN)).toMatchObject([{ use: [take] }])
})

test.each([
  ['number', 14, 'soy milk', 12],
  ['text', 12, 'あ'.repeat(2_000), 11],
])(
  'G13c: conflicts beyond the %s limit are not recorded, and their author still finds them',
  (_, items, text, recorded) => {
    const { old, now } = conflicting(items, text)
    const union = unionOf(old.replica, now.replica, 0, false, CHI)
    expect(now.merge(old, 't0_tab', union)).toMatchObject({ ok: true })
    expect([shown(now, BEN).length, union.unrecorded.length]).toEqual([recorded, items - recorded])
    expect(unionOf(old.replica, now.replica, 0, false, BEN)).toMatchObject({
      commands: [],
      unrecorded: union.unrecorded,
    })
  },
)

test('G13c: a list at its conflict limit keeps a losing text that only other people have dismissed', () => {
  const { old, now } = conflicting(LIMITS.conflicts)
  const other = old.clone()
  commit(other, CHI, edit('rice milk'))
  reconcile(old, now)
  decide(now, ANN)
  const union = unionOf(other.replica, now.replica, 0)
  expect(now.merge(other, 't0_late', union)).toMatchObject({ ok: true })
  expect(shown(now, BEN).filter(({ isOwn }) => isOwn)).toHaveLength(LIMITS.conflicts)
  expect(union.unrecorded).toMatchObject([{ use: [{ text: 'rice milk' }] }])
})

test('G13c: a list at its conflict limit refuses more, and makes space by closing a dismissed one without text', () => {
  const { old, now } = forked(LIMITS.conflicts)
  for (let seq = 1; seq <= LIMITS.conflicts; seq++) {
    const take = { type: 'take', id: `t0_base.${seq}`, taken: true, from: null }
    commit(old, BEN, take)
    commit(now, ANN, take)
  }
  commit(now, ANN, edit('oat milk'))
  const other = old.clone()
  commit(other, CHI, edit('rice milk'))
  const late = unionOf(other.replica, now.replica, 0)
  reconcile(old, now)
  expect(now.merge(other, 't0_late', late)).toEqual({ ok: false, reason: 'changed' })
  decide(now, ANN)
  reconcile(other, now)
  expect(now.replica.conflicts.open).toHaveLength(LIMITS.conflicts)
  expect(shown(now, CHI).filter(({ isOwn }) => isOwn)).toMatchObject([{ use: [{ text: 'rice milk' }] }])
})

test("G13a: a list at level 4 rejects conflict records and resolve commands, so the old copy's conflicts stay unrecorded", () => {
  const { old, now } = conflicting()
  const [withConflicts] = unionOf(old.replica, now.replica, 0).commands
  reconcile(old, now)
  const older = new Copy(SESSIONS, 1_000, 4)
  const resolve = packCommand({ type: 'resolve', conflict: 'any', by: BEN, used: false })
  expect([withConflicts!, resolve].map((bytes) => older.replica.isValid(bytes))).toEqual([false, false])
  expect(unionOf(now.replica, older.replica, 0).unrecorded).toMatchObject([{ authors: [BEN] }])
  reconcile(now, older)
  expect(older.replica.conflicts.isEmpty).toBe(true)
})

function addAndDelete(copy: Copy, count: number, session = `t0_${CHI}${++sessions}`): void {
  for (let seq = 1; seq < 2 * count; seq += 2) {
    copy.submit(session, seq, add('bought'))
    copy.submit(session, seq + 1, { type: 'delete', id: `${session}.${seq}` })
  }
}

/** A fork in which the old copy has deleted the milk and evicted its tombstone, while the list still has it. */
function forgotten(level: number): ReturnType<typeof forked> {
  const old = new Copy(SESSIONS, 1_000, level)
  old.submit('t0_base', 1, add('milk'))
  const now = old.clone()
  commit(old, BEN, { type: 'delete', id: MILK })
  addAndDelete(old, LIMITS.tombstones, 't0_shopping')
  return { old, now }
}

test.each([3, 4, 5])('G7: at level %i, a union deletes an item whose tombstone the old copy has evicted', (level) => {
  const { old, now } = forgotten(level)
  commit(now, ANN, add('tea'))
  expect(unionOf(old.replica, now.replica, 0).conflicts).toEqual([])
  reconcile(old, now)
  expect(now.texts).toEqual(['tea'])
})

test('G9a: a deletion without a tombstone becomes a conflict if the item is edited before the union is applied', () => {
  const { old, now } = forgotten(5)
  const late = unionOf(old.replica, now.replica, 0)
  commit(now, ANN, edit('oat milk'))
  expect(now.merge(old, 't0_late', late)).toEqual({ ok: false, reason: 'changed' })
  reconcile(old, now)
  expect(now.texts).toEqual(['oat milk'])
  expect(shown(now, BEN)).toMatchObject([{ use: [{ type: 'delete', id: MILK }] }])
})

test('G9a: a deletion without a tombstone becomes a conflict if the old copy has forgotten the session that added the item', () => {
  const { old, now } = forgotten(5)
  old.pass(SESSIONS.idle + 1)
  commit(old, BEN, add('tea'))
  reconcile(old, now)
  expect(shown(now, BEN).map(({ use }) => use)).toContainEqual([{ type: 'delete', id: MILK }])
})

test.each([
  [1, 'restore'],
  [1, 'undo'],
  [LIMITS.tombstones, 'restore'],
  [LIMITS.tombstones, 'undo'],
])(
  'G7: an item without a tombstone stays deleted after %i other items came back by %s, whichever copy wins',
  (count, how) => {
    const { old: inUse, now: away } = forgotten(5)
    for (let seq = 1; seq < 2 * count; seq += 2) {
      const id = `t0_shopping.${seq}`
      commit(inUse, BEN, {
        type: 'restore',
        id,
        ...(how === 'undo' && { back: { from: `t0_shopping.${seq + 1}`, to: id } }),
      })
    }
    inUse.reload()
    expect(unionOf(away.replica, inUse.replica, 0).conflicts).toEqual([])
    reconcile(inUse, away)
    expect([away.texts, away.replica.conflicts.open]).toEqual([Array(count).fill('bought'), []])
  },
)

test('G9: an item whose addition the other copy skipped is not taken for deleted while that copy has evicted nothing', () => {
  const { old, now } = forked()
  old.submit('t0_ada', 1, add('tea'))
  now.submit('t0_ada', 1, { type: 'skip' })
  now.submit('t0_ada', 2, add('salt'), 1)
  expect(unionOf(old.replica, now.replica, 0).conflicts).toMatchObject([{ use: [{ type: 'add', text: 'tea' }] }])
  reconcile(now, old)
  expect(old.texts).toContain('tea')
})
