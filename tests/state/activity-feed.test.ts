import { expect, test } from 'vitest'
import { ActivityFeed } from '../../client/state/activity-feed.ts'

test("the activity feed uses the command's text if the item is unknown, and omits an entry without any text", () => {
  const feed = new ActivityFeed()
  const about = { by: null, item: 't0_ben.1', text: null }
  feed.add({ type: 'add', after: null, text: 'Tea' }, about)
  feed.add({ type: 'check', id: 't0_ben.1', done: true }, about)
  feed.add({ type: 'check', id: 't0_ben.1', done: true }, { ...about, text: 'Tea' })
  feed.add({ type: 'rename', name: 'Picnic' }, { ...about, item: null })
  expect(feed.all.map(({ did, what }) => `${did} ${what}`)).toEqual(['added Tea', 'finished Tea', 'renamed Picnic'])
})

test('the activity feed reports a sort and marks headings, and omits the clearing of suggestions', () => {
  const feed = new ActivityFeed()
  const whole = { by: null, item: null, text: null }
  feed.add({ type: 'sort', salt: 0, keys: new Uint8Array() }, whole)
  feed.add({ type: 'clear' }, whole)
  feed.add(
    { type: 'convert', id: 't0_ben.1', heading: true },
    { by: null, item: 't0_ben.1', text: 'Dairy', heading: true },
  )
  expect(feed.all).toMatchObject([
    { did: 'sorted', item: null },
    { did: 'edited', what: 'Dairy', heading: true },
  ])
})
