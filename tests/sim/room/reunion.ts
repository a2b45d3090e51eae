/** Brings all members of a simulated room together again. */
import type { Millis } from '../../../shared/host/ports.ts'
import type { RoomBrowsers } from './browsers.ts'
import { counterOf } from './counter.ts'

const SETTLE: Millis = 180_000
/** Longer than a member waits for a leader before it switches to another cluster. */
const FORCE_AFTER: Millis = 20_000

/**
 * Heals everything and checks that all members end in one cluster. A new cluster is forced only if there is no leader
 * at all.
 */
export async function reunite(browsers: RoomBrowsers): Promise<void> {
  const { simulation, network, machines } = browsers
  simulation.trace('calm', 'all members are back')
  network.heal()
  for (const page of browsers.pages) page.thaw()
  for (const machine of machines) if (machine.pages.length === 0) browsers.open(machine, machine.tabs[0])
  const end = simulation.now + SETTLE
  let lastLeaderAt = simulation.now
  do {
    await simulation.run(simulation.now + 1_000)
    reloadStopped(browsers)
    if (browsers.pages.some(({ nodes }) => nodes.some(({ role }) => role.name === 'leader'))) {
      lastLeaderAt = simulation.now
    }
    if (simulation.now - lastLeaderAt >= FORCE_AFTER) for (const page of browsers.pages) browsers.forceNewCluster(page)
  } while (simulation.violation === null && !areReconciled(browsers) && simulation.now < end)
  const hasRoom = browsers.pages.some((page) => (browsers.clientOf(page)?.replica.lastApplied ?? 0) > 0)
  if (hasRoom && !areReconciled(browsers)) {
    simulation.fail('all members end in one cluster with one state', describe(browsers))
  }
  if (hasRoom && browsers.unanswered.length > 0) {
    simulation.fail('every caller gets an answer', browsers.unanswered.join())
  }
}

/**
 * Reloads stopped pages. A page whose storage was restored asks for a reload, and a member with a folder restarts by
 * itself (O9).
 */
export function reloadStopped(browsers: RoomBrowsers): void {
  for (const page of browsers.pages) {
    if (browsers.clientOf(page)?.phase.at === 'stopped') {
      browsers.simulation.after(500, () => page.isAlive && browsers.reload(page))
    }
  }
}

function areReconciled(browsers: RoomBrowsers): boolean {
  const clients = browsers.pages.map((page) => browsers.clientOf(page))
  const places = new Set(
    clients.map((client) =>
      JSON.stringify([client?.host.cluster, client?.replica.lastApplied, counterOf(client?.replica)]),
    ),
  )
  const isSettled = clients.every(
    (client) => client !== null && client.isReconciled && client.proposals.count === 0 && client.status.leader !== null,
  )
  return places.size === 1 && isSettled
}

function describe(browsers: RoomBrowsers): string {
  const lines = browsers.pages.map((page) => {
    const client = browsers.clientOf(page)
    if (client === null) return `${page.name} is loading`
    const { host, replica, status, proposals, isSwitching, isReconciled: areCopiesIn } = client
    const pending = proposals.pending().map(({ session, seq }) => `${session}.${seq}`)
    const facts = {
      cluster: host.cluster,
      leader: status.leader,
      applied: replica.lastApplied,
      isSwitching,
      areCopiesIn,
      pending,
    }
    return `${page.name} ${client.phase.at} ${JSON.stringify(facts)}`
  })
  return lines.join('\n')
}
