/**
 * Keeps a refused command from running again (O5c). Its sequence number goes to a tombstone: a nameless command that
 * repeats the refusal. A filler would not do, because other members retry the command that it replaced (O8).
 */
import type { Command } from '../raft/types.ts'
import { packCall, readCompleted, type RefusedAnswer, type RoomCall } from './payload.ts'

const REFUSED = 'refused'

export function tombstoneFor({ by, version }: RoomCall, message: string): RoomCall {
  return { name: '', argument: [REFUSED, message], by, version }
}

/** Null unless the call is a tombstone. */
export function refusalIn({ name, argument }: RoomCall): RefusedAnswer | null {
  const isTombstone = name === '' && Array.isArray(argument) && argument[0] === REFUSED
  return isTombstone ? [1, String(argument[1])] : null
}

/**
 * The commands to propose for entries that a leader truncated (G12). Only a refusal that is known to have been agreed
 * gets a tombstone, because any other may rest on a state that never was. Its client resends that command if it still
 * waits, so it is proposed here only for the sake of later ones.
 */
export function withoutRefused(truncated: readonly Command[]): readonly Command[] {
  const lastOf = new Map(truncated.map(({ header }) => [header.session, header]))
  return truncated.flatMap((command) => {
    const logged = readCompleted(command.bytes)
    if (logged === null || logged.name === '' || logged.answer[0] === 0) return [command]
    const { session, seq } = command.header
    const last = lastOf.get(session)!
    const wasAgreed = logged.isKept === true || last.settled >= seq
    if (wasAgreed) return [{ ...command, bytes: packCall(tombstoneFor(logged, logged.answer[1])) }]
    return last.seq > seq ? [command] : []
  })
}
