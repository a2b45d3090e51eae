/**
 * Tests the guide that leads the user through an election in real tabs: it shows the next step, and detects when that
 * is done.
 */
import { expect, test } from 'vitest'
import { PracticeGuide } from '../../client/state/practice-guide.ts'
import type { ClusterView, Tab } from '../../client/view.ts'

/** A `ClusterView` with one tab per letter of `ids`, seen from tab `me`. */
function viewOf(ids: string, leader: string | null, me = 'a'): ClusterView {
  const tabs = ids.split('').map((id) => ({ id, me: id === me, reach: 'up' }) as unknown as Tab)
  return { tabs, inTouch: ids.length, leader, sending: 0, health: 'healthy' }
}

test("the guide advances from opening tabs, to viewing the cluster, to closing the leader's tab, to done", () => {
  const page = new PracticeGuide()
  expect(page.update(viewOf('a', 'a'), false)).toEqual({ step: 'open', more: 4 })
  expect(page.update(viewOf('abcd', 'a'), false)).toEqual({ step: 'open', more: 1 })
  expect(page.update(viewOf('abcde', 'a'), false)).toEqual({ step: 'look' })
  expect(page.update(viewOf('abcde', 'a'), true)).toEqual({ step: 'close', isThis: true })
  expect(page.update(viewOf('abcde', 'b'), false)).toEqual({ step: 'close', isThis: false })
  // Closing a follower's tab causes no election.
  expect(page.update(viewOf('abcd', 'b'), false)).toEqual({ step: 'close', isThis: false })
  expect(page.update(viewOf('acd', null), false)).toEqual({ step: 'close', isThis: false })
  expect(page.update(viewOf('acd', 'c'), false)).toEqual({ step: 'done' })
  expect(page.update(viewOf('ac', 'c'), false)).toEqual({ step: 'done' })
})

test('the guide reaches its last step in a tab that was hidden while the leader was closed and replaced', () => {
  const page = new PracticeGuide()
  page.update(viewOf('ab', 'a', 'b'), false)
  expect(page.update(viewOf('bcde', 'd', 'b'), false)).toEqual({ step: 'done' })
})

test("the guide does not count a leadership transfer as closing the leader's tab", () => {
  const page = new PracticeGuide()
  page.update(viewOf('abcde', 'a'), true)
  expect(page.update(viewOf('abcde', 'b'), true)).toEqual({ step: 'close', isThis: false })
})

test('the guide is done when a closing leader transfers leadership before it disconnects', () => {
  const page = new PracticeGuide()
  page.update(viewOf('abcde', 'a', 'b'), true)
  page.update(viewOf('abcde', 'b', 'b'), true)
  expect(page.update(viewOf('bcde', 'b', 'b'), true)).toEqual({ step: 'done' })
})

test('the guide returns to its step when a leader that was only disconnected comes back', () => {
  const page = new PracticeGuide()
  page.update(viewOf('abcde', 'a', 'b'), false)
  page.update(viewOf('bcde', 'c', 'b'), false)
  expect(page.update(viewOf('abcde', 'c', 'b'), false)).toEqual({ step: 'look' })
})
