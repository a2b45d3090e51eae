/**
 * Wraps user content, such as names, in Unicode bidi isolates inside UI sentences. The isolates give it its own text
 * direction, and let UserText.svelte exclude it from browser translation.
 */
const [ISOLATE_START, ISOLATE_END] = ['\u2068', '\u2069']
const MARKS = new RegExp(`[${ISOLATE_START}${ISOLATE_END}]`, 'g')

export interface Piece {
  readonly text: string
  readonly isTheirs: boolean
}

export function isolate(text: string): string {
  return `${ISOLATE_START}${withoutIsolates(text)}${ISOLATE_END}`
}

/** Removes the isolates, for screen reader announcements. */
export function withoutIsolates(sentence: string): string {
  return sentence.replace(MARKS, '')
}

export function piecesOf(sentence: string): readonly Piece[] {
  const pieces = sentence.split(MARKS).map((text, nth) => ({ text, isTheirs: nth % 2 === 1 }))
  return pieces.filter(({ text }) => text !== '')
}
