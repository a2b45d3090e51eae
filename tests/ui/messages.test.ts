import { describe, expect, test } from 'vitest'
import type { ItemDeed, ClusterView, ActivityEntry, Notice, Person, Tab } from '../../client/view.ts'
import { foremost } from '../../client/ui/list/notices.ts'
import { sayNews } from '../../client/ui/list/announcements.svelte.ts'
import * as cluster from '../../client/ui/messages/cluster.ts'
import * as front from '../../client/ui/messages/front.ts'
import * as general from '../../client/ui/messages/general.ts'
import * as goingOn from '../../client/ui/messages/recovery.ts'
import { deedWords } from '../../client/ui/messages/history.ts'
import * as items from '../../client/ui/messages/items.ts'
import { didThis, sumUp } from '../../client/ui/messages/missed-changes.ts'
import * as notices from '../../client/ui/messages/notices.ts'
import { piecesOf, theirs, unmarked } from '../../client/ui/messages/user-text.ts'

/** As it is read. */
const read =
  <Given extends readonly unknown[]>(words: (...given: Given) => string) =>
  (...given: Given): string =>
    unmarked(words(...given))
const { fleetWords, standingOf } = cluster
const { count, when } = general
const [fleetAtHelm, nameOfTab, forgetWords] = [read(cluster.fleetAtHelm), read(cluster.nameOfTab), read(front.forgetWords)]
const [named, refusalWords, toastWords] = [read(general.named), read(items.refusalWords), read(items.toastWords)]
const noticeWords = (...given: Parameters<typeof notices.noticeWords>) => notices.noticeWords(...given).map(unmarked)

const person = (name: string): Person => ({ id: name, name, flag: { hue: 'plum', pattern: 'disc' } })
const [BEN, CHI, DOV] = [person('Ben'), person('Chi'), person('Dov')]

function fleet(inTouch: number, all: number, more: Partial<ClusterView> = {}): ClusterView {
  const tabs = Array.from({ length: all }, (_, i): Tab => {
    const reach = i < inTouch ? 'up' : 'lost'
    const role = i === 1 ? 'leader' : 'follower'
    return {
      id: `t${i}`,
      code: `t${i}`,
      person: BEN,
      device: null,
      me: i === 0,
      mine: i === 0,
      lastHere: null,
      way: 'straight',
      role,
      voter: true,
      reach,
      term: 7,
      log: null,
    }
  })
  return { tabs, inTouch, leader: 't1', sending: 0, mood: 'agree', ...more }
}
const said = (of: ClusterView, sending = false, choosing = false) => fleetWords(of, { sending, choosing }).join('')

test.each([
  [1, '1 item'],
  [999, '999 items'],
  [1_000, '1,000 items'],
  [123_456, '123,456 items'],
  [1_234_567, '1,234,567 items'],
])('%i counted', (n, words) => {
  expect(count(n, 'item')).toBe(words)
})

describe('UI 6 words of the fleet', () => {
  test('how many tabs are in touch', () => {
    expect(said(fleet(5, 5))).toBe('5 tabs, all in touch')
    expect(said(fleet(1, 1, { mood: 'alone' }))).toBe('1 tab, only you so far')
    expect(said(fleet(4, 5))).toBe('4 of 5 tabs in touch')
    expect(said(fleet(2, 5, { mood: 'too-few', leader: null }))).toBe('2 of 5 tabs in touch')
  })

  test('what it is about, once that has lasted', () => {
    expect(said(fleet(5, 5, { sending: 2 }), true)).toBe('Sending 2 edits')
    expect(said(fleet(5, 5, { sending: 1 }), true)).toBe('Sending 1 edit')
    expect(said(fleet(5, 5, { mood: 'choosing', leader: null }), false, true)).toBe('Choosing a leader')
  })

  test('too few tabs is said whatever is on its way', () => {
    expect(said(fleet(2, 5, { mood: 'too-few', leader: null, sending: 3 }), true, true)).toBe('2 of 5 tabs in touch')
  })

  test('role, term and leader in words', () => {
    expect(fleetAtHelm(fleet(5, 5))).toBe('This tab is a follower in term 7. Ben leads.')
    expect(fleetAtHelm(fleet(5, 5, { leader: null }))).toBe('This tab is a follower in term 7. No leader is known.')
    const few = fleet(2, 5, { mood: 'too-few', leader: null })
    expect(fleetAtHelm(few)).toBe('This tab is a follower in term 7, but too few tabs are in touch to agree on anything.')
    const [me, ...others] = few.tabs
    const old = { ...few, tabs: [{ ...me!, role: 'leader' as const }, ...others] }
    expect(fleetAtHelm(old)).toBe('This tab is the leader in term 7, but too few tabs are in touch to agree on anything.')
    expect(standingOf(old.tabs[0]!, old, 0)).toBe('Leader, without a majority')
  })

  test('if some have no vote, those that have one are counted', () => {
    const { tabs, ...few } = fleet(2, 3, { mood: 'too-few', leader: null })
    expect(said({ ...few, tabs: tabs.map((tab, i) => ({ ...tab, voter: i !== 1 })) })).toBe('1 of 2 voting tabs in touch')
  })

  test('tabs can be told apart', () => {
    const [me, other] = fleet(2, 2).tabs
    expect([me!, { ...other!, mine: true }, { ...other!, device: 'phone' }, other!].map((tab) => nameOfTab(tab))).toEqual([
      'You, this tab',
      'You, another tab',
      'Ben’s phone',
      'Ben',
    ])
  })
})

describe('UI 6 words of notices and toasts', () => {
  const tooFew: Notice = { is: 'too-few', missing: 1, kept: 3, whom: [] }

  test('too few, and nobody knows who is missing: what is kept, and what to do', () => {
    expect(noticeWords(tooFew, 0)).toEqual(['Waiting for one more tab', 'Your edits are kept here. Ask the others to open the list.'])
    expect(noticeWords({ ...tooFew, missing: 2 }, 0)[0]).toBe('Waiting for two more tabs')
    expect(noticeWords({ ...tooFew, kept: null }, 0)[1]).toContain('wait here as long as this tab is open')
    for (const is of ['apart', 'no-links'] as const) {
      expect(noticeWords({ is }, 0)[1]).toContain('Your edits are kept here.')
      expect(noticeWords({ is, unstored: true }, 0)[1]).not.toContain('kept')
    }
  })

  test('a person who reads along learns who is missing', () => {
    const whom = (missing: readonly Person[], needed: number) => noticeWords({ is: 'read-along', missing, needed }, 0)
    expect(whom([BEN], 1)).toEqual(['You can read along', 'To write, wait for Ben to open the list.'])
    expect(whom([BEN, BEN], 1)[1]).toBe('To write, wait for Ben to open the list.')
    expect(whom([BEN, CHI], 2)[1]).toBe('To write, wait for Ben and Chi to open the list.')
    expect(whom([BEN, CHI], 1)[1]).toBe('To write, wait for Ben or Chi to open the list.')
    expect(whom([BEN, BEN, CHI], 2)[1]).toBe('To write, wait for two tabs of Ben and Chi to open the list.')
  })

  test('too few: the people and devices that everything waits for, if they are known', () => {
    const [, tab] = fleet(1, 2).tabs
    const [ben, chi, dov] = [BEN, CHI, DOV].map((person) => ({ ...tab!, person }))
    const phone = { ...ben!, device: 'phone' }
    expect(noticeWords({ ...tooFew, whom: [phone] }, 0)).toEqual([
      'Waiting for Ben’s phone',
      'Your 3 edits are kept here until the list is open there, too.',
    ])
    const waiting = (missing: number, whom: readonly Tab[]) => noticeWords({ ...tooFew, missing, whom }, 0)[0]
    expect(waiting(2, [phone, chi!])).toBe('Waiting for Ben’s phone and Chi')
    expect(waiting(1, [phone, chi!])).toBe('Waiting for Ben’s phone or Chi')
    expect(waiting(1, [ben!, chi!, dov!])).toBe('Waiting for Ben, Chi or Dov')
    expect(waiting(2, [ben!, chi!, dov!])).toBe('Waiting for two tabs of Ben, Chi and Dov')
  })

  test('the line under the title: since when this copy is, who may have newer changes, and what to do', () => {
    const copy = { asOf: new Date(2026, 10, 2).getTime(), waitsFor: [] }
    const now = new Date(2026, 10, 24).getTime()
    const line = (away: readonly Person[] | null) => unmarked(goingOn.ownCopy(copy, away, now) ?? '')
    expect(line([BEN])).toBe('Your copy of 2 November. Ben may have newer changes; open the list at the same time')
    expect(line([BEN, CHI])).toContain('Ben and Chi may have newer changes; open the list at the same time')
    expect(line([])).toContain('The others may have newer changes')
    // Others are here, and a notice says for whom edits wait.
    expect(line(null)).toBe('Your copy of 2 November')
  })

  test('one notice at a time, by rank', () => {
    expect(foremost([{ is: 'twin' }, tooFew, { is: 'no-room', lacks: 'edits' }])?.is).toBe('no-room')
    expect(foremost([{ is: 'twin' }, tooFew])?.is).toBe('too-few')
    expect(foremost([])).toBeNull()
  })

  test('toasts and refusals', () => {
    expect(toastWords({ id: 1, is: 'deleted', text: 'Sunscreen' })).toBe('Deleted “Sunscreen”')
    const again = { id: 1, is: 'in-touch-again', agreed: 3 } as const
    expect(toastWords({ ...again, withOthers: true })).toBe('In touch again. Your 3 edits are agreed')
    expect(toastWords({ ...again, withOthers: false })).toBe('Your 3 edits are agreed')
    expect(refusalWords('unknown', null)).toBe('May not be agreed')
    expect(toastWords({ id: 1, is: 'unsure', count: 1 })).toBe('1 change of yours may not be agreed')
    expect(refusalWords('deleted', BEN)).toBe('Ben deleted this')
    expect(refusalWords('full', null)).toBe('This list is full: 5,000 items at most')
  })

  test('a long text ends with a whole character', () => {
    const words = 'Birthday cake for Ana, the big one, '
    expect(toastWords({ id: 1, is: 'deleted', text: `${words}🎂🎈🎁` })).toBe(`Deleted “${words}🎂🎈🎁”`)
    expect(toastWords({ id: 1, is: 'deleted', text: `${words}👨‍👩‍👧👨‍👩‍👧👨‍👩‍👧👨‍👩‍👧👨‍👩‍👧` })).toBe(`Deleted “${words}👨‍👩‍👧👨‍👩‍👧👨‍👩‍👧…”`)
  })

  test('an overlong text is reported in units that people count', () => {
    expect(refusalWords('too-long', null, 'a'.repeat(2_001))).toBe('Too long: 2,000 letters at most')
    expect(refusalWords('too-long', null, '🍎'.repeat(1_001))).toBe('Too long by 1 character')
  })

  test('forgetting says who keeps the list', () => {
    expect(forgetWords({ others: [BEN, CHI, BEN], onlyHere: false }, 0)).toBe(
      'It goes from this browser. Ben and Chi keep theirs. Have them open the list first, so that they can go on without this browser.',
    )
    expect(forgetWords({ others: [BEN], onlyHere: false }, 2)).toBe(
      'It goes from this browser. Ben keeps theirs. 2 edits are not agreed yet, and lost unless somebody else has it open.',
    )
    expect(forgetWords({ others: [], onlyHere: true }, 1)).toBe('Nobody else has it: it will be gone.')
    const kept = 'It goes from this browser. Whoever else has it keeps theirs.'
    expect(forgetWords({ others: [], onlyHere: false }, 0)).toBe(kept)
    expect(forgetWords({ others: [], onlyHere: false }, 1)).toBe(
      `${kept} 1 edit is not agreed yet, and lost unless somebody else has it open.`,
    )
  })
})

describe('UI 8 what is spoken', () => {
  test('remote changes are grouped by person and kind', () => {
    const news = [
      { number: 1, by: BEN, did: 'added', item: 's.1', what: 'Rope' },
      { number: 2, by: CHI, did: 'finished', item: 's.2', what: 'Tent' },
      { number: 3, by: CHI, did: 'finished', item: 's.3', what: 'Coffee' },
    ] as const
    expect(sayNews(news, 'Ana')).toBe('Ben added Rope. Chi finished 2 items.')
  })

  test('a change in another tab of mine is mine, and an unknown person is “somebody”', () => {
    const news = [BEN, null].map((by, number) => ({ number, by, did: 'added', item: 's.1', what: 'Rope' }) as const)
    expect(sayNews(news, BEN.id)).toBe('You added Rope. Somebody added Rope.')
  })
})

describe('UI 5 what others did meanwhile', () => {
  const at = new Date(2026, 10, 23, 9).getTime()
  const now = at + 24 * 60 * 60 * 1_000
  const news = (by: Person | null, did: ActivityEntry['did'], item: string | null): ActivityEntry => ({
    number: 1,
    by,
    did,
    item,
    what: '',
  })
  const sum = (...all: readonly ActivityEntry[]) => unmarked(sumUp(all, at, now))

  test('one line sums it up, each item once', () => {
    const all = [news(BEN, 'added', '1'), news(BEN, 'added', '2'), news(BEN, 'finished', '1'), news(BEN, 'finished', '1')]
    expect(sum(...all)).toBe('Since yesterday: Ben added 2 and finished 1')
    expect(sum(news(BEN, 'renamed', null), news(null, 'deleted', '3'))).toBe('Since yesterday: Ben renamed the list, somebody deleted 1')
    expect(unmarked(didThis(all[2]!))).toBe('Ben finished this')
  })

  test('a history says who it was, and when if that is known', () => {
    const say = (by: Person | null, did: ItemDeed['did'], then: number | null) =>
      unmarked(deedWords({ by, did, at: then, text: null }, BEN, now))
    expect([say(BEN, 'edited', at), say(CHI, 'returned', null), say(null, 'deleted', at), say(null, 'earlier', null)]).toEqual([
      'You changed this, yesterday',
      'Chi let go of this',
      'Somebody deleted this, yesterday',
      'Earlier',
    ])
  })

  test('if the news does not fit in a line, the changes are counted', () => {
    const all = (['added', 'edited', 'moved'] as const).flatMap((did) => [news(BEN, did, '1'), news(CHI, did, '2')])
    expect(sum(...all)).toBe('Since yesterday: 6 changes by Ben and Chi')
  })
})

describe('names and times', () => {
  test('names stand apart in a sentence, whatever they are made of', () => {
    const sentence = `${theirs('Ben')} and ${theirs('“Chi\u2069”')} leave ${theirs('')}.`
    expect(piecesOf(sentence)).toEqual([
      { words: 'Ben', isTheirs: true },
      { words: ' and ', isTheirs: false },
      { words: '“Chi”', isTheirs: true },
      { words: ' leave ', isTheirs: false },
      { words: '.', isTheirs: false },
    ])
  })

  test('each name once, the last after "and"', () => {
    expect(named([BEN, CHI, BEN, DOV])).toBe('Ben, Chi and Dov')
    expect(named([BEN])).toBe('Ben')
  })

  test('today with the time, yesterday, else the day', () => {
    const now = new Date(2026, 10, 24, 20, 0).getTime()
    expect(when(new Date(2026, 10, 24, 18, 4).getTime(), now)).toBe('today 18:04')
    expect(when(new Date(2026, 10, 23, 23, 59).getTime(), now)).toBe('yesterday')
    expect(when(new Date(2026, 10, 2).getTime(), now)).toBe('2 November')
    expect(when(new Date(2025, 10, 2).getTime(), now)).toBe('2 November 2025')
  })
})
