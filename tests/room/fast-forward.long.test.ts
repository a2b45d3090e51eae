/** One side of a split room has no commands of its own, so the other side's state is the result (O19). */
import { expect, test, vi } from 'vitest'
import { REPLICA } from '../../shared/limits.ts'
import { roomRecoveryStrategy } from '../../shared/room/recovery-strategy.ts'
import { replicationOf, type RoomReplica } from '../../shared/room/room-replica.ts'
import { Machine } from '../supervisor/machine.ts'
import type { Rooms, RoomTab } from './rooms.ts'
import { beginAuction, HISTORY_LENGTH, meet, onPeople, sell, split, stateOf, type SplitRoom } from './split-room.ts'

/**
 * Calls `interrupt` once, when Ann's browser has stored the journal of a cluster below `cluster`, before it registers
 * that node.
 */
function duringFastForward({ first: { registry } }: Rooms, cluster: string, interrupt: () => Promise<unknown>): void {
  const putNode = registry.putNode.bind(registry)
  const spy = vi.spyOn(registry, 'putNode').mockImplementation(async (record) => {
    if ((record.cluster ?? cluster) < cluster) {
      spy.mockRestore()
      await interrupt()
    }
    return putNode(record)
  })
}

/** Both sides' timers sell a lot that was bid on before the split. `sold` is the sale of the original cluster. */
async function splitBeforeSale(): Promise<SplitRoom & { readonly sold: unknown }> {
  const rooms = await beginAuction()
  const room = await split(rooms, (ann) => rooms.submitAndWait(ann, 'bid', 30))
  await rooms.until(() => [room.ann, room.ben].every((tab) => stateOf(tab).sold.length === 1))
  expect(stateOf(room.ann).sold).not.toEqual(stateOf(room.ben).sold)
  return { ...room, sold: stateOf(room.ann).sold }
}

test('O19: if the side with the commands has the lower cluster id, its cluster stays', async () => {
  const { rooms, ann, ben } = await split(await beginAuction())
  const [sold, { cluster }] = [await sell(rooms, ben, 30, 20), ben.host]
  expect([(await meet(rooms, ann, ben)).sold, ann.host.cluster]).toEqual([sold, cluster])
})

test('O19: if neither side has commands, what onPeople did in the original cluster stays', async () => {
  const { rooms, ann, ben } = await split(await beginAuction({ onPeople }))
  const cleo = await rooms.tab(new Machine(), 'cleo', { me: { name: 'Cleo' } })
  await rooms.pass(6_000)
  rooms.close(cleo)
  await rooms.pass(7_000)
  expect((await meet(rooms, ann, ben)).visitors).toEqual(['Cleo'])
})

/** Opens and closes a tab that cannot reach `others`, so that `onPeople` runs twice. */
async function visit(rooms: Rooms, name: string, others: readonly RoomTab[], cut: readonly string[]): Promise<void> {
  for (const { host } of others) host.options.transport.cut([...cut, name])
  const visitor = await rooms.tab(new Machine(), name, { me: { name }, isGuest: true })
  await rooms.pass(6_000)
  rooms.close(visitor)
  await rooms.pass(7_000)
}

test.each([
  ['a majority', ['ann', 'cleo']],
  ['the leader of two', ['ann']],
])('O19: a sale by the timer of %s stays, although onPeople ran more often in a forced cluster', async (_, names) => {
  const rooms = await beginAuction({ onPeople })
  const others: RoomTab[] = []
  for (const name of names) others.push(await rooms.tab(name === 'ann' ? rooms.first : new Machine(), name))
  const [ann, ben] = [others[0]!, await rooms.tab(new Machine(), 'ben')]
  await rooms.until(() => ben.status.voters.length > names.length)
  await rooms.submitAndWait(ben, 'bid', 30)
  ben.host.options.transport.cut(names)
  await rooms.until(() => ben.canForceNewCluster)
  await ben.forceNewCluster()
  for (const name of ['dan', 'eve']) await visit(rooms, name, others, ['ben'])
  const { sold } = stateOf(ann)
  expect([sold.length, stateOf(ben).visitors]).toEqual([1, ['dan', 'eve']])
  expect((await meet(rooms, ben, ...others)).sold).toEqual(sold)
})

test('O19: a timer run that a crashed leader never got agreed does not replace the forced cluster', async () => {
  const rooms = await beginAuction({ onPeople })
  const [ann, ben] = [await rooms.tab(rooms.first, 'ann'), await rooms.tab(new Machine(), 'ben')]
  await rooms.until(() => ben.status.voters.length === 2)
  await rooms.submitAndWait(ben, 'bid', 30)
  ben.host.options.transport.cut(['ann'])
  await rooms.pass(150)
  rooms.close(ann)
  await rooms.until(() => ben.canForceNewCluster)
  await ben.forceNewCluster()
  await visit(rooms, 'dan', [], [])
  expect((await meet(rooms, ben, await rooms.tab(rooms.first, 'ann2'))).visitors).toEqual(['dan'])
  expect(rooms.losses).toEqual([{ commands: 0, tasks: 1 }])
})

test.each([
  ['threw', 'bid'],
  ['only read the state', 'look'],
])('O19: a command that %s does not cost the other side its sales, and runs again', async (_, name) => {
  const { rooms, ann, ben } = await split(await beginAuction())
  const sold = await sell(rooms, ann, 30, 20, 10)
  await rooms.submitAndWait(ben, name, 0)
  const { id } = ben.replica.history.records.at(-1)!
  expect((await meet(rooms, ann, ben)).sold).toEqual(sold)
  expect(ann.replica.history.records.at(-1)!.id).toBe(id)
  expect(await rooms.submitAndWait(ben, 'note', 'later')).toEqual([0])
})

test.each(['ann', 'ben'] as const)(
  'O19: a sale by the timer of the original cluster stays if a command threw in the tab of %s',
  async (caller) => {
    const { sold, ...room } = await splitBeforeSale()
    await room.rooms.submitAndWait(room[caller], 'bid', 0)
    expect((await meet(room.rooms, room.ann, room.ben)).sold).toEqual(sold)
  },
)

test('O19d: a page does not fast-forward again over a command that a member of 0.5.0 has brought back', async () => {
  const { rooms, ann, ben } = await splitBeforeSale()
  await rooms.submitAndWait(ben, 'bid', 0)
  const strategy = roomRecoveryStrategy(replicationOf(1, REPLICA), rooms.rules(1), 'ann')
  const copy = { log: { snapshot: null, entries: [] }, replica: ann.replica }
  const enterCluster = (): RoomReplica => {
    const { replica } = strategy.content({ isNew: () => true, isBehind: false })
    expect(replica.restore(ben.replica.snapshot()!)).toBe(true)
    return replica
  }
  const first = enterCluster()
  // The reconciler asks again after a storage error.
  expect([strategy.supersedes!(copy, first), strategy.supersedes!(copy, first)]).toEqual([true, true])
  expect(strategy.supersedes!(copy, enterCluster())).toBe(false)
})

test('O19: a bid that a crashed leader never got agreed does not undo an agreed sale, and runs again', async () => {
  const rooms = await beginAuction()
  const [ann, ben] = [await rooms.tab(rooms.first, 'ann'), await rooms.tab(new Machine(), 'ben')]
  await rooms.until(() => ben.status.voters.length === 2 && ann.status.role === 'leader')
  await rooms.submitAndWait(ben, 'bid', 30)
  ben.host.options.transport.cut(['ann'])
  void rooms.submit(ann, 'bid', 40)
  await rooms.pass(20)
  rooms.close(ann)
  await rooms.until(() => ben.canForceNewCluster)
  await ben.forceNewCluster()
  await rooms.until(() => stateOf(ben).sold.length === 1)
  const [sale] = stateOf(ben).sold
  await meet(rooms, ben, await rooms.tab(rooms.first, 'ann2'))
  await rooms.pass(3_000)
  expect(stateOf(ben).sold).toEqual([sale, [40, expect.any(Number)]])
})

test.each([[[30, 20]], [[]]])(
  'O19: while a timer ticks on both sides, they settle on the sales %j of one side',
  async (amounts) => {
    const rooms = await beginAuction()
    const { ann, ben } = await split(rooms, (tab) => rooms.submitAndWait(tab, 'tick', 1e6))
    const sold = await sell(rooms, ann, ...amounts)
    await rooms.pass(2_000)
    expect((await meet(rooms, ann, ben)).sold).toEqual(sold)
  },
)

test.each(['together', 'shorter first', 'longer first'])(
  'O19: of two copies that return %s, the longer one is the result',
  async (order) => {
    const { rooms, ann, ben } = await split(await beginAuction())
    const browser = new Machine()
    const cleo = await rooms.tab(browser, 'cleo')
    await sell(rooms, cleo, 30)
    rooms.close(cleo)
    const sold = await sell(rooms, ann, 20, 10)
    if (order === 'longer first') await meet(rooms, ann, ben)
    else ann.host.options.transport.cut(['ben', 'cleo2'])
    const cleo2 = await rooms.tab(browser, 'cleo2')
    if (order === 'shorter first') await meet(rooms, cleo2, ben)
    if (order === 'together') await rooms.until(() => cleo2.isSwitching)
    expect((await meet(rooms, ann, ben, cleo2)).sold).toEqual(sold)
  },
)

test('O19: a guest that arrives first leaves the merge to a member with storage', async () => {
  const { rooms, ann, ben } = await split(await beginAuction())
  const cleo = await rooms.tab(new Machine(), 'cleo', { isGuest: true })
  await rooms.submitAndWait(cleo, 'print', 1)
  const { catalogue } = stateOf(cleo)
  ann.host.options.transport.cut(['ben'])
  ben.host.options.transport.heal()
  await rooms.until(() => cleo.isSwitching)
  await rooms.pass(7_000)
  expect((await meet(rooms, ann, ben, cleo)).catalogue).toEqual(catalogue)
})

test('O19: a command that the idle side agrees on during the fast-forward runs again on the new state', async () => {
  const { rooms, ann, ben } = await split(await beginAuction())
  const sold = await sell(rooms, ann, 30, 20)
  duringFastForward(rooms, ben.host.cluster!, () => rooms.submit(ben, 'note', 'racing'))
  expect(await meet(rooms, ann, ben)).toMatchObject({ sold, notes: ['racing'] })
})

test.each([
  ['before the new node is registered', true, true],
  ['after the new node is registered', true, false],
  ['by a storage error', false, true],
])('O19: a fast-forward that is interrupted %s is completed later', async (_, closes, fails) => {
  const { rooms, ann, ben } = await split(await beginAuction())
  const sold = await sell(rooms, ann, 30, 20)
  let isInterrupted = false
  duringFastForward(rooms, ben.host.cluster!, async () => {
    isInterrupted = true
    if (closes) rooms.close(ann)
    if (fails) throw new Error('not stored')
  })
  ben.host.options.transport.heal()
  await rooms.until(() => isInterrupted)
  expect((await meet(rooms, closes ? await rooms.tab(rooms.first, 'ann2') : ann, ben)).sold).toEqual(sold)
})

test('O19: a state of 2 MB stays whole, although the history has dropped most of its commands', async () => {
  const { rooms, ann, ben } = await split(await beginAuction())
  for (let k = 0; k < 2.5 * HISTORY_LENGTH; k++) await rooms.submitAndWait(ann, 'print', k < 2 ? 1_000_000 : 1)
  const pages = stateOf(ann).catalogue.map(Number)
  expect((await meet(rooms, ann, ben)).catalogue.map(Number)).toEqual(pages)
})

test('O19: a newer version of the app fast-forwards to a copy of the older one, and upgrades it once', async () => {
  const { rooms, ann, ben } = await split(await beginAuction())
  const sold = await sell(rooms, ann, 30, 20)
  rooms.close(ann)
  const dan = await rooms.tab(new Machine(), 'dan', { version: 2 })
  await rooms.submitAndWait(dan, '', null, 2)
  rooms.close(ben)
  await meet(rooms, await rooms.tab(rooms.first, 'ann2', { version: 2 }), dan)
  await rooms.submitAndWait(dan, 'note', 'later', 2)
  expect(stateOf(dan)).toMatchObject({ sold, notes: ['upgraded', 'later'] })
})

test('O19: an upgrade after a fast-forward runs once, on the state that stayed', async () => {
  const { rooms, ann, ben } = await split(await beginAuction())
  const sold = await sell(rooms, ann, 30, 20)
  await meet(rooms, ann, ben)
  const dan = await rooms.tab(new Machine(), 'dan', { version: 2 })
  await rooms.submitAndWait(dan, 'note', 'first', 2)
  for (const tab of [ann, ben]) rooms.close(tab)
  const ann2 = await rooms.tab(rooms.first, 'ann2', { version: 2 })
  await rooms.submitAndWait(ann2, 'note', 'second', 2)
  expect(await meet(rooms, ann2, dan)).toMatchObject({ sold, notes: ['upgraded', 'first', 'second'] })
  expect(rooms.losses).toEqual([])
})

test('O19: an upgraded state stays when it meets an idle page of the older version, which is asked to reload', async () => {
  const { rooms, ann, ben } = await split(await beginAuction())
  rooms.close(ann)
  const ann2 = await rooms.tab(rooms.first, 'ann2', { version: 2 })
  const sold = await sell(rooms, ann2, 30, 20)
  ben.host.options.transport.heal()
  await rooms.until(() => (ben.host.refusedBy === 'protocol' || ben.currentReplica.stop !== null) && ann2.isReconciled)
  expect(stateOf(ann2)).toMatchObject({ sold, notes: ['upgraded'] })
})

test('O19: a member that was restored from a backup gets the newer state of another member', async () => {
  const rooms = await beginAuction()
  const [{ storage }, browser] = [rooms.first, new Machine()]
  const ann = await rooms.tab(rooms.first, 'ann')
  await sell(rooms, ann, 40)
  const backup = structuredClone({ journals: storage.journals, nodes: storage.nodes })
  const ben = await rooms.tab(browser, 'ben')
  const sold = await sell(rooms, ben, 30, 20)
  for (const tab of [ben, ann]) rooms.close(tab)
  await rooms.pass(1_000)
  Object.assign(storage, backup)
  const restored = await rooms.tab(rooms.first, 'ann2')
  await rooms.until(() => restored.status.role === 'leader')
  expect(stateOf(restored).sold).toHaveLength(1)
  expect((await meet(rooms, restored, await rooms.tab(browser, 'ben2'))).sold).toEqual(sold)
})
