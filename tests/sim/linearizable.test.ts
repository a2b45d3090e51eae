/** Self-test of the linearizability checker, with valid and invalid histories. */
import { describe, expect, test } from 'vitest'
import type { CommandResult } from '../../shared/list/commands.ts'
import { Prng } from '../../shared/sim/prng.ts'
import { FIRST_NAME, History, ITEM_MODEL, NAME } from '../../shared/sim/client-history.ts'
import { linearize } from '../../shared/sim/linearizable.ts'
import type { Model, Operation } from '../../shared/sim/linearizable.ts'

type Write = { readonly write: number } | 'read'

/** A register, the usual example: a write returns 'done', a read the value. */
const REGISTER: Model<number, Write, number | 'done'> = {
  initial: 0,
  keyOf: String,
  isSame: (one, other) => one === other,
  step: (value, input) => (input === 'read' ? { state: value, output: value } : { state: input.write, output: 'done' }),
}

const write = (value: number, called: number, returned: number): Operation<Write, number | 'done'> => ({
  input: { write: value },
  output: returned === Infinity ? null : 'done',
  called,
  returned,
})
const read = (value: number, called: number, returned: number): Operation<Write, number | 'done'> => ({
  input: 'read',
  output: value,
  called,
  returned,
})

describe('linearize on a register', () => {
  test.each([
    ['an empty history', []],
    ['sequential writes and reads', [write(1, 1, 2), read(1, 3, 4), write(2, 5, 6), read(2, 7, 8)]],
    ['a read concurrent with a write sees the old value', [write(1, 1, 10), read(0, 2, 3)]],
    ['a read concurrent with a write sees the new value', [write(1, 1, 10), read(1, 2, 3)]],
    [
      'two reads concurrent with a write see the old value, then the new one',
      [write(1, 1, 10), read(0, 2, 3), read(1, 4, 5)],
    ],
    ['a read sees either of two concurrent writes', [write(1, 1, 10), write(2, 1, 10), read(2, 11, 12)]],
    ['a write of unknown outcome took effect late', [write(1, 1, Infinity), read(0, 2, 3), read(1, 4, 5)]],
    ['a write of unknown outcome never took effect', [write(1, 1, Infinity), read(0, 2, 3), read(0, 4, 5)]],
    [
      'a write of unknown outcome took effect after a later write',
      [write(1, 1, Infinity), write(2, 2, 3), read(1, 4, 5)],
    ],
  ])('accepts as linearizable: %s', (_, history) => {
    const found = linearize(REGISTER, history)
    expect(found.is).toBe('found')
    if (found.is === 'found') expectValidOrder(history, found.order)
  })

  test.each([
    ['a stale read', [write(1, 1, 2), read(0, 3, 4)]],
    ['a read of a value that was never written', [write(1, 1, 2), read(7, 3, 4)]],
    [
      'reads that see the new value, then the old one, during one write',
      [write(1, 1, 10), read(1, 2, 3), read(0, 4, 5)],
    ],
    [
      'two readers that disagree on the order of two writes',
      [write(1, 1, 4), write(2, 1, 4), read(1, 5, 6), read(2, 7, 8)],
    ],
    [
      'a write of unknown outcome that took effect twice',
      [write(1, 1, Infinity), read(1, 2, 3), write(2, 4, 5), read(1, 6, 7)],
    ],
    ['an effect before its call', [read(1, 1, 2), write(1, 3, 4)]],
  ])('rejects as not linearizable: %s', (_, history) => {
    expect(linearize(REGISTER, history).is).toBe('none')
  })

  test('accepts random valid register histories, and rejects them once one read is falsified', () => {
    const prng = new Prng(1, 'histories')
    for (let k = 0; k < 300; k++) {
      const history = randomHistory(prng)
      const found = linearize(REGISTER, history)
      expect(found.is).toBe('found')
      if (found.is === 'found') expectValidOrder(history, found.order)
      const reads = history.filter(({ input }) => input === 'read')
      if (reads.length === 0) continue
      const falsified = prng.pick(reads)
      expect(
        linearize(
          REGISTER,
          history.map((one) => (one === falsified ? { ...one, output: 1_000 } : one)),
        ).is,
      ).toBe('none')
    }
  })
})

/** Asserts that the order respects real time and gives the recorded results on a sequential register. */
function expectValidOrder(history: readonly Operation<Write, number | 'done'>[], order: readonly number[]): void {
  let state = REGISTER.initial
  for (const [at, i] of order.entries()) {
    for (const later of order.slice(at)) expect(history[later]!.returned).toBeGreaterThanOrEqual(history[i]!.called)
    const took = REGISTER.step(state, history[i]!.input)
    if (history[i]!.output !== null) expect(took.output).toBe(history[i]!.output)
    state = took.state
  }
  expect(history.every(({ output }, i) => output === null || order.includes(i))).toBe(true)
}

/** Twelve operations that take effect at a random moment between call and return. Some are never answered. */
function randomHistory(prng: Prng): readonly Operation<Write, number | 'done'>[] {
  let value = 0
  return Array.from({ length: 12 }, (_, k) => {
    const effect = 10 * (k + 1)
    const [called, returned] = [effect - prng.below(40), effect + prng.below(40)]
    const isLost = prng.chance(0.2)
    if (prng.chance(0.5)) return read(value, called, returned)
    if (!isLost || prng.chance(0.5)) value = k + 1
    return write(k + 1, called, isLost ? Infinity : returned)
  })
}

describe('linearizability of list histories', () => {
  const ok = (id: string, revision: number, overwrote = false): CommandResult => ({ ok: true, id, revision, overwrote })
  const deleted: CommandResult = { ok: false, reason: 'deleted' }

  const TENT = { text: 'Tent', revision: 1, done: false, holder: null }
  const later = (history: History) => ({ called: history.now(), at: 0 })

  function added(): History {
    const history = new History()
    history.recordCall('s.1', { type: 'add', after: null, text: 'Tent' })
    history.recordResult('s.1', ok('s.1', 1))
    return history
  }

  test('accepts two concurrent edits that get consecutive revisions', () => {
    const history = added()
    history.recordCall('a.1', { type: 'edit', id: 's.1', revision: 1, text: 'Big tent' })
    history.recordCall('b.1', { type: 'edit', id: 's.1', revision: 1, text: 'Small tent' })
    history.recordResult('b.1', ok('s.1', 2))
    history.recordResult('a.1', ok('s.1', 3, true))
    expect(history.check()).toBeNull()
  })

  test('rejects two concurrent edits that get the same revision', () => {
    const history = added()
    history.recordCall('a.1', { type: 'edit', id: 's.1', revision: 1, text: 'Big tent' })
    history.recordCall('b.1', { type: 'edit', id: 's.1', revision: 1, text: 'Small tent' })
    history.recordResult('b.1', ok('s.1', 2))
    history.recordResult('a.1', ok('s.1', 2))
    expect(history.check()).toContain('none of these can come next')
  })

  test('accepts an unanswered edit before a delete, but rejects a command that succeeds after the delete was answered', () => {
    const history = added()
    history.recordCall('a.1', { type: 'edit', id: 's.1', revision: 1, text: 'Big tent' })
    history.recordCall('b.1', { type: 'delete', id: 's.1' })
    history.recordResult('b.1', ok('s.1', 2))
    history.recordCall('c.1', { type: 'check', id: 's.1', done: true })
    history.recordResult('c.1', deleted)
    expect(history.check()).toBeNull()
    history.recordCall('c.2', { type: 'check', id: 's.1', done: true })
    history.recordResult('c.2', ok('s.1', 2))
    expect(history.check()).not.toBeNull()
  })

  test('accepts two concurrent takes of an item only if one of them fails', () => {
    const take = { type: 'take', id: 's.1', taken: true, from: null } as const
    for (const [second, isPossible] of [
      [ok('s.1', 1), false],
      [{ ok: false, reason: 'changed' }, true],
    ] as const) {
      const history = added()
      history.recordCall('a.1', take)
      history.recordCall('b.1', take)
      history.recordResult('b.1', ok('s.1', 1))
      history.recordResult('a.1', second)
      expect(history.check() === null).toBe(isPossible)
      if (!isPossible) continue
      history.recordRead('s.1', { ...TENT, holder: 'b.1' }, later(history))
      history.recordCall('b.2', { ...take, taken: false, from: 'b.1' })
      history.recordResult('b.2', ok('s.1', 1))
      history.recordRead('s.1', TENT, later(history))
      expect(history.check()).toBeNull()
    }
  })

  test('rejects a history in which an edit was applied twice', () => {
    const history = added()
    history.recordCall('a.1', { type: 'edit', id: 's.1', revision: 1, text: 'Big tent' })
    history.recordResult('a.1', ok('s.1', 2))
    history.recordCall('b.1', { type: 'edit', id: 's.1', revision: 2, text: 'Small tent' })
    history.recordResult('b.1', ok('s.1', 4, false))
    expect(history.check()).not.toBeNull()
  })

  test('rejects a history in which an acknowledged edit was lost', () => {
    const history = added()
    history.recordCall('a.1', { type: 'edit', id: 's.1', revision: 1, text: 'Big tent' })
    history.recordResult('a.1', ok('s.1', 2))
    history.recordCall('b.1', { type: 'check', id: 's.1', done: true })
    history.recordResult('b.1', ok('s.1', 1))
    expect(history.check()).not.toBeNull()
  })

  test.each([
    ['the state before an acknowledged edit', (history: History) => history.recordRead('s.1', TENT, later(history))],
    ['an existing item as missing', (history: History) => history.recordRead('s.1', null, later(history))],
    ['a list name that was never set', (history: History) => history.recordRead(NAME, 'Camping', later(history))],
  ])('Q1: rejects a read that sees %s', (_, saw) => {
    const history = added()
    history.recordCall('a.1', { type: 'edit', id: 's.1', revision: 1, text: 'Big tent' })
    history.recordResult('a.1', ok('s.1', 2))
    history.recordRead('s.1', { ...TENT, text: 'Big tent', revision: 2 }, later(history))
    history.recordRead(NAME, FIRST_NAME, later(history))
    expect(history.check()).toBeNull()
    saw(history)
    expect(history.check()).toMatch(/look/)
  })

  test('Q1: accepts a read concurrent with an edit, whether it sees the old or the new value', () => {
    for (const seen of [TENT, { ...TENT, text: 'Big tent', revision: 2 }]) {
      const history = added()
      const concurrent = later(history)
      history.recordCall('a.1', { type: 'edit', id: 's.1', revision: 1, text: 'Big tent' })
      history.recordResult('a.1', ok('s.1', 2))
      history.recordRead('s.1', seen, concurrent)
      expect(history.check()).toBeNull()
    }
  })

  test("the item model's state key is unchanged by an edit that keeps the text", () => {
    const { state } = ITEM_MODEL.step(null, { id: 's.1', command: { type: 'add', after: null, text: 'Tent' } })
    const again = ITEM_MODEL.step(state, { id: 'a.1', command: { type: 'edit', id: 's.1', revision: 1, text: 'Tent' } })
    expect(ITEM_MODEL.keyOf(again.state)).toBe(ITEM_MODEL.keyOf(state))
  })
})
