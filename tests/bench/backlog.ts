/** A phone with a backlog on throttled mobile data, simulated in virtual time. */
import { SCENARIOS, type SlowLineOptions } from '../sim/slow-line/slow-line.ts'
import type { Figures } from './figures.ts'

const LISTS: readonly Omit<SlowLineOptions, 'bandwidth'>[] = [
  { app: 'unkept list', isDirect: true },
  { app: 'unkept list' },
  { app: 'readable list' },
  { app: 'encrypted list' },
]

export async function backlog(): Promise<Figures> {
  const times: number[] = []
  for (const list of LISTS) times.push(await SCENARIOS['sends 300 offline edits']({ ...list, bandwidth: 64 }))
  return { backlog_64_ms: Math.round(Math.max(...times)) }
}
