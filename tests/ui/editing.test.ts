/** What happens to the text in a row's field while the list changes. */
import { expect, test } from 'vitest'
import { rebaseEdit, type Editing } from '../../client/ui/rows/editing.ts'
import type { Item } from '../../client/view.ts'

const item = (id: string, text: string, revision = 1): Item => ({
  id,
  text,
  revision,
  done: false,
  status: { is: 'agreed' },
})
const typed = (text: string): Editing => ({
  what: 'item',
  id: 'a',
  from: 'Milk',
  revision: 1,
  text,
  caret: text.length,
})
const SHOWN = [item('a', 'Milk'), item('b', 'Tea'), item('c', 'Jam')]
const among = (items: readonly Item[]) => (id: string) => items.find((one) => one.id === id)

test('typed text and its base revision are unchanged when another user edits or deletes the item', () => {
  expect(rebaseEdit(typed('Milk, 2 l'), SHOWN, among([item('a', 'Oat milk', 2)]))).toEqual(typed('Milk, 2 l'))
  expect(rebaseEdit(typed('Milk, 2 l'), SHOWN, among([]))).toEqual(typed('Milk, 2 l'))
})

test('an open field with no typed changes follows a remote edit', () => {
  expect(rebaseEdit(typed('Milk'), SHOWN, among([item('a', 'Oat milk', 2)]))).toMatchObject({
    text: 'Oat milk',
    from: 'Oat milk',
    revision: 2,
  })
})

test('text that the user has already submitted becomes the new base of the open edit', () => {
  const editing = { ...typed('Milk, 2 l'), sent: 'Milk, 2' }
  expect(rebaseEdit(editing, SHOWN, among([item('a', 'Milk, 2', 2)]))).toMatchObject({
    text: 'Milk, 2 l',
    from: 'Milk, 2',
    revision: 2,
  })
})

test('a new line stays in its place when the items above it are deleted', () => {
  const draft: Editing = { what: 'draft', after: 'c', from: '', text: 'Salt', caret: 4 }
  expect(rebaseEdit(draft, SHOWN, among(SHOWN.slice(0, 1)))).toEqual({ ...draft, after: 'a' })
  expect(rebaseEdit(draft, SHOWN, among([]))).toEqual({ ...draft, after: null })
})
