/** What a tab tells the page about its state. */
import { expect, test, vi } from 'vitest'
import { noticesOf, setTold, type NoticeScene } from '../../client/state/notices.ts'
import type { Person, Tab } from '../../client/view.ts'
import { lookOf } from '../../client/ui/list/notices.ts'
import type { ShownNotice } from '../../client/ui/list/notices.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { Machine } from '../supervisor/machine.ts'

const sceneOf = (client: ListClient): NoticeScene => ({
  client,
  status: client.status,
  fleet: { tabs: [], inTouch: 1, leader: null, sending: 0, mood: 'alone' },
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

test('storage that the browser took away is told, as long as it is away', async () => {
  const client = await ListClient.open((await Machine.withList()).options('t1'), () => {})
  const fixture = sceneOf(client)
  const kinds = () => noticesOf(fixture).map(({ is }) => is)
  expect(kinds()).not.toContain('no-storage')
  Object.defineProperty(client, 'lack', { value: 'lost' })
  expect(kinds()).toContain('no-storage')
  expect(kinds()).not.toContain('stopped')
  client.leave()
})

test('K3: a page that stopped because its profile was copied asks for a reload, which mends it', async () => {
  const machine = await Machine.withList(5)
  const client = await ListClient.open(machine.options('t1'), () => {})
  machine.net.refuse('t2', 't1', 'copied')
  await machine.clock.pass(100)
  const [stopped] = noticesOf(sceneOf(client))
  expect(stopped).toEqual({ is: 'stopped', lend: false, mends: true })
  expect(lookOf(stopped as ShownNotice).acts).toEqual(['save', 'reload'])
})

test('whoever began a list is asked for a name once somebody else comes, not before', async () => {
  const told = new Set<string>()
  vi.stubGlobal('localStorage', { getItem: (key: string) => (told.has(key) ? 'yes' : null), setItem: (key: string) => told.add(key) })
  const client = await ListClient.open((await Machine.withList(5)).options('t1'), () => {})
  const [slate, ben] = ['slate', 'ben'].map((name) => ({ id: name, name, flag: { hue: 'slate', pattern: 'bars' } }) as const)
  const fixture = sceneOf(client)
  const asked = (others: readonly Person[], unnamed: Person | null = slate!, device: Tab['device'] = 'phone') => {
    const tabs = others.map((person) => ({ person, mine: person === slate, device, reach: 'up' }) as Tab)
    return noticesOf({ ...fixture, unnamed, fleet: { ...fixture.fleet, tabs } }).filter(({ is }) => is === 'opened')
  }
  expect(asked([slate!])).toEqual([])
  expect(asked([slate!, ben!])).toEqual([{ is: 'opened', me: slate, by: ben }])
  expect(asked([slate!, ben!], slate, 'server'), 'a server that keeps the list').toEqual([])
  expect(asked([slate!, ben!], null)).toEqual([])
  setTold('opened')
  expect(asked([slate!, ben!])).toEqual([])
  client.leave()
  vi.unstubAllGlobals()
})

test('only a browser to which the list is new is welcomed, not a second tab', async () => {
  vi.stubGlobal('localStorage', { getItem: () => null })
  const machine = await Machine.withList(5)
  const tabs = [await ListClient.open(machine.options('t1'), () => {}), await ListClient.open(machine.options('t2'), () => {})]
  const unnamed = { id: 'rose', name: 'Rose', flag: { hue: 'rose', pattern: 'bars' } } as const
  const welcomes = () =>
    tabs.map((client) => noticesOf({ ...sceneOf(client), unnamed }).flatMap(({ is }) => (is === 'opened' || is === 'twin' ? [is] : [])))
  expect(welcomes()).toEqual([[], ['opened']])
  await machine.clock.pass(2_000)
  expect(welcomes()).toEqual([['twin'], ['twin']])
  for (const client of tabs) client.leave()
  vi.unstubAllGlobals()
})
