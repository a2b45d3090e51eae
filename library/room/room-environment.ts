/** What a room's member needs from the page or process that opens it. */
import type { LogCache } from '../../shared/keeper/encrypted/log-cache.ts'
import type { Opening, OpenLink } from '../../shared/supervisor/connect.ts'
import type { SupervisorOptions, SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { Notes } from './known-people.ts'
import type { RoomClient } from './room-client.ts'
import type { KeepingMesh } from './server-keeper.ts'
import type { RoomNotification } from './types.ts'

export type RoomOpening = Pick<Opening<never>, 'secret' | 'replication' | 'settings' | 'presence' | 'app'>

/** See `pushAddress`, `revokePushAddress` and `notify` of `Room`. */
export interface RoomPush {
  subscribe(link: string, worker?: string | URL): Promise<string>
  unsubscribe(): Promise<void>
  notify(address: string, message: RoomNotification): Promise<'sent' | 'gone'>
  close(): void
}

export interface RoomEnvironment {
  readonly ports: SupervisorPorts
  readonly notes: Notes
  /** Only a page can be the room's screen. */
  readonly isPage?: boolean
  /** The folder of the signaling server, with a slash at the end. */
  readonly server: string
  /** The secret of the room's link. Null to create a new room. */
  readonly secret: string | null
  /**
   * Rejects if `secret` is that of a list, whose nodes would otherwise be opened as the room's. May resolve to a
   * function that is to be called once the secret has proved to be a room's.
   */
  checkLink?(): Promise<(() => void) | null>
  linkTo(this: void, secret: string): string
  /** Calls the listener when the result of `linkTo` may have changed. Returns a function that stops this. */
  onNavigation?(listener: () => void): () => void
  /** Calls the listener when the page closes, before its mesh does. Returns a function that stops this. */
  onPageHide?(listener: () => void): () => void
  /** Only a page has push notifications. */
  openPush?(room: string): RoomPush
  /** Without it, each run of an encrypted keeper downloads the whole log. */
  readonly logCache?: (room: string) => LogCache | undefined
  /** `begin` may be passed an additional change listener. Without `mesh`, the server never keeps the room. */
  open(
    about: RoomOpening,
    begin: (options: SupervisorOptions, changed?: () => void, mesh?: KeepingMesh) => Promise<RoomClient>,
  ): Promise<OpenMember>
}

/** `client` is replaced if the member restarts (O9). */
export interface OpenMember extends Pick<OpenLink<unknown, RoomClient>, 'room' | 'client'> {
  leave(this: void): Promise<void>
}
