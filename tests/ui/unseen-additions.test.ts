import { expect, test } from 'vitest'
import { UnseenAdditions } from '../../client/ui/list/unseen-additions.ts'
import type { View } from '../../client/view.ts'

/** Each word is an item. `✓` marks a done one, `#` a heading, and `!` one that this user added or unticked. */
function viewOf(spec: string): View {
  const all = spec.split(' ').map((word) => ({ word, id: word.replaceAll(/[✓#!]/g, '') }))
  const items = all.map(({ word, id }) => ({
    id,
    done: word.includes('✓'),
    heading: word.includes('#'),
    status: { is: 'agreed' },
  }))
  const did = (item: string) => {
    const by = { id: all.find(({ id }) => id === item)!.word.includes('!') ? 'me' : 'other' }
    return ['added', 'reopened'].map((action) => ({ by, did: action }))
  }
  return { list: { at: 'here', items }, did, me: { id: 'me' } } as unknown as View
}

const idsOf = (additions: UnseenAdditions, spec: string, isHidden: boolean) =>
  additions.update(viewOf(spec), isHidden).map(({ id }) => id)

test("a hidden tab counts the items that others added or unticked, but no headings, done items or the user's own", () => {
  const additions = new UnseenAdditions()
  expect(idsOf(additions, 'milk ✓tea ✓jam', false)).toEqual([])
  expect(idsOf(additions, 'milk tea !jam #Dairy eggs ✓rice !salt', true)).toEqual(['tea', 'eggs'])
  expect(idsOf(additions, 'milk tea', true)).toEqual(['tea'])
})

test('the count starts again when the tab has been visible, and a tab that opens hidden counts from its first list', () => {
  const additions = new UnseenAdditions()
  expect(idsOf(additions, 'milk', true)).toEqual([])
  expect(idsOf(additions, 'milk tea', true)).toEqual(['tea'])
  expect(idsOf(additions, 'milk tea', false)).toEqual([])
  expect(idsOf(additions, 'milk tea jam', true)).toEqual(['jam'])
})
