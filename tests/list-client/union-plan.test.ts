import { describe, expect, test } from 'vitest'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import { LEVELS, LIMITS, SESSIONS } from '../../shared/limits.ts'
import type { Command } from '../../shared/list/commands.ts'
import { add, Copy } from '../supervisor/replicas.ts'

const OK = { ok: true, id: null, revision: null, overwrote: false }
const CHANGED = { ok: false, reason: 'changed' }
const edit = (id: string, text: string): Command => ({ type: 'edit', id, revision: 1, text })

/** A fork in which both copies have milk. The old copy also has bread, whose author has not yet received the result. */
function forked(sessions = SESSIONS, level: number = LEVELS.max): { old: Copy; now: Copy } {
  const old = new Copy(sessions, undefined, level)
  old.submit('t0_ada', 1, add('milk'))
  const now = old.clone()
  old.submit('t0_ada', 2, add('bread', 't0_ada.1'), 1)
  return { old, now }
}

describe('unionOf', () => {
  test('a merged command is applied once, even if its author resends it and a second tab submits the same union', () => {
    const { old, now } = forked()
    const twice = unionOf(old.replica, now.replica, 0)
    expect(now.merge(old, 't0_first-tab')).toEqual(OK)
    expect(now.texts).toEqual(['milk', 'bread'])
    expect(now.merge(old, 't0_second-tab', twice)).toEqual(OK)
    expect(now.submit('t0_ada', 2, add('bread', 't0_ada.1'), 1)).toEqual({
      ok: true,
      id: 't0_ada.2',
      revision: 1,
      overwrote: false,
    })
    expect(now.submit('t0_ada', 3, add('salt', 't0_ada.2'))).toMatchObject({ ok: true })
    expect(now.texts).toEqual(['milk', 'bread', 'salt'])
    expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
  })

  test.each([
    ['applies if a later rename was undone', true, OK, 'Hiking'],
    ['is refused if a later rename stands', false, CHANGED, 'Fishing'],
  ])('G9d: a union with a new name %s', (_, isUndone, result, name) => {
    const { old, now } = forked()
    old.submit('t0_ada', 3, { type: 'rename', name: 'Hiking' })
    const union = unionOf(old.replica, now.replica, 0)
    now.submit('t0_ben', 1, { type: 'rename', name: 'Fishing' })
    const back = { from: 't0_ben.1', to: 't0_first.1' }
    if (isUndone) expect(now.submit('t0_ben', 2, { type: 'rename', name: 'Camping', back })).toEqual(OK)
    expect([now.merge(old, 't0_tab', union), now.replica.agreed.name]).toEqual([result, name])
  })

  test('a union is refused if the same text changed after the comparison, and the next comparison reports a conflict', () => {
    const { old, now } = forked()
    old.submit('t0_ada', 3, edit('t0_ada.1', 'oat milk'))
    const late = unionOf(old.replica, now.replica, 0)
    now.submit('t0_ben', 1, edit('t0_ada.1', 'soy milk'))
    expect(now.merge(old, 't0_tab', late)).toEqual(CHANGED)
    expect([now.texts, now.replica.lastSeq('t0_ada')]).toEqual([['soy milk'], 1])
    const again = unionOf(old.replica, now.replica, 0)
    expect(again.conflicts).toMatchObject([{ what: 'text', use: [{ text: 'oat milk' }] }])
    expect(now.merge(old, 't0_tab-2', again)).toEqual(OK)
    expect(now.texts).toEqual(['soy milk', 'bread'])
  })

  test.each<[string, Command]>([
    ['edits', edit('t0_ada.1', 'oat milk')],
    ['ticks', { type: 'check', id: 't0_ada.1', done: true }],
    ['takes', { type: 'take', id: 't0_ada.1', taken: true, from: null }],
    ['deletes', { type: 'delete', id: 't0_ada.1' }],
  ])('a union that deletes an item is refused if a user %s that item after the comparison', (does, command) => {
    const { old, now } = forked()
    now.merge(old, 't0_tab')
    old.submit('t0_ada', 3, { type: 'delete', id: 't0_ada.1' })
    const late = unionOf(old.replica, now.replica, 0)
    expect(late.conflicts).toEqual([])
    now.submit('t0_ben', 1, command)
    expect(now.merge(old, 't0_tab-2', late)).toEqual(CHANGED)
    const again = unionOf(old.replica, now.replica, 0)
    const deletes = [{ what: 'presence', use: [{ type: 'delete', id: 't0_ada.1' }] }]
    expect(again.conflicts).toMatchObject(does === 'deletes' ? [] : deletes)
    expect(now.merge(old, 't0_tab-3', again)).toEqual(OK)
    expect(now.texts).toHaveLength(does === 'deletes' ? 1 : 2)
  })

  test('reports a conflict if one edit was applied in the old copy but refused in the new one, even after later edits', () => {
    const { old, now } = forked(SESSIONS, 4)
    now.merge(old, 't0_tab')
    // The item is deleted only in the new copy when the edit arrives, so the edit takes effect only in the old one.
    now.submit('t0_ben', 1, { type: 'delete', id: 't0_ada.1' })
    old.submit('t0_ada', 3, edit('t0_ada.1', 'oat milk'), 1)
    expect(now.submit('t0_ada', 3, edit('t0_ada.1', 'oat milk'), 1)).toEqual({ ok: false, reason: 'deleted' })
    now.submit('t0_ben', 2, { type: 'restore', id: 't0_ada.1' })
    now.submit('t0_ben', 3, edit('t0_ada.1', 'soy milk'))
    expect(unionOf(old.replica, now.replica, 0)).toMatchObject({
      commands: [],
      conflicts: [{ what: 'text', use: [{ text: 'oat milk' }] }],
    })
  })

  test('a conflict that a guest did not store is found again by the next comparison of the same copy', () => {
    const { old, now } = forked(SESSIONS, 4)
    old.submit('t0_ada', 3, edit('t0_ada.1', 'oat milk'))
    old.submit('t0_ada', 4, add('salt', 't0_ada.2'))
    now.submit('t0_ben', 1, edit('t0_ada.1', 'soy milk'))
    const ofGuest = unionOf(old.replica, now.replica, 0, true)
    expect(now.merge(old, 't0_guest', ofGuest)).toEqual(OK)
    expect(now.texts).toEqual(['soy milk', 'bread', 'salt'])
    expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: ofGuest.conflicts })
    expect(ofGuest.conflicts).toMatchObject([{ what: 'text', use: [{ text: 'oat milk' }] }])
  })

  test('reports a conflict if the same edit merged into different texts in the two copies', () => {
    const { old, now } = forked()
    now.merge(old, 't0_tab')
    old.submit('t0_ben', 1, { type: 'edit', id: 't0_ada.1', revision: 1, was: 'milk', text: 'oat milk' })
    const late = { type: 'edit', id: 't0_ada.1', revision: 1, was: 'milk', text: 'milk, 2 bottles' } as const
    for (const copy of [old, now]) copy.submit('t0_chi', 1, late)
    expect([old.texts[0], now.texts[0]]).toEqual(['oat milk, 2 bottles', 'milk, 2 bottles'])
    expect(unionOf(old.replica, now.replica, 0).conflicts).toMatchObject([
      { what: 'text', use: [{ text: 'oat milk, 2 bottles' }] },
    ])
  })

  test.each([
    ['changed', { type: 'edit', id: 't0_ada.1', revision: 2, was: 'milk, 2 bottles', text: 'milk, 3 bottles' }, 'text'],
    ['deleted', { type: 'delete', id: 't0_ada.1' }, 'presence'],
  ] as const)(
    'reports a conflict if a shared edit was merged with other words in the new copy and then %s in the old one',
    (_, later, what) => {
      const { old, now } = forked()
      now.merge(old, 't0_tab')
      now.submit('t0_ben', 1, { type: 'edit', id: 't0_ada.1', revision: 1, was: 'milk', text: 'oat milk' })
      const late = { type: 'edit', id: 't0_ada.1', revision: 1, was: 'milk', text: 'milk, 2 bottles' } as const
      for (const copy of [old, now]) copy.submit('t0_chi', 1, late)
      const before = now.clone()
      old.submit('t0_ada', 3, later)
      now.merge(old, 't0_tab-2')
      expect(now.texts[0]).toBe('oat milk, 2 bottles')
      expect(unionOf(old.replica, before.replica, 0).conflicts).toMatchObject([
        { what, use: [later.type === 'edit' ? { text: later.text } : later] },
      ])
    },
  )

  test("an item deleted in both copies gets the old copy's newest contents, which a later restore shows", () => {
    const { old, now } = forked()
    old.submit('t0_ada', 3, edit('t0_ada.1', 'oat milk'))
    old.submit('t0_ada', 4, { type: 'check', id: 't0_ada.1', done: true })
    old.submit('t0_ada', 5, { type: 'delete', id: 't0_ada.1' })
    now.submit('t0_ben', 1, { type: 'delete', id: 't0_ada.1' })
    expect(now.merge(old, 't0_tab')).toEqual(OK)
    expect(now.texts).toEqual(['bread'])
    expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
    now.submit('t0_ben', 2, { type: 'restore', id: 't0_ada.1' })
    expect(now.texts).toEqual(['bread', 'oat milk✓'])
  })

  test('a union succeeds even if its deletion evicts the tombstone that one of its additions uses as an anchor', () => {
    const { old, now } = forked()
    now.merge(old, 't0_tab')
    for (let seq = 1; seq <= LIMITS.tombstones; seq++) now.submit('t0_chi', seq, add('x'))
    const other = now.clone()
    now.submit('t0_ben', 1, { type: 'delete', id: 't0_ada.1' })
    for (let seq = 1; seq < LIMITS.tombstones; seq++) {
      now.submit('t0_ben', seq + 1, { type: 'delete', id: `t0_chi.${seq}` })
    }
    other.submit('t0_dov', 1, add('salt', 't0_ada.1'))
    other.submit('t0_dov', 2, { type: 'delete', id: 't0_ada.2' })
    expect(now.merge(other, 't0_tab-2')).toEqual(OK)
    expect(now.texts).toEqual(['x', 'salt'])
  })

  test('a large union is split into parts and applied atomically with the last one, also across snapshot restores', () => {
    const { old, now } = forked()
    for (let seq = 3; seq < 700; seq++) old.submit('t0_ada', seq, add(`item ${seq}`), 1)
    const { commands } = unionOf(old.replica, now.replica, 0)
    expect(commands.length).toBeGreaterThan(5)
    for (const [at, bytes] of commands.entries()) {
      expect(bytes.length).toBeLessThanOrEqual(LIMITS.entryBytes)
      expect(now.texts).toEqual(['milk'])
      now.commit('t0_tab', at + 1, bytes)
      now.reload()
    }
    expect(now.texts).toEqual(old.texts)
    // The author of every command can still get its result.
    expect(now.submit('t0_ada', 699, add('item 699'), 1)).toMatchObject({ ok: true, id: 't0_ada.699' })
  })

  test('a union changes nothing if one of its parts is missing or was evicted', () => {
    const { old, now } = forked()
    for (let seq = 3; seq < 400; seq++) old.submit('t0_ada', seq, add(`item ${seq}`))
    const { commands } = unionOf(old.replica, now.replica, 0)
    expect(now.commit('t0_late', 1, commands.at(-1)!)).toEqual(CHANGED)
    expect(now.commit('t0_tab', 1, commands[0]!)).toEqual(OK)
    for (let other = 0; other < 8; other++) now.commit(`t0_other-${other}`, 1, commands[0]!)
    for (const [at, bytes] of commands.slice(1).entries()) expect(now.commit('t0_tab', at + 2, bytes)).toEqual(CHANGED)
    expect([now.texts, now.replica.lastSeq('t0_ada')]).toEqual([['milk'], 1])
  })

  test("a union advances log time so that the old copy's newer sessions continue, without expiring local sessions", () => {
    const limits = { ...SESSIONS, idle: 5_000 }
    const { old, now } = forked(limits)
    old.pass(9_000)
    const newerSession = `t${Math.floor(old.replica.time + 8_000).toString(36)}_ben`
    old.submit(newerSession, 1, add('tent'), 0)
    now.submit('t0_chi', 1, add('stove'))
    expect(now.merge(old, 't0_tab')).toEqual(OK)
    expect(now.replica.time).toBeGreaterThan(9_000)
    expect(now.submit(newerSession, 1, add('tent'), 0)).toMatchObject({ ok: true, id: `${newerSession}.1` })
    expect(now.submit(newerSession, 2, add('rope'))).toMatchObject({ ok: true })
    expect([now.replica.isExpired('t0_chi'), now.replica.lastSeq('t0_chi')]).toEqual([false, 1])
    expect(now.texts.toSorted()).toEqual(['bread', 'milk', 'rope', 'stove', 'tent'])
  })

  test('an addition that would exceed the item limit becomes a conflict', () => {
    const { old, now } = forked()
    for (let seq = 1; seq < LIMITS.items; seq++) now.submit('t0_chi', seq, add('x'))
    const union = unionOf(old.replica, now.replica, 0)
    expect(union.conflicts).toMatchObject([
      { what: 'presence', use: [{ type: 'add', after: 't0_ada.1', text: 'bread' }] },
    ])
    expect(now.merge(old, 't0_tab', union)).toEqual(OK)
    expect(now.replica.agreed.size).toBe(LIMITS.items)
  })

  test('two additions with the same text become conflicts with different ids', () => {
    const { old, now } = forked()
    old.submit('t0_ada', 3, add('bread', 't0_ada.1'))
    for (let seq = 1; seq < LIMITS.items; seq++) now.submit('t0_chi', seq, add('x'))
    const ids = unionOf(old.replica, now.replica, 0).conflicts.map(({ id }) => id)
    expect([ids.length, new Set(ids).size]).toEqual([2, 2])
  })

  test("C20: a union preserves the timestamps from the old copy's history", () => {
    const { old, now } = forked()
    old.submit('t0_ada', 3, { ...edit('t0_ada.1', 'oat milk'), at: 700 })
    old.submit('t0_ada', 4, { ...add('salt', 't0_ada.2'), at: 710 })
    old.submit('t0_ada', 5, { type: 'check', id: 't0_ada.4', done: true, at: 720 })
    old.submit('t0_ada', 6, { ...edit('t0_ada.4', 'sea salt'), at: 730 })
    now.submit('t0_ben', 1, { ...add('rope'), at: 900 })
    expect(now.merge(old, 't0_tab')).toEqual(OK)
    const { past } = now.replica.agreed
    expect(past!.of('t0_ada.1')).toEqual([{ item: 't0_ada.1', did: 'edited', by: 't0_ada.3', at: 700, was: 'milk' }])
    expect(past!.of('t0_ada.4')).toEqual([
      { item: 't0_ada.4', did: 'edited', by: 't0_ada.6', at: 730, was: 'salt' },
      { item: 't0_ada.4', did: 'finished', by: 't0_ada.5', at: 720, was: null },
    ])
    expect(['t0_ada.1', 't0_ada.4', 't0_ben.1'].map((id) => past!.addedAt(id))).toEqual([null, 710, 900])
  })

  test("C20: a union adds an item's intermediate texts to its history, in order", () => {
    const { old, now } = forked()
    const texts = ['oat milk', 'soy milk', 'rice milk']
    for (const id of ['t0_ada.1', 't0_ada.2']) {
      texts.forEach((text, n) => old.submit(`t0_${id.at(-1)}${n}`, 1, { ...edit(id, text), at: 700 + 10 * n }))
    }
    now.submit('t0_ben', 1, { type: 'check', id: 't0_ada.1', done: true })
    expect(now.merge(old, 't0_tab')).toEqual(OK)
    expect(now.texts).toEqual(['rice milk✓', 'rice milk'])
    const editsOf = (id: string) =>
      now.replica.agreed.past!.of(id).flatMap(({ at, was }) => (was === null ? [] : `${at} ${was}`))
    expect(editsOf('t0_ada.1')).toEqual(['700 milk', '710 oat milk', '720 soy milk'])
    expect(editsOf('t0_ada.2')).toEqual(['700 bread', '710 oat milk', '720 soy milk'])
    expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
  })

  test('a union is an invalid command below level 3', () => {
    const { old, now } = forked()
    const [bytes] = unionOf(old.replica, now.replica, 0).commands
    const young = new ListReplica({ levels: LEVELS, checksumEvery: 1_000, sessions: SESSIONS })
    expect([now.replica.isValid(bytes!), young.isValid(bytes!)]).toEqual([true, false])
  })
})
