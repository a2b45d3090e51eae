/** The notices about storage, cloned profiles and names. */
import { expect, test, vi } from 'vitest'
import { noticesOf, storeDismissal, type NoticeInput } from '../../client/state/notices.ts'
import type { Person, Tab } from '../../client/view.ts'
import { appearanceOf, topNotice } from '../../client/ui/list/notices.ts'
import type { ShownNotice } from '../../client/ui/list/notices.ts'
import { noticeTexts } from '../../client/ui/messages/notices.ts'
import type { WhyStopped } from '../../shared/supervisor/options.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { Machine } from '../supervisor/machine.ts'

const inputOf = (client: ListClient): NoticeInput => ({
  client,
  status: client.status,
  clusterView: { tabs: [], inTouch: 1, leader: null, sending: 0, health: 'alone' },
  now: 0,
  withoutMajoritySince: null,
  isWithoutRoom: false,
  isPrivate: false,
  isOutdated: false,
  hasList: true,
  isTooOld: false,
  heldBy: null,
  unnamed: null,
  ownTabs: null,
  arriving: [],
  dismissed: new Set(),
})

test('shows the no-storage notice, not the stopped notice, while the storage connection is lost', async () => {
  const client = await ListClient.open((await Machine.withList()).options('t1'), () => {})
  const fixture = inputOf(client)
  const kinds = () => noticesOf(fixture).map(({ is }) => is)
  expect(kinds()).not.toContain('no-storage')
  Object.defineProperty(client, 'storageError', { value: 'lost' })
  expect(kinds()).toContain('no-storage')
  expect(kinds()).not.toContain('stopped')
  client.leave()
})

test('K3: a page that stopped because its profile was cloned offers a reload, which repairs it', async () => {
  const machine = await Machine.withList(5)
  const client = await ListClient.open(machine.options('t1'), () => {})
  machine.net.refuse('t2', 't1', 'copied')
  await machine.clock.pass(100)
  const [stopped] = noticesOf(inputOf(client))
  expect(stopped).toEqual({ is: 'stopped', canRefetch: false, byStorage: false })
  expect(appearanceOf(stopped as ShownNotice).acts).toEqual(['save', 'reload'])
})

async function noticeAfter(why: WhyStopped): Promise<ShownNotice> {
  const client = await ListClient.open((await Machine.withList()).options('t1'), () => {})
  client.leave()
  Object.defineProperty(client, 'phase', { value: { at: 'stopped', why } })
  return topNotice(noticesOf(inputOf(client)))!
}

test.each<[string, WhyStopped]>([
  ['its journal is gone', { why: 'storage', error: { type: 'aborted', why: 'the journal is gone' } }],
  ['another tab wrote to its journal', { why: 'storage', error: { type: 'collision' } }],
  ['the quota is exhausted', { why: 'storage', error: { type: 'full' } }],
  ['the database is unreachable', { why: 'storage', error: { type: 'lost' } }],
  ['an invariant broke', { why: 'broken', error: new Error('broken') }],
  ['its checksum differs', { why: 'disagrees', index: 3 }],
  ['its profile was cloned', { why: 'copied' }],
])('a lone tab that stopped because %s offers a reload, and says so', async (_, why) => {
  const notice = await noticeAfter(why)
  expect(appearanceOf(notice).acts).toEqual(['save', 'reload'])
  expect(noticeTexts(notice, 0)[1]).toMatch(/reload/i)
})

test('a tab whose site data was cleared does not call its copy damaged', async () => {
  const notice = await noticeAfter({ why: 'storage', error: { type: 'aborted', why: 'the journal is gone' } })
  expect(noticeTexts(notice, 0)[1]).toMatch(/^The browser has deleted/)
})

test("a list's creator is asked for a name only once another person connects", async () => {
  const dismissed = new Set<string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => (dismissed.has(key) ? 'yes' : null),
    setItem: (key: string) => dismissed.add(key),
  })
  const client = await ListClient.open((await Machine.withList(5)).options('t1'), () => {})
  const [slate, ben] = ['slate', 'ben'].map(
    (name) => ({ id: name, name, flag: { hue: 'slate', pattern: 'bars' } }) as const,
  )
  const fixture = inputOf(client)
  const asked = (others: readonly Person[], unnamed: Person | null = slate!, device: Tab['device'] = 'phone') => {
    const tabs = others.map((person) => ({ person, mine: person === slate, device, reach: 'up' }) as Tab)
    return noticesOf({ ...fixture, unnamed, clusterView: { ...fixture.clusterView, tabs } }).filter(
      ({ is }) => is === 'name-prompt',
    )
  }
  expect(asked([slate!])).toEqual([])
  expect(asked([slate!, ben!])).toEqual([{ is: 'name-prompt', me: slate, by: ben }])
  expect(asked([slate!, ben!], slate, 'server'), 'a server that keeps the list').toEqual([])
  expect(asked([slate!, ben!], null)).toEqual([])
  storeDismissal('name-prompt')
  expect(asked([slate!, ben!])).toEqual([])
  client.leave()
  vi.unstubAllGlobals()
})

test('a second tab of the same browser gets the twin notice instead of the request for a name', async () => {
  vi.stubGlobal('localStorage', { getItem: () => null })
  const machine = await Machine.withList(5)
  const tabs = [
    await ListClient.open(machine.options('t1'), () => {}),
    await ListClient.open(machine.options('t2'), () => {}),
  ]
  const unnamed = { id: 'rose', name: 'Rose', flag: { hue: 'rose', pattern: 'bars' } } as const
  const welcomes = () =>
    tabs.map((client) =>
      noticesOf({ ...inputOf(client), unnamed }).flatMap(({ is }) =>
        is === 'name-prompt' || is === 'sibling-tab' ? [is] : [],
      ),
    )
  expect(welcomes()).toEqual([[], ['name-prompt']])
  await machine.clock.pass(2_000)
  expect(welcomes()).toEqual([['sibling-tab'], ['sibling-tab']])
  for (const client of tabs) client.leave()
  vi.unstubAllGlobals()
})
