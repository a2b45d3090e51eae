/** Stores a new room in this browser. Its link exists only afterwards. */
import type { LifePorts } from '../../shared/life/options.ts'
import { beginWith, storeFounder } from '../../shared/life/new-nodes.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { mintSecret } from '../../shared/wire/link.ts'

/** Returns the secret of its link. */
export async function foundRoom(ports: LifePorts, replica: RoomReplica, start: unknown): Promise<string> {
  const { clock, disk, locks, mintId, remembered } = ports
  if (locks === null)
    throw new Error(
      'This browser stores nothing for this page, so it cannot begin a room. Open the page by https or at localhost, and allow its data.',
    )
  const secret = mintSecret(crypto.getRandomValues(new Uint8Array(16)))
  const { room } = keysOf(secret)
  replica.begin(start, Math.round(clock.wall()))
  const founded = await storeFounder({ ...ports, room }, { cluster: mintId() }, (minting) => beginWith(disk, minting, replica))
  if (founded?.ok !== true) throw new Error('This browser could not store the room. It may have no room left.', { cause: founded?.error })
  remembered.set(room, founded.value)
  return secret
}
