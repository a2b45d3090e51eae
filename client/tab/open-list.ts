/** An open list in this tab, connected to the others by a real mesh. It ends when the page closes. */
import { supportsWebRtc, type LazyMesh } from '../network/lazy-mesh.ts'
import { loadAndOpenMesh } from '../network/load-mesh.ts'
import { IceDiagnostics, type IceProblem } from '../network/ice-diagnostics.ts'
import { ServerAccess } from './server-access.ts'
import type { Reach } from '../../shared/mesh/options.ts'
import type { PeerPath } from '../../shared/mesh/types.ts'
import type { Clock, TabId } from '../../shared/host/ports.ts'
import { SETTINGS } from '../../shared/host/settings.ts'
import { plainTransition, type Transition } from '../../shared/host/transition.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { REPLICA } from '../../shared/limits.ts'
import { ListClient, type ListClientEvents } from '../../shared/list-client/list-client.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { isPractice } from '../../shared/wire/share-link.ts'
import type { Browser } from './browser.ts'
import { bytesOf } from './encode-command.ts'
import type { Faults } from './practice-faults.ts'
import type { KeeperControl } from './keeper-request.ts'
import { asGuest } from './ports.ts'
import { RoomLinkDetector } from './room-link.ts'
import { ServerLink } from './server-link.ts'
import { openInTab } from './open-in-tab.ts'

export interface OpenList {
  readonly secret: string
  readonly room: string
  readonly client: ListClient
  readonly mesh: LazyMesh
  readonly onServer: KeeperControl
  readonly access: ServerAccess
  /** The clock of the page. Practice faults may delay the one that the nodes use. */
  readonly clock: Clock
  /** Faults for practice. Null on all other lists. */
  readonly faults: Faults | null
  /**
   * Whether peer links to other tabs in the room come up. `impossible` if the browser has no WebRTC and found no other
   * path.
   */
  reach(): Reach | 'impossible'
  /** The ICE problem that causes frames to be relayed or lost. Null if there is none, or if the cause is unknown. */
  iceProblem(this: void): IceProblem | null
  /** The path of frames to another tab: direct, or relayed by a peer or the server. */
  pathTo(this: void, tab: TabId): Exclude<PeerPath, 'near'>
  /** True if the link is that of an app's room. The list has then left. */
  isRoom(): boolean
  /** True if connected tabs support only newer protocols. */
  isTooOld(): boolean
  /** Resolves once the command is agreed or refused. */
  submit(command: Command): Promise<CommandResult>
  /** Sends the farewell to the peers. The locks are released last. */
  leave(): void
}

/** `changed` is called often, so the caller should render at most once a frame. */
export async function openList(
  browser: Browser,
  secret: string,
  changed: () => void,
  events: ListClientEvents,
): Promise<OpenList> {
  const detector = await RoomLinkDetector.of(browser.registry, keysOf(secret).room)
  let list: ConnectedList | null = null
  let isRoom = false
  const handleChange = (): void => {
    if (!isRoom && list?.client.replica.lastApplied === 0 && detector.isRoom(list.mesh.keepStatus)) {
      isRoom = true
      // This page has no use for a room's connections. Deferred, because a node may be in a step.
      queueMicrotask(() => list?.leave())
    }
    changed()
  }
  list = await connectList(detector.isStored ? asGuest(browser) : browser, secret, detector, handleChange, events)
  handleChange()
  return { ...list, isRoom: () => isRoom }
}

type ConnectedList = Omit<OpenList, 'isRoom'>

async function connectList(
  browser: Browser,
  secret: string,
  detector: RoomLinkDetector,
  changed: () => void,
  events: ListClientEvents,
): Promise<ConnectedList> {
  let opened: ListClient | null = null
  // Loaded on demand, because few lists are practice lists.
  const practice = isPractice(secret) ? await import('./practice-faults.ts') : null
  let faults: Faults | null = null
  const link = new ServerLink(browser, secret)
  // Added before the listener that closes the mesh.
  const closeLink = (): void => link.close()
  addEventListener('pagehide', closeLink)
  const handleChange = (): void => {
    link.update()
    changed()
  }
  const watch: ListClientEvents = { ...events, transition: (transition) => emitTransition(transition, browser, events) }
  const begin = (options: SupervisorOptions, mesh: LazyMesh): Promise<ListClient> => {
    faults = practice && new practice.Faults(browser.clock, mesh, () => opened?.host.cluster ?? null, changed)
    const { clock } = faults ?? options
    const transport = detector.filter((faults ?? options).transport, changed)
    const isLinkExposed = (): boolean => link.isLinkExposed
    const own = browser.visit?.optionsFrom(options) ?? options
    return ListClient.open({ ...own, clock, transport, isLinkExposed }, handleChange, watch, link.optionsFor(mesh))
  }
  const opening = { secret, replication: REPLICA, settings: SETTINGS, openMesh: loadAndOpenMesh }
  // The page holds the open lock itself: also while it is frozen, and not for a visit or a hand-over.
  const { room, mesh, client, leave } = await openInTab({ ...browser, openLockName: undefined }, opening, begin)
  opened = client
  const diagnostics = new IceDiagnostics(browser.clock, changed)
  const access = new ServerAccess(browser.clock, changed)
  return {
    secret,
    room,
    client,
    mesh,
    onServer: link.connect(mesh, client, changed),
    access,
    clock: browser.clock,
    faults,
    reach: () => reachOf(mesh),
    iceProblem() {
      const isApart =
        mesh.reach === 'apart' || mesh.links().some(({ tab, state }) => state === 'up' && isRelayed(mesh.pathTo(tab)))
      if (!isApart) return null
      return supportsWebRtc() ? diagnostics.diagnose(mesh.ice) : { is: 'off' }
    },
    pathTo: (tab) => {
      const path = mesh.pathTo(tab)
      return path === 'near' ? 'straight' : path
    },
    isTooOld: () => client.host.refusedBy === 'protocol',
    submit: (command) => client.submit(bytesOf(command, client.replica.level)),
    leave() {
      removeEventListener('pagehide', closeLink)
      link.close()
      access.close()
      leave()
    },
  }
}

function reachOf(mesh: LazyMesh): Reach | 'impossible' {
  const { reach } = mesh
  const isLinked = reach === 'linked' && mesh.links().some(({ state }) => state === 'up')
  return supportsWebRtc() || isLinked || reach === 'trying' ? reach : 'impossible'
}

/** Passes a transition to the list's owner and to the page's transition listeners. */
function emitTransition(transition: Transition, { transitionListeners }: Browser, events: ListClientEvents): void {
  events.transition?.(transition)
  if (transitionListeners.size === 0) return
  const timed = { ...plainTransition(transition), at: performance.timeOrigin + performance.now() }
  for (const listener of transitionListeners) listener(timed)
}

const isRelayed = (path: PeerPath): boolean => path !== 'straight' && path !== 'near'
