/** Taking an item, giving it back, and taking it over. */
import { describe, expect, test } from 'vitest'
import { TAKE_LEVEL } from '../../shared/limits.ts'
import { commandId } from '../../shared/list/commands.ts'
import type { Command, CommandId, CommandResult } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { restore, snapshot } from '../../shared/list/snapshot.ts'
import { inverse } from '../../shared/list/undo.ts'

const OK = { ok: true, id: 'chi.1', revision: 1, overwrote: false }
const NO = { ok: false, reason: 'changed' }

/** A list with one item that named users take. */
class Tent {
  list = new List()
  readonly #seqs = new Map<string, number>()
  readonly #undos = new Map<string, Command>()

  constructor() {
    this.do('chi', { type: 'add', after: null, text: 'Tent' })
  }

  get holder(): CommandId | undefined {
    return this.list.order.find('chi.1')!.item.holder
  }

  do(person: string, command: Command): CommandResult {
    const seq = (this.#seqs.get(person) ?? 0) + 1
    this.#seqs.set(person, seq)
    const id = commandId(person, seq)
    const undo = inverse(this.list, command, id)
    if (undo === null) this.#undos.delete(person)
    else this.#undos.set(person, undo)
    return this.list.apply(TAKE_LEVEL, command, { id })
  }

  take(person: string, from: CommandId | null = null): CommandResult {
    return this.do(person, { type: 'take', id: 'chi.1', taken: true, from })
  }

  giveBack(person: string, from: CommandId | null): CommandResult {
    return this.do(person, { type: 'take', id: 'chi.1', taken: false, from })
  }

  /** The undo of an undo is the redo. */
  undo(person: string): CommandResult | null {
    const undo = this.#undos.get(person)
    return undo === undefined ? null : this.do(person, undo)
  }
}

describe('takes', () => {
  test('C19: the first take in the log wins, and takes that did not see it are refused', () => {
    const tent = new Tent()
    expect([tent.take('ada'), tent.take('ben'), tent.take('ada')]).toEqual([OK, NO, NO])
    expect(tent.holder).toBe('ada.1')
  })

  test('C19: a give-back frees an item only if it names the current take', () => {
    const tent = new Tent()
    tent.take('ada')
    expect(tent.giveBack('ben', null)).toEqual(OK)
    expect(tent.holder).toBe('ada.1')
    expect(tent.giveBack('ada', 'ada.1')).toEqual(OK)
    expect(tent.holder).toBe(undefined)
    expect(tent.take('ben', 'ada.1')).toEqual(OK)
    expect(tent.holder).toBe('ben.2')
  })

  test("C19: a take that names the current take overrides it, and the old holder's late give-back does nothing", () => {
    const tent = new Tent()
    tent.take('ada')
    expect([tent.take('ben', 'ada.1'), tent.take('chi', 'ada.1')]).toEqual([OK, NO])
    expect(tent.giveBack('ada', 'ada.1')).toEqual(OK)
    expect(tent.holder).toBe('ben.1')
  })

  test('an item keeps its holder when it is edited, ticked, deleted and restored', () => {
    const tent = new Tent()
    tent.take('ada')
    tent.do('ben', { type: 'edit', id: 'chi.1', revision: 1, text: 'Big tent' })
    tent.do('ben', { type: 'check', id: 'chi.1', done: true })
    tent.do('ben', { type: 'delete', id: 'chi.1' })
    expect(tent.take('ben', 'ada.1')).toEqual({ ok: false, reason: 'deleted' })
    tent.do('ben', { type: 'restore', id: 'chi.1' })
    expect(tent.list.view().items).toEqual([
      { id: 'chi.1', text: 'Big tent', revision: 2, done: true, holder: 'ada.1' },
    ])
  })

  test('the undo of an add is refused once another user has taken the item', () => {
    const tent = new Tent()
    tent.take('ada')
    expect(tent.do('chi', { type: 'delete', id: 'chi.1', untouched: true })).toEqual(NO)
  })

  test("undoing a take restores the previous holder, and undo and redo are refused after another user's take", () => {
    const tent = new Tent()
    tent.take('ada')
    tent.take('ben', 'ada.1')
    expect([tent.undo('ben'), tent.holder]).toEqual([OK, 'ada.1'])
    expect([tent.undo('ben'), tent.holder]).toEqual([OK, 'ben.1'])
    expect([tent.undo('ben'), tent.holder]).toEqual([OK, 'ada.1'])
    expect([tent.undo('ada'), tent.holder]).toEqual([OK, undefined])
    tent.take('chi')
    expect([tent.undo('ada'), tent.undo('ben'), tent.holder]).toEqual([NO, NO, 'chi.2'])
  })

  test('a give-back that changed nothing has no undo', () => {
    const tent = new Tent()
    tent.take('ada')
    tent.giveBack('ben', null)
    expect(tent.undo('ben')).toBe(null)
  })

  test('a snapshot records holders and give-backs, and omits the field if there were no takes', () => {
    const tent = new Tent()
    expect(snapshot(tent.list)).not.toHaveProperty('holders')
    tent.take('ada')
    const taken = snapshot(tent.list)
    tent.take('ben', 'ada.1')
    tent.undo('ben')
    const undone = snapshot(tent.list)
    tent.giveBack('ada', 'ada.1')
    const free = snapshot(tent.list)
    expect([taken, undone, free].map(({ holders }) => holders)).toEqual([
      [[0, true, 'ada.1', null]],
      [[0, true, 'ada.1', 'ben.2']],
      [[0, false, 'ada.2', null]],
    ])
    for (const one of [taken, undone, free]) expect(snapshot(restore(structuredClone(one))!)).toEqual(one)
    expect(restore(taken)!.view()).toEqual({
      name: '',
      items: [{ id: 'chi.1', text: 'Tent', revision: 1, done: false, holder: 'ada.1' }],
    })
    for (const bad of [
      7,
      [[1, true, 'a.1', null]],
      [[0, 1, 'a.1', null]],
      [[0, true, null, null]],
      [[0, true, 'a.1']],
      [taken.holders![0], taken.holders![0]],
    ]) {
      expect(restore({ ...taken, holders: bad })).toBe(null)
    }
  })
})
