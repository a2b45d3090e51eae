/**
 * The recovery strategy for rooms. Commands that another cluster agreed on and this one never saw are run again under
 * their original sessions and sequence numbers, so each runs once however many tabs submit it. If the other
 * cluster outranks this one, its state replaces this one's instead.
 */
import type { Copy, RecoveryStrategy } from '../recovery/strategy.ts'
import type { StoredSession } from '../host/session-queue.ts'
import type { ReplicaSettings } from '../host/hosted-replica.ts'
import { sessionCreatedAt } from '../replica/session-name.ts'
import { logOf } from '../supervisor/stored-log.ts'
import { refusalIn } from './final-refusal.ts'
import { failuresIn, lossOf, lostIn, supersedes, type Failure, type Loss } from './fork.ts'
import type { CommandNumber, NumberedCall } from './history.ts'
import { isRetry, missingCommands } from './missing-commands.ts'
import { RoomReplica, type Rules } from './room-replica.ts'
import { packCall, type RoomAnswer } from './payload.ts'

/** Called once for each log that is merged, even if nothing of it is lost. `isLost` is valid only during the call. */
export type ReportLoss = (loss: Loss, isLost: (command: CommandNumber) => boolean) => void

/** Called for each log after its commands have run again, with those that had succeeded and are refused now. */
export type ReportFailures = (failures: readonly Failure[]) => void

/** Called for each log after its commands have run again, with the log in which they did. */
export type ReportMerge = (copy: Copy<RoomReplica>, now: Copy<RoomReplica>) => void

/** `by` is this tab's person id, used for the room's internal commands. */
export function roomRecoveryStrategy(
  replication: ReplicaSettings,
  rules: Rules,
  by: string,
  reportLoss?: ReportLoss,
  reportFailures?: ReportFailures,
  reportMerge?: ReportMerge,
): RecoveryStrategy<RoomAnswer, RoomReplica> {
  const empty = (): RoomReplica => new RoomReplica(replication, rules)
  const internalCommand = (argument: number | null): Uint8Array =>
    packCall({ name: '', argument, by, version: rules.version })
  const [reported, compared] = [new Set<string>(), new Set<string>()]
  /** Counts the clusters that this page has been in. */
  let entered = 0
  /** The commands that this page has fast-forwarded over, each with `entered` at that time. */
  const overruled = new Map<string, number>()
  // Only once, or this page and a member that ranks the sides differently would fast-forward in turn for ever.
  const mayOverrule = (commands: readonly string[]): boolean => {
    if (commands.some((id) => (overruled.get(id) ?? entered) !== entered)) return false
    for (const id of commands) overruled.set(id, entered)
    return true
  }
  return {
    empty,
    content() {
      entered++
      return { replica: empty(), filler: internalCommand(null), tooLong: [1, 'too long'] }
    },
    advanceTimeCommand: internalCommand,
    hasAll: (now, copy) => missingCommands(copy, now).length === 0 && !supersedes(copy, now),
    supersedes: (copy, now, isKept) => supersedes(copy, now, isKept ? { isKept } : { mayOverrule }),
    async missingCommands({ node, log, replica, supervisor, newSession, bindToCluster }) {
      const copy = { log, replica }
      if (!reported.has(node)) reportLoss?.(lossOf(copy, supervisor.replica), lostIn(copy, supervisor.replica))
      reported.add(node)
      const unseen = bySession(missingCommands(copy, supervisor.replica), supervisor.replica)
      if (unseen.length === 0 && !compared.has(node)) {
        compared.add(node)
        const [{ main }, now] = [supervisor.host, supervisor.replica]
        const applied = main?.log.slice(main.log.base.index + 1).filter(({ index }) => index <= now.lastApplied)
        reportFailures?.(failuresIn(copy, now, applied))
        if (main !== null) reportMerge?.(copy, { log: logOf(main), replica: now })
      }
      for (const { session } of unseen) if (isRetry(session)) bindToCluster(session)
      const latest = Math.max(0, ...unseen.map(({ session }) => sessionCreatedAt(session)))
      if (latest <= supervisor.replica.time) return unseen
      // First advance the log time. Until then, these sessions would seem to have been created in the future.
      return [
        { session: await newSession(), settled: 0, last: 1, commands: [{ seq: 1, command: internalCommand(latest) }] },
      ]
    },
  }
}

/** `place` keeps the order of commands across sessions. */
function bySession(calls: readonly NumberedCall[], now: RoomReplica): readonly StoredSession[] {
  const sessions = new Map<string, StoredSession['commands'][number][]>()
  for (const [place, call] of calls.entries()) {
    const commands = sessions.get(call.session) ?? []
    commands.push({ seq: call.seq, command: packCall(call), place, isFinal: refusalIn(call) !== null })
    sessions.set(call.session, commands)
  }
  return [...sessions].map(([session, commands]) => ({
    session,
    settled: now.lastSeq(session),
    last: commands.at(-1)!.seq,
    commands,
  }))
}
