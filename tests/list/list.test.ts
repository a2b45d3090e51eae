import { describe, expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import { ListFixture } from './fixture.ts'

const no = (reason: string) => ({ ok: false, reason })
const yes = expect.objectContaining({ ok: true })

describe('adding', () => {
  test("an added item gets its command's id and the requested position", () => {
    const fixture = new ListFixture()
    expect(fixture.do('ada', { type: 'add', after: 'end', text: 'bread' })).toEqual({
      ok: true,
      id: 'ada.1',
      revision: 1,
      overwrote: false,
    })
    fixture.add('ada', 'milk')
    fixture.add('ben', 'first', null)
    fixture.add('ben', 'butter', 'ada.1')
    expect(fixture.summary).toBe('first bread butter milk')
  })

  test('of two adds after the same item, the later one in the log is placed nearer to it', () => {
    const fixture = new ListFixture()
    const bread = fixture.add('ada', 'bread')
    fixture.add('ada', 'one', bread)
    fixture.add('ben', 'two', bread)
    expect(fixture.summary).toBe('bread two one')
  })

  test('a deleted item is a valid anchor for an add, and an unknown one is refused as gone', () => {
    const fixture = new ListFixture()
    const bread = fixture.add('ada', 'bread')
    fixture.add('ada', 'milk')
    fixture.do('ben', { type: 'delete', id: bread })
    fixture.add('ada', 'butter', bread)
    expect(fixture.summary).toBe('butter milk')
    expect(fixture.do('ada', { type: 'add', after: 'zoe.9', text: 'lost' })).toEqual(no('gone'))
    fixture.do('ben', { type: 'restore', id: bread })
    expect(fixture.summary).toBe('bread butter milk')
  })

  test('a text or name one UTF-16 unit over its limit is refused as too long', () => {
    const fixture = new ListFixture()
    const longest = '🛶'.repeat(LIMITS.itemText / 2)
    fixture.add('ada', longest)
    expect(fixture.do('ada', { type: 'add', after: null, text: `${longest}.` })).toEqual(no('too-long'))
    expect(fixture.do('ada', { type: 'edit', id: 'ada.1', revision: 1, text: `${longest}.` })).toEqual(no('too-long'))
    expect(fixture.do('ada', { type: 'rename', name: 'n'.repeat(LIMITS.listName + 1) })).toEqual(no('too-long'))
    expect(fixture.summary).toBe(longest)
  })

  test('a full list refuses adds and restores until something is deleted', () => {
    const fixture = new ListFixture()
    for (let n = 1; n <= LIMITS.items; n += 1) fixture.add('ada', `${n}`)
    expect(fixture.do('ben', { type: 'add', after: null, text: 'over' })).toEqual(no('full'))
    fixture.do('ben', { type: 'delete', id: 'ada.7' })
    fixture.add('ben', 'fits', null)
    expect(fixture.do('ben', { type: 'restore', id: 'ada.7' })).toEqual(no('full'))
    expect(fixture.list.size).toBe(LIMITS.items)
  })
})

describe('editing', () => {
  test('the last edit in the log wins, and its result says if it overwrote an unseen text', () => {
    const fixture = new ListFixture()
    const id = fixture.add('ada', 'bread')
    expect(fixture.do('ada', { type: 'edit', id, revision: 1, text: 'rye bread' })).toEqual({
      ok: true,
      id,
      revision: 2,
      overwrote: false,
    })
    expect(fixture.do('ben', { type: 'edit', id, revision: 1, text: 'bread rolls' })).toEqual({
      ok: true,
      id,
      revision: 3,
      overwrote: true,
    })
    expect(fixture.summary).toBe('bread rolls')
  })

  test('a command that sets the current value is accepted and leaves the view unchanged', () => {
    const fixture = new ListFixture()
    const id = fixture.add('ada', 'bread')
    fixture.do('ada', { type: 'rename', name: 'Food' })
    const before = fixture.list.view()
    expect(fixture.do('ben', { type: 'edit', id, revision: 1, text: 'bread' })).toEqual({
      ok: true,
      id,
      revision: 1,
      overwrote: false,
    })
    expect(fixture.do('ben', { type: 'check', id, done: false })).toEqual(yes)
    expect(fixture.do('ben', { type: 'move', id, after: null })).toEqual(yes)
    expect(fixture.do('ben', { type: 'move', id, after: 'end' })).toEqual(yes)
    expect(fixture.do('ben', { type: 'move', id, after: id })).toEqual(yes)
    expect(fixture.do('ben', { type: 'restore', id })).toEqual(yes)
    expect(fixture.do('ben', { type: 'rename', name: 'Food' })).toEqual({
      ok: true,
      id: null,
      revision: null,
      overwrote: false,
    })
    expect(fixture.list.view()).toBe(before)
  })

  test('a skip command consumes its sequence number and changes nothing', () => {
    const fixture = new ListFixture()
    expect(fixture.do('ada', { type: 'skip' })).toEqual(no('skipped'))
    expect(fixture.add('ada', 'bread')).toBe('ada.2')
  })
})

describe('deleting', () => {
  test('edits, checks and moves of a deleted item are refused, and a restore returns it unchanged', () => {
    const fixture = new ListFixture()
    const id = fixture.add('ada', 'bread')
    fixture.add('ada', 'milk')
    fixture.do('ada', { type: 'check', id, done: true })
    fixture.do('ben', { type: 'delete', id })
    expect(fixture.do('ada', { type: 'edit', id, revision: 1, text: 'rye' })).toEqual(no('deleted'))
    expect(fixture.do('ada', { type: 'check', id, done: false })).toEqual(no('deleted'))
    expect(fixture.do('ada', { type: 'move', id, after: 'end' })).toEqual(no('deleted'))
    expect(fixture.do('ada', { type: 'delete', id })).toEqual(yes)
    expect(fixture.summary).toBe('milk')
    expect(fixture.do('ada', { type: 'restore', id })).toEqual(yes)
    expect(fixture.summary).toBe('bread✓ milk')
  })

  test('after the tombstone limit is exceeded, every command on the oldest deleted item is refused as gone', () => {
    const fixture = new ListFixture()
    for (let n = 1; n <= LIMITS.tombstones + 2; n += 1) fixture.add('ada', `${n}`)
    fixture.do('ben', { type: 'delete', id: 'ada.2' })
    fixture.do('ben', { type: 'restore', id: 'ada.2' })
    for (let n = 1; n <= LIMITS.tombstones + 1; n += 1) fixture.do('ben', { type: 'delete', id: `ada.${n}` })
    const id = 'ada.1'
    const gone = no('gone')
    expect(fixture.do('ada', { type: 'restore', id })).toEqual(gone)
    expect(fixture.do('ada', { type: 'delete', id })).toEqual(gone)
    expect(fixture.do('ada', { type: 'edit', id, revision: 1, text: '' })).toEqual(gone)
    expect(fixture.do('ada', { type: 'check', id, done: true })).toEqual(gone)
    expect(fixture.do('ada', { type: 'move', id, after: null })).toEqual(gone)
    expect(fixture.do('ada', { type: 'move', id: `ada.${LIMITS.tombstones + 2}`, after: id })).toEqual(gone)
    expect(fixture.do('ada', { type: 'restore', id: 'ada.2' })).toEqual(yes)
    expect(fixture.summary).toBe(`2 ${LIMITS.tombstones + 2}`)
  })
})

describe('views, clones and invariants', () => {
  test('a view and its items keep their object identity until they change', () => {
    const fixture = new ListFixture()
    fixture.add('ada', 'bread')
    fixture.add('ada', 'milk')
    const before = fixture.list.view()
    expect(fixture.list.view()).toBe(before)
    fixture.do('ben', { type: 'check', id: 'ada.2', done: true })
    fixture.do('ben', { type: 'move', id: 'ada.1', after: 'ada.2' })
    const after = fixture.list.view()
    expect(after).not.toBe(before)
    expect(after.items[1]).toBe(before.items[0])
    expect(after.items[0]).toEqual({ ...before.items[1], done: true })
  })

  test('commands applied to a clone do not affect the original list', () => {
    const fixture = new ListFixture()
    fixture.add('ada', 'bread')
    fixture.add('ada', 'milk')
    const clone = fixture.list.clone()
    clone.apply(1, { type: 'move', id: 'ada.2', after: null }, { id: 'ben.1' })
    clone.apply(1, { type: 'delete', id: 'ada.1' }, { id: 'ben.2' })
    clone.apply(1, { type: 'rename', name: 'Mine' }, { id: 'ben.3' })
    clone.apply(1, { type: 'add', after: null, text: 'new' }, { id: 'ben.4' })
    expect(clone.view().items.map((item) => item.text)).toEqual(['new', 'milk'])
    expect(fixture.summary).toBe('bread milk')
    expect([[...clone.tombstones], [...fixture.list.tombstones]]).toEqual([['ada.1'], []])
    expect(fixture.do('ben', { type: 'move', id: 'ada.2', after: null })).toEqual(yes)
    expect(fixture.summary).toBe('milk bread')
  })

  test('clones stay correct after the original evicts thousands of items', () => {
    const fixture = new ListFixture()
    const goes = fixture.add('ada', 'goes')
    const stays = fixture.add('ada', 'stays')
    const early = fixture.list.clone()
    fixture.do('ada', { type: 'delete', id: goes })
    for (let n = 4; n <= 16_000; n += 1) {
      fixture.do(
        'ada',
        n % 2 === 0 ? { type: 'add', after: 'end', text: `${n}` } : { type: 'delete', id: `ada.${n - 1}` },
      )
    }
    const late = fixture.list.clone()
    const last = fixture.add('ada', 'last')
    expect(fixture.summary).toBe('stays 16000 last')
    for (const clone of [early, late]) {
      expect(clone.apply(1, { type: 'check', id: last, done: true }, { id: 'ben.1' })).toEqual(no('gone'))
      expect(clone.apply(1, { type: 'add', after: stays, text: 'mine' }, { id: last })).toEqual(yes)
      expect(clone.apply(1, { type: 'check', id: last, done: true }, { id: 'ben.2' })).toEqual(yes)
    }
    expect(early.view().items.map((item) => item.text)).toEqual(['goes', 'stays', 'mine'])
    expect(late.view().items.map((item) => item.text)).toEqual(['stays', 'mine', '16000'])
    expect(fixture.do('ada', { type: 'restore', id: 'ada.4' })).toEqual(no('gone'))
    expect(fixture.do('ada', { type: 'restore', id: 'ada.15998' })).toEqual(yes)
    expect(fixture.summary).toBe('stays 15998 16000 last')
  })

  test('apply throws for a duplicate id or a command above the current level', () => {
    const fixture = new ListFixture()
    fixture.add('ada', 'bread')
    expect(() => fixture.list.apply(1, { type: 'add', after: null, text: '' }, { id: 'ada.1' })).toThrow(
      'an id is given once',
    )
    expect(() => fixture.list.apply(0, { type: 'skip' }, { id: 'ada.2' })).toThrow('level')
  })
})
