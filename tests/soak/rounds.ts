/** What the soak tests share: their duration, the edits of a round, and the check that nothing keeps growing. */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'

export const LASTS_MS = Number(process.env['MINUTES'] ?? 60) * 60_000
/**
 * Logs and databases grow until they are compacted, so peaks are compared. A peak may grow by this factor plus this
 * constant.
 */
const NOISE = { factor: 1.2, more: 5 }

export type Sample = Readonly<Record<string, number>>

export function expectNoGrowth(samples: readonly Sample[]): void {
  const third = Math.ceil(samples.length / 3)
  const [before, last] = [peaks(samples.slice(0, -third)), peaks(samples.slice(-third))]
  process.stdout.write(`peaks before: ${JSON.stringify(before)}\nin the last third: ${JSON.stringify(last)}\n`)
  expect(Object.keys(last).filter((what) => last[what]! > NOISE.factor * before[what]! + NOISE.more)).toEqual([])
}

/** Runs in the page. Adds, edits, checks and deletes this many items. */
export async function edit(items: number): Promise<void> {
  const { flotilla } = window
  // A guest's page has no `crypto.randomUUID`.
  const text = (): string => Array.from(crypto.getRandomValues(new Uint32Array(23)), (n) => n.toString(36)).join(' ')
  const one = async (): Promise<void> => {
    const added = await flotilla.add(text())
    if (!added.ok) throw new Error(added.reason)
    await flotilla.edit(added.id!, text())
    await flotilla.check(added.id!, true)
    await flotilla.delete(added.id!)
  }
  await Promise.all(Array.from({ length: items }, one))
}

export function peaks(samples: readonly Sample[]): Sample {
  return Object.fromEntries(
    Object.keys(samples[0]!).map((what) => [what, Math.max(...samples.map((sample) => sample[what]!))]),
  )
}

export function sizeKb(folder: string): number {
  const sizes = readdirSync(folder, { recursive: true }).map((name) =>
    statSync(join(folder, String(name)), { throwIfNoEntry: false }),
  )
  return Math.round(sizes.reduce((sum, file) => sum + (file?.size ?? 0), 0) / 1_000)
}
