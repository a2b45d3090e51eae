// Measures and formats the time that tests take. A test file's duration is given as `{ file, seconds }`.
import { existsSync, readFileSync } from 'node:fs'
import { cpus } from 'node:os'

/** For `npm test` without the installation: three minutes on two cores. */
const BUDGET_SECONDS = 360
const SLOWEST = 20
/** A file that takes longer keeps one core busy at the end of a stage while the other is idle. */
const SLOW_SECONDS = 90

/**
 * A counter of processor time. On Linux it counts this process and its descendants that have exited (proc(5), in ticks
 * of 10 ms). Elsewhere Node cannot read a child's time, so it counts the whole computer.
 */
export function processorSeconds() {
  if (!existsSync('/proc/self/stat')) return sum(cpus().map(({ times }) => times.user + times.nice + times.sys)) / 1_000
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1).split(' ')
  return sum(fields.slice(11, 15).map(Number)) / 100
}

/** A warning if the quick tests took more processor time than their budget, otherwise null. */
export function overBudget(seconds) {
  if (seconds <= BUDGET_SECONDS) return null
  return `Warning: the quick tests are over their budget of ${BUDGET_SECONDS} s of processor time. Move slow tests to a file *.long.test.ts.`
}

/** Every folder's total and every file's duration, slowest first. */
export function allDurations(files) {
  const folders = new Map()
  for (const { file, seconds } of files) {
    const folder = file.split('/').slice(0, 2).join('/')
    folders.set(folder, (folders.get(folder) ?? 0) + seconds)
  }
  const totals = [...folders].map(([file, seconds]) => ({ file, seconds }))
  return ['Seconds by folder:', ...rows(totals), 'Seconds by file:', ...rows(files)].join('\n')
}

/** The slowest files, and a warning if any of them is too slow. */
export function slowestFiles(files) {
  const slow = files.filter(({ seconds }) => seconds > SLOW_SECONDS).length
  const warning = slow > 0 ? [`Warning: ${slow} took more than ${SLOW_SECONDS} s.`] : []
  return ['The slowest files, in seconds:', ...rows(files).slice(0, SLOWEST), ...warning].join('\n')
}

function rows(files) {
  return files
    .toSorted((a, b) => b.seconds - a.seconds)
    .map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)}  ${file}`)
}

const sum = (numbers) => numbers.reduce((a, b) => a + b, 0)
