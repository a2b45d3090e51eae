/** Rewrites the text files in which some programs keep tasks, so that these have boxes as in other lists. */

/** Of todo.txt: "x 2026-01-02 2026-01-01 ", "(A) 2026-01-01 " before the words, and " +project @place due:2026-01-03" behind them. */
const BEFORE = /^(x )?((?:\d{4}-\d\d-\d\d |\([A-Z]\) )*)(?=\S)/
const BEHIND = /(?:\s(?:[+@]\S+|[a-z][\w-]*:[^\s/]\S*))+\s*$/i
const ONLY_THERE = /^(?:x |\([A-Z]\) )\d{4}-\d\d-\d\d /m

/** Other text stays as it is. */
export function withBoxes(file: string, text: string): string {
  const isNamed = /^(?:todo|done)\.txt$/i.test(file) && /^(?:x |\([A-Z]\) )/m.test(text)
  if (!isNamed && !ONLY_THERE.test(text)) return text
  return text
    .split(/\r?\n/)
    .map((line) => line.replace(BEFORE, (_, finished?: string) => (finished === undefined ? '[ ] ' : '[x] ')).replace(BEHIND, ''))
    .join('\n')
}

const TASK = /^\*+ (?:TODO|DONE) /m
const ENTRY = /^\s*(?:[-+]|\d+[.)]) /
/** Of Org: what is about the file or a task, and its dates. */
const ABOUT = /^(?:#(?:\s|\+(?!TITLE:))|\s*(?:SCHEDULED|DEADLINE|CLOSED|CLOCK):)/i
const DRAWER = /^\s*:([\w-]+):\s*$/
/** The stars, the state, the words, and the labels behind them. */
const HEADING = /^(\*+) +(?:([A-Z]{4,9}) +(?=\S))?(?:\[#\w\] +)?(.*?)(?: +\[[\d/%]+\])?(?: +:[\w@#%:]+:)?\s*$/
const GIVEN_UP = /^CANCELL?ED$/
const STATE = /^(?:TODO|DONE|NEXT|WAITING|STARTED|DOING|HOLD|LATER)$/

/** An outline of Org as Markdown. Null if the text is none. */
export function outlineIn(file: string, text: string): string | null {
  if (!/\.org$/i.test(file) && !TASK.test(text)) return null
  const lines = withoutDrawers(text.split(/\r?\n/))
  const hasTasks = TASK.test(text) || lines.some((line) => ENTRY.test(line))
  return lines
    .filter((line) => !ABOUT.test(line))
    .flatMap((line, at, all) => {
      const [, stars = '', state = '', words = ''] = HEADING.exec(line) ?? []
      if (GIVEN_UP.test(state)) return []
      if (STATE.test(state)) return [`- [${state === 'DONE' ? 'x' : ' '}] ${words}`]
      if (stars !== '') return [`${hasTasks ? '#'.repeat(stars.length) : '-'} ${state} ${words}`]
      // Below a heading, indented lines are notes.
      return [HEADING.test(all[at - 1] ?? '') && !ENTRY.test(line) ? line.trim() : line]
    })
    .map((line) => line.replace(/^#\+TITLE:/i, '#').replaceAll(/\[\[([^\][]+)\]\[([^\][]+)\]\]/g, '[$2]($1)'))
    .join('\n')
}

/** Properties and notes of a task stand between ":PROPERTIES:", or another name, and ":END:". */
function withoutDrawers(lines: readonly string[]): readonly string[] {
  let isWithin = false
  return lines.filter((line) => {
    const [, name] = DRAWER.exec(line) ?? []
    if (name !== undefined) isWithin = name.toUpperCase() !== 'END'
    else if (line.startsWith('*')) isWithin = false
    return name === undefined && !isWithin
  })
}
