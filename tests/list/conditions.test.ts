import { expect, test } from 'vitest'
import { CONDITION_LEVEL } from '../../shared/limits.ts'
import type { Command } from '../../shared/list/commands.ts'
import { conditionOf } from '../../shared/list/conditions.ts'
import { List } from '../../shared/list/list.ts'

const id = 'ada.1'
const REFUSED = { ok: false, reason: 'changed' }

test.each<[string, Command, object]>([
  ['is refused after an edit', { type: 'edit', id, revision: 1, text: 'Oat milk' }, REFUSED],
  ['is refused after an untick', { type: 'check', id, done: false }, REFUSED],
  ['is applied after a move', { type: 'move', id, after: null }, { ok: true }],
])('C30a: a conditional delete of a done item %s', (_, concurrent, result) => {
  const list = new List()
  list.apply(CONDITION_LEVEL, { type: 'add', after: 'end', text: 'Milk' }, { id })
  list.apply(CONDITION_LEVEL, { type: 'check', id, done: true }, { id: 'ada.2' })
  list.apply(CONDITION_LEVEL, concurrent, { id: 'ben.1' })
  const seen = conditionOf({ id, text: 'Milk', done: true })
  expect(list.apply(CONDITION_LEVEL, { type: 'delete', id, if: [seen] }, { id: 'ada.3' })).toMatchObject(result)
})
