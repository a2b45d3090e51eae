/**
 * `npm run bench`: measures every figure of README.md in this folder, with browser profiles on disk, and updates
 * results.json and the generated tables. With `--beside`, it compares this commit with another one instead.
 */
import { compare } from './compare-commits.ts'
import type { Figures } from './figures.ts'
import { ROOT, measure } from './measure.ts'
import { isStored, readOptions } from './options.ts'
import type { Options, Part } from './options.ts'
import { regressions } from './regressions.ts'
import { describeRun, publish, readResults, type Measured } from './results.ts'

/** A part that fails does not stop the others. */
async function measureAll(options: Options): Promise<Figures> {
  const run = describeRun()
  const stored = readResults()
  const fresh: Partial<Record<Part, Measured>> = {}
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
    const { figures } = outcome
    printFigures(figures, stored[part]?.figures ?? {})
    console.log(`${part} took ${seconds} s`)
    const measured = { ...run, seconds, figures }
    for (const line of regressions(stored, { ...stored, [part]: measured })) console.log(`WORSE: ${line}`)
    if (isStored(part, options)) publish(part, measured)
    fresh[part] = measured
    all = { ...all, ...figures }
  }
  const worse = regressions(stored, { ...stored, ...fresh })
  console.log(
    [`\nPublished figures that are more than a fifth worse than before: ${worse.length}`, ...worse].join('\n  '),
  )
  const failed = options.parts.filter((part) => !(part in fresh))
  if (failed.length > 0) console.log(`To repeat what FAILED: npm run bench -- --only ${failed.join(',')}`)
  return all
}

function printFigures(figures: Figures, stored: Figures): void {
  for (const [name, value] of Object.entries(figures)) {
    console.log(`${name.padEnd(44)} ${String(value).padEnd(10)} ${name in stored ? `was ${stored[name]}` : ''}`)
  }
}

const options = readOptions(process.argv.slice(2))
const found = options.beside === null ? await measureAll(options) : await compare(options.beside, options)
if (options.json) console.log(JSON.stringify(found))
