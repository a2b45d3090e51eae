import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { anyPlainCommand } from './arbitrary.ts'
import { ListFixture } from './fixture.ts'

const no = (reason: string) => ({ ok: false, reason })
const yes = expect.objectContaining({ ok: true })

function breadAndMilk(): ListFixture {
  const fixture = new ListFixture()
  fixture.add('ben', 'bread')
  fixture.add('ben', 'milk')
  return fixture
}

describe("undo and redo of a user's own commands", () => {
  test.each([
    ['an add', { type: 'add', after: null, text: 'jam' }, 'jam bread milk'],
    ['an edit', { type: 'edit', id: 'ben.1', revision: 1, text: 'rye' }, 'rye milk'],
    ['a check', { type: 'check', id: 'ben.1', done: true }, 'bread✓ milk'],
    ['a move to the end', { type: 'move', id: 'ben.1', after: 'end' }, 'milk bread'],
    ['a move to the start', { type: 'move', id: 'ben.2', after: null }, 'milk bread'],
    ['a delete', { type: 'delete', id: 'ben.1' }, 'milk'],
    ['a name', { type: 'rename', name: 'Food' }, 'Food: bread milk'],
  ] as const)('undo reverts %s, and redo applies it again', (_, command, done) => {
    const fixture = breadAndMilk()
    const before = fixture.summary
    expect(fixture.do('ada', command)).toEqual(yes)
    expect(fixture.summary).toBe(done)
    expect(fixture.undoAndRedo('ada')).toEqual({ undone: before, redone: done })
    fixture.undo('ada')
    // The redo was not added to the undo steps, so this undoes the same command again, as if nothing had happened in
    // between.
    expect(fixture.summary).toBe(before)
  })

  test('several commands on one item are undone one by one, newest first', () => {
    const fixture = breadAndMilk()
    const jam = fixture.add('ada', 'jam')
    fixture.do('ada', { type: 'edit', id: jam, revision: 1, text: 'plum jam' })
    fixture.do('ada', { type: 'move', id: jam, after: null })
    fixture.do('ada', { type: 'edit', id: jam, revision: 2, text: 'two jars' })
    const pictures: string[] = []
    while (fixture.undo('ada') !== null) pictures.push(fixture.summary)
    expect(pictures).toEqual(['plum jam bread milk', 'bread milk plum jam', 'bread milk jam', 'bread milk'])
  })

  test('a command that changed nothing has no undo', () => {
    const fixture = breadAndMilk()
    fixture.do('ada', { type: 'check', id: 'ben.1', done: false })
    fixture.do('ada', { type: 'move', id: 'ben.2', after: 'end' })
    fixture.do('ada', { type: 'restore', id: 'ben.2' })
    expect([fixture.undo('ada'), fixture.undo('ada'), fixture.undo('ada')]).toEqual([null, null, null])
  })
})

describe("undo after other users' changes", () => {
  test('an undo restores the previous setter id even if the value does not change', () => {
    const fixture = breadAndMilk()
    fixture.do('ben', { type: 'rename', name: 'Food' })
    fixture.do('ben', { type: 'rename', name: 'Food', back: { from: 'ben.3', to: 'chi.9' } })
    expect(fixture.list.namedBy).toBe('chi.9')
  })

  test.each([
    [
      'an edit',
      { type: 'edit', id: 'ben.1', revision: 1, text: 'rye' },
      { type: 'edit', id: 'ben.1', revision: 2, text: 'rolls' },
    ],
    ['a check', { type: 'check', id: 'ben.1', done: true }, { type: 'check', id: 'ben.1', done: false }],
    ['a move', { type: 'move', id: 'ben.1', after: 'end' }, { type: 'move', id: 'ben.1', after: null }],
    ['a delete', { type: 'delete', id: 'ben.1' }, { type: 'restore', id: 'ben.1' }],
    ['a name', { type: 'rename', name: 'Food' }, { type: 'rename', name: 'Shopping' }],
  ] as const)('the undo of %s is refused if another user has changed that value since', (_, mine, theirs) => {
    const fixture = breadAndMilk()
    fixture.do('ada', mine)
    fixture.do('chi', theirs)
    const picture = fixture.summary
    expect(fixture.undo('ada')).toEqual(no('changed'))
    expect(fixture.summary).toBe(picture)
  })

  test('the undo of a tick is refused if another user removed the tick and set it again', () => {
    const fixture = breadAndMilk()
    fixture.do('ada', { type: 'check', id: 'ben.1', done: true })
    fixture.do('chi', { type: 'check', id: 'ben.1', done: false })
    fixture.do('chi', { type: 'check', id: 'ben.1', done: true })
    expect(fixture.undo('ada')).toEqual(no('changed'))
    expect(fixture.summary).toBe('bread✓ milk')
  })

  test('the undo of an add is refused if another user has changed the item', () => {
    const fixture = breadAndMilk()
    const jam = fixture.add('ada', 'jam')
    fixture.do('chi', { type: 'check', id: jam, done: true })
    expect(fixture.undo('ada')).toEqual(no('changed'))
    expect(fixture.summary).toBe('bread milk jam✓')
  })

  test('an undo succeeds if other users changed only other properties of the item', () => {
    const fixture = breadAndMilk()
    fixture.do('ada', { type: 'edit', id: 'ben.1', revision: 1, text: 'rye' })
    fixture.do('chi', { type: 'check', id: 'ben.1', done: true })
    fixture.do('chi', { type: 'move', id: 'ben.1', after: 'end' })
    expect(fixture.undo('ada')).toEqual(yes)
    expect(fixture.summary).toBe('milk bread✓')
  })

  test("undoing an edit restores the other user's text that it replaced, and the next undo is refused", () => {
    const fixture = breadAndMilk()
    fixture.do('ada', { type: 'edit', id: 'ben.1', revision: 1, text: 'rye' })
    fixture.do('chi', { type: 'edit', id: 'ben.1', revision: 2, text: 'rolls' })
    fixture.do('ada', { type: 'edit', id: 'ben.1', revision: 3, text: 'toast' })
    expect(fixture.undo('ada')).toEqual(yes)
    expect(fixture.summary).toBe('rolls milk')
    expect(fixture.undo('ada')).toEqual(no('changed'))
    expect(fixture.summary).toBe('rolls milk')
  })

  test('an undo is refused if the item has been deleted since', () => {
    const fixture = breadAndMilk()
    fixture.do('ada', { type: 'check', id: 'ben.1', done: true })
    fixture.do('chi', { type: 'delete', id: 'ben.1' })
    expect(fixture.undo('ada')).toEqual(no('deleted'))
  })
})

describe('undoing everything', () => {
  test("undoing all of a user's commands restores the original values and order if no other user intervened", async () => {
    await fc.assert(
      fc.property(
        fc.array(anyPlainCommand, { maxLength: 12 }),
        fc.array(anyPlainCommand, { maxLength: 25 }),
        (theirs, mine) => {
          const fixture = five()
          for (const command of theirs) fixture.do('ben', command)
          const before = propertiesOf(fixture)
          const order = fixture.list.view().items.map((item) => item.id)
          for (const command of mine) fixture.do('ada', command)
          for (let undone = fixture.undo('ada'); undone !== null; undone = fixture.undo('ada')) {
            expect(undone).toEqual(yes)
          }
          expect(fixture.list.view().items.map((item) => item.id)).toEqual(order)
          expect(restrictedTo(before, propertiesOf(fixture))).toEqual(before)
        },
      ),
    )
  })

  test("undoing all of a user's commands preserves every value that another user set last", async () => {
    const outcomes = new Set<string>()
    const turn = fc.record({ person: fc.constantFrom('ada', 'ben'), command: anyPlainCommand })
    await fc.assert(
      fc.property(fc.array(turn, { maxLength: 40, size: 'max' }), (turns) => {
        const fixture = five()
        for (const { person, command } of turns) fixture.do(person, command)
        const theirs = new Map([...propertiesOf(fixture)].filter(([, { by }]) => by.startsWith('ben.')))
        for (let undone = fixture.undo('ada'); undone !== null; undone = fixture.undo('ada')) {
          outcomes.add(undone.ok ? 'ok' : undone.reason)
        }
        expect(restrictedTo(theirs, propertiesOf(fixture))).toEqual(theirs)
      }),
      { seed: 3, numRuns: 300 },
    )
    expect([...outcomes].sort()).toEqual(['changed', 'deleted', 'ok'])
  })
})

function five(): ListFixture {
  const fixture = new ListFixture()
  fixture.do('ben', { type: 'rename', name: 'Five' })
  for (const name of ['one', 'two', 'three', 'four', 'five']) fixture.add('ben', name)
  return fixture
}

type Properties = ReadonlyMap<string, { readonly value: unknown; readonly by: string }>

/** For every item, each value that can be set separately, and the command that set it. */
function propertiesOf({ list }: ListFixture): Properties {
  const all = new Map<string, { value: unknown; by: string }>([['name', { value: list.name, by: list.namedBy ?? '' }]])
  for (let slot = list.order.first; slot !== null; slot = slot.next) {
    const values = { text: slot.item.text, done: slot.item.done, place: null, presence: slot.deleted }
    for (const property of ['text', 'done', 'place', 'presence'] as const) {
      all.set(`${property} of ${slot.item.id}`, { value: values[property], by: slot.setBy[property] })
    }
  }
  return all
}

function restrictedTo(some: Properties, all: Properties): Properties {
  return new Map([...some.keys()].flatMap((property) => (all.has(property) ? [[property, all.get(property)!]] : [])))
}
