/**
 * An app's folder is restored from a backup or emptied, while a browser has newer commands. Real signaling and a real
 * database.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, test, type TestContext } from 'vitest'
import { openHeadlessMesh } from '../../shared/adapters/headless-mesh.ts'
import { signalingAt } from '../../shared/adapters/signaling-client.ts'
import { newTab } from '../../client/network/lazy-mesh.ts'
import { openRoom } from '../../library/room/open-in-node.ts'
import { openRoomIn } from '../../library/room/open.ts'
import type { RoomEnvironment } from '../../library/room/room-environment.ts'
import type { UntypedRoomOptions } from '../../library/room/options.ts'
import { startServer } from '../../server/server.ts'
import { openLink } from '../../shared/supervisor/connect.ts'
import { NodeBrowser } from '../support/node-tab.ts'

const APP = {
  start: { seats: {} as Record<string, string> },
  commands: {
    take(state: { seats: Record<string, string> }, [seat, name]: readonly [string, string]) {
      state.seats[seat] ??= name
      return state.seats[seat]
    },
  },
}
const openApp = (link: string, folder: string) => openRoom({ ...APP, link, folder })
type SeatRoom = Awaited<ReturnType<typeof openApp>>

/** Opens the room as a page would, in a simulated browser with storage. */
async function openPage(browser: NodeBrowser, link: string): Promise<SeatRoom> {
  const ports = browser.ports()
  const [server = '', secret = ''] = link.split('#')
  const meshOptions = { clock: ports.clock, signalingFor: signalingAt(server, ports.clock), hasUnlimitedSignals: false }
  const page = { ports, newTab, watch: () => () => {}, build: 'test', device: 'phone', isSeen: () => true } as const
  const open: RoomEnvironment['open'] = async (about, begin) => {
    const opened = await openLink(
      { ...about, ...page, connect: (tab, keys) => openHeadlessMesh(tab, keys, meshOptions) },
      (given) => begin(given),
    )
    return { ...opened, leave: async () => opened.leave() }
  }
  const room = await openRoomIn(
    { ports, notes: new Map(), server, secret, linkTo: () => link, open },
    APP as unknown as UntypedRoomOptions,
  )
  return room as unknown as SeatRoom
}

function until(room: SeatRoom, condition: (room: SeatRoom) => boolean): Promise<void> {
  return new Promise((resolve) => room.subscribe((now) => condition(now) && resolve()))
}

/** The backup has seat 1. Ann's page has taken seat 2 since, and the app is still running. */
async function withBackup({ onTestFinished }: TestContext) {
  const root = mkdtempSync(join(tmpdir(), 'room-'))
  const [folder, backup] = [join(root, 'room'), join(root, 'backup')]
  const signaling = await startServer({ port: 0, host: 'localhost' })
  const rooms: SeatRoom[] = []
  onTestFinished(async () => {
    await Promise.all(rooms.map((room) => room.leave()))
    await signaling.close()
    rmSync(root, { recursive: true })
  })
  const first = await openApp(`http://localhost:${signaling.port}/`, folder)
  const { link } = first
  await first.do.take(['1', 'Host'])
  await first.leave()
  cpSync(folder, backup, { recursive: true })
  // Start once more, because peers detect a restored folder by its lower start count.
  await (await openApp(link, folder)).leave()
  const browser = new NodeBrowser(signaling.port)
  const [app, ann] = [await openApp(link, folder), await openPage(browser, link)]
  await ann.do.take(['2', 'Ann'])
  const restart = async (contents: 'restored' | 'emptied'): Promise<SeatRoom> => {
    await app.leave()
    rmSync(folder, { recursive: true })
    if (contents === 'restored') cpSync(backup, folder, { recursive: true })
    return leaveLater(await openApp(link, folder))
  }
  const leaveLater = (room: SeatRoom): SeatRoom => rooms[rooms.push(room) - 1]!
  return { ann, restart, leaveLater, reopenAnn: async () => leaveLater(await openPage(browser, link)) }
}

describe.concurrent("an app's folder", { timeout: 60_000 }, () => {
  test('O5, G10c: a seat that was taken after the backup is still taken when its owner opens the room after a restore', async (context) => {
    const { ann, restart, reopenAnn } = await withBackup(context)
    await ann.leave()
    const app = await restart('restored')
    await app.do.take(['3', 'Ben'])
    const rooms = [app, await reopenAnn()]
    await Promise.all(rooms.map((room) => until(room, ({ state }) => '2' in state.seats && '3' in state.seats)))
    for (const { state } of rooms) context.expect(state.seats).toEqual({ 1: 'Host', 2: 'Ann', 3: 'Ben' })
  })

  test('O9: an app whose folder is restored while a tab stays open rejoins by itself, and its commands resolve', async (context) => {
    const { ann, restart, leaveLater } = await withBackup(context)
    leaveLater(ann)
    const app = await restart('restored')
    const answers = [app.do.take(['3', 'Ben'])]
    app.subscribe(
      ({ waiting }) => waiting?.for === 'reload' && answers.length === 1 && answers.push(app.do.take(['4', 'Cleo'])),
    )
    await Promise.all([app, ann].map((room) => until(room, ({ state }) => Object.keys(state.seats).length === 4)))
    context.expect(await Promise.all(answers)).toEqual(['Ben', 'Cleo'])
    for (const { state } of [app, ann]) {
      context.expect(state.seats).toEqual({ 1: 'Host', 2: 'Ann', 3: 'Ben', 4: 'Cleo' })
    }
  })

  test('O5: an app whose folder was emptied gets the room back from a browser', async (context) => {
    const { ann, restart, reopenAnn } = await withBackup(context)
    await ann.leave()
    const app = await restart('emptied')
    const again = await reopenAnn()
    await until(again, ({ waiting }) => waiting?.for === 'people')
    await again.goOn()
    await until(app, ({ state }) => '2' in state.seats)
    context.expect(await app.do.take(['2', 'Ben'])).toBe('Ann')
  })
})
