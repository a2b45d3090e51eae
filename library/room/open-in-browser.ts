/** `openRoom` in a web page. */
import ClockWorker from '../../client/tab/clock-worker.ts?worker&inline'
import { pageSources, TabClock } from '../../shared/adapters/clock.ts'
import { openEarlySocket } from '../../shared/adapters/early-socket.ts'
import { openMesh, type OpenMeshOptions } from '../../client/network/open-mesh.ts'
import { openInTab } from '../../client/tab/open-in-tab.ts'
import { portsOfBrowser, type Ports } from '../../client/tab/ports.ts'
import { linkTo, pinSecretInUrl, secretIn } from './link.ts'
import { forgetUnused, notesOfPage } from './room-metadata.ts'
import { openRoomIn, type RoomEnvironment } from './open.ts'
import type { UntypedRoomOptions } from './options.ts'
import type { UntypedRoom } from './room-handle.ts'
import { serverOfPage } from './server-address.ts'
import type { OpenRoom } from './types.ts'

/** Shared by all rooms of this page. */
let portsOfPage: Ports | null = null

export const openRoom: OpenRoom = (options) => open(options as unknown as UntypedRoomOptions) as Promise<never>

async function open(options: UntypedRoomOptions): Promise<UntypedRoom> {
  // In a browser `server` can only be a URL: in-process signaling exists only in Node.
  const signalingUrl = serverOfPage(options.server as string | undefined)
  const earlySocket = openEarlySocket(signalingUrl)
  const ports = (portsOfPage ??= portsOfBrowser(new TabClock(pageSources(() => new ClockWorker()))))
  const meshOptions = { signalingUrl, admits: () => false, openMesh: async (given: OpenMeshOptions) => openMesh(given, earlySocket) }
  const place: RoomEnvironment = {
    ports,
    notes: notesOfPage,
    server: signalingUrl,
    secret: secretIn(options.link),
    linkTo,
    async open(about, begin) {
      const unpin = options.link === undefined ? pinSecretInUrl(about.secret) : () => {}
      const opened = await openInTab(ports, { ...meshOptions, ...about }, (given) => begin(given))
      return {
        ...opened,
        async leave() {
          unpin()
          opened.leave()
        },
      }
    },
  }
  const room = await openRoomIn(place, options)
  void forgetUnused(ports).catch(() => {}) // Retried when the next room is opened.
  return room
}
