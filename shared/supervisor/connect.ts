/**
 * Opens a share link, in a page or on a server: connects to the other members and starts the client that runs the local
 * nodes. Both are closed together.
 */
import type { Host } from '../host/host.ts'
import type { TabId, Transport } from '../host/ports.ts'
import { keysOf, type ListKeys } from '../wire/keys.ts'
import { isRoomMember } from '../wire/member-kind.ts'
import type { SupervisorOptions, SupervisorPorts } from './options.ts'
import { PeerFilter } from './peer-filter.ts'

/** The environment in which a member runs (a page or a server), and its replication settings. */
export interface Opening<T> extends Pick<
  SupervisorOptions,
  'build' | 'device' | 'isSeen' | 'replication' | 'settings' | 'presence' | 'app'
> {
  /** The secret in the share link. */
  readonly secret: string
  readonly ports: SupervisorPorts
  newTab(this: void, keys: ListKeys): TabId
  connect(this: void, tab: TabId, keys: ListKeys): T
  /**
   * Forwards page lifecycle events to the client, and calls `leave` when the page closes. Returns a function that stops
   * watching.
   */
  watch(this: void, client: () => RunningMember | null, leave: () => void): () => void
}

/** A member's running nodes, in whichever cluster they currently are. */
export interface RunningMember {
  readonly host: Host
  suspended(): void
  leave(): void
}

export interface OpenLink<T, L> {
  readonly room: string
  readonly mesh: T
  readonly client: L
  /** Sends the farewell and stops. The locks are released last. */
  leave(this: void): void
}

/** `begin` opens the stored nodes. For lists and rooms it calls `ClusterClient.begin`. */
export async function openLink<T extends Transport & { close(): void }, L extends RunningMember>(
  { secret, ports, newTab, connect, watch, ...memberOptions }: Opening<T>,
  begin: (options: SupervisorOptions, mesh: T) => Promise<L>,
): Promise<OpenLink<T, L>> {
  const keys = keysOf(secret)
  const { room } = keys
  const tab = newTab(keys)
  const mesh = connect(tab, keys)
  let client: L | null = null
  let hasLeft = false
  const unwatch = watch(() => client, leave)
  function leave(): void {
    hasLeft = true
    client?.leave()
    // Last, so that the page calls this function again if it was aborted (K5d).
    unwatch()
  }
  const network = memberOptions.presence === undefined ? { transport: mesh } : withoutLists(mesh)
  client = await begin({ ...ports, ...memberOptions, tab, room, ...network }, mesh).catch((error: unknown) => {
    leave()
    mesh.close()
    throw error
  })
  if (hasLeft) client.leave()
  return { room, mesh, client, leave }
}

/** For a room, which would take a list's level for a newer version of its app (O29a). */
function withoutLists(mesh: Transport): Pick<SupervisorOptions, 'transport' | 'hasMetList'> {
  let hasMetList = false
  const transport = new PeerFilter(mesh, {
    handleHello: (hello) => void (hasMetList ||= !isRoomMember(hello) && hello.cluster !== null),
    allows: (hello) => hello === undefined || isRoomMember(hello),
  })
  return { transport, hasMetList: () => hasMetList }
}
