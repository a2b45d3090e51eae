import { describe, expect, test } from 'vitest'
import type { ItemEvent, ClusterView, ActivityEntry, Notice, Person, Tab } from '../../client/view.ts'
import { topNotice } from '../../client/ui/list/notices.ts'
import { describeActivity } from '../../client/ui/list/announcements.svelte.ts'
import * as cluster from '../../client/ui/messages/cluster.ts'
import { forgetWarning } from '../../client/ui/messages/forget.ts'
import * as general from '../../client/ui/messages/general.ts'
import * as recovery from '../../client/ui/messages/recovery.ts'
import { historyEventText } from '../../client/ui/messages/history.ts'
import * as items from '../../client/ui/messages/items.ts'
import * as toasts from '../../client/ui/messages/toasts.ts'
import { changeText, summarizeChanges } from '../../client/ui/messages/missed-changes.ts'
import * as notices from '../../client/ui/messages/notices.ts'
import { piecesOf, isolate, withoutIsolates } from '../../client/ui/messages/user-text.ts'

/** Wraps a message function so that its result has no bidi isolation marks. */
const read =
  <Given extends readonly unknown[]>(text: (...given: Given) => string) =>
  (...given: Given): string =>
    withoutIsolates(text(...given))
const { clusterStatusText: statusParts, tabStatusText } = cluster
const { count, when } = general
const [leadershipText, nameOfTab, forgetText] = [
  read(cluster.leadershipText),
  read(cluster.nameOfTab),
  read(forgetWarning),
]
const [named, refusalText, toastText] = [read(general.listUsers), read(items.refusalText), read(toasts.toastText)]
const noticeTexts = (...given: Parameters<typeof notices.noticeTexts>) =>
  notices.noticeTexts(...given).map(withoutIsolates)

const person = (name: string): Person => ({ id: name, name, flag: { hue: 'plum', pattern: 'disc' } })
const [BEN, CHI, DOV] = [person('Ben'), person('Chi'), person('Dov')]

function viewOf(inTouch: number, all: number, more: Partial<ClusterView> = {}): ClusterView {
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
  return { tabs, inTouch, leader: 't1', sending: 0, health: 'healthy', ...more }
}
const statusText = (of: ClusterView, sending = false, choosing = false) =>
  statusParts(of, { sending, choosing }).join('')

test.each([
  [1, '1 item'],
  [999, '999 items'],
  [1_000, '1,000 items'],
  [123_456, '123,456 items'],
  [1_234_567, '1,234,567 items'],
])('a count of %i is formatted with digit grouping and the right plural', (n, text) => {
  expect(count(n, 'item')).toBe(text)
})

describe('UI 6 cluster status texts', () => {
  test('the cluster status says how many tabs are connected', () => {
    expect(statusText(viewOf(5, 5))).toBe('5 tabs, all connected')
    expect(statusText(viewOf(1, 1, { health: 'alone' }))).toBe('1 tab, only you so far')
    expect(statusText(viewOf(4, 5))).toBe('4 of 5 tabs connected')
    expect(statusText(viewOf(2, 5, { health: 'no-majority', leader: null }))).toBe('2 of 5 tabs connected')
  })

  test('the cluster status reports sending or an election once that has lasted long enough', () => {
    expect(statusText(viewOf(5, 5, { sending: 2 }), true)).toBe('Sending 2 edits')
    expect(statusText(viewOf(5, 5, { sending: 1 }), true)).toBe('Sending 1 edit')
    expect(statusText(viewOf(5, 5, { health: 'electing', leader: null }), false, true)).toBe('Electing a leader')
  })

  test('without a majority, the cluster status shows the tab count even while edits are pending', () => {
    expect(statusText(viewOf(2, 5, { health: 'no-majority', leader: null, sending: 3 }), true, true)).toBe(
      '2 of 5 tabs connected',
    )
  })

  test('the cluster description gives the role, the term and the leader, or the missing majority', () => {
    expect(leadershipText(viewOf(5, 5))).toBe('This tab is a follower in term 7. Ben leads.')
    expect(leadershipText(viewOf(5, 5, { leader: null }))).toBe('This tab is a follower in term 7. No leader is known.')
    const few = viewOf(2, 5, { health: 'no-majority', leader: null })
    expect(leadershipText(few)).toBe(
      'This tab is a follower in term 7, but too few tabs are connected to agree on anything.',
    )
    const [me, ...others] = few.tabs
    const old = { ...few, tabs: [{ ...me!, role: 'leader' as const }, ...others] }
    expect(leadershipText(old)).toBe(
      'This tab is the leader in term 7, but too few tabs are connected to agree on anything.',
    )
    expect(tabStatusText(old.tabs[0]!, old, 0)).toBe('Leader, without a majority')
  })

  test('without a majority, the cluster status counts only voters if some tabs do not vote', () => {
    const { tabs, ...few } = viewOf(2, 3, { health: 'no-majority', leader: null })
    expect(statusText({ ...few, tabs: tabs.map((tab, i) => ({ ...tab, voter: i !== 1 })) })).toBe(
      '1 of 2 voting tabs connected',
    )
  })

  test('a tab has the same name in its row, as the leader and as a relay', () => {
    const view = viewOf(3, 3)
    const [me, leader, third] = view.tabs
    for (const more of [{ mine: true }, { device: 'phone' }]) {
      const second = { ...leader!, ...more, boat: { hue: 'plum', number: 2 } } as const
      const all = { ...view, tabs: [me!, second, third!] }
      expect(nameOfTab(second)).toBe('Ben 2')
      expect(leadershipText(all)).toBe('This tab is a follower in term 7. Ben 2 leads.')
      expect(withoutIsolates(tabStatusText({ ...third!, way: { over: second.id } }, all, 0))).toBe(
        'Follower, via Ben 2',
      )
    }
  })

  test('a tab whose user was never connected gets no made-up name', () => {
    const [, other] = viewOf(1, 2).tabs
    expect(nameOfTab({ ...other!, person: person(other!.id) })).toBe('Unknown tab')
  })
})

describe('UI 6 notice and toast texts', () => {
  const tooFew: Notice = { is: 'no-majority', missing: 1, kept: 3, whom: [] }

  test('when the missing tabs are unknown, the no-majority notice gives their number and says whether edits are stored', () => {
    expect(noticeTexts(tooFew, 0)).toEqual([
      'Waiting for one more tab',
      'Your edits are kept here. Ask the others to open the list.',
    ])
    expect(noticeTexts({ ...tooFew, missing: 2 }, 0)[0]).toBe('Waiting for two more tabs')
    expect(noticeTexts({ ...tooFew, kept: null }, 0)[1]).toContain('lost if you close this tab')
    for (const is of ['unreachable', 'no-webrtc'] as const) {
      expect(noticeTexts({ is }, 0)[1]).toContain('Your edits are kept here.')
      expect(noticeTexts({ is, unstored: true }, 0)[1]).not.toContain('kept')
    }
  })

  test('the no-majority notice names the missing users and devices when they are known', () => {
    const [, tab] = viewOf(1, 2).tabs
    const [ben, chi, dov] = [BEN, CHI, DOV].map((person) => ({ ...tab!, person }))
    const phone = { ...ben!, device: 'phone' }
    expect(noticeTexts({ ...tooFew, whom: [phone] }, 0)).toEqual([
      'Waiting for Ben’s phone',
      'Your 3 edits are kept here until the list is open there, too.',
    ])
    const waiting = (missing: number, whom: readonly Tab[]) => noticeTexts({ ...tooFew, missing, whom }, 0)[0]
    expect(waiting(2, [phone, chi!])).toBe('Waiting for Ben’s phone and Chi')
    expect(waiting(1, [phone, chi!])).toBe('Waiting for Ben’s phone or Chi')
    expect(waiting(1, [ben!, ben!])).toBe('Waiting for Ben')
    expect(waiting(1, [ben!, chi!, dov!])).toBe('Waiting for Ben, Chi or Dov')
    expect(waiting(2, [ben!, chi!, dov!])).toBe('Waiting for two tabs of Ben, Chi and Dov')
  })

  test('the line under the title gives the age of the copy and who may have newer changes', () => {
    const copy = { asOf: new Date(2026, 10, 2).getTime(), waitsFor: [] }
    const now = new Date(2026, 10, 24).getTime()
    const line = (away: readonly Person[] | null) => withoutIsolates(recovery.ownCopyText(copy, away, now) ?? '')
    expect(line([BEN])).toBe('Your copy from 2 November. Ben may have newer changes; open the list at the same time')
    expect(line([BEN, CHI])).toContain('Ben and Chi may have newer changes; open the list at the same time')
    expect(line([])).toContain('The others may have newer changes')
    // With other tabs present, a notice already says who is missing.
    expect(line(null)).toBe('Your copy from 2 November')
  })

  test('only the highest-ranking notice is shown', () => {
    expect(topNotice([{ is: 'sibling-tab' }, tooFew, { is: 'storage-full', lacks: 'edits' }])?.is).toBe('storage-full')
    expect(topNotice([{ is: 'sibling-tab' }, tooFew])?.is).toBe('no-majority')
    expect(topNotice([])).toBeNull()
  })

  test('toasts and refused edits have the expected texts', () => {
    expect(toastText({ id: 1, is: 'deleted', text: 'Sunscreen' })).toBe('Deleted “Sunscreen”')
    const again = { id: 1, is: 'reconnected', agreed: 3 } as const
    expect(toastText({ ...again, withOthers: true })).toBe('Reconnected. Your 3 edits are agreed')
    expect(toastText({ ...again, withOthers: false })).toBe('Your 3 edits are agreed')
    expect(refusalText('unknown', null)).toBe('May not be agreed')
    expect(toastText({ id: 1, is: 'outcome-unknown', count: 1 })).toBe('1 change of yours may not be agreed')
    expect(refusalText('deleted', BEN)).toBe('Ben deleted this')
    expect(refusalText('full', null)).toBe('This list is full: 5,000 items at most')
  })

  test('a long item text in a toast is truncated between grapheme clusters', () => {
    const text = 'Birthday cake for Ana, the big one, '
    expect(toastText({ id: 1, is: 'deleted', text: `${text}🎂🎈🎁` })).toBe(`Deleted “${text}🎂🎈🎁”`)
    expect(toastText({ id: 1, is: 'deleted', text: `${text}👨‍👩‍👧👨‍👩‍👧👨‍👩‍👧👨‍👩‍👧👨‍👩‍👧` })).toBe(`Deleted “${text}👨‍👩‍👧👨‍👩‍👧👨‍👩‍👧…”`)
  })

  test('the error for an overlong text counts characters as users see them', () => {
    expect(refusalText('too-long', null, 'a'.repeat(2_001))).toBe('Too long: 2,000 characters at most')
    expect(refusalText('too-long', null, '🍎'.repeat(1_001))).toBe('Too long by 1 character')
  })

  test('the Forget dialog says who else has the list and which edits would be lost', () => {
    expect(forgetText({ others: [BEN, CHI, BEN], onlyHere: false }, 0)).toBe(
      'It will be removed from this browser. Ben and Chi keep their copy. Have them open the list first, so that they can go on without this browser.',
    )
    expect(forgetText({ others: [BEN], onlyHere: false }, 2)).toBe(
      'It will be removed from this browser. Ben keeps their copy. 2 edits are not agreed yet and will be lost unless somebody else has it open.',
    )
    expect(forgetText({ others: [], onlyHere: true }, 1)).toBe('Nobody else has it: it will be deleted for good.')
    const kept = 'It will be removed from this browser. Anyone else who has it keeps their copy.'
    expect(forgetText({ others: [], onlyHere: false }, 0)).toBe(kept)
    expect(forgetText({ others: [], onlyHere: false }, 1)).toBe(
      `${kept} 1 edit is not agreed yet and will be lost unless somebody else has it open.`,
    )
  })
})

describe('UI 8 screen reader announcements', () => {
  test('announcements of remote changes are grouped by user and kind of change', () => {
    const activity = [
      { number: 1, by: BEN, did: 'added', item: 's.1', what: 'Rope' },
      { number: 2, by: CHI, did: 'finished', item: 's.2', what: 'Tent' },
      { number: 3, by: CHI, did: 'finished', item: 's.3', what: 'Coffee' },
    ] as const
    expect(describeActivity(activity, 'Ana')).toBe('Ben added Rope. Chi finished 2 items.')
  })

  test("announcements say “You” for the user's other tabs and “Somebody” for an unknown user", () => {
    const activity = [BEN, null].map((by, number) => ({ number, by, did: 'added', item: 's.1', what: 'Rope' }) as const)
    expect(describeActivity(activity, BEN.id)).toBe('You added Rope. Somebody added Rope.')
  })

  test('announcements and the summary of missed changes do not count a heading as an item, and report a sort', () => {
    const added = { number: 1, by: BEN, did: 'added', item: 'a', what: 'Milk' } as const
    const heading = { ...added, item: 'b', what: 'Dairy', heading: true } as const
    const sorted = { ...added, did: 'sorted', item: null, what: '' } as const
    const activity = [heading, added, { ...added, item: 'c' }, sorted]
    expect(describeActivity(activity, 'Ana')).toBe('Ben added Dairy. Ben added 2 items. Ben sorted the list.')
    expect(summarizeChanges(activity, 0, 0)).toMatch(/ added 2 and sorted the list$/)
  })
})

describe("UI 5 the summary of others' changes", () => {
  const at = new Date(2026, 10, 23, 9).getTime()
  const now = at + 24 * 60 * 60 * 1_000
  const activity = (by: Person | null, did: ActivityEntry['did'], item: string | null): ActivityEntry => ({
    number: 1,
    by,
    did,
    item,
    what: '',
  })
  const sum = (...all: readonly ActivityEntry[]) => withoutIsolates(summarizeChanges(all, at, now))

  test("the summary of others' changes counts each item once per kind of change", () => {
    const all = [
      activity(BEN, 'added', '1'),
      activity(BEN, 'added', '2'),
      activity(BEN, 'finished', '1'),
      activity(BEN, 'finished', '1'),
    ]
    expect(sum(...all)).toBe('Since yesterday: Ben added 2 and finished 1')
    expect(sum(activity(BEN, 'renamed', null), activity(null, 'deleted', '3'))).toBe(
      'Since yesterday: Ben renamed the list, somebody deleted 1',
    )
    expect(withoutIsolates(changeText(all[2]!))).toBe('Ben finished this')
  })

  test('a history entry names the user, and the time if it is known', () => {
    const historyText = (by: Person | null, did: ItemEvent['did'], then: number | null) =>
      withoutIsolates(historyEventText({ by, did, at: then, text: null }, BEN, now))
    expect([
      historyText(BEN, 'edited', at),
      historyText(CHI, 'returned', null),
      historyText(null, 'deleted', at),
      historyText(null, 'earlier', null),
    ]).toEqual(['You changed this, yesterday', 'Chi unassigned this', 'Somebody deleted this, yesterday', 'Earlier'])
  })

  test('a summary that is too long for one line gives only the number of changes', () => {
    const all = (['added', 'edited', 'moved'] as const).flatMap((did) => [
      activity(BEN, did, '1'),
      activity(CHI, did, '2'),
    ])
    expect(sum(...all)).toBe('Since yesterday: 6 changes by Ben and Chi')
  })
})

describe('names and times', () => {
  test('a sentence is split into user-written and fixed pieces, even if a name contains an isolation mark', () => {
    const sentence = `${isolate('Ben')} and ${isolate('“Chi\u2069”')} leave ${isolate('')}.`
    expect(piecesOf(sentence)).toEqual([
      { text: 'Ben', isTheirs: true },
      { text: ' and ', isTheirs: false },
      { text: '“Chi”', isTheirs: true },
      { text: ' leave ', isTheirs: false },
      { text: '.', isTheirs: false },
    ])
  })

  test('a list of names has no duplicates and ends with "and"', () => {
    expect(named([BEN, CHI, BEN, DOV])).toBe('Ben, Chi and Dov')
    expect(named([BEN])).toBe('Ben')
  })

  test('a timestamp is shown as a time today, as "yesterday", or else as a date', () => {
    const now = new Date(2026, 10, 24, 20, 0).getTime()
    expect(when(new Date(2026, 10, 24, 18, 4).getTime(), now)).toBe('today 18:04')
    expect(when(new Date(2026, 10, 23, 23, 59).getTime(), now)).toBe('yesterday')
    expect(when(new Date(2026, 10, 2).getTime(), now)).toBe('2 November')
    expect(when(new Date(2025, 10, 2).getTime(), now)).toBe('2 November 2025')
  })
})
