/** Runs one part of the benchmarks in a process of its own, so that no part suffers from what another one left behind. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Figures } from './figures.ts'
import { argsFor } from './options.ts'
import type { Options, Part } from './options.ts'

export type Outcome = { readonly figures: Figures } | { readonly failed: string }

export const ROOT = join(import.meta.dirname, '../..')
const TSX = join(ROOT, 'node_modules/tsx/dist/cli.mjs')
/** Far more than any part needs. */
const LIMIT_MS = 20 * 60_000
const LIMIT_MS_PER_CLOSING = 60_000

/** `root`: the folder of the commit that is measured. It has this commit's benchmarks, and its page is built. */
export async function measure(root: string, part: Part, options: Options): Promise<Outcome> {
  const args = argsFor(part, options)
  const timeout = LIMIT_MS + options.closings * LIMIT_MS_PER_CLOSING
  try {
    const { stdout } = await promisify(execFile)(process.execPath, [TSX, 'tests/bench/part.ts', ...args], { cwd: root, timeout })
    return JSON.parse(stdout.trimEnd().split('\n').at(-1)!) as Outcome
  } catch (error) {
    const isLate = error instanceof Error && 'killed' in error && error.killed === true
    return { failed: isLate ? `not done after ${timeout / 60_000} minutes` : String(error) }
  }
}
