/**
 * A three-way merge of texts, word by word. An edit carries its base text, so no replica has to remember earlier texts,
 * and an edit that waited for a month still merges. Every replica must get the same result, so words are split by fixed
 * code point ranges: browsers' Unicode tables differ.
 */
import type { Command } from './commands.ts'

export interface Merged {
  readonly text: string
  /** True if both edits changed the same words differently. The words of `later` win. */
  readonly isConflict: boolean
}

/** Replaces the base words from index `from` up to `to` with `words`. */
interface WordChange {
  readonly from: number
  readonly to: number
  readonly words: readonly string[]
}

/** Above this many comparisons, the words between the first and the last difference count as one change. */
const COMPARISONS_MAX = 250_000

/** Thai and Lao write vowels before and after their consonant, in one cluster without spaces between words. */
const THAI =
  '[\\u0E40-\\u0E44\\u0EC0-\\u0EC4]?[\\u0E00-\\u0EFF][\\u0E30-\\u0E3A\\u0E45-\\u0E4E\\u0EB0-\\u0EBC\\u0EC8-\\u0ECE]*'
/** A run of letters, digits, apostrophes and joiners, in scripts with spaces between words. */
const LETTERS =
  "[0-9A-Za-z_'\\u00AA\\u00B5\\u00BA\\u00C0-\\u0DFF\\u0F00-\\u1FFF\\u200C\\u200D\\u2019\\u2C00-\\u2DFF\\uFE0F\\u20E3]+"
const SPACES = '[\\t\\n\\r \\u00A0\\u2000-\\u200A\\u202F\\u205F\\u3000]+'
const FLAG = '[\\u{1F1E6}-\\u{1F1FF}]{2}'
/** Any other character, such as an ideograph or an emoji, with its combining marks and joined characters. */
const OTHER = '[^](?:[\\u0300-\\u036F\\u3099\\u309A\\uFE00-\\uFE0F\\u20E3\\u{1F3FB}-\\u{1F3FF}]|\\u200D[^])*'
const WORDS = new RegExp([THAI, LETTERS, SPACES, FLAG, OTHER].join('|'), 'gu')
const BETWEEN_WORDS =
  /^[\t\n\r !-/:-@[-^`{-~\u00A0-\u00A9\u00AB-\u00B4\u00B6-\u00B9\u00BB-\u00BF\u2000-\u200A\u2010-\u2018\u201A-\u206F\u3000-\u3003]/

/** The text of an item after an edit. If the edit does not say which text it changes, it replaces whatever is there. */
export function edited(
  item: { readonly text: string; readonly revision: number },
  edit: Command & { readonly type: 'edit' },
): Merged {
  if (edit.was === undefined) return { text: edit.text, isConflict: edit.revision < item.revision }
  return merge(edit.was, item.text, edit.text)
}

/** `earlier` and `later` were both made from `base`, and the log has them in this order. */
export function merge(base: string, earlier: string, later: string): Merged {
  if (later === earlier || earlier === base) return { text: later, isConflict: false }
  if (later === base) return { text: earlier, isConflict: false }
  const baseWords = wordsOf(base)
  const diffs = [changesOf(baseWords, wordsOf(earlier)), changesOf(baseWords, wordsOf(later))] as const
  const merged: string[] = []
  let isConflict = false
  let at = 0
  for (const part of partsOf(...diffs)) {
    const longer = longerOf(part.earlier, part.later)
    if (longer === null) isConflict = true
    merged.push(...baseWords.slice(at, part.from), ...applyChanges(baseWords, part, longer ?? part.later))
    at = part.to
  }
  const text = [...merged, ...baseWords.slice(at)].join('')
  // If the two edits together delete everything, the later one wins.
  return text.trim() === '' ? { text: later, isConflict: true } : { text, isConflict }
}

export function wordsOf(text: string): readonly string[] {
  return text.match(WORDS) ?? []
}

/**
 * Words between the first and the last position that at least one side changed, and the changes of both sides there.
 */
interface ChangedPart {
  readonly from: number
  readonly to: number
  readonly earlier: readonly WordChange[]
  readonly later: readonly WordChange[]
}

function partsOf(earlier: readonly WordChange[], later: readonly WordChange[]): readonly ChangedPart[] {
  const changes = [...earlier, ...later].toSorted(
    (a, b) => a.from - b.from || Math.sign(a.to - a.from) - Math.sign(b.to - b.from),
  )
  const parts: ChangedPart[] = []
  for (const change of changes) {
    const last = parts.at(-1)
    const joinsLast =
      last !== undefined && (change.from < last.to || longerOf([...last.earlier, ...last.later], [change]) !== null)
    const part = joinsLast ? parts.pop()! : { from: change.from, to: change.to, earlier: [], later: [] }
    const side = earlier.includes(change) ? 'earlier' : 'later'
    parts.push({ ...part, to: Math.max(part.to, change.to), [side]: [...part[side], change] })
  }
  return parts
}

/**
 * Of two versions, the one that extends the other, as when a user keeps typing after a part was already sent. Null if
 * they differ in another way.
 */
function longerOf(first: readonly WordChange[], second: readonly WordChange[]): readonly WordChange[] | null {
  if (first.length === 0) return second
  if (second.length === 0) return first
  const [a, b] = [first[0]!, second[0]!]
  if (first.length > 1 || second.length > 1 || a.from !== b.from || a.to !== b.to) return null
  const [short, long] = a.words.length < b.words.length ? [a.words, b.words] : [b.words, a.words]
  const isAt = (start: number): boolean => short.length > 0 && short.every((word, at) => long[start + at] === word)
  return isAt(0) || isAt(long.length - short.length) ? (long === a.words ? first : second) : null
}

/** The words of a part after these changes. */
function applyChanges(
  baseWords: readonly string[],
  { from, to }: ChangedPart,
  changes: readonly WordChange[],
): readonly string[] {
  const words: string[] = []
  let at = from
  for (const change of changes) {
    words.push(...baseWords.slice(at, change.from), ...change.words)
    at = change.to
  }
  return [...words, ...baseWords.slice(at, to)]
}

/** The word-level diff from `base` to `next`. Consecutive changes are separated by at least one unchanged word. */
function changesOf(base: readonly string[], next: readonly string[]): readonly WordChange[] {
  let start = 0
  while (start < base.length && start < next.length && base[start] === next[start]) start += 1
  let end = 0
  while (end < base.length - start && end < next.length - start && base.at(-1 - end) === next.at(-1 - end)) end += 1
  const [a, b] = [base.slice(start, base.length - end), next.slice(start, next.length - end)]
  const changes: WordChange[] = []
  let [i, j] = [0, 0]
  const addChangeUpTo = (nextI: number, nextJ: number): void => {
    const last = changes.at(-1)
    const change = { from: start + i, to: start + nextI, words: b.slice(j, nextJ) }
    const gap = last === undefined ? [] : base.slice(last.to, change.from)
    if (last === undefined || !gap.every((word) => BETWEEN_WORDS.test(word))) changes.push(change)
    else changes.splice(-1, 1, { from: last.from, to: change.to, words: [...last.words, ...gap, ...change.words] })
  }
  for (const [nextI, nextJ] of [...commonSubsequence(a, b), [a.length, b.length] as const]) {
    if (nextI > i || nextJ > j) addChangeUpTo(nextI, nextJ)
    i = nextI + 1
    j = nextJ + 1
  }
  return changes
}

/** The positions of a longest common subsequence, in both. */
function commonSubsequence(a: readonly string[], b: readonly string[]): readonly (readonly [number, number])[] {
  if (a.length * b.length > COMPARISONS_MAX) return []
  const width = b.length + 1
  const longest = new Uint16Array((a.length + 1) * width)
  for (let i = a.length - 1; i >= 0; i -= 1) {
    for (let j = b.length - 1; j >= 0; j -= 1) {
      const at = i * width + j
      longest[at] = a[i] === b[j] ? longest[at + width + 1]! + 1 : Math.max(longest[at + width]!, longest[at + 1]!)
    }
  }
  const matches: (readonly [number, number])[] = []
  let [i, j] = [0, 0]
  while (i < a.length && j < b.length) {
    if (a[i] === b[j]) matches.push([i++, j++])
    else if (longest[(i + 1) * width + j]! >= longest[i * width + j + 1]!) i += 1
    else j += 1
  }
  return matches
}
