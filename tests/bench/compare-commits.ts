/**
 * Measures another commit and this one in turn, so that a slow phase of the machine affects both. The other one is
 * built in a temporary checkout, in which this commit's benchmarks take the place of its own.
 */
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { p50, round } from './figures.ts'
import type { Figures } from './figures.ts'
import { ROOT, measure } from './measure.ts'
import type { Options, Part } from './options.ts'

/** The benchmarks, and what they use besides the code that they measure. */
const BENCHMARKS = [
  'tests/bench',
  'tests/support/browser.ts',
  'tests/support/kill.ts',
  'tests/support/plain-chromium.ts',
  'scripts/sim-bundle.ts',
]

/** This commit's figure over the other's: the median round, the lowest and the highest. */
export interface Ratio {
  readonly ratio: number
  readonly from: number
  readonly to: number
}

export async function compare(commit: string, options: Options): Promise<Readonly<Record<string, Ratio>>> {
  const other = checkOut(commit)
  let all: Readonly<Record<string, Ratio>> = {}
  for (const part of options.parts) {
    const startedAt = performance.now()
    const rounds = await measureBoth({ [commit]: other, 'this commit': ROOT }, part, options)
    console.log(`\n${part}, rounds: ${rounds.length}, in ${Math.round((performance.now() - startedAt) / 1_000)} s`)
    if (rounds.length === 0) console.log('cannot be compared')
    else all = { ...all, ...report(commit, rounds) }
  }
  return all
}

function report(commit: string, rounds: readonly Round[]): Readonly<Record<string, Ratio>> {
  const row = (name: string, theirs: string, ours: string, ratio: string): void =>
    console.log(`${name.padEnd(42)} ${theirs.padStart(12)} ${ours.padStart(12)}   ${ratio}`)
  const ratios = ratiosOf(rounds)
  row('', commit.slice(0, 12), 'this commit', 'ratio (lowest to highest)')
  for (const [name, { ratio, from, to }] of Object.entries(ratios)) {
    const median = (whose: keyof Round): string => String(p50(rounds.map((round) => round[whose][name]!)))
    row(name, median('theirs'), median('ours'), `${ratio} (${from} to ${to})`)
  }
  return ratios
}

interface Round {
  readonly theirs: Figures
  readonly ours: Figures
}

/** Stops at the first failure and returns the rounds before it. */
async function measureBoth(
  folders: Readonly<Record<string, string>>,
  part: Part,
  options: Options,
): Promise<readonly Round[]> {
  const rounds: Round[] = []
  for (let k = 0; k < options.rounds; k++) {
    const found: Figures[] = []
    for (const [name, folder] of Object.entries(folders)) {
      const outcome = await measure(folder, part, options)
      if ('failed' in outcome) {
        console.log(`\n${part} failed with ${name}: ${outcome.failed}`)
        return rounds
      }
      found.push(outcome.figures)
    }
    rounds.push({ theirs: found[0]!, ours: found[1]! })
  }
  return rounds
}

/** The ratio of each figure that both commits report. A figure that is zero in the other commit is left out. */
export function ratiosOf(rounds: readonly Round[]): Readonly<Record<string, Ratio>> {
  const names = Object.keys(rounds[0]!.ours).filter((name) => rounds.every(({ theirs }) => (theirs[name] ?? 0) !== 0))
  return Object.fromEntries(
    names.map((name) => {
      const ratios = rounds.map(({ theirs, ours }) => ours[name]! / theirs[name]!)
      return [name, { ratio: round(p50(ratios)), from: round(Math.min(...ratios)), to: round(Math.max(...ratios)) }]
    }),
  )
}

/** Returns the folder of the checkout, which is removed when this process ends. */
function checkOut(commit: string): string {
  const folder = join(mkdtempSync(join(tmpdir(), 'flotilla-beside-')), 'checkout')
  const run = (cwd: string, program: string, ...args: readonly string[]): unknown =>
    execFileSync(program, args, { cwd, stdio: ['ignore', 'ignore', 'inherit'] })
  process.on('exit', () => {
    rmSync(join(folder, '..'), { recursive: true, force: true })
    run(ROOT, 'git', 'worktree', 'prune')
  })
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => process.exit(1))
  console.log(`Building ${commit} in ${folder}`)
  run(ROOT, 'git', 'worktree', 'add', '--quiet', '--detach', folder, commit)
  // Most packages are the same, and npm replaces the others.
  cpSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), { recursive: true, verbatimSymlinks: true })
  run(folder, 'npm', 'install', '--ignore-scripts', '--include=dev', '--no-audit', '--no-fund', '--prefer-offline')
  run(folder, process.execPath, 'scripts/build.mjs')
  rmSync(join(folder, 'tests/bench'), { recursive: true, force: true })
  for (const path of BENCHMARKS) cpSync(join(ROOT, path), join(folder, path), { recursive: true })
  return folder
}
