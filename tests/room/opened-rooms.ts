/** Opens the public `Room` object in the in-memory environment of rooms.ts. */
import { KnownPeople } from '../../library/room/known-people.ts'
import { Presence } from '../../library/room/presence.ts'
import { RoomHandle } from '../../library/room/room-handle.ts'
import type { Room } from '../../library/room/types.ts'
import { REPLICA } from '../../shared/limits.ts'
import { ClusterClient } from '../../shared/recovery/cluster-client.ts'
import { roomRecoveryStrategy } from '../../shared/room/recovery-strategy.ts'
import { replicationOf } from '../../shared/room/room-replica.ts'
import { ROOM, type Machine } from '../supervisor/machine.ts'
import type { Rooms, RoomTab } from './rooms.ts'

export interface Opened<State> {
  readonly room: Omit<Room<State, object, { name: string }>, 'do'> & {
    readonly do: Record<string, (...given: unknown[]) => Promise<unknown>>
  }
  readonly client: RoomTab
  /** The state and `waiting` at the moment when `openRoom` would have resolved. Null before. */
  atOpening: Pick<Room<State, object, object>, 'state' | 'waiting'> | null
}

interface OpenOptions {
  readonly isGuest?: boolean
  /** What the transport reports about tabs that it has no link to yet. */
  readonly isConnecting?: () => boolean
  /** Tabs that cannot be reached until the transport is healed. */
  readonly cut?: readonly string[]
  /** Stands for the handover of a member that leaves. */
  readonly beforeLeaving?: () => Promise<void>
}

/** Returns at once. `name` is the tab's id and its user's name. */
export async function beginOpening<State extends object>(
  rooms: Rooms,
  browser: Machine,
  name: string,
  start: State,
  { isGuest = false, isConnecting = () => false, cut = [], beforeLeaving = async () => {} }: OpenOptions = {},
): Promise<Opened<State>> {
  const { clock, net } = rooms.first
  const [replication, rules, shown] = [replicationOf(1, REPLICA), rooms.rules(1), new Presence({ name })]
  const ports = { ...browser.options(name), ...(isGuest && { locks: null }) }
  const transport = Object.defineProperty(net.open(name), 'isConnecting', { get: isConnecting })
  transport.cut(cut)
  let ids = 0
  const options = {
    ...ports,
    replication,
    clock,
    transport,
    presence: () => shown.text,
    randomId: () => `${name}-${++ids}`,
  }
  const { id: me } = await ports.registry.person()
  let handle: RoomHandle | null = null
  const client = await new ClusterClient(options, roomRecoveryStrategy(replication, rules, me), {
    changed: () => handle?.changed(),
  }).begin()
  const names = new KnownPeople(new Map(), ROOM)
  const [submit, leave] = [
    (bytes: Uint8Array) => client.submit(bytes),
    () => beforeLeaving().then(() => client.leave()),
  ]
  handle = new RoomHandle({
    client,
    rules,
    start,
    clock,
    names,
    secret: '',
    link: () => '',
    me,
    shown,
    submit,
    leave,
    now: rules.wall,
    isOnline: () => true,
    send() {},
  })
  const room = handle.room as unknown as Opened<State>['room']
  const opened: Opened<State> = { room, client, atOpening: null }
  void handle.waitForState().then(() => (opened.atOpening = { state: room.state, waiting: room.waiting }))
  return opened
}

/** Returns when `openRoom` would resolve. */
export async function open<State extends object>(
  ...given: Parameters<typeof beginOpening<State>>
): Promise<Opened<State>> {
  const opened = await beginOpening(...given)
  await given[0].until(() => opened.atOpening !== null)
  return opened
}
