/**
 * A room's member in Node. A server gets no page reload, so the member restarts itself if its folder was restored from
 * a backup (O9).
 */
import type { RoomInFolder } from '../../server/keeper/folder/member-folder.ts'
import type { OpenPorts } from '../../shared/keeper/ports.ts'
import { HAND_OVER_WITHIN, type ReasonToClose, type ServerMember } from '../../shared/keeper/server-member.ts'
import { inheritCommands } from './room-connection.ts'
import type { RoomClient } from './room-client.ts'

export type StartMember = (
  storage: OpenPorts,
  onFailure: (reason: ReasonToClose) => void,
) => Promise<ServerMember<RoomClient>>

export class NodeMember {
  readonly #start: StartMember
  readonly #useFolder: (() => Promise<RoomInFolder>) | null
  #member!: ServerMember<RoomClient>
  /** Opened for restarts, and closed with this member. */
  readonly #folders: RoomInFolder[] = []
  #restarting: Promise<void> = Promise.resolve()
  #isClosed = false

  private constructor(start: StartMember, useFolder: (() => Promise<RoomInFolder>) | null) {
    this.#start = start
    this.#useFolder = useFolder
  }

  /** `useFolder` opens the same folder again, for a restart. Null for an in-memory member. */
  static async open(
    start: StartMember,
    storage: OpenPorts,
    useFolder: (() => Promise<RoomInFolder>) | null,
  ): Promise<NodeMember> {
    const opened = new NodeMember(start, useFolder)
    opened.#member = await start(storage, opened.#handleFailure)
    return opened
  }

  get room(): string {
    return this.#member.room
  }

  get client(): RoomClient {
    return this.#member.client
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await this.#restarting
    await this.#member.close(HAND_OVER_WITHIN)
    for (const { close } of this.#folders.splice(0)) await close()
  }

  /** Restarts after a clone is detected. Other failures, and a failed restart, reach the app through `waiting`. */
  readonly #handleFailure = (reason: ReasonToClose): void => {
    const useFolder = this.#useFolder
    if (reason !== 'copied' || useFolder === null || this.#isClosed) return
    this.#restarting = this.#restarting.then(() => this.#restart(useFolder)).catch(() => {})
  }

  /** Peers refuse the old tab id permanently, so a restart needs a new connection as well as a new node. */
  async #restart(useFolder: () => Promise<RoomInFolder>): Promise<void> {
    const folder = await useFolder()
    this.#folders.push(folder)
    const stopped = this.#member
    await stopped.close(0)
    this.#member = await this.#start(folder.opening, this.#handleFailure)
    inheritCommands(this.client, stopped.client)
    this.#member.forceWhenPossible()
  }
}
