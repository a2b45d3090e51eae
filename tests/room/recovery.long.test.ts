/** Commands that were agreed before a forced new cluster, when that cluster is itself reconciled with another one. */
import { expect, test, vi } from 'vitest'
import { Machine } from '../supervisor/machine.ts'
import { Rooms, type RoomTab } from './rooms.ts'

interface Talk {
  said: string[]
}
const RULES = {
  commands: { say: (state: Talk, { word }: { word: string }) => void state.said.push(word), nod: () => {} },
}
const said = (tab: RoomTab): readonly string[] => (tab.replica.agreed as Talk).said
const cut = (tab: RoomTab, ...others: string[]): void => tab.host.options.transport.cut(others)

async function forceNewCluster(rooms: Rooms, tab: RoomTab): Promise<void> {
  await rooms.until(() => tab.canForceNewCluster)
  await tab.forceNewCluster()
  await rooms.until(() => tab.status.role === 'leader' && !tab.isSwitching)
}

/**
 * Ben is isolated and forces a cluster with a low id. Ann agrees on `words` with two others, loses them for good, and
 * forces a cluster with a high id. So her side switches to Ben's when they reconnect.
 */
async function bothForced(
  words: readonly string[],
  padding = '',
): Promise<{ rooms: Rooms; ann: RoomTab; ben: RoomTab }> {
  const rooms = await Rooms.begin({ said: [] }, RULES)
  const [ann, ben] = [await rooms.tab(rooms.first, 'ann'), await rooms.tab(new Machine(), 'ben')]
  await rooms.until(() => ben.status.voters.length === 2 && ann.status.role === 'leader')
  cut(ben, 'ann', 'ann2', 'cleo', 'dan', 'eve')
  await forceNewCluster(rooms, ben)
  // Without a command of his own, Ben's state would be replaced, and nothing would run again.
  await rooms.submitAndWait(ben, 'nod')
  const others = [await rooms.tab(new Machine(), 'cleo'), await rooms.tab(new Machine(), 'dan')]
  await rooms.until(() => ann.status.voters.length === 3 && others.every(({ status }) => status.voters.length === 3))
  for (const word of words) void rooms.submit(ann, 'say', { word, padding })
  await rooms.until(() => said(ann).length === words.length)
  cut(ann, 'cleo', 'dan')
  for (const tab of others) tab.leave()
  await forceNewCluster(rooms, ann)
  await rooms.until(() => ann.isReconciled)
  return { rooms, ann, ben }
}

async function reconnect(rooms: Rooms, tab: RoomTab, ben: RoomTab): Promise<void> {
  ben.host.options.transport.heal()
  await rooms.until(
    () => tab.host.cluster === ben.host.cluster && tab.isReconciled && said(ben).length === said(tab).length,
  )
}

test('O5: a command from before a forced new cluster is rerun when that cluster merges into another, even after a reload', async () => {
  const { rooms, ann, ben } = await bothForced(['before'])
  await rooms.submitAndWait(ann, 'say', { word: 'after' })
  ann.leave()
  await reconnect(rooms, await rooms.tab(rooms.first, 'ann2'), ben)
  expect(said(ben)).toEqual(['before', 'after'])
})

test("O7: the tab that forced a cluster reruns more commands than fit into its snapshot's history", async () => {
  const words = Array.from({ length: 80 }, (_, k) => `word ${k}`)
  const { rooms, ann, ben } = await bothForced(words, 'x'.repeat(15_000))
  await reconnect(rooms, ann, ben)
  expect(said(ben)).toEqual(words)
})

test.each([
  ['a browser', false],
  ['a guest', true],
])('O7: %s that got only a snapshot reruns its commands after their author has left', async (_, isGuest) => {
  const { rooms, ann, ben } = await bothForced(['one', 'two'])
  const eve = await rooms.tab(new Machine(), 'eve', { isGuest })
  await rooms.until(() => eve.replica.lastApplied > 0)
  ann.leave()
  await reconnect(rooms, eve, ben)
  expect(said(ben)).toEqual(['one', 'two'])
})

test('a learner can force a new cluster at the moment at which it searches for a previous one', async () => {
  const rooms = await Rooms.begin({ said: [] }, RULES)
  const ann = await rooms.tab(rooms.first, 'ann')
  for (const name of ['ben', 'cleo']) await rooms.tab(new Machine(), name)
  await rooms.until(() => ann.status.voters.length === 3)
  const browser = new Machine()
  const dan = await rooms.tab(browser, 'dan')
  await rooms.submitAndWait(dan, 'nod')
  cut(dan, 'ann', 'ben', 'cleo')
  await rooms.until(() => dan.canForceNewCluster)
  const { registry } = browser.options('dan')
  const nodes = registry.nodes.bind(registry)
  const forced: boolean[] = []
  const spy = vi.spyOn(registry, 'nodes').mockImplementation(async (room) => {
    await Promise.resolve()
    // Of the readers of the registry, only the search makes the client busy.
    if (dan.canForceNewCluster) return nodes(room)
    spy.mockRestore()
    void dan.forceNewCluster().then((isForced) => forced.push(isForced))
    return nodes(room)
  })
  await rooms.until(() => forced.length > 0)
  expect(forced).toEqual([true])
})

test.each([
  ['ann', 'cleo'],
  ['cleo', 'ann'],
])("O5a: a browser's logs of two earlier clusters run again oldest first: %s, then %s", async (...names) => {
  const rooms = await Rooms.begin({ said: [] }, RULES)
  const browsers: Record<string, Machine> = { ann: rooms.first, ben: new Machine(), cleo: new Machine() }
  const tabs = new Map<string, RoomTab>()
  for (const [name, browser] of Object.entries(browsers)) tabs.set(name, await rooms.tab(browser, name))
  await rooms.until(() => [...tabs.values()].every(({ status }) => status.voters.length === 3))
  for (const tab of tabs.values()) cut(tab, ...tabs.keys())
  for (const [word, tab] of tabs) {
    await forceNewCluster(rooms, tab)
    await rooms.submitAndWait(tab, 'say', { word })
  }
  const { storage, registry } = browsers['ben']!
  for (const [epoch, name] of names.entries()) {
    const node = tabs.get(name)!.host.main!.id
    storage.journals.set(node, browsers[name]!.storage.journals.get(node)!)
    await registry.putNode({ ...browsers[name]!.storage.nodes.get(node)!, epoch, retired: true, isCopied: true })
  }
  for (const tab of tabs.values()) tab.leave()
  const ben = await rooms.tab(browsers['ben']!, 'ben2')
  await rooms.until(() => said(ben).length === 3)
  expect(said(ben)).toEqual(['ben', ...names])
})
