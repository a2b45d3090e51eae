import { expect, test } from 'vitest'
import { moveTexts } from '../../client/ui/messages/move.ts'
import type { ListSummary } from '../../client/view.ts'

const CURRENT: ListSummary = {
  id: 'a',
  link: '',
  name: 'Chores',
  items: 1,
  open: 1,
  unseen: 0,
  pending: 0,
  boats: [],
  latest: null,
  others: [],
  onlyHere: false,
  serverCopy: 'present',
  sync: 'current',
}

test.each<[Partial<ListSummary>, RegExp]>([
  [{}, /^The server has all/],
  [{ isOnlyLink: true, serverCopy: undefined }, /^The server has all/],
  [{ sync: 'checking' }, /^Checking/],
  [{ sync: 'updating' }, /^Checking/],
  [{ sync: 'behind' }, /not confirmed.*Chores/],
  [{ sync: 'unconfirmed' }, /not confirmed.*Chores/],
  [{ pending: 1 }, /^Only this device.*Chores/],
  [{ needsDecision: true }, /^Only this device.*Chores/],
  [{ serverCopy: 'former', sync: 'missing' }, /^Not kept.*Chores/],
  [{ isReplaced: true }, /replaced.*Chores/],
])('K16b: beside a current list, one with %o makes the move sheet say only %s', (fields, text) => {
  expect(
    moveTexts([
      { ...CURRENT, name: 'Other' },
      { ...CURRENT, ...fields },
    ]),
  ).toEqual([expect.stringMatching(text)])
})
