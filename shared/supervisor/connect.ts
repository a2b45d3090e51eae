/**
 * Opens what a link leads to, in a page or on a server: links to the other members, and the life of the nodes here. Both end together.
 */
import type { Host } from '../host/host.ts'
import type { TabId, Transport } from '../host/ports.ts'
import { keysOf, type ListKeys } from '../wire/keys.ts'
import type { SupervisorOptions, SupervisorPorts } from './options.ts'

/** The page or server on which a member runs, and the kind of state machine that it has. */
export interface Opening<T> extends Pick<SupervisorOptions, 'build' | 'device' | 'isSeen' | 'replication' | 'settings' | 'shows'> {
  /** That of the link. */
  readonly secret: string
  readonly ports: SupervisorPorts
  newTab(this: void, keys: ListKeys): TabId
  connect(this: void, tab: TabId, keys: ListKeys): T
  /** Tells the life what happens to the page, and leaves when it closes. Returns what ends the watch. */
  watch(this: void, client: () => RunningMember | null, leave: () => void): () => void
}

/** The nodes of a member, in whichever cluster they are. */
export interface RunningMember {
  readonly host: Host
  suspended(): void
  leave(): void
}

export interface OpenLink<T, L> {
  readonly room: string
  readonly mesh: T
  readonly client: L
  /** Says farewell to the others. The locks are released last. */
  leave(this: void): void
}

/** `begin` opens what is stored. For lists and rooms it calls `ClusterClient.begin` (`copies/lives.ts`). */
export async function openLink<T extends Transport & { close(): void }, L extends RunningMember>(
  { secret, ports, newTab, connect, watch, ...about }: Opening<T>,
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
    unwatch()
    client?.leave()
  }
  client = await begin({ ...ports, ...about, tab, room, transport: mesh }, mesh).catch((error: unknown) => {
    leave()
    mesh.close()
    throw error
  })
  if (hasLeft) client.leave()
  return { room, mesh, client, leave }
}
