/** Creates a room with this member as its only voter. */
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { createSeededNode, storeFirstNode } from '../../shared/supervisor/create-node.ts'
import type { SupervisorPorts } from '../../shared/supervisor/options.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createSecret } from '../../shared/wire/share-link.ts'

type CreatorPorts = Parameters<typeof storeFirstNode>[0] & Pick<SupervisorPorts, 'disk'>

/** Stores a new room, and only then returns the secret of its link. */
export async function createRoom(ports: SupervisorPorts, replica: RoomReplica, start: unknown): Promise<string> {
  if (ports.locks === null) {
    throw storageError(
      'This browser stores nothing for this page, so it cannot begin a room. Open the page by https or at localhost, and allow its data.',
    )
  }
  const secret = createSecret(crypto.getRandomValues(new Uint8Array(16)))
  const { room } = keysOf(secret)
  replica.begin(start, Math.round(ports.clock.wall()))
  const created = await storeFirstVoter({ ...ports, room }, replica)
  if (created?.ok !== true) {
    throw storageError('This browser could not store the room. It may have no room left.', created?.error)
  }
  ports.remembered.set(room, created.value)
  return secret
}

/** Stores the only node of a new cluster, whose log begins with the state of `replica`. */
export const storeFirstVoter = (ports: CreatorPorts, replica: RoomReplica): ReturnType<typeof storeFirstNode> =>
  storeFirstNode(ports, { cluster: ports.randomId() }, (identity) => createSeededNode(ports.disk, identity, replica))

export const storageError = (message: string, cause?: unknown): Error =>
  Object.assign(new Error(message, { cause }), { code: 'storage' })
