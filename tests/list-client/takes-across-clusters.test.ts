/** Merging two forked copies of a list in which users took the same items. */
import { expect, test } from 'vitest'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import type { CommandId } from '../../shared/list/commands.ts'
import { add, Copy } from '../supervisor/replicas.ts'

/** Forks a list. Ada works in the old copy, Ben in the surviving one. */
function forked(): { readonly old: Copy; readonly now: Copy } {
  const old = new Copy()
  old.submit('t0_ada', 1, add('Tent'))
  return { old, now: old.clone() }
}
const take = (from: CommandId | null = null) => ({ type: 'take', id: 't0_ada.1', taken: true, from }) as const
const holderIn = ({ replica }: Copy): CommandId | undefined => replica.agreed.order.find('t0_ada.1')!.item.holder

test('C19, G7: a take in the old copy is merged, even if the item was taken and given back in the new one', () => {
  const { old, now } = forked()
  old.submit('t0_ada', 2, take())
  now.submit('t0_ben', 1, take())
  now.submit('t0_ben', 2, { ...take('t0_ben.1'), taken: false })
  expect(unionOf(old.replica, now.replica, 0).conflicts).toEqual([])
  expect(now.merge(old, 't0_tab')).toMatchObject({ ok: true })
  expect(holderIn(now)).toBe('t0_ada.2')
  expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
})

test('C19, G7: a give-back in the old copy is merged if the item was not taken again in the new one', () => {
  const { old, now } = forked()
  for (const copy of [old, now]) copy.submit('t0_ada', 2, take())
  old.submit('t0_ada', 3, { ...take('t0_ada.2'), taken: false })
  expect(now.merge(old, 't0_tab')).toMatchObject({ ok: true })
  expect(holderIn(now)).toBe(undefined)
})

test('C19, G7: a give-back in the old copy is merged if a takeover in the new one was undone', () => {
  const { old, now } = forked()
  for (const copy of [old, now]) copy.submit('t0_ada', 2, take())
  old.submit('t0_ada', 3, { ...take('t0_ada.2'), taken: false })
  now.submit('t0_ben', 1, take('t0_ada.2'))
  now.submit('t0_ben', 2, { ...take('t0_ben.1'), back: { from: 't0_ben.1', to: 't0_ada.2' } })
  expect(holderIn(now)).toBe('t0_ada.2')
  expect(now.merge(old, 't0_tab')).toMatchObject({ ok: true })
  expect(holderIn(now)).toBe(undefined)
  expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
})

test("C19, G7: an item deleted in both copies has the old copy's holder when it is restored", () => {
  const { old, now } = forked()
  old.submit('t0_ada', 2, take())
  old.submit('t0_ada', 3, { type: 'delete', id: 't0_ada.1' })
  now.submit('t0_ben', 1, { type: 'delete', id: 't0_ada.1' })
  expect(now.merge(old, 't0_tab')).toMatchObject({ ok: true })
  expect(now.texts).toEqual([])
  expect(unionOf(old.replica, now.replica, 0)).toMatchObject({ commands: [], conflicts: [] })
  now.submit('t0_ben', 2, { type: 'restore', id: 't0_ada.1' })
  expect(holderIn(now)).toBe('t0_ada.2')
})

test("C19, G9a: if both copies took an item, the new copy's holder keeps it and the other take is a conflict", () => {
  const { old, now } = forked()
  old.submit('t0_ada', 2, take())
  now.submit('t0_ben', 1, take())
  const union = unionOf(old.replica, now.replica, 0)
  expect(union.conflicts).toEqual([{ id: 'holder by t0_ada.2', what: 'holder', use: [take('t0_ben.1')] }])
  expect(now.merge(old, 't0_tab', union)).toMatchObject({ ok: true })
  expect(holderIn(now)).toBe('t0_ben.1')
})

test('C19, G7: a union is refused if the item is taken after the comparison, and the new holder keeps it', () => {
  const { old, now } = forked()
  old.submit('t0_ada', 2, take())
  const late = unionOf(old.replica, now.replica, 0)
  now.submit('t0_ben', 1, take())
  expect(now.merge(old, 't0_tab', late)).toEqual({ ok: false, reason: 'changed' })
  expect(holderIn(now)).toBe('t0_ben.1')
})

test('G7: a union into a list below level 4 merges everything except takes', () => {
  const old = new Copy()
  const now = new Copy(undefined, undefined, 3)
  old.submit('t0_ada', 1, add('Tent'))
  old.submit('t0_ada', 2, take())
  expect(now.merge(old, 't0_tab')).toMatchObject({ ok: true })
  expect(now.texts).toEqual(['Tent'])
  expect(holderIn(now)).toBe(undefined)
})
