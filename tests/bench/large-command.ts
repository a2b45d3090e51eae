/** A room's largest command between two members that only the server connects, simulated in virtual time. */
import { SERVER_RELAY_RATE } from '../sim/large-commands/relay-rate.ts'
import { RelayedRoom } from '../sim/large-commands/relayed-room.ts'
import type { Figures } from './figures.ts'

const CHANGE_BYTES = 1_000_000

export async function largeCommand(): Promise<Figures> {
  const room = await RelayedRoom.create()
  const { time, serverBytes } = await room.measure(() => room.change(room.follower, CHANGE_BYTES))
  if (time === Infinity) throw new Error('the command was not agreed')
  return {
    large_command_ms: Math.round(time),
    large_command_at_rate_ms: Math.round(CHANGE_BYTES / SERVER_RELAY_RATE),
    large_command_kb: Math.round(serverBytes / 1024),
  }
}
