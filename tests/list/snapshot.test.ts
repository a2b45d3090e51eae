import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import type { Command } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { readResult, restore, snapshot } from '../../shared/list/snapshot.ts'
import { ListFixture } from './fixture.ts'

function fixture(): ListFixture {
  const fixture = new ListFixture()
  const bread = fixture.add('ada', 'bread')
  const milk = fixture.add('ada', 'milk')
  fixture.do('ben', { type: 'rename', name: 'Food' })
  fixture.do('ben', { type: 'delete', id: milk })
  fixture.do('ada', { type: 'move', id: bread, after: 'end' })
  fixture.do('ada', { type: 'edit', id: bread, revision: 1, text: 'rye' })
  return fixture
}

describe('snapshot', () => {
  test('a snapshot holds the name, items, last writers, tombstones and history as plain values', () => {
    expect(snapshot(fixture().list)).toEqual({
      version: 1,
      name: 'Food',
      namedBy: 'ben.1',
      items: [
        ['ada.2', 'milk', 1, false, null, null, null, 'ben.2'],
        ['ada.1', 'rye', 2, false, 'ada.4', null, 'ada.3', null],
      ],
      deleted: [0],
      past: {
        added: [null, null],
        sessions: ['ben', 'ada'],
        deeds: [
          [0, 3, 0, 2, null],
          [1, 0, 1, 4, null, 'bread'],
        ],
        incomplete: [],
      },
    })
  })

  test('restore returns null for malformed snapshots', async () => {
    const good = snapshot(fixture().list)
    expect(restore(structuredClone(good))).not.toBe(null)
    const milk = good.items[0]!
    const bad: readonly unknown[] = [
      null,
      [],
      { ...good, version: 2 },
      { ...good, name: 'n'.repeat(201) },
      { ...good, namedBy: 7 },
      { ...good, items: {} },
      { ...good, items: [milk, milk] },
      { ...good, items: [[...milk, null]] },
      { ...good, items: [milk, ['ada.1', 'rye', 0, false, null, null, null, null]] },
      { ...good, items: [milk, ['ada.1', '\ud800', 1, false, null, null, null, null]] },
      { ...good, items: [milk, ['ada.1', 'rye', 1, false, 'ada.1', null, null, null]] },
      { ...good, deleted: [2] },
      { ...good, deleted: [0, 0] },
      { ...good, deleted: [-1] },
      {
        ...good,
        items: Array.from({ length: 5_001 }, (_, n) => [`a.${n}`, '', 1, false, null, null, null, null]),
        deleted: [],
      },
    ]
    expect(bad.map((value) => restore(value))).toEqual(bad.map(() => null))
    await fc.assert(
      fc.property(fc.anything(), (value) => {
        expect(restore(value)).toBe(null)
      }),
    )
  })

  test('from level 3 on, a snapshot records an undo as the last change until the value changes again', () => {
    const list = new List()
    const apply = (level: number, id: string, command: Command) => list.apply(level, command, { id })
    apply(3, 'ada.1', { type: 'add', after: null, text: 'milk' })
    apply(3, 'ada.2', { type: 'edit', id: 'ada.1', revision: 1, text: 'oats' })
    const undo: Command = { type: 'edit', id: 'ada.1', revision: 2, text: 'milk', back: { from: 'ada.2', to: 'ada.1' } }
    const before = list.clone()
    apply(2, 'ada.3', undo)
    expect(snapshot(list).wentBack).toBe(undefined)
    before.apply(3, undo, { id: 'ada.3' })
    before.apply(3, { type: 'rename', name: 'Food' }, { id: 'ada.4' })
    before.apply(3, { type: 'rename', name: '', back: { from: 'ada.4', to: 'first.1' } }, { id: 'ada.5' })
    const taken = snapshot(before)
    expect(taken.wentBack).toEqual([
      [-1, 0, 'ada.5'],
      [0, 0, 'ada.3'],
    ])
    expect(snapshot(restore(taken)!)).toEqual(taken)
    for (const record of [[1, 0, 'a.1'], [0, 4, 'a.1'], [-1, 1, 'a.1'], [0, 0, 7], [0, 0], 7]) {
      expect(restore({ ...taken, wentBack: [record] })).toBe(null)
    }
    before.apply(3, { type: 'edit', id: 'ada.1', revision: 3, text: 'rye' }, { id: 'ada.6' })
    before.apply(3, { type: 'rename', name: 'Drinks' }, { id: 'ada.7' })
    expect(snapshot(before).wentBack).toBe(undefined)
  })

  test('readResult accepts valid command results and rejects malformed ones', () => {
    const results = [
      { ok: true, id: 'a.1', revision: 2, overwrote: true },
      { ok: true, id: null, revision: null, overwrote: false },
      { ok: false, reason: 'full' },
    ]
    expect(results.map((result) => JSON.stringify(readResult(result)))).toEqual(
      results.map((result) => JSON.stringify(result)),
    )
    const bad = [
      null,
      {},
      { ok: false, reason: 'because' },
      { ok: true, id: null, revision: 1, overwrote: false },
      { ok: true, id: 'a.1', revision: 1 },
    ]
    expect(bad.map((value) => readResult(value))).toEqual(bad.map(() => null))
  })
})
