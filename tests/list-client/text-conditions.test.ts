/** The undo of a merging edit restores a text's setter, although another user's words may remain. */
import { expect, test } from 'vitest'
import { LEVELS, PAST_LEVEL, SESSIONS } from '../../shared/limits.ts'
import { unionOf } from '../../shared/list-client/union-plan.ts'
import { inverse } from '../../shared/list/undo.ts'
import { unpackCommand } from '../../shared/wire/commands.ts'
import { ADAS_CHANGES, EGGS, mergeUnderUndo, mergingEdit } from '../sim/recovery/union-under-undo.ts'
import { add, Copy } from '../supervisor/replicas.ts'

const CHIS = '6 eggs, for Sunday'

test('G9d: an edit and its undo between a comparison and its union cause no conflict', () => {
  const merged = mergeUnderUndo(mergingEdit('6 duck eggs'), null)
  expect(merged).toEqual({ before: ['6 eggs'], after: ['6 duck eggs'], conflicts: 0, lost: null })
})

test.each(ADAS_CHANGES)('G9e: no union %s an agreed edit that lies under a merging edit and its undo', (_, adas) => {
  expect(mergeUnderUndo(adas, CHIS)).toEqual({ before: [CHIS], after: [CHIS], conflicts: 1, lost: null })
})

test('G9e: a union with a text condition has the field for which a leader of 1.2.0 raises a list to level 5', () => {
  const now = new Copy(SESSIONS, 1_000, PAST_LEVEL)
  now.submit('t0_first', 2, add('6 eggs'))
  const old = now.clone()
  old.submit('t0_adelaide', 1, mergingEdit('6 duck eggs'))
  const { commands } = unionOf(old.replica, now.replica, 0, false, undefined, LEVELS.max)
  expect(commands.map((bytes) => unpackCommand(bytes))).toMatchObject([
    { value: { conflicts: { open: [], closed: [] } } },
  ])
})

test('C30: the undo of an add does not delete an agreed edit that lies under a merging edit and its undo', () => {
  const list = new Copy()
  const undoOfAdd = inverse(list.replica.agreed, add('6 eggs'), EGGS)!
  list.submit('t0_first', 2, add('6 eggs'))
  const undoOfBens = inverse(list.replica.agreed, mergingEdit('12 eggs'), 't0_benjamin.1')!
  list.submit('t0_chiamaka', 1, mergingEdit(CHIS))
  list.submit('t0_benjamin', 1, mergingEdit('12 eggs'))
  list.submit('t0_benjamin', 2, undoOfBens)
  list.submit('t0_first', 3, undoOfAdd)
  expect(list.texts).toEqual([CHIS])
})
