import { describe, expect, test } from 'vitest'
import type { Command } from '../../shared/list/commands.ts'
import { LIMITS } from '../../shared/limits.ts'
import { List } from '../../shared/list/list.ts'
import { inferResult } from '../../shared/list/was-applied.ts'

const MILK: Command = { type: 'add', after: null, text: 'milk' }
const EGGS: Command = { type: 'add', after: 'a.1', text: 'eggs' }
const UNKNOWN = { ok: false, reason: 'unknown' }

/** A list with these commands applied under the ids a.1, a.2 and so on. */
function listOf(...commands: readonly Command[]): List {
  const list = new List()
  commands.forEach((command, at) => list.apply(1, command, { id: `a.${at + 1}` }))
  return list
}

const CHANGES: readonly Command[] = [
  { type: 'edit', id: 'a.1', revision: 1, text: 'oat milk' },
  { type: 'check', id: 'a.1', done: true },
  { type: 'move', id: 'a.1', after: 'a.2' },
  { type: 'delete', id: 'a.1' },
  { type: 'rename', name: 'Camping' },
]

describe('C16: inferring from the list whether a command was applied', () => {
  test('an add counts as applied if its item exists, even as a tombstone', () => {
    expect(inferResult(listOf(MILK), MILK, 'a.1')).toEqual({ ok: true, id: 'a.1', revision: 1, overwrote: false })
    expect(inferResult(listOf(MILK, { type: 'delete', id: 'a.1' }), MILK, 'a.1')).toMatchObject({ ok: true })
    expect(inferResult(listOf(MILK), MILK, 'b.1')).toEqual(UNKNOWN)
  })

  test("an add's result is unknown once its item's tombstone is evicted", () => {
    const list = listOf(MILK, { type: 'delete', id: 'a.1' })
    for (let n = 1; n <= LIMITS.tombstones; n++) {
      list.apply(1, { type: 'add', after: null, text: `${n}` }, { id: `b.${n}` })
      list.apply(1, { type: 'delete', id: `b.${n}` }, { id: `c.${n}` })
    }
    expect(inferResult(list, MILK, 'a.1')).toEqual(UNKNOWN)
  })

  test.each(CHANGES)('a $type command counts as applied until another command sets the same value', (change) => {
    const list = listOf(MILK, EGGS)
    expect(inferResult(list, change, 'b.1')).toEqual(UNKNOWN)
    list.apply(1, change, { id: 'b.1' })
    expect(inferResult(list, change, 'b.1')).toMatchObject({ ok: true, overwrote: false })
    expect(inferResult(list, change, 'b.2'), 'another command set this value').toEqual(UNKNOWN)
    const over: Record<string, Command> = {
      edit: { type: 'edit', id: 'a.1', revision: 2, text: 'soy milk' },
      check: { type: 'check', id: 'a.1', done: false },
      move: { type: 'move', id: 'a.1', after: null },
      delete: { type: 'restore', id: 'a.1' },
      rename: { type: 'rename', name: 'Alps' },
    }
    list.apply(1, over[change.type]!, { id: 'c.1' })
    expect(inferResult(list, change, 'b.1')).toEqual(UNKNOWN)
    expect(inferResult(list, over[change.type]!, 'c.1')).toMatchObject({ ok: true })
  })

  test("a skip command's result is always skipped", () => {
    expect(inferResult(listOf(MILK), { type: 'skip' }, 'b.1')).toEqual({ ok: false, reason: 'skipped' })
  })
})
