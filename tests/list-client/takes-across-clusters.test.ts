/** Two copies of a list that went on apart, in which people took the same items. */
import { expect, test } from 'vitest'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import type { CommandId } from '../../shared/list/commands.ts'
import { add, Copy } from '../supervisor/replicas.ts'

/** Ada's page was in the old copy, Ben's in the one that goes on. */
function parted(): { readonly old: Copy; readonly now: Copy } {
  const old = new Copy()
  old.give('t0_ada', 1, add('Tent'))
  return { old, now: old.clone() }
}
const take = (from: CommandId | null = null) => ({ type: 'take', id: 't0_ada.1', taken: true, from }) as const
const holderIn = ({ replica }: Copy): CommandId | undefined => replica.agreed.order.find('t0_ada.1')!.item.holder

test('C19, G7: a take that only the old copy has comes in, also if somebody here had the item and gave it back', () => {
  const { old, now } = parted()
  old.give('t0_ada', 2, take())
  now.give('t0_ben', 1, take())
  now.give('t0_ben', 2, { ...take('t0_ben.1'), taken: false })
  expect(unionOf(old.replica, now.replica, 0).conflicts).toEqual([])
  expect(now.unite(old, 't0_tab')).toMatchObject({ ok: true })
  expect(holderIn(now)).toBe('t0_ada.2')
  expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
})

test('C19, G7: so does a give-back of an item that nobody here took since', () => {
  const { old, now } = parted()
  for (const copy of [old, now]) copy.give('t0_ada', 2, take())
  old.give('t0_ada', 3, { ...take('t0_ada.2'), taken: false })
  expect(now.unite(old, 't0_tab')).toMatchObject({ ok: true })
  expect(holderIn(now)).toBe(undefined)
})

test('C19, G7: a give-back comes in although somebody here took the item over and undid that', () => {
  const { old, now } = parted()
  for (const copy of [old, now]) copy.give('t0_ada', 2, take())
  old.give('t0_ada', 3, { ...take('t0_ada.2'), taken: false })
  now.give('t0_ben', 1, take('t0_ada.2'))
  now.give('t0_ben', 2, { ...take('t0_ben.1'), back: { from: 't0_ben.1', to: 't0_ada.2' } })
  expect(holderIn(now)).toBe('t0_ada.2')
  expect(now.unite(old, 't0_tab')).toMatchObject({ ok: true })
  expect(holderIn(now)).toBe(undefined)
  expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
})

test('C19, G7: an item that both deleted is still taken when somebody restores it', () => {
  const { old, now } = parted()
  old.give('t0_ada', 2, take())
  old.give('t0_ada', 3, { type: 'delete', id: 't0_ada.1' })
  now.give('t0_ben', 1, { type: 'delete', id: 't0_ada.1' })
  expect(now.unite(old, 't0_tab')).toMatchObject({ ok: true })
  expect(now.texts).toEqual([])
  expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
  now.give('t0_ben', 2, { type: 'restore', id: 't0_ada.1' })
  expect(holderIn(now)).toBe('t0_ada.2')
})

test('C19, G9: whoever has the item here keeps it, and the other take is listed', () => {
  const { old, now } = parted()
  old.give('t0_ada', 2, take())
  now.give('t0_ben', 1, take())
  const union = unionOf(old.replica, now.replica, 0)
  expect(union.conflicts).toEqual([{ id: 'holder by t0_ada.2', what: 'holder', use: [take('t0_ben.1')] }])
  expect(now.unite(old, 't0_tab', union)).toMatchObject({ ok: true })
  expect(holderIn(now)).toBe('t0_ben.1')
})

test('C19, G7: somebody who takes the item before the union is applied keeps it', () => {
  const { old, now } = parted()
  old.give('t0_ada', 2, take())
  const late = unionOf(old.replica, now.replica, 0)
  now.give('t0_ben', 1, take())
  expect(now.unite(old, 't0_tab', late)).toEqual({ ok: false, reason: 'changed' })
  expect(holderIn(now)).toBe('t0_ben.1')
})

test('G7: a list that an older build keeps below level 4 takes in everything but the takes', () => {
  const old = new Copy()
  const now = new Copy(undefined, undefined, 3)
  old.give('t0_ada', 1, add('Tent'))
  old.give('t0_ada', 2, take())
  expect(now.unite(old, 't0_tab')).toMatchObject({ ok: true })
  expect(now.texts).toEqual(['Tent'])
  expect(holderIn(now)).toBe(undefined)
})
