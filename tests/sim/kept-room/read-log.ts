/** `readRoom` on the simulated server's disk. */
import type { UntypedRoomOptions } from '../../../library/room/options.ts'
import { readKeptRoom } from '../../../library/room/read-room.ts'
import { joined } from '../../keeper/memory-log.ts'
import { SECRET } from '../encrypted/secret.ts'
import type { ServerDisk } from '../encrypted/server.ts'

/** Needs no simulated time. */
export function readFromDisk({ records }: ServerDisk, app: UntypedRoomOptions): Promise<unknown> {
  const log = joined(records)
  const peek = async ({ offset, length }: { offset: number; length: number }) => ({
    ok: true,
    generation: 0,
    size: log.length,
    bytes: log.subarray(offset, offset + length),
  })
  return readKeptRoom(peek, SECRET, app)
}
