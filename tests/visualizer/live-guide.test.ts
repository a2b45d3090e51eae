/** From practice to an election in one's own tabs: each page says what is next, and notices when it was done. */
import { expect, test } from 'vitest'
import { OwnTabs } from '../../client/state/practice-guide.ts'
import type { ClusterView, Tab } from '../../client/view.ts'

/** This page is in tab `me`. */
function fleetOf(ids: string, leader: string | null, me = 'a'): ClusterView {
  const tabs = ids.split('').map((id) => ({ id, me: id === me, reach: 'up' }) as unknown as Tab)
  return { tabs, inTouch: ids.length, leader, sending: 0, mood: 'agree' }
}

test('open four more, look at the boats, close the leader’s tab', () => {
  const page = new OwnTabs()
  expect(page.look(fleetOf('a', 'a'), false)).toEqual({ step: 'open', more: 4 })
  expect(page.look(fleetOf('abcd', 'a'), false)).toEqual({ step: 'open', more: 1 })
  expect(page.look(fleetOf('abcde', 'a'), false)).toEqual({ step: 'look' })
  expect(page.look(fleetOf('abcde', 'a'), true)).toEqual({ step: 'close', isThis: true })
  expect(page.look(fleetOf('abcde', 'b'), false)).toEqual({ step: 'close', isThis: false })
  // Closing another one is no election.
  expect(page.look(fleetOf('abcd', 'b'), false)).toEqual({ step: 'close', isThis: false })
  expect(page.look(fleetOf('acd', null), false)).toEqual({ step: 'close', isThis: false })
  expect(page.look(fleetOf('acd', 'c'), false)).toEqual({ step: 'done' })
  expect(page.look(fleetOf('ac', 'c'), false)).toEqual({ step: 'done' })
})

test('a page that was hidden meanwhile notices it, too', () => {
  const page = new OwnTabs()
  page.look(fleetOf('ab', 'a', 'b'), false)
  expect(page.look(fleetOf('bcde', 'd', 'b'), false)).toEqual({ step: 'done' })
})

test('a leader that hands over and stays was not closed', () => {
  const page = new OwnTabs()
  page.look(fleetOf('abcde', 'a'), true)
  expect(page.look(fleetOf('abcde', 'b'), true)).toEqual({ step: 'close', isThis: false })
})

test('a leader that is closed may hand over before its links end', () => {
  const page = new OwnTabs()
  page.look(fleetOf('abcde', 'a', 'b'), true)
  page.look(fleetOf('abcde', 'b', 'b'), true)
  expect(page.look(fleetOf('bcde', 'b', 'b'), true)).toEqual({ step: 'done' })
})
