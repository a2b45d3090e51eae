/** A group arrives within ten seconds, edits, goes idle, and loses its leader. Times are virtual milliseconds. */
import { Group, type GroupOptions } from './group.ts'

/** The upper bound of each figure, for up to thirty devices. */
export const AIMS = {
  /** The longest wait for the list, or for `openRoom`. */
  wait: 2_000,
  /** The last device edits as soon as it has the items: until all have that edit. */
  firstEdit: 2_000,
  /** From the last arrival until all show each other. */
  met: 15_000,
  /** At the end of that time, every player of a room sends a message to all. */
  lostMessages: 0,
  /** From the last arrival until every device that can link directly has done so. */
  linked: 30_000,
  /** The slowest of five edits, until all have it. */
  edit: 700,
  /** Signals a second at the server, with an edit every two seconds. */
  signalsInUse: 300,
  /** From the last edit until all are idle. */
  idleAfter: 20_000,
  signalsIdle: 60,
  /** The signals between devices that can link, in use and idle. */
  avoidableSignals: 0,
  /** An edit that is made as the leader's tab closes. */
  failover: 2_000,
}

/** The aim for `wait` with 300 items, or if the first tab is frozen. */
export const SLOW_WAIT = 5_000

export type GroupFigures = typeof AIMS

export async function measureGroup(options: GroupOptions): Promise<GroupFigures> {
  const group = await Group.create(options)
  const { longestWait: wait, lastArrival } = await group.arrive(options.size - 1, 10_000)
  const firstEdit = await group.edit()
  await group.until(() => group.haveMet)
  const met = group.now - lastArrival
  await group.until(() => group.haveLinked, AIMS.met - met)
  let linked = group.haveLinked ? group.now - lastArrival : null
  await group.pass(Math.max(0, lastArrival + AIMS.met - group.now))
  const lostMessages = await group.sendToAll()
  await group.until(() => group.haveLinked)
  linked ??= group.now - lastArrival
  // A tab looks for a relay peer every five seconds.
  await group.pass(10_000)

  group.meter.pairs.length = 0
  let edit = 0
  const signalsInUse = await group.signalRate(async () => {
    for (const author of group.devices.slice(-5)) {
      const took = await group.edit(author)
      edit = Math.max(edit, took)
      await group.pass(Math.max(0, 2_000 - took))
    }
  })
  const idleAfter = await group.until(() => group.isIdle)
  await group.pass(5_000)
  // Two periods of the rarest ping through the server.
  const signalsIdle = await group.signalRate(() => group.pass(48_000))
  const { avoidableSignals } = group

  group.remove(group.leader, 'close')
  const failover = await group.edit()
  return {
    wait,
    firstEdit,
    met,
    lostMessages,
    linked,
    edit,
    signalsInUse,
    idleAfter,
    signalsIdle,
    avoidableSignals,
    failover,
  }
}

/** The figures that exceed their aim. */
export function missedAims(figures: Partial<GroupFigures>): Partial<GroupFigures> {
  return Object.fromEntries(Object.entries(figures).filter(([name, value]) => value > AIMS[name as keyof GroupFigures]))
}
