/**
 * The liveness check of the full-stack simulation: after the faults are healed, all tabs must agree within a time
 * limit.
 */
import type { Millis } from '../../../shared/host/ports.ts'
import { configurationOf } from '../../../shared/raft/node.ts'
import type { RaftNode } from '../../../shared/raft/node.ts'
import { isMember } from '../../../shared/raft/quorum.ts'
import type { FaultInjector } from './fault-injector.ts'
import type { Cluster } from '../../../shared/sim/cluster.ts'
import type { Prng } from '../../../shared/sim/prng.ts'
import type { SimMachine } from '../../../shared/sim/machine.ts'

const STEP: Millis = 50
/** Time limit for each wait: enough for an election, a handshake, an adoption and slow disks. */
const SETTLE: Millis = 60_000
/** Enough time for a stopped page to reload and connect, and for another clone of it to be detected. */
const AFTER_COPIES: Millis = 5_000

export async function checkLiveness(cluster: Cluster, injector: FaultInjector): Promise<void> {
  const { losses, machines } = cluster
  cluster.calm()
  if (cluster.copies.areLive) return checkClonesStop(cluster, injector)
  const enough = drawQuorum(cluster)
  if (enough.length < machines.length) {
    injector.healOnly(enough)
    await checkProgress(cluster, injector, enough, () => !losses.canProgress(enough, enough))
  }
  injector.end()
  await checkProgress(cluster, injector, machines)
  await checkEquality(cluster)
}

async function checkEquality(cluster: Cluster): Promise<void> {
  const { simulation, oracle } = cluster
  await waitFor(cluster, 'equal logs', () => haveEqualLogs(cluster))
  if (simulation.violation !== null) return
  const leaders = cluster.pages.flatMap(({ nodes }) => nodes).filter(({ role }) => role.name === 'leader')
  if (leaders.length !== 1) simulation.fail('one leader', leaders.map(({ id }) => id).join())
  for (const page of cluster.pages) oracle.checkView(page.name, page.client!.replica)
  oracle.checkNothingLost()
  checkLinearizable(cluster)
}

function checkLinearizable({ clients, oracle, simulation }: Cluster): void {
  const unexplained = clients.history.check((id) => oracle.indexOf(id))
  if (unexplained !== null) simulation.fail('linearizable', unexplained)
}

/**
 * The liveness check after a profile was cloned. With the network healed, no node may run twice for long, and no
 * retired node may run again. If a majority of the voters was never cloned and no cluster-wide invariant was violated,
 * the other browsers must make progress.
 */
async function checkClonesStop(cluster: Cluster, injector: FaultInjector): Promise<void> {
  const { copies, machines, oracle, simulation } = cluster
  injector.end()
  await waitFor(cluster, 'every copy is told', () => copies.runningTwice.length === 0)
  const end = simulation.now + AFTER_COPIES
  await waitFor(cluster, 'the told ones start anew', () => {
    injector.reloadStopped(cluster.pages)
    return simulation.now >= end && copies.runningTwice.length === 0
  })
  copies.check()
  // A clone may lack entries that its original acked to this leader. It then waits for the next leader.
  const others = machines.filter(({ index }) => !copies.involves(index))
  await checkProgress(cluster, injector, others, () => !copies.hasIntactMajority)
  if (!copies.hasIntactMajority) return
  for (const page of others.flatMap(({ pages }) => pages)) oracle.checkView(page.name, page.client!.replica)
  checkLinearizable(cluster)
}

/**
 * Checks that these browsers' pending commands are agreed, and then one more command and read per page. `mustWait`
 * excuses a cluster that cannot progress.
 */
async function checkProgress(
  cluster: Cluster,
  injector: FaultInjector,
  machines: readonly SimMachine[],
  mustWait: () => boolean = () => false,
): Promise<void> {
  const who =
    machines.length < cluster.machines.length
      ? `of browsers ${machines.map(({ index }) => index + 1).join()}`
      : 'of all'
  await waitFor(cluster, `everybody ${who} is here and nothing is pending`, () => {
    injector.reloadStopped(machines.flatMap(({ pages }) => pages))
    return isSettled(machines) || mustWait()
  })
  const pages = machines.flatMap((machine) => machine.pages)
  for (const page of pages) cluster.clients.submit(page)
  for (const page of pages) cluster.readers.read(page)
  const areAnswered = (): boolean => pages.every((page) => !page.isAlive || cluster.readers.waiting(page) === 0)
  await waitFor(cluster, `a command of every page ${who} is agreed`, () => {
    // A page may learn only now that its build is too old.
    injector.reloadStopped(machines.flatMap(({ pages }) => pages))
    return isSettled(machines) || mustWait()
  })
  await waitFor(cluster, `a read of every page ${who} is answered`, () => {
    // A page's command may have been agreed or returned before the page learned that its build is too old.
    injector.reloadStopped(machines.flatMap(({ pages }) => pages))
    return areAnswered() || mustWait()
  })
}

/**
 * A random set of browsers whose disks hold a majority of the voters in every configuration that may be in force among
 * them. They must make progress even if the others never return. All browsers if no smaller set suffices.
 */
function drawQuorum({ machines, losses, simulation }: Cluster): readonly SimMachine[] {
  const enough: SimMachine[] = []
  for (const machine of shuffled(machines, simulation.prng('spared'))) {
    enough.push(machine)
    if (losses.holdMajority(enough)) break
  }
  return enough
}

function shuffled<T>(all: readonly T[], prng: Prng): readonly T[] {
  return all
    .map((one) => ({ one, at: prng.next() }))
    .toSorted((a, b) => a.at - b.at)
    .map(({ one }) => one)
}

async function waitFor(cluster: Cluster, what: string, condition: () => boolean): Promise<void> {
  const { simulation } = cluster
  const end = simulation.now + SETTLE
  while (simulation.violation === null && !condition()) {
    if (simulation.now >= end) {
      return simulation.fail('progress once all is well', `never: ${what}\n${describeMachines(cluster)}`)
    }
    await simulation.run(simulation.now + STEP)
  }
}

/** True if every page is running with nothing pending, and every outbox is empty. */
function isSettled(machines: readonly SimMachine[]): boolean {
  const pages = machines.flatMap((machine) => machine.pages)
  return (
    pages.every(
      ({ client }) => client?.phase.at === 'here' && client.host.main !== null && client.proposals.count === 0,
    ) && machines.every(({ storage }) => storage.unsettled === 0)
  )
}

/**
 * True if all running members have the leader's log. Removed nodes are skipped, because they may not know of their
 * removal yet.
 */
function haveEqualLogs({ pages, invariants, oracle }: Cluster): boolean {
  const nodes = pages.flatMap((page) => page.nodes)
  const leader = nodes.find(({ role }) => role.name === 'leader')
  if (leader === undefined) return false
  const isEqual = (node: RaftNode): boolean =>
    node.commitIndex === invariants.lastCommitted && node.log.lastIndex === leader.log.lastIndex
  const inForce = configurationOf(leader)
  const areMembersEqual = nodes.every((node) => !isMember(inForce, node.id) || isEqual(node))
  return areMembersEqual && pages.every(({ client }) => client?.replica.lastApplied === oracle.lastApplied)
}

/** Describes the state of all machines, for a failure report. */
function describeMachines({ machines }: Cluster): string {
  return machines
    .flatMap(({ index, pages, storage }) => [
      `machine ${index + 1} stores ${[...storage.journals.keys()].join()}`,
      ...pages.map(({ name, client, nodes }) => {
        const status = client?.status
        const phase = client === null ? 'loading' : JSON.stringify(client.phase)
        return `  ${name} ${phase} pending ${status?.pending} majority ${status?.majority} leader ${status?.leader} links ${status?.peers.length} ${nodes.map(describe).join('; ')}`
      }),
    ])
    .join('\n')
}

function describe(node: RaftNode): string {
  const { voters, learners } = configurationOf(node)
  const members = [voters, learners].map((some) => some.map(({ node: id }) => id).join()).join(' / ')
  return `${node.id} ${node.role.name} t${node.currentTerm} log ${node.log.lastIndex}@${node.log.lastTerm} commit ${node.commitIndex} {${members}}`
}
