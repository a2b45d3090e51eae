// Formats the durations of test files, each given as `{ file, seconds, isBackground }`. A background file runs at a low
// priority, so its duration is mostly time spent waiting for a core.

const SLOWEST = 20
const SLOWEST_IN_BACKGROUND = 5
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
  const foreground = files.filter(({ isBackground }) => !isBackground)
  const background = files.filter(({ isBackground }) => isBackground)
  const slow = foreground.filter(({ seconds }) => seconds > SLOW_SECONDS).length
  const warning = slow > 0 ? [`Warning: ${slow} took more than ${SLOW_SECONDS} s at normal priority.`] : []
  const slowest = [...rows(foreground).slice(0, SLOWEST), ...rows(background).slice(0, SLOWEST_IN_BACKGROUND)]
  return ['The slowest files, in seconds:', ...slowest, ...warning].join('\n')
}

function rows(files) {
  return files
    .toSorted((a, b) => b.seconds - a.seconds)
    .map(
      ({ file, seconds, isBackground }) =>
        `${seconds.toFixed(1).padStart(8)}  ${file}${isBackground ? ' (low priority)' : ''}`,
    )
}
