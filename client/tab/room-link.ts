/** Finds out that the list's page has opened the link of an app's room (O29c). */
import type { Transport } from '../../shared/host/ports.ts'
import type { KeepStatus } from '../../shared/signaling.ts'
import { PeerFilter } from '../../shared/supervisor/peer-filter.ts'
import type { Registry } from '../../shared/supervisor/ports.ts'
import { hasRoomState, isRoomMember } from '../../shared/wire/member-kind.ts'

export class RoomLinkDetector {
  /** An app of this origin has stored the room. Its nodes are in this page's registry, and must not be opened. */
  readonly isStored: boolean
  #hasMetRoom = false

  private constructor(isStored: boolean) {
    this.isStored = isStored
  }

  /** An app that has opened a list's link has notes too, so a stored list counts first. */
  static async of(registry: Registry, room: string): Promise<RoomLinkDetector> {
    return new RoomLinkDetector(hasRoomNotes(room) && !(await registry.lists()).some((list) => list.room === room))
  }

  /** Hides a room's members from the list. `changed` is called when one of them has the room. */
  filter(transport: Transport, changed: () => void): Transport {
    return new PeerFilter(transport, {
      handleHello: (hello) => {
        if (this.#hasMetRoom || !hasRoomState(hello)) return
        this.#hasMetRoom = true
        changed()
      },
      allows: (hello) => hello === undefined || !isRoomMember(hello),
    })
  }

  isRoom(status: KeepStatus): boolean {
    return this.isStored || this.#hasMetRoom || status.isRoom === true
  }
}

/** The library writes this key in `notesOfPage`. */
function hasRoomNotes(room: string): boolean {
  try {
    return localStorage.getItem(`flotilla-room:${room}`) !== null
  } catch {
    return false
  }
}
