/** The cluster client of a room's member. */
import type { ClusterClient } from '../../shared/recovery/cluster-client.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import type { RoomReplica } from '../../shared/room/room-replica.ts'

export type RoomClient = ClusterClient<RoomAnswer, RoomReplica>
