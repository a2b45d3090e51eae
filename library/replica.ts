/** `flotilla/replica`: applies the commands in a log of your own exactly once, with any state machine. */
import { Replica } from '../shared/replica/replica.ts'
import type { StateMachine } from '../shared/replica/state-machine.ts'
import { checksum } from '../shared/wire/hash.ts'
import { pack } from '../shared/wire/msgpack.ts'
import { REPLICATION } from './bootstrap.ts'

export type { Outcome, Replica, Stop } from '../shared/replica/replica.ts'
export type {
  Applied,
  CommandContext,
  StateMachine as Machine,
  ReplicaBody,
  ReplicaEntry,
  ReplicaHeader,
} from '../shared/replica/state-machine.ts'

/**
 * Wraps a state machine with client sessions. Pass entries to `applyEntry` in log order; it returns the outcome of each
 * command. A command that is in the log more than once is applied once.
 */
export function replicate<R>(machine: StateMachine<R>): Replica<R> {
  const { levels, checksumEvery, sessions } = REPLICATION
  return new Replica(machine, levels, { every: checksumEvery, hash: (snapshot) => checksum(pack(snapshot)) }, sessions)
}
