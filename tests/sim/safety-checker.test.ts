/** The safety checker follows a node while its page opens and as it dies, and is as strict there as elsewhere. */
import { expect, test } from 'vitest'
import type { Transition } from '../../shared/host/transition.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import { Cluster } from '../../shared/sim/cluster.ts'
import { openListSupervisor, SimPage, type PageOwner } from '../../shared/sim/page.ts'
import { Simulation } from '../../shared/sim/simulation.ts'
import { profileOf } from './recovery/run.ts'

type Step = Extract<Transition, { type: 'stepped' }>

test('the safety checker accepts a snapshot of entries that a node committed as its page died', async () => {
  let isDoomed = false
  const { cluster, page } = await soleVoter(({ type }, { seat }) => isDoomed && type === 'saved' && seat.page?.crash())
  const known = cluster.invariants.lastCommitted
  isDoomed = true
  await act(cluster, () => submitMany(cluster, page))
  isDoomed = false
  expect(cluster.invariants.journals.of(page.seat.remembered!)?.covered).toBeGreaterThan(known)
  await act(cluster, () => cluster.open(cluster.machines[0]!, page.seat))
  expect(cluster.simulation.violation).toBeNull()
})

test('the safety checker accepts a snapshot of entries that a node committed before its client had opened', async () => {
  const { cluster, page } = await soleVoter()
  const known = cluster.invariants.lastCommitted
  cluster.machines[0]!.removeTab(page.seat)
  page.trap = 'landed'
  await act(cluster, () => submitMany(cluster, page))
  expect(cluster.invariants.lastCommitted).toBe(known)
  const next = new SimPage(cluster, page.home, page.seat)
  await act(cluster, () =>
    next.load(
      async (changed) => {
        const client = await openListSupervisor(next.options, changed, { transition: next.observe })
        await new Promise<void>((resolve) => cluster.simulation.after(1_000, () => next.answer(resolve)))
        return client
      },
      () => {},
    ),
  )
  expect(next.nodes[0]?.snapshot?.index).toBeGreaterThan(known)
  expect(cluster.simulation.violation).toBeNull()
})

const commitUnsaved = (node: RaftNode): RaftNode => ({ ...node, commitIndex: node.log.lastIndex })
const snapshotUncommitted = (node: RaftNode): RaftNode => ({
  ...node,
  snapshot: { ...node.snapshot!, index: node.log.lastIndex, term: node.log.lastTerm },
})

test.each([
  ['committed on a quorum', 'is opening', commitUnsaved],
  ['committed on a quorum', 'has died', commitUnsaved],
  ['a snapshot holds what is committed', 'is opening', snapshotUncommitted],
  ['a snapshot holds what is committed', 'has died', snapshotUncommitted],
])('the safety checker reports a violation of "%s" in a page that %s', async (invariant, state, corrupt) => {
  const steps: Step[] = []
  const { cluster, page } = await soleVoter((transition) => transition.type === 'stepped' && steps.push(transition))
  const { simulation, invariants } = cluster
  simulation.after(0, () => submitMany(cluster, page))
  await simulation.run(simulation.now + 1_000, () => steps.at(-1)!.after.log.lastIndex > invariants.lastCommitted)
  page.crash()
  const step = steps.at(-1)!
  const observer = state === 'has died' ? page : new SimPage(cluster, page.home, page.seat)
  observer.observe({ ...step, after: corrupt(step.after) })
  expect(simulation.violation?.invariant).toBe(invariant)
})

/** A list with one tab, which takes snapshots as often as it may. */
async function soleVoter(transition?: PageOwner['transition']): Promise<{ cluster: Cluster; page: SimPage }> {
  const simulation = new Simulation({ seed: 1, budget: 10_000, trace: null })
  const cluster = new Cluster(simulation, { ...profileOf(1), snapshotAfter: 1 }, transition)
  await act(cluster, () => cluster.createList(cluster.newMachine()))
  return { cluster, page: cluster.pages[0]! }
}

async function act({ simulation }: Cluster, action: () => unknown): Promise<void> {
  simulation.after(0, action)
  await simulation.run(simulation.now + 3_000)
}

function submitMany({ clients }: Cluster, page: SimPage): void {
  for (let k = 0; k < 30; k++) clients.submit(page)
}
