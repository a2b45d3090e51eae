// Formats the durations of test files, each given as `{ file, seconds }`.

const SLOWEST = 20
/** A file that takes longer keeps one core busy at the end of a stage while the other is idle. */
const SLOW_SECONDS = 90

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
  const warning = slow > 0 ? [`Warning: ${slow} of them took more than ${SLOW_SECONDS} s.`] : []
  return ['The slowest files, in seconds:', ...rows(files).slice(0, SLOWEST), ...warning].join('\n')
}

function rows(files) {
  return files.toSorted((a, b) => b.seconds - a.seconds).map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)}  ${file}`)
}
