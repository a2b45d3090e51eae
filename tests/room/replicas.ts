/** Replicas of a small app, on which tests run commands without nodes. */
import { expect } from 'vitest'
import { REPLICA } from '../../shared/limits.ts'
import type { Entry } from '../../shared/raft/types.ts'
import type { Copy } from '../../shared/recovery/strategy.ts'
import { applyAlone } from '../../shared/room/apply-alone.ts'
import { plain } from '../../shared/room/draft.ts'
import type { NumberedCall } from '../../shared/room/history.ts'
import { packCall } from '../../shared/room/payload.ts'
import { replicationOf, RoomReplica } from '../../shared/room/room-replica.ts'
import { packState, unpackState } from '../../shared/wire/snapshot.ts'

interface Talk {
  said: unknown[]
}
const commands = {
  say: (state: Talk, word: unknown) => void state.said.push(word),
  ignore: () => {},
  refuseText(state: Talk, word: unknown) {
    if (typeof word === 'string') throw new Error(word)
    state.said.push(word)
  },
}
/** The replica whose commands count as the keeper's, during `keep`. */
let keeper: RoomReplica | null = null

function empty(): RoomReplica {
  const rules = { version: 1, commands, wall: () => 0, votesAlone: () => keeper === replica }
  const replica: RoomReplica = new RoomReplica(replicationOf(1, REPLICA), rules)
  return replica
}

/** Runs the commands as the server's keeper does. */
export function keep(room: RoomReplica, calls: readonly NumberedCall[]): readonly Entry[] {
  keeper = room
  const entries = run(room, calls)
  keeper = null
  return entries
}

export function roomAfter(...calls: readonly NumberedCall[]): RoomReplica {
  const room = empty()
  room.begin(plain({ said: [] }, 'start'), 0)
  run(room, calls)
  return room
}

export function run(room: RoomReplica, calls: readonly NumberedCall[]): readonly Entry[] {
  return calls.flatMap(({ session, seq, ...call }) =>
    applyAlone(room, { header: { session, seq, settled: seq - 1 }, bytes: packCall(call) }),
  )
}

export function callOf(session: string, seq: number, argument: unknown, name = 'say'): NumberedCall {
  return { session: `t0_${session}`, seq, name, argument, by: session, version: 1 }
}

export const filler = (session: string, seq: number): NumberedCall => callOf(session, seq, null, '')

/**
 * The copy of a member that got this state as a snapshot, without the log. `history` replaces the one in the snapshot.
 */
export function stateOnly(room: RoomReplica, replaced?: { readonly history: unknown }): Copy<RoomReplica> {
  const read = unpackState(room.snapshot()!)
  const bytes = packState({ ...Object(read.ok && read.value), ...replaced })
  const replica = empty()
  expect(replica.restore(bytes)).toBe(true)
  return { log: { snapshot: { bytes }, entries: [] }, replica }
}
