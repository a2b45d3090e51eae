import { expect, test } from 'vitest'
import { rememberedIn } from '../../client/state/remembered.ts'
import { SECTION_LEVEL } from '../../shared/limits.ts'
import { END, type Command, type ItemId } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { overlay } from '../../shared/list/optimistic.ts'

function shoppingList() {
  const list = new List()
  let seq = 0
  const apply = (command: Command): ItemId => {
    const id = `s.${++seq}`
    expect(list.apply(SECTION_LEVEL, { at: 0, ...command }, { id }).ok).toBe(true)
    return id
  }
  const remembered = (...pending: readonly Command[]) =>
    rememberedIn(
      overlay(
        SECTION_LEVEL,
        list,
        pending.map((command, at) => ({ session: 'p', seq: at + 1, command })),
      ),
      list.past,
    )
  return {
    apply,
    remembered,
    add: (text: string) => apply({ type: 'add', after: END, text }),
    addHeading: (text: string) => apply({ type: 'add', after: END, text, heading: true }),
    sections: (...pending: readonly Command[]) =>
      remembered(...pending).map(({ text, section }) => [text, section?.text]),
  }
}

test('a deleted item is remembered under the heading that it was last under, also after headings are added, renamed or deleted', () => {
  const { apply, add, addHeading, sections } = shoppingList()
  const [bags, dairy, milk] = [add('Bags'), addHeading('Dairy'), add('Milk')]
  apply({ type: 'delete', id: milk })
  apply({ type: 'add', after: dairy, text: 'Bakery', heading: true })
  add('Rolls')
  apply({ type: 'delete', id: bags })
  apply({ type: 'edit', id: dairy, revision: 1, text: 'Fridge' })
  apply({ type: 'delete', id: dairy })
  expect(sections()).toEqual([
    ['Milk', 'Fridge'],
    ['Bags', undefined],
    ['Rolls', 'Bakery'],
  ])
})

test('pending edits are remembered before they are agreed', () => {
  const { addHeading, sections } = shoppingList()
  addHeading('Dairy')
  expect(sections({ type: 'add', after: END, text: 'Milk' }, { type: 'delete', id: 'p.1' })).toEqual([
    ['Milk', 'Dairy'],
  ])
})

test('each untick counts as another time on the list', () => {
  const { apply, add, remembered } = shoppingList()
  const id = add('Milk')
  for (const done of [true, false, true, false, true]) apply({ type: 'check', id, done })
  expect(remembered()).toMatchObject([{ text: 'Milk', times: 3 }])
})

test('an item is brief only if it was deleted unticked right after it was added', () => {
  const { apply, add, remembered } = shoppingList()
  const [typo, bought, dropped] = [add('Mlik'), add('Milk'), add('Jam'), add('Tea')]
  apply({ type: 'check', id: bought, done: true })
  for (const id of [typo, bought]) apply({ type: 'delete', id, at: 1 })
  apply({ type: 'delete', id: dropped, at: 60 })
  expect(remembered().flatMap(({ text, isBrief }) => (isBrief ? text : []))).toEqual(['Mlik'])
})

test('after the suggestions are cleared, only later items are remembered', () => {
  const { apply, add, remembered } = shoppingList()
  apply({ type: 'delete', id: add('Milk') })
  apply({ type: 'check', id: add('Jam'), done: true })
  apply({ type: 'clear' })
  add('Tea')
  expect(remembered().map(({ text }) => text)).toEqual(['Tea'])
})
