/**
 * A room stored by 0.3.0: 40 commands, a snapshot without a history, and the last 21 commands in the log. The
 * fixture file has the machine's id, the node's registry record, and its journal records as base64.
 */
import { expect, test } from 'vitest'
import { createNextCluster } from '../../shared/recovery/new-cluster.ts'
import { replayLog, readJournal, storedLog } from '../../shared/supervisor/stored-log.ts'
import type { NodeRecord } from '../../shared/supervisor/ports.ts'
import { REPLICA } from '../../shared/limits.ts'
import { missingCommands } from '../../shared/room/missing-commands.ts'
import { replicationOf, RoomReplica } from '../../shared/room/room-replica.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'
import { releasesSince } from '../support/release-cases.ts'
import { bytesIn, fixtureOf, type StoredBrowser } from '../support/released.ts'
import { Rooms, type RoomTab } from './rooms.ts'

interface StoredRoom {
  readonly machine: string
  readonly node: NodeRecord
  readonly records: readonly (readonly [number, string])[]
}

const RULES = {
  commands: { say: (state: { said: string[] }, { word }: { word: string }) => void state.said.push(word) },
}
const WORDS = Array.from({ length: 40 }, (_, k) => `word ${k + 1}`)

async function openReleased(): Promise<{ readonly rooms: Rooms; readonly browser: Machine; readonly tab: RoomTab }> {
  const { machine, node, records } = fixtureOf('room', '0.3.0') as StoredRoom
  const [rooms, browser] = [await Rooms.begin({ said: [] }, RULES), new Machine()]
  const { storage } = browser
  storage.machine = machine
  storage.nodes.set(node.node, node)
  storage.journals.set(
    node.node,
    new Map(records.map(([number, bytes]) => [number, new Uint8Array(Buffer.from(bytes, 'base64'))])),
  )
  const tab = await rooms.tab(browser, 'ann')
  await rooms.until(() => tab.status.role === 'leader')
  return { rooms, browser, tab }
}

test('a room stored by 0.3.0 opens with its full state and accepts new commands', async () => {
  const { rooms, tab } = await openReleased()
  await rooms.submitAndWait(tab, 'say', { word: 'new' })
  expect(tab.replica.agreed).toEqual({ said: [...WORDS, 'new'] })
})

test('O7: the logged commands of a room stored by 0.3.0 survive a forced new cluster', async () => {
  const { rooms, browser, tab } = await openReleased()
  const empty = (): RoomReplica => new RoomReplica(replicationOf(1, REPLICA), rooms.rules(1))
  const cluster = await createNextCluster(
    { ...browser.options('founder'), randomId: () => 'founder' },
    empty,
    tab.host,
    1,
  )
  const founder = (await browser.registry.nodes(ROOM)).find((record) => record.cluster === cluster)!
  const read = await readJournal(browser.disk, founder.node)
  if (!read.ok) throw new Error('the founder has no journal')
  const log = storedLog(read.value)
  const missing = missingCommands({ log, replica: replayLog(empty(), log)! }, empty())
  expect(missing.map(({ argument }) => argument)).toEqual(WORDS.slice(-21).map((word) => ({ word })))
})

/**
 * The state of a room of format 2 in a Chromium. `cards` was logged in parts, `ring` has fired, and `close` is due in a
 * minute.
 */
interface Auction {
  cards: string[]
  names: string[]
  rung: number
  closed: number
  closesAt: number
}

test.each(releasesSince('0.4.0'))(
  'O13: a room stored by %s opens with its full state, and fires only the timer that was still due',
  async (version) => {
    const { state, origin, journals } = fixtureOf('room', version) as StoredBrowser & { readonly state: Auction }
    const commands = { ring: (auction: Auction) => ++auction.rung, close: (auction: Auction) => ++auction.closed }
    const rooms = await Rooms.begin(
      {},
      { commands, timers: { ring: () => 1, close: (auction: Auction) => auction.closesAt } },
    )
    const browser = new Machine()
    const node = origin.nodes[0]![1] as unknown as NodeRecord
    browser.storage.machine = (origin.settings.find(([key]) => key === 'machine')![1] as { readonly id: string }).id
    browser.storage.nodes.set(node.node, { ...node, room: ROOM })
    browser.storage.journals.set(
      node.node,
      new Map(journals[node.node]!.map(([number, value]) => [Number(number), bytesIn(value)])),
    )
    const tab = await rooms.tab(browser, 'ann', { skew: state.closesAt - 30_000 - rooms.first.clock.wall() })
    await rooms.pass(20_000)
    expect(tab.replica.agreed).toEqual(state)
    await rooms.pass(20_000)
    expect(tab.replica.agreed).toEqual({ ...state, rung: 1, closed: 1 })
  },
)
