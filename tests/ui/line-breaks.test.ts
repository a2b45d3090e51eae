import { expect, test } from 'vitest'
import { insertedBreak } from '../../client/ui/rows/line-breaks.ts'

test.each([
  ['', 'Milk', null],
  ['Milk', 'Milk\n', { is: 'enter', text: 'Milk', at: 4 }],
  // Autocorrect changes the word in the same input event as the line break.
  ['Mlik', 'Milk\n', { is: 'enter', text: 'Milk', at: 4 }],
  ['Milk', '\nMilk', { is: 'enter', text: 'Milk', at: 0 }],
  ['', 'Milk\nEggs', { is: 'lines', text: 'Milk\nEggs' }],
  // Line breaks that the item already had are not reported.
  ['Bread\nMil', 'Bread\nMilk', null],
  ['Bread\nMilk', 'Bread\nMilk\n', { is: 'enter', text: 'Bread\nMilk', at: 10 }],
  ['Bread\nMilk', 'BreadMilk', null],
])('a field that changes from %j to %j reports only a newly typed line break', (before, after, broken) => {
  expect(insertedBreak(before, after)).toEqual(broken)
})
