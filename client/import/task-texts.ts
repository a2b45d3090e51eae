/** Converts todo.txt and Org mode files into ordinary checkbox lists. */
import { currentOccurrences, isDiscardedWord } from './discarded.ts'
import { OPEN_KEYWORDS } from './line-states.ts'
import type { ReportUnread } from './types.ts'

/**
 * todo.txt puts "x 2026-01-02 2026-01-01 " or "(A) 2026-01-01 " before a task's text, and " +project @place
 * due:2026-01-03" after it.
 */
const TODO_PREFIX = /^(x )?((?:\d{4}-\d\d-\d\d |\([A-Z]\) )*)(?=\S)/
const TODO_SUFFIX = /(?:\s(?:[+@]\S+|[a-z][\w-]*:[^\s/]\S*))+\s*$/i
const TODO_SIGNATURE = /^(?:x |\([A-Z]\) )\d{4}-\d\d-\d\d /m
const TODO_NAME = /(?:^|[ ._-])(?:todo|done)(?: ?\(\d+\))?\.txt$/i
/**
 * The optional parts of a todo.txt line: a done mark or priority, a creation date, a project, a context and a common
 * key.
 */
const TODO_PARTS = [
  /^(?:x|\([A-Z]\)) /,
  /^(?:x |\([A-Z]\) )?\d{4}-\d\d-\d\d (?!\d\d?:)/,
  /\s\+\p{L}/u,
  /\s@\p{L}/u,
  /\s(?:due|t|rec|pri):\S/,
]
/** A list marker or a column separator, neither of which todo.txt has. */
const OTHER_SYNTAX = /^\s*(?:[-*•☐☑☒]|\[[ xX]\]) |\t/
const LINES_TRIED = 200

/** Converts todo.txt lines to checkbox lines. Any other text is returned unchanged. */
export function convertTodoTxt(file: string, text: string): string {
  if (!isTodoTxt(file, text)) return text
  const tasks = text.split(/\r?\n/).map((line) => ({
    text: line.replace(TODO_PREFIX, '').replace(TODO_SUFFIX, ''),
    done: line.startsWith('x '),
    repeats: /\srec:\S/.test(line),
  }))
  const kept = currentOccurrences(tasks)
  return tasks
    .filter((_, at) => kept.has(at))
    .map((task) => (/^\S/.test(task.text) ? `[${task.done ? 'x' : ' '}] ${task.text}` : task.text))
    .join('\n')
}

/**
 * Under the usual file name, one optional part is enough. Elsewhere a lone date or mention is the user's text, so most
 * lines need two.
 */
function isTodoTxt(file: string, text: string): boolean {
  const isNamed = TODO_NAME.test(file)
  if (TODO_SIGNATURE.test(text) || (isNamed && /^(?:x |\([A-Z]\) )/m.test(text))) return true
  const lines = text.split('\n', LINES_TRIED).filter((line) => line.trim() !== '')
  if (!/^$|\.txt$/i.test(file) || lines.some((line) => OTHER_SYNTAX.test(line))) return false
  const counts = lines.map((line) => TODO_PARTS.filter((part) => part.test(line)).length)
  return isNamed
    ? counts.some((count) => count > 0)
    : counts.filter((count) => count > 1).length * 2 > Math.max(lines.length, 2)
}

const TASK = /^\*+ (?:TODO|DONE) /m
/** A line that defines a file's states, such as "#+TODO: TODO(t) WAIT(w@) | DONE". */
const STATE_SEQUENCE = /^[ \t]*#\+(?:SEQ_|TYP_)?TODO:(.*)$/gim
const ENTRY = /^\s*(?:[-+]|\d+[.)]) /
/** Org metadata lines: comments, file settings and task timestamps. */
const ORG_METADATA = /^(?:#(?:\s|\+(?!TITLE:))|\s*(?:SCHEDULED|DEADLINE|CLOSED|CLOCK):)/i
const DRAWER = /^\s*:([\p{L}\p{N}_-]+):\s*$/u
/** An Org heading. Captures the stars, the first word, which may be a state, and the rest. */
const HEADING = /^(\*+) +(\S*)(.*)$/
/** A heading's priority, progress and tags. */
const DECORATION = /^\[#\w+\] +| \[[\d/%]+\](?= |$)| :[\p{L}\p{M}\p{N}_@#%:]+:$/gu
/** An entry or table cell that is crossed out. */
const STRUCK = /(?<=[-|] )\+([^\s+][^+|]*)\+(?= *(?:\||$))/g
/** For files that leave their states to the editor's settings. */
const COMMON_STATES = `${OPEN_KEYWORDS.join(' ')} | DONE KILL`

/** Converts an Org outline to Markdown. Null if the text is not Org. */
export function orgToMarkdown(file: string, text: string, report: ReportUnread): string | null {
  const sequences = Array.from(text.matchAll(STATE_SEQUENCE), ([, sequence = '']) => sequence)
  if (!/\.org$/i.test(file) && !TASK.test(text) && sequences.length === 0) return null
  const isDone = new Map([sequences.length === 0 ? COMMON_STATES : 'TODO | DONE', ...sequences].flatMap(statesIn))
  const lines = withoutDiscarded(withoutDrawers(text.split(/\r?\n/)), isDone, report)
  const hasTasks = lines.some(
    (line) => ENTRY.test(line) || /^\s*\|/.test(line) || isDone.has(HEADING.exec(line)?.[2] ?? ''),
  )
  return lines
    .filter((line) => !ORG_METADATA.test(line))
    .flatMap((line, at, all) => {
      const [, stars = '', word = '', rest = ''] = HEADING.exec(line) ?? []
      const title = (isDone.has(word) ? rest : word + rest).trim().replaceAll(DECORATION, '')
      if (isDone.has(word)) return [`- [${isDone.get(word) === true ? 'x' : ' '}] ${title}`]
      if (stars !== '') return [`${hasTasks ? '#'.repeat(stars.length) : '-'} ${title}`]
      // Indented text directly below a heading is a note, not a continuation line.
      return [HEADING.test(all[at - 1] ?? '') && !ENTRY.test(line) ? line.trim() : line]
    })
    .map((line) => line.replaceAll(STRUCK, '~~$1~~'))
    .map((line) => line.replace(/^#\+TITLE:/i, '#').replaceAll(/\[\[([^\][]+)\]\[([^\][]+)\]\]/g, '[$2]($1)'))
    .join('\n')
}

/**
 * Leaves out cancelled and archived headings, with everything below them. `states`: the keywords that the file defines.
 */
function withoutDiscarded(
  lines: readonly string[],
  states: ReadonlyMap<string, boolean>,
  report: ReportUnread,
): readonly string[] {
  let discardedLevel = Infinity
  return lines.filter((line) => {
    const [, stars = '', word = '', rest = ''] = HEADING.exec(line) ?? []
    if (stars === '' || stars.length > discardedLevel) return discardedLevel === Infinity
    const isCancelled = (states.has(word) || /^\p{Lu}+$/u.test(word)) && isDiscardedWord(word)
    const isKept = !isCancelled && !rest.includes(':ARCHIVE:')
    discardedLevel = isKept ? Infinity : stars.length
    if (!isKept) {
      report({
        name: (isCancelled || states.has(word) ? rest : word + rest).trim().replaceAll(DECORATION, ''),
        why: 'deleted',
      })
    }
    return isKept
  })
}

/** Each state of a sequence, and whether it means done: those after the bar do, or the last one if there is no bar. */
function statesIn(sequence: string): readonly (readonly [string, boolean])[] {
  const words: readonly string[] = sequence.replaceAll(/\([^()]*\)/g, '').match(/\||[^\s|]+/g) ?? []
  const firstDone = words.includes('|') ? words.indexOf('|') : words.length - 1
  return words.flatMap((word, at) => (word === '|' ? [] : [[word, at >= firstDone] as const]))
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
