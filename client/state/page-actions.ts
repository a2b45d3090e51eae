/** Which wishes are about the page, not the list. */
import type { Wish } from '../view.ts'

export type PageWish = Extract<Wish, { do: 'create' | 'create-all' | 'open' | 'forget' | 'panel' | 'reload' | 'fresh-copy' | 'call-me' }>

const OF_PAGE: ReadonlySet<Wish['do']> = new Set<PageWish['do']>([
  'create',
  'create-all',
  'open',
  'forget',
  'panel',
  'reload',
  'fresh-copy',
  'call-me',
])

export function isOfPage(wish: Wish): wish is PageWish {
  return OF_PAGE.has(wish.do)
}
