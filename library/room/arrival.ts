/** What `openRoom` waits for once it has the state: a keeper that is starting, and `onPeople`. */
import type { Clock, Millis } from '../../shared/host/ports.ts'
import { sleep } from '../../shared/host/sleep.ts'
import { GRACE } from '../../shared/room/people-tracker.ts'
import { connectedPeople } from '../../shared/room/people.ts'
import type { Rules } from '../../shared/room/rules.ts'
import { handledIn, idInKey } from '../../shared/room/schedule.ts'
import type { RoomClient } from './room-client.ts'
import { SUSPENDED_AFTER } from './server-keeper.ts'
import type { KeeperView } from './view.ts'

/**
 * Covers the fallback to a relay and a new leader's grace period. A leader whose app lacks `onPeople` never records an
 * arrival.
 */
export const ARRIVAL_TIMEOUT: Millis = 3 * GRACE
/** A run of `onPeople` that changes nothing notifies no listener, so the record is polled. */
const POLL_INTERVAL: Millis = 20
const RECONNECT_TIMEOUT: Millis = 2_000

interface ArrivingMember {
  readonly client: RoomClient
  readonly rules: Rules
  readonly clock: Clock
  readonly me: string
  /** True if this call of `openRoom` started the member. */
  readonly isFirstCall?: boolean
  serverKeeper?(this: void): KeeperView | undefined
}

/** Lets a player close the page right after the first command, because the server then has it (O26b). */
export function waitForKeeper({ client, clock, serverKeeper }: ArrivingMember): Promise<void> {
  let reconnectBy = -Infinity
  let wasConnected = false
  const isPending = (): boolean => {
    const isConnected = client.host.signaling === 'up'
    // A page that resumes finds its socket closed, which is no sign of an outage.
    if (wasConnected && !isConnected) reconnectBy = clock.now() + RECONNECT_TIMEOUT
    wasConnected = isConnected
    return serverKeeper?.()?.wait === 'starting' || (!isConnected && clock.now() < reconnectBy)
  }
  return waitWhile(clock, isPending, () => serverKeeper?.()?.progress)
}

/**
 * Waits until `onPeople` has run with this user, so that the app finds them in its state (O24). A run that threw counts.
 * Also resolves when `isBlocked` returns true.
 */
export function waitForArrival(member: ArrivingMember, isBlocked: () => boolean): Promise<void> {
  return waitWhile(member.clock, () => isArrivalPending(member) && !isBlocked())
}

/** The timeout starts again whenever `progress` returns another value. Time that the page spent suspended does not count. */
async function waitWhile(clock: Clock, isPending: () => boolean, progress = (): unknown => null): Promise<void> {
  let [seen, waited] = [progress(), 0]
  while (isPending() && waited < ARRIVAL_TIMEOUT) {
    const before = clock.now()
    await sleep(clock, POLL_INTERVAL)
    waited += Math.min(clock.now() - before, SUSPENDED_AFTER)
    if (progress() !== seen) [seen, waited] = [progress(), 0]
  }
}

function isArrivalPending({ client, rules, me, isFirstCall, serverKeeper }: ArrivingMember): boolean {
  const connected = connectedPeople(client.host)
  // A member in Node without presence is not a person.
  if (!rules.onPeople || !connected.has(me)) return false
  const ids = (handledIn(client.replica.leaderExecution.applied().value).people ?? []).map(idInKey)
  // The record of an earlier visit may have this person too. A lone visitor's keeper replaces it at once (O26c).
  const isLoneVisit = isFirstCall === true && connected.size === 1 && serverKeeper?.()?.runsHere === true
  return !ids.includes(me) || (isLoneVisit && ids.length > 1)
}
