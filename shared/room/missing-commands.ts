/** Finds the commands of a previous cluster that a room has not run (O5, O8). */
import type { Copy } from '../recovery/strategy.ts'
import { sessionCreatedAt, sessionName } from '../replica/session-name.ts'
import { bytesToHex, checksum } from '../wire/hash.ts'
import { pack } from '../wire/msgpack.ts'
import { tombstoneFor } from './final-refusal.ts'
import { idOf, type CommandHistory, type CommandNumber, type NumberedCall } from './history.ts'
import { readCall, readCompleted } from './payload.ts'
import type { RoomReplica } from './room-replica.ts'
import { isTaskSession } from './task-session.ts'

const RETRY = '_retry-'

/**
 * The commands of `copy` that `now` has not run, in their original order, each with the session and sequence number
 * under which to submit it. A command that was refused becomes a tombstone.
 */
export function missingCommands(copy: Copy<RoomReplica>, now: RoomReplica): readonly NumberedCall[] {
  return missingWithNumbers(copy, now).map(({ call, number }) => ({
    ...(call.refusal === undefined ? call : tombstoneFor(call, call.refusal)),
    ...number,
  }))
}

/** Like `missingCommands`, but each `call` keeps the number under which it ran in `copy`. */
export function missingWithNumbers(
  copy: Copy<RoomReplica>,
  now: RoomReplica,
): readonly { readonly call: NumberedCall; readonly number: CommandNumber }[] {
  const calls = callsIn(copy)
  return [...calls.values()].flatMap((numbered) => {
    // A retry is represented by the filler that took its original number, because `now` may have the command under that
    // number.
    if (isRetry(numbered.session)) return []
    const { session, seq } = numbered
    const call = (isFiller(numbered) ? calls.get(idOf(retryOf(numbered))) : undefined) ?? numbered
    const number = now.history.fillers.has(session, seq) && !isFiller(call) ? retryOf(numbered) : { session, seq }
    return number.seq <= now.lastSeq(number.session) || now.isExpired(number.session) ? [] : [{ call, number }]
  })
}

export function isRetry(session: string): boolean {
  return session.includes(RETRY)
}

/**
 * A member that lacked a command may have filled its sequence number with a no-op to get later ones through (C6). The
 * command is then retried in its own session, which every member derives identically, so it still runs once.
 */
export function retryOf({ session, seq }: CommandNumber): CommandNumber {
  const digits = bytesToHex(checksum(pack([session, seq])))
  return { session: sessionName(sessionCreatedAt(session), RETRY.slice(1) + digits), seq: 1 }
}

/** The number under which a command ran: its own, or that of its retry if a filler took it. */
export function numberIn({ fillers }: CommandHistory, command: CommandNumber): CommandNumber {
  return fillers.has(command.session, command.seq) ? retryOf(command) : command
}

/** The history and the log end with the same command, and either may reach further back. */
export function callsIn({ log, replica }: Copy<RoomReplica>): ReadonlyMap<string, NumberedCall> {
  const recorded = new Map(replica.history.calls.map((call) => [idOf(call), call]))
  const logged = new Map<string, NumberedCall>()
  for (const { body } of log.entries) {
    if (body.type !== 'command' || isTaskSession(body.command.header.session)) continue
    const { session, seq } = body.command.header
    const [id, given] = [idOf({ session, seq }), readCall(body.command.bytes)]
    if (given === null) continue
    const refusal = given.name === '' ? undefined : (recorded.get(id)?.refusal ?? refusalOfEntry(body.command.bytes))
    logged.set(id, { ...given, session, seq, ...(refusal !== undefined && { refusal }) })
  }
  const earlier = [...recorded].filter(([id]) => !logged.has(id))
  return new Map([...earlier, ...logged])
}

function refusalOfEntry(bytes: Uint8Array): string | undefined {
  const answer = readCompleted(bytes)?.answer
  return answer?.[0] === 1 ? answer[1] : undefined
}

/** True for the room's own commands, which do nothing of the app's when they run again. */
export const isFiller = ({ name }: NumberedCall): boolean => name === ''
