/** Opens or creates a room. Shared by the browser and Node entry points. */
import { ClusterClient } from '../../shared/recovery/cluster-client.ts'
import { SETTINGS } from '../../shared/host/settings.ts'
import type { SupervisorOptions, SupervisorPorts } from '../../shared/supervisor/options.ts'
import type { Opening, OpenLink } from '../../shared/supervisor/connect.ts'
import { LIMITS, REPLICA } from '../../shared/limits.ts'
import type { AnswerTracker } from '../../shared/room/answer-tracker.ts'
import { plain } from '../../shared/room/draft.ts'
import { replicationOf, RoomReplica, type Rules } from '../../shared/room/room-replica.ts'
import type { RoomAnswer } from '../../shared/room/payload.ts'
import { roomRecoveryStrategy } from '../../shared/room/recovery-strategy.ts'
import { trackAnswers, type AnswerListener } from './changed-answer.ts'
import { KnownPeople, type Notes } from './known-people.ts'
import { RoomHandle, type UntypedRoom } from './room-handle.ts'
import { warnOfNoServer } from './server-address.ts'
import { Presence } from './presence.ts'
import { checkOptions, type UntypedRoomOptions } from './options.ts'
import { createSeededNode, storeFirstNode } from '../../shared/supervisor/create-node.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createSecret } from '../../shared/wire/share-link.ts'

export type RoomClient = ClusterClient<RoomAnswer, RoomReplica>
export type RoomOpening = Pick<Opening<never>, 'secret' | 'replication' | 'settings' | 'shows'>

/** The page or process that opens a room. */
export interface RoomEnvironment {
  readonly ports: SupervisorPorts
  readonly notes: Notes
  /** The folder of the signaling server, with a slash at the end. */
  readonly server: string
  /** The secret of the room's link. Null to create a new room. */
  readonly secret: string | null
  linkTo(secret: string): string
  /** `begin` may be passed an additional change listener. */
  open(about: RoomOpening, begin: (options: SupervisorOptions, changed?: () => void) => Promise<RoomClient>): Promise<OpenRoom>
}

/** `client` is replaced if the member restarts (O9). */
interface OpenRoom extends Pick<OpenLink<unknown, RoomClient>, 'room' | 'client'> {
  leave(this: void): Promise<void>
}

/** A slow network may take this long to connect. */
const SERVER_WITHIN_MS = 10_000

/** Rooms retain a longer log tail, because reconciling two clusters replays commands from the log. */
const TAIL = { ...SETTINGS, logTail: LIMITS.roomTail }

export async function openRoomIn(place: RoomEnvironment, options: UntypedRoomOptions): Promise<UntypedRoom> {
  const { ports, notes, server } = place
  const { clock, registry } = ports
  checkOptions(options)
  const { version = 1, commands, upgrade, onChangedAnswer } = options
  const rules: Rules & AnswerListener = { version, commands, upgrade, onChangedAnswer, wall: () => clock.wall() }
  const replication = replicationOf(rules.version, REPLICA)
  const [start, shown] = [plain(options.start, 'start'), new Presence(options.me ?? {})]
  const secret = place.secret ?? (await createRoom(ports, new RoomReplica(replication, rules), start))
  const { id: me } = await registry.person()
  let handle: RoomHandle | null = null
  let answers: AnswerTracker | null = null
  const opened = await place.open({ secret, replication, settings: TAIL, shows: () => shown.text }, (given, changed) => {
    const notify = (): void => {
      handle?.changed()
      answers?.check()
      changed?.()
    }
    return new ClusterClient(given, roomRecoveryStrategy(replication, rules, me), { changed: notify }).begin()
  })
  answers = trackAnswers(opened, rules)
  let hasLeft = false
  const end = (): Promise<void> => {
    hasLeft = true
    return opened.leave()
  }
  const link = place.linkTo(secret)
  handle = new RoomHandle({
    get client() {
      return opened.client
    },
    rules,
    start,
    shown,
    me,
    clock,
    names: new KnownPeople(notes, opened.room),
    link,
    submit: (bytes) => answers.submit(bytes),
    leave: end,
  })
  clock.wake(clock.now() + SERVER_WITHIN_MS, () => !hasLeft && opened.client.host.signaling === 'down' && warnOfNoServer(server))
  await handle.waitForState()
  return handle.room
}

/** Stores a new room, and only then returns the secret of its link. */
async function createRoom(ports: SupervisorPorts, replica: RoomReplica, start: unknown): Promise<string> {
  const { clock, disk, locks, randomId, remembered } = ports
  if (locks === null)
    throw new Error(
      'This browser stores nothing for this page, so it cannot begin a room. Open the page by https or at localhost, and allow its data.',
    )
  const secret = createSecret(crypto.getRandomValues(new Uint8Array(16)))
  const { room } = keysOf(secret)
  replica.begin(start, Math.round(clock.wall()))
  const created = await storeFirstNode({ ...ports, room }, { cluster: randomId() }, (identity) => createSeededNode(disk, identity, replica))
  if (created?.ok !== true) throw new Error('This browser could not store the room. It may have no room left.', { cause: created?.error })
  remembered.set(room, created.value)
  return secret
}
