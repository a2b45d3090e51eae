/** Converts todo.txt and Org mode files into ordinary checkbox lists. */

/** todo.txt puts "x 2026-01-02 2026-01-01 " or "(A) 2026-01-01 " before a task's text, and " +project @place due:2026-01-03" after it. */
const TODO_PREFIX = /^(x )?((?:\d{4}-\d\d-\d\d |\([A-Z]\) )*)(?=\S)/
const TODO_SUFFIX = /(?:\s(?:[+@]\S+|[a-z][\w-]*:[^\s/]\S*))+\s*$/i
const TODO_SIGNATURE = /^(?:x |\([A-Z]\) )\d{4}-\d\d-\d\d /m

/** Converts todo.txt lines to checkbox lines. Any other text is returned unchanged. */
export function convertTodoTxt(file: string, text: string): string {
  const isNamed = /^(?:todo|done)\.txt$/i.test(file) && /^(?:x |\([A-Z]\) )/m.test(text)
  if (!isNamed && !TODO_SIGNATURE.test(text)) return text
  return text
    .split(/\r?\n/)
    .map((line) => line.replace(TODO_PREFIX, (_, finished?: string) => (finished === undefined ? '[ ] ' : '[x] ')).replace(TODO_SUFFIX, ''))
    .join('\n')
}

const TASK = /^\*+ (?:TODO|DONE) /m
const ENTRY = /^\s*(?:[-+]|\d+[.)]) /
/** Org metadata lines: comments, file settings and task timestamps. */
const ORG_METADATA = /^(?:#(?:\s|\+(?!TITLE:))|\s*(?:SCHEDULED|DEADLINE|CLOSED|CLOCK):)/i
const DRAWER = /^\s*:([\w-]+):\s*$/
/** An Org heading. Captures the stars, state keyword and text, and drops priority, progress and tags. */
const HEADING = /^(\*+) +(?:([A-Z]{4,9}) +(?=\S))?(?:\[#\w\] +)?(.*?)(?: +\[[\d/%]+\])?(?: +:[\w@#%:]+:)?\s*$/
const CANCELLED = /^CANCELL?ED$/
const STATE = /^(?:TODO|DONE|NEXT|WAITING|STARTED|DOING|HOLD|LATER)$/

/** Converts an Org outline to Markdown. Null if the text is not Org. */
export function orgToMarkdown(file: string, text: string): string | null {
  if (!/\.org$/i.test(file) && !TASK.test(text)) return null
  const lines = withoutDrawers(text.split(/\r?\n/))
  const hasTasks = TASK.test(text) || lines.some((line) => ENTRY.test(line))
  return lines
    .filter((line) => !ORG_METADATA.test(line))
    .flatMap((line, at, all) => {
      const [, stars = '', state = '', title = ''] = HEADING.exec(line) ?? []
      if (CANCELLED.test(state)) return []
      if (STATE.test(state)) return [`- [${state === 'DONE' ? 'x' : ' '}] ${title}`]
      if (stars !== '') return [`${hasTasks ? '#'.repeat(stars.length) : '-'} ${state} ${title}`]
      // Indented text directly below a heading is a note, not a continuation line.
      return [HEADING.test(all[at - 1] ?? '') && !ENTRY.test(line) ? line.trim() : line]
    })
    .map((line) => line.replace(/^#\+TITLE:/i, '#').replaceAll(/\[\[([^\][]+)\]\[([^\][]+)\]\]/g, '[$2]($1)'))
    .join('\n')
}

/** Removes Org drawers: the lines from ":PROPERTIES:" (or another name) to ":END:". */
function withoutDrawers(lines: readonly string[]): readonly string[] {
  let inDrawer = false
  return lines.filter((line) => {
    const [, name] = DRAWER.exec(line) ?? []
    if (name !== undefined) inDrawer = name.toUpperCase() !== 'END'
    else if (line.startsWith('*')) inDrawer = false
    return name === undefined && !inDrawer
  })
}
