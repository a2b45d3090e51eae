/** Large groups, mostly on a network without direct links, simulated in virtual time. */
import { APPS, fullSizeOf, Group } from '../sim/group/group.ts'
import { measureGroup, type GroupFigures } from '../sim/group/measure.ts'
import { arriveAndEdit } from '../sim/group/scenarios.ts'
import type { Figures } from './figures.ts'

export async function groups(): Promise<Figures> {
  const runs: GroupFigures[] = []
  for (const app of APPS) runs.push(await measureGroup({ app, size: 30, blocked: 'all' }))
  runs.push(await measureGroup({ app: 'list', size: 30, blocked: 'the first third' }))
  const worst = (name: keyof GroupFigures): number => Math.round(Math.max(...runs.map((run) => run[name])))
  const full = await arriveAndEdit({ app: 'list', size: fullSizeOf('list'), blocked: 'all' })
  const atOnce = await (await Group.create({ app: 'list', size: 40, blocked: 'none' })).arrive(39, 0)
  return {
    group_at_once_wait_ms: Math.round(atOnce.longestWait),
    group_wait_ms: worst('wait'),
    group_edit_ms: worst('edit'),
    group_failover_ms: worst('failover'),
    group_met_ms: worst('met'),
    group_linked_ms: worst('linked'),
    group_signals_in_use: worst('signalsInUse'),
    group_signals_idle: worst('signalsIdle'),
    group_full_wait_ms: Math.round(full.wait),
    group_full_edit_ms: Math.round(full.firstEdit),
  }
}
