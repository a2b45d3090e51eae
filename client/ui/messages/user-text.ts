/**
 * Marks texts typed by people, such as names, within our sentences. The marks give them their own direction, and let `Said` find what
 * must not be translated.
 */
const [FROM, TO] = ['\u2068', '\u2069']
const MARKS = new RegExp(`[${FROM}${TO}]`, 'g')

export interface Piece {
  readonly words: string
  readonly isTheirs: boolean
}

export function theirs(words: string): string {
  return `${FROM}${unmarked(words)}${TO}`
}

/** For screen readers. */
export function unmarked(sentence: string): string {
  return sentence.replace(MARKS, '')
}

export function piecesOf(sentence: string): readonly Piece[] {
  const pieces = sentence.split(MARKS).map((words, nth) => ({ words, isTheirs: nth % 2 === 1 }))
  return pieces.filter(({ words }) => words !== '')
}
