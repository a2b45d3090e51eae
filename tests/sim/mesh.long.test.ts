/** Runs the real mesh code in simulations in which two browsers never connect directly, so that frames are relayed. */
import { expect, onTestFinished, test } from 'vitest'
import { Topology } from '../../shared/mesh/topology.ts'
import { searchMeshSeeds } from './mesh.ts'
import { FIRST_GROUP_SEED, runMeshSeed } from './mesh/run.ts'
import { COUNTS } from './seed-counts.ts'

test('N7, N10, N15: all invariants hold and all tabs agree when two browsers can never connect directly', async () => {
  const { broken, carried, byServer, hiddenTransfers } = await searchMeshSeeds([], COUNTS.meshed)
  expect(broken).toEqual([])
  expect(carried).toBeGreaterThan(5 * COUNTS.meshed)
  expect(byServer).toBeGreaterThan(5 * COUNTS.meshed)
  expect(hiddenTransfers, 'transfers away from a hidden browser (L13)').toBeGreaterThan(0)
})

test('N10, N15, N16, N18e: all invariants hold and all tabs agree with more than nine tabs, of which some are blocked', async () => {
  const reached = watchTopology()
  for (let seed = FIRST_GROUP_SEED; seed < FIRST_GROUP_SEED + COUNTS.meshed; seed++) {
    const { violation, mostTabs, byServer } = await runMeshSeed({ seed })
    expect(violation, `npm run sim -- --mesh --seed ${seed}`).toBeNull()
    expect(mostTabs).toBeGreaterThan(9)
    expect(byServer).toBeGreaterThan(0)
  }
  expect(reached).toEqual({ crowdedSearch: true, overloadedLeader: true })
})

/** Records whether a crowded tab searched for longer (N16g), and whether a large room's leader was overloaded (N18e). */
function watchTopology() {
  const reached = { crowdedSearch: false, overloadedLeader: false }
  // oxlint-disable-next-line unbound-method -- both are called with their instance
  const { searchesBeforeServer, tick } = Topology.prototype
  onTestFinished(() => void Object.assign(Topology.prototype, { searchesBeforeServer, tick }))
  Topology.prototype.searchesBeforeServer = function (tab) {
    const searches = searchesBeforeServer.call(this, tab)
    reached.crowdedSearch ||= searches > 3
    return searches
  }
  Topology.prototype.tick = function (now, isLagging) {
    tick.call(this, now, isLagging)
    reached.overloadedLeader ||= isLagging && this.leads && this.others > 8 && this.linked().length < this.others
  }
  return reached
}
