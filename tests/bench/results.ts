/** Stores the newest figures of each part, and regenerates the tables in docs/benchmarks.md and the README. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { findChromium } from '../support/browser.ts'
import type { Figures } from './figures.ts'
import { ROOT } from './measure.ts'
import type { Part } from './options.ts'
import { withFigures, withResults } from './tables.ts'

export interface Measured {
  readonly commit: string
  readonly machine: string
  /** How long the measurement took. */
  readonly seconds?: number
  readonly figures: Figures
}

export type Results = Readonly<Partial<Record<Part, Measured>>>

const STORED = join(import.meta.dirname, 'results.json')
export const PAGE = join(ROOT, 'docs/benchmarks.md')
export const README = join(ROOT, 'README.md')

export function readResults(): Results {
  return existsSync(STORED) ? (JSON.parse(readFileSync(STORED, 'utf8')) as Results) : {}
}

/** Replaces the earlier figures of this part. */
export function keep(part: Part, figures: Figures, seconds: number): void {
  const [cpu] = cpus()
  const machine = `${cpus().length} cores (${cpu?.model.trim() ?? 'unknown'}), Node ${process.versions.node}, ${outputOf(findChromium() ?? 'chromium', '--version')}`
  const results = { ...readResults(), [part]: { commit: commitHere(), machine, seconds, figures } }
  writeFileSync(STORED, `${JSON.stringify(results, null, 2)}\n`)
  writeFileSync(PAGE, withResults(readFileSync(PAGE, 'utf8'), results))
  writeFileSync(README, withFigures(readFileSync(README, 'utf8'), results))
}

function commitHere(): string {
  const hasChanges = outputOf('git', 'status', '--porcelain', '--', 'shared', 'client', 'server', 'library') !== ''
  return outputOf('git', 'rev-parse', '--short', 'HEAD') + (hasChanges ? ', with changes' : '')
}

/** The output of a program, or `unknown` if it cannot be run. */
function outputOf(program: string, ...args: readonly string[]): string {
  try {
    return execFileSync(program, args, { cwd: ROOT, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim()
  } catch {
    return `no ${program}`
  }
}
