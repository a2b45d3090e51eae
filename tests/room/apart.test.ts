/** A room whose two browsers are partitioned, continue in separate clusters, and reconnect. */
import { expect, test } from 'vitest'
import { Machine } from '../supervisor/machine.ts'
import { Rooms } from './rooms.ts'
import type { RoomTab } from './rooms.ts'

interface Talk {
  said: string[]
}
const RULES = { commands: { say: (state: Talk, word: string) => state.said.push(word) } }
const said = (tab: RoomTab): readonly string[] => (tab.replica.agreed as Talk).said

async function two(): Promise<{ readonly rooms: Rooms; readonly tabs: readonly [RoomTab, RoomTab] }> {
  const rooms = await Rooms.begin({ said: [] }, RULES)
  const tabs = [await rooms.tab(rooms.first, 'ada'), await rooms.tab(new Machine(), 'ben')] as const
  await rooms.until(() => tabs.every(({ status }) => status.voters.length === 2 && status.leader !== null))
  return { rooms, tabs }
}

/** Partitions two browsers. The leader continues alone by itself, and the other one forces a new cluster. */
async function partition(
  rooms: Rooms,
  tabs: readonly [RoomTab, RoomTab],
): Promise<{ readonly stuck: RoomTab; readonly leader: RoomTab }> {
  tabs[0].host.options.transport.cut([tabs[1].host.options.tab])
  const [stuck, leader] = tabs[0].status.role === 'leader' ? [tabs[1], tabs[0]] : tabs
  await rooms.until(() => stuck.canForceNewCluster)
  await stuck.forceNewCluster()
  await rooms.until(() => stuck.status.role === 'leader')
  return { stuck, leader }
}

test("O5: after two clusters of a room reconnect, each side's agreed commands are applied once and in order", async () => {
  const { rooms, tabs } = await two()
  await rooms.submitAndWait(tabs[0], 'say', 'hello')
  await partition(rooms, tabs)
  for (const word of ['one', 'two', 'three']) {
    expect(await rooms.submitAndWait(tabs[0], 'say', `a ${word}`)).toMatchObject([0, expect.any(Number)])
    expect(await rooms.submitAndWait(tabs[1], 'say', `b ${word}`)).toMatchObject([0, expect.any(Number)])
  }
  tabs[0].host.options.transport.heal()
  await rooms.until(() => tabs.every((tab) => said(tab).length === 7 && !tab.isSwitching))
  expect(said(tabs[0])).toEqual(said(tabs[1]))
  for (const side of ['a', 'b']) {
    expect(said(tabs[0]).filter((word) => word.startsWith(`${side} `))).toEqual([
      `${side} one`,
      `${side} two`,
      `${side} three`,
    ])
  }
})

test("O5: commands that are pending when two clusters reconnect run after that side's agreed ones", async () => {
  const { rooms, tabs } = await two()
  const { stuck, leader } = await partition(rooms, tabs)
  for (const word of ['one', 'two']) await rooms.submitAndWait(stuck, 'say', word)
  await rooms.submitAndWait(leader, 'say', 'elsewhere')
  void rooms.submit(stuck, 'say', 'three')
  tabs[0].host.options.transport.heal()
  await rooms.until(() => tabs.every((tab) => said(tab).length === 4 && !tab.isSwitching))
  expect(said(stuck).filter((word) => word !== 'elsewhere')).toEqual(['one', 'two', 'three'])
})
