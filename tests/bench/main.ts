/**
 * `npm run bench`: measures every figure of README.md in this folder, with browser profiles on disk, and updates results.json and the
 * generated tables. With `--beside`, it compares this commit with another one instead.
 */
import { compare } from './compare-commits.ts'
import type { Figures } from './figures.ts'
import { ROOT, measure } from './measure.ts'
import { isStored, readOptions } from './options.ts'
import type { Options } from './options.ts'
import { keep } from './results.ts'

/** A part that fails does not stop the others. */
async function measureAll(options: Options): Promise<Figures> {
  let all: Figures = {}
  for (const part of options.parts) {
    const startedAt = performance.now()
    const outcome = await measure(ROOT, part, options)
    const seconds = Math.round((performance.now() - startedAt) / 1_000)
    if ('failed' in outcome) {
      console.log(`${part} FAILED after ${seconds} s: ${outcome.failed}`)
      process.exitCode = 1
      continue
    }
    for (const [name, value] of Object.entries(outcome.figures)) console.log(`${name.padEnd(44)} ${value}`)
    console.log(`${part} took ${seconds} s`)
    if (isStored(part, options)) keep(part, outcome.figures, seconds)
    all = { ...all, ...outcome.figures }
  }
  return all
}

const options = readOptions(process.argv.slice(2))
const found = options.beside === null ? await measureAll(options) : await compare(options.beside, options)
if (options.json) console.log(JSON.stringify(found))
