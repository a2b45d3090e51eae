/** Stores the newest figures of each part, and regenerates the tables in docs/benchmarks.md, the README and aims.md. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { BUILD } from '../../shared/limits.ts'
import { findChromium } from '../support/browser.ts'
import type { Figures } from './figures.ts'
import { ROOT } from './measure.ts'
import type { Part } from './options.ts'
import { aimsPage, withFigures, withResults } from './tables.ts'

/** One call of `npm run bench`. */
export interface Run {
  readonly release: string
  /** In ISO 8601. It identifies the run. */
  readonly startedAt: string
  readonly commit: string
  readonly machine: string
}

export interface Measured extends Run {
  /** How long the measurement took. */
  readonly seconds?: number
  readonly figures: Figures
}

export type Results = Readonly<Partial<Record<Part, Measured>>>

const STORED = join(import.meta.dirname, 'results.json')
export const PAGE = join(ROOT, 'docs/benchmarks.md')
export const AIMS = join(import.meta.dirname, 'aims.md')
export const README = join(ROOT, 'README.md')

export function readResults(): Results {
  return existsSync(STORED) ? (JSON.parse(readFileSync(STORED, 'utf8')) as Results) : {}
}

export function describeRun(): Run {
  const [cpu] = cpus()
  const machine = `${cpus().length} cores (${cpu?.model.trim() ?? 'unknown'}), Node ${process.versions.node}, ${outputOf(findChromium() ?? 'chromium', '--version')}`
  return { release: BUILD, startedAt: new Date().toISOString(), commit: commitHere(), machine }
}

/** Replaces the earlier figures of this part. */
export function publish(part: Part, measured: Measured): void {
  const results = { ...readResults(), [part]: measured }
  writeFileSync(STORED, `${JSON.stringify(results, null, 2)}\n`)
  writeFileSync(AIMS, aimsPage(results))
  writeFileSync(PAGE, withResults(readFileSync(PAGE, 'utf8'), results))
  writeFileSync(README, withFigures(readFileSync(README, 'utf8'), results))
}

function commitHere(): string {
  const hasChanges = outputOf('git', 'status', '--porcelain', '--', 'shared', 'client', 'server', 'library') !== ''
  return outputOf('git', 'rev-parse', '--short', 'HEAD') + (hasChanges ? ', with changes' : '')
}

/** The output of a program, or a note that it cannot be run. */
function outputOf(program: string, ...args: readonly string[]): string {
  try {
    return execFileSync(program, args, { cwd: ROOT, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim()
  } catch {
    return `no ${program}`
  }
}
