import { expect, test } from 'vitest'
import { NewsOfOthers } from '../../client/state/activity-feed.ts'

test('what others did is told by the words of the command if the shown copy lacks the item, or not at all', () => {
  const news = new NewsOfOthers()
  const about = { by: null, item: 't0_ben.1', text: null }
  news.add({ type: 'add', after: null, text: 'Tea' }, about)
  news.add({ type: 'check', id: 't0_ben.1', done: true }, about)
  news.add({ type: 'check', id: 't0_ben.1', done: true }, { ...about, text: 'Tea' })
  news.add({ type: 'rename', name: 'Picnic' }, { ...about, item: null })
  expect(news.all.map(({ did, what }) => `${did} ${what}`)).toEqual(['added Tea', 'finished Tea', 'renamed Picnic'])
})
