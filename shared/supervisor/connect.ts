/**
 * Opens what a link leads to, in a page or on a server: links to the other members, and the life of the nodes here. Both end together.
 */
import type { Host } from '../host/host.ts'
import type { TabId, Transport } from '../host/ports.ts'
import { keysOf, type ListKeys } from '../wire/keys.ts'
import type { LifeOptions, LifePorts } from './options.ts'

/** The page or server on which a member runs, and the kind of state machine that it has. */
export interface Opening<T> extends Pick<LifeOptions, 'build' | 'device' | 'isSeen' | 'replication' | 'settings' | 'shows'> {
  /** That of the link. */
  readonly secret: string
  readonly ports: LifePorts
  newTab(this: void, keys: ListKeys): TabId
  connect(this: void, tab: TabId, keys: ListKeys): T
  /** Tells the life what happens to the page, and leaves when it closes. Returns what ends the watch. */
  watch(this: void, life: () => Living | null, leave: () => void): () => void
}

/** The nodes of a member, in whichever cluster they are. */
export interface Living {
  readonly host: Host
  suspended(): void
  leave(): void
}

export interface OpenLink<T, L> {
  readonly room: string
  readonly mesh: T
  readonly life: L
  /** Says farewell to the others. The locks are released last. */
  leave(this: void): void
}

/** `begin` opens what is stored. For lists and rooms it calls `Lives.begin` (`copies/lives.ts`). */
export async function openLink<T extends Transport & { close(): void }, L extends Living>(
  { secret, ports, newTab, connect, watch, ...about }: Opening<T>,
  begin: (options: LifeOptions, mesh: T) => Promise<L>,
): Promise<OpenLink<T, L>> {
  const keys = keysOf(secret)
  const { room } = keys
  const tab = newTab(keys)
  const mesh = connect(tab, keys)
  let life: L | null = null
  let hasLeft = false
  const unwatch = watch(() => life, leave)
  function leave(): void {
    hasLeft = true
    unwatch()
    life?.leave()
  }
  life = await begin({ ...ports, ...about, tab, room, transport: mesh }, mesh).catch((error: unknown) => {
    leave()
    mesh.close()
    throw error
  })
  if (hasLeft) life.leave()
  return { room, mesh, life, leave }
}
