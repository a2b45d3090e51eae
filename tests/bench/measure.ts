/**
 * Runs one part of the benchmarks in a process of its own, so that no part suffers from what another one left behind.
 */
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import type { Figures } from './figures.ts'
import { argsFor } from './options.ts'
import type { Options, Part } from './options.ts'

export type Outcome = { readonly figures: Figures } | { readonly failed: string }

export const ROOT = join(import.meta.dirname, '../..')
/** Together about twice what the slowest part needs. */
const LIMIT_MS = 10 * 60_000
const LIMIT_MS_PER_CLOSING = 20_000

/** `root`: the folder of the commit that is measured. It has this commit's benchmarks, and its page is built. */
export async function measure(root: string, part: Part, options: Options): Promise<Outcome> {
  const args = argsFor(part, options)
  const timeout = LIMIT_MS + options.closings * LIMIT_MS_PER_CLOSING
  // A failed part may leave a server running that shares its stderr, so a pipe for stderr would never close.
  const child = spawn(process.execPath, ['tests/bench/part.ts', ...args], {
    cwd: root,
    timeout,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const output = await text(child.stdout)
  if (child.killed) return { failed: `not done after ${Math.round(timeout / 60_000)} minutes` }
  try {
    return JSON.parse(output.trimEnd().split('\n').at(-1)!) as Outcome
  } catch {
    return { failed: 'its process ended without a result' }
  }
}
