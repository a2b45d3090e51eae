/** The result for each mutant, as it is stored and as `kills.md` shows it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { GATE_COUNTS } from '../sim/seed-counts.ts'
import { SUBJECTS } from './list.ts'
import type { Mutant } from './mutant.ts'
import type { SeedSearch } from './simulations.ts'
import type { CaughtByTest } from './units.ts'
import { SURVIVORS } from './survivors.ts'

export interface Kill {
  readonly name: string
  /** The first test that failed. Null if none did. */
  readonly test: CaughtByTest | null
  readonly swarm: SeedSearch | null
  /** In core-only simulations, for mutants in the core. */
  readonly bare?: SeedSearch | null
}

export const KILLS = join(import.meta.dirname, 'kills.jsonl')
/** Generated from the results. */
export const PAGE = join(import.meta.dirname, '../../artefacts/kills.md')

export function readKills(): ReadonlyMap<string, Kill> {
  const lines = readFileSync(KILLS, 'utf8').split('\n').filter(Boolean)
  const kills = lines.map((line) => JSON.parse(line) as Kill)
  return new Map(kills.map((kill) => [kill.name, kill]))
}

export function isCaught({ test, swarm, bare }: Kill): boolean {
  return test !== null || isFound(swarm) || isFound(bare)
}

/** False if `npm test -- --all` has neither the test nor the seed that killed the mutant. */
export function isCaughtInGate({ test, swarm, bare }: Kill): boolean {
  const isTested = test !== null && !/\.(search|self)\.test\.ts$/.test(test.file)
  return (
    isTested ||
    (isFound(swarm) && swarm!.seeds <= GATE_COUNTS.whole) ||
    (isFound(bare) && bare!.seeds <= GATE_COUNTS.bare)
  )
}

function isFound(swarmed: SeedSearch | null | undefined): boolean {
  return (swarmed?.invariant ?? null) !== null
}

/** The whole page: totals, and a table for each subject. */
export function pageOf(kills: ReadonlyMap<string, Kill>): string {
  const head =
    '# Mutants, and what kills them\n\nWritten by `npm run mutants`. The last two columns give the seed and the invariant of the first violation, or the number of clean runs.'
  return (
    [
      head,
      numbers(kills),
      ...Object.entries(SUBJECTS).map(([subject, mutants]) => table(subject, mutants, kills)),
    ].join('\n\n') + '\n'
  )
}

function numbers(kills: ReadonlyMap<string, Kill>): string {
  const all = [...kills.values()]
  const byTest = all.filter(({ test }) => test !== null).length
  const bySwarm = all.filter(({ swarm }) => isFound(swarm)).length
  const byBare = all.filter(({ bare }) => isFound(bare)).length
  const inCore = all.filter(({ bare }) => bare != null).length
  const alive = all.filter((kill) => !isCaught(kill)).length
  const late = all.filter((kill) => isCaught(kill) && !isCaughtInGate(kill)).length
  return `Of ${all.length} mutants, ${byTest} fail a test, ${bySwarm} show in full-stack simulations, ${byBare} of ${inCore} in core-only ones, and ${alive} survive, each for the reason given. Only the long searches kill ${late}.`
}

function table(subject: string, mutants: readonly Mutant[], kills: ReadonlyMap<string, Kill>): string {
  const rows = mutants.map(({ name, source }) => {
    const kill = kills.get(name)
    const why = SURVIVORS[name]
    const test =
      kill === undefined
        ? '?'
        : kill.test === null
          ? isCaught(kill)
            ? '-'
            : `survives: ${why}`
          : describeTest(kill.test)
    return `| ${cell(name)} | ${cell(source)} | ${cell(test)} | ${describeSwarm(kill?.swarm)} | ${describeSwarm(kill?.bare)} |`
  })
  return [
    `## ${subject}`,
    '',
    '| mutant | source | first test that fails | full stack | core only |',
    '| --- | --- | --- | --- | --- |',
    ...rows,
  ].join('\n')
}

function describeTest({ file, title }: CaughtByTest): string {
  if (file === '') return title
  return `\`${file.replace(/^tests\/|\.test\.ts$/g, '')}\` ${title.split(' > ').at(-1)!}`
}

function describeSwarm(swarm: SeedSearch | null | undefined): string {
  if (swarm == null) return ''
  return swarm.invariant === null ? `- (${swarm.seeds})` : `${swarm.seeds}: ${cell(swarm.invariant)}`
}

function cell(text: string): string {
  return text.replaceAll('|', '\\|').replaceAll('\n', ' ')
}
