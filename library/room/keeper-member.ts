/** Runs a room's encrypted keeper in a tab. It has a replica of its own, and runs the commands of that tab's app. */
import { configurationOf } from '../../shared/raft/node.ts'
import { isQuorum } from '../../shared/raft/quorum.ts'
import { ClusterClient } from '../../shared/recovery/cluster-client.ts'
import type { Loss } from '../../shared/room/fork.ts'
import type { PeopleTracker } from '../../shared/room/people-tracker.ts'
import { roomRecoveryStrategy, type ReportFailures } from '../../shared/room/recovery-strategy.ts'
import { reseedKeeper, type ReseedRequest } from '../../shared/room/reseed.ts'
import { RoomClock } from '../../shared/room/room-clock.ts'
import { RoomReplica } from '../../shared/room/room-replica.ts'
import type { Rules } from '../../shared/room/rules.ts'
import { Scheduler } from '../../shared/room/scheduler.ts'
import { resultLimitFor } from '../../shared/room/stored-results.ts'
import type { Opening } from '../../shared/supervisor/connect.ts'
import { hasNoCommand } from '../../shared/room/unused.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import type { GrantedLog } from '../../shared/keeper/encrypted/keeper-run.ts'
import { ListRepair } from '../../shared/keeper/list-repair.ts'
import type { KeeperPorts } from '../../shared/keeper/ports.ts'
import { ServerMember, type ServeOptions } from '../../shared/keeper/server-member.ts'
import type { KeptRoomCreation } from './kept-creation.ts'
import type { RoomClient } from './room-client.ts'

/** The member of the tab that runs the keeper. */
export interface HostingMember {
  readonly about: Pick<Opening<never>, 'secret' | 'replication' | 'settings' | 'app'>
  /** A hot reload changes them in place. */
  readonly rules: Rules
  readonly people: PeopleTracker
  /** These get what the keeper's own log loses in a merge, because its authors may all be away. */
  readonly reportLoss: (loss: Loss) => void
  readonly reportFailures: ReportFailures
}

/** A tab's request to a run of the keeper, and that run's reply. */
export interface KeeperStart {
  request: ReseedRequest | null
  isDeclined: boolean
  /** Follows from the grant. */
  resultLimit: number
}

export const votesAlone = ({ host: { main } }: RoomClient): boolean =>
  main !== null && isQuorum(configurationOf(main), (voter) => voter === main.id)

/** Only the sole voter is sure to have every command of the room (K54b). */
export function isUnused(keeper: RoomClient): boolean {
  const { main } = keeper.host
  return main !== null && votesAlone(keeper) && !keeper.isSwitching && hasNoCommand(keeper.replica, main)
}

/** A log holds a snapshot with its history of commands, up to as many bytes of entries, and the entries before it. */
export const stateLimitFor = (logBytes: number): number => Math.floor(logBytes / 4)

export async function serveRoom(
  opening: KeeperPorts,
  { about, rules: tabRules, people, reportLoss, reportFailures }: HostingMember,
  { tuning, onFailure = () => {}, onChange, ...network }: ServeOptions,
  { tabs, size, maxSize, serverTime }: GrantedLog,
  start: KeeperStart,
  creation: KeptRoomCreation,
): Promise<ServerMember<RoomClient>> {
  let member: ServerMember<RoomClient> | null = null
  // A new keeper first follows a tab, whose clock may be wrong.
  const roomClock = new RoomClock(serverTime, { followsLeader: false })
  const scheduler = new Scheduler(roomClock, people.forKeeper(tabs))
  const stateLimit = maxSize === undefined ? undefined : stateLimitFor(maxSize)
  const own: Partial<Rules> = {
    clock: roomClock,
    people: scheduler.people,
    stateLimit,
    votesAlone: () => member === null || votesAlone(member.client),
  }
  const rules = new Proxy(tabRules, { get: (_, key: keyof Rules) => (key in own ? own : tabRules)[key] })
  const repair = new ListRepair(opening.ports, opening.problems, keysOf(about.secret).room)
  await repair.inspect()
  const { id } = await opening.ports.registry.person()
  let isOpen = true
  const release = (): void => {
    isOpen = false
    scheduler.stop()
    opening.release()
  }
  const update = (): void => {
    if (member === null || !isOpen) return
    repair.update(member)
    onChange?.()
  }
  const common = { opening: { ...opening, release }, presence: () => '{}', keeps: true, onFailure }
  member = await ServerMember.open({ ...about, ...network, ...common }, async (given, changed) => {
    const handleChange = (): void => {
      changed()
      scheduler.changed()
      // Deferred, because the repair may force a new cluster, which must not happen during a node's step.
      void Promise.resolve().then(update)
    }
    // Members take an entry that is marked as kept for committed, whatever their commit index says (O27a).
    const settings = { ...(tuning?.settings ?? given.settings), sendsAfterSave: true }
    const options = { ...given, ...tuning, settings, roomClock, handleClockFrame: scheduler.handleClockFrame }
    const empty = (): RoomReplica => new RoomReplica(about.replication, rules)
    const log = { size, maxSize }
    start.resultLimit = resultLimitFor(maxSize ?? Infinity)
    if (creation.isDue) await creation.seed(options, empty(), serverTime())
    const { request } = start
    const isAdopted = await reseedKeeper({ ...options, empty, log, stateLimit, reportLoss, reportFailures }, request)
    if (request !== null) start.isDeclined = !isAdopted
    const strategy = roomRecoveryStrategy(about.replication, rules, id, reportLoss, reportFailures)
    return new ClusterClient(options, strategy, { changed: handleChange }).begin()
  })
  const { client } = member
  scheduler.start(() => client, rules)
  return member
}
