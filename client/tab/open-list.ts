/** An open list in this tab, connected to the others by a real mesh. It ends when the page closes. */
import { canLink, type LazyMesh } from '../network/lazy-mesh.ts'
import { openLoaded } from '../network/load-mesh.ts'
import { Obstacles, type IceProblem } from '../network/ice-diagnostics.ts'
import type { Reach } from '../../shared/mesh/options.ts'
import type { PeerPath } from '../../shared/mesh/types.ts'
import type { Clock, TabId } from '../../shared/host/ports.ts'
import { SETTINGS } from '../../shared/host/settings.ts'
import { plainTransition, type Transition } from '../../shared/host/transition.ts'
import { KeepRequests } from '../../shared/keeper/keep-requests.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { REPLICA } from '../../shared/limits.ts'
import { ListClient, type ListClientEvents } from '../../shared/list-client/list-client.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { isPractice } from '../../shared/wire/share-link.ts'
import type { Browser } from './browser.ts'
import { bytesOf } from './encode-command.ts'
import { Faults } from './practice-faults.ts'
import { OnServer, rememberedStop } from './keeper-request.ts'
import { openInTab } from './open-in-tab.ts'
import { configurationOf, type RaftNode } from '../../shared/raft/node.ts'
import { decodeHello } from '../../shared/wire/hello.ts'

export interface OpenList {
  readonly secret: string
  readonly room: string
  readonly client: ListClient
  readonly mesh: LazyMesh
  readonly onServer: OnServer
  /** The clock of the page. Practice faults may delay the one that the nodes use. */
  readonly clock: Clock
  /** Faults for practice. Null on all other lists. */
  readonly faults: Faults | null
  /** Whether links to other tabs in the room come up. `impossible` in a browser without WebRTC that found no other way. */
  reach(): Reach | 'impossible'
  /** Why frames to a connected tab take a detour or are lost. Null if they do not, or if the reason is unknown. */
  obstacle(this: void): IceProblem | null
  /** Whether frames to another tab go directly or over a third one. */
  wayTo(this: void, tab: TabId): Exclude<PeerPath, 'near'>
  /** True if a tab of an older build was here that can be answered only after a reload. It was told so. */
  hasMetOlder(this: void): boolean
  /** True if connected tabs support only newer protocols. */
  isTooOld(): boolean
  /** Resolves once the command is agreed or refused. */
  submit(command: Command): Promise<CommandResult>
  /** Says farewell to the others. The locks are released last. */
  leave(): void
}

/** `changed` is called often, so handle it at most once a frame. */
export async function openList(browser: Browser, secret: string, changed: () => void, told: ListClientEvents): Promise<OpenList> {
  let opened: ListClient | null = null
  let faults: Faults | null = null
  let hasMetOlder = false
  const admits = (hello: Uint8Array): boolean => {
    const isMember = isOlderMember(opened?.host.main ?? null, hello)
    hasMetOlder ||= !isMember
    return isMember
  }
  const watch: ListClientEvents = { ...told, transition: (transition) => tell(transition, browser, told) }
  const begin = (options: SupervisorOptions, mesh: LazyMesh): Promise<ListClient> => {
    faults = isPractice(secret) ? new Faults(browser.clock, mesh, () => opened?.host.cluster ?? null, changed) : null
    const { clock, transport } = faults ?? options
    return ListClient.open({ ...options, clock, transport }, changed, watch)
  }
  const opening = { secret, replication: REPLICA, settings: SETTINGS, openMesh: openLoaded, admits }
  const { room, mesh, client, leave } = await openInTab(browser, opening, begin)
  opened = client
  const obstacles = new Obstacles(browser.clock, changed)
  const requests = new KeepRequests({ clock: browser.clock, client, server: mesh, secret, stop: rememberedStop(room) })
  mesh.onKeepStatus = () => {
    requests.update()
    changed()
  }
  requests.update()
  return {
    secret,
    room,
    client,
    mesh,
    onServer: new OnServer({ server: mesh, client, requests, changed }),
    clock: browser.clock,
    faults,
    reach: () => reachOf(mesh),
    obstacle() {
      const isApart = mesh.reach === 'apart' || mesh.links().some(({ tab, state }) => state === 'up' && isLong(mesh.wayTo(tab)))
      if (!isApart) return null
      return canLink() ? obstacles.look(mesh.ice) : { is: 'off' }
    },
    wayTo: (tab) => {
      const way = mesh.wayTo(tab)
      return way === 'near' ? 'straight' : way
    },
    hasMetOlder: () => hasMetOlder,
    isTooOld: () => client.host.refusedBy === 'protocol',
    submit: (command) => client.submit(bytesOf(command, client.replica.level)),
    leave() {
      requests.close()
      leave()
    },
  }
}

function reachOf(mesh: LazyMesh): Reach | 'impossible' {
  const { reach } = mesh
  const isLinked = reach === 'linked' && mesh.links().some(({ state }) => state === 'up')
  return canLink() || isLinked || reach === 'trying' ? reach : 'impossible'
}

/** Tells the owner of the list and the onlookers of the page. */
function tell(transition: Transition, { onlookers }: Browser, told: ListClientEvents): void {
  told.transition?.(transition)
  if (onlookers.size === 0) return
  const seen = { ...plainTransition(transition), at: performance.timeOrigin + performance.now() }
  for (const onlooker of onlookers) onlooker(seen)
}

const isLong = (way: PeerPath): boolean => way !== 'straight' && way !== 'near'

// Tabs of older builds do not prove that they know the link's secret. Some of them are answered all the same.

/** From this level on, every build proves it. */
const PROVEN_LEVEL = 3

/**
 * True if the tab hosts a member of this list that has an older build, according to our log. Node ids are random, so somebody who was
 * never on the list does not know any. Without a log the answer is false: a tab that is looking for a list accepts it only from tabs that
 * prove the secret.
 */
export function isOlderMember(main: RaftNode | null, hello: Uint8Array): boolean {
  const read = decodeHello(hello)
  if (main === null || !read.ok) return false
  const hosted = new Set(read.value.hosted.map(({ node }) => node))
  const { voters, learners } = configurationOf(main)
  return [...voters, ...learners].some(({ node, levels }) => levels.max < PROVEN_LEVEL && hosted.has(node))
}
