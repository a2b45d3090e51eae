/** Creates a room with this member as its only voter. */
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { createSeededNode, storeFirstNode } from '../../shared/supervisor/create-node.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createSecret } from '../../shared/wire/share-link.ts'

/** Stores a new room, and only then returns the secret of its link. */
export async function createRoom(ports: SupervisorPorts, replica: RoomReplica, start: unknown): Promise<string> {
  const { clock, disk, locks, randomId, remembered } = ports
  if (locks === null) {
    throw new Error(
      'This browser stores nothing for this page, so it cannot begin a room. Open the page by https or at localhost, and allow its data.',
    )
  }
  const secret = createSecret(crypto.getRandomValues(new Uint8Array(16)))
  const { room } = keysOf(secret)
  replica.begin(start, Math.round(clock.wall()))
  const created = await storeFirstNode({ ...ports, room }, { cluster: randomId() }, (identity) =>
    createSeededNode(disk, identity, replica),
  )
  if (created?.ok !== true) {
    throw new Error('This browser could not store the room. It may have no room left.', { cause: created?.error })
  }
  remembered.set(room, created.value)
  return secret
}
