/** What the page says about missing devices. */
import { expect, test } from 'vitest'
import { missingTabs } from '../../client/state/cluster-view.ts'
import { People } from '../../client/state/people.ts'
import { noticesIn } from '../../client/ui/list/notices.ts'
import type { Notice, View } from '../../client/view.ts'

const ME = { id: 'ana', name: 'Ana' }
const WAITS: Notice = { is: 'no-majority', missing: 1, kept: 1, whom: [] }

test('a missing voter whose user is unknown is left out of the named missing tabs', () => {
  const voters = [{ id: 'ben', name: 'Ben' }, null].map((person, nth) => ({ node: `n${nth}`, person }))
  expect(missingTabs(voters, new People(), ME).map(({ person }) => person.name)).toEqual(['Ben'])
})

test('the no-majority notice is hidden while a new cluster is being forced', () => {
  const shown = (isUnderWay: boolean): readonly string[] => {
    const recovery = { copy: null, offer: null, isUnderWay, conflicts: [], back: null }
    // `noticesIn` reads no other part of the view.
    const view = {
      list: { at: 'here' },
      clusterView: { health: 'electing', tabs: [] },
      notices: [WAITS],
      recovery,
    } as unknown as View
    return noticesIn(view).map(({ is }) => is)
  }
  expect([shown(false), shown(true)]).toEqual([['no-majority'], []])
})
