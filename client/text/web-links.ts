/** Finds web addresses in texts. Only http and https become links. */

export interface WebLink {
  /** As it was written. */
  readonly text: string
  readonly href: string
}

const ADDRESS = /(?<![\p{L}\p{N}@])(?:https?:\/\/|www\.)[^\s<>"“”«»]+/giu
/** Punctuation at the end does not belong to the address. */
const AFTER = /[.,;:!?…'’*_~、。！？]+$/u
const BRACKETS = { ')': '(', ']': '[', '}': '{' } as const

/** The text in pieces, in order. Joined, they are the text again. */
export function withLinks(text: string): readonly (string | WebLink)[] {
  const pieces: (string | WebLink)[] = []
  let at = 0
  for (const { 0: found, index } of text.matchAll(ADDRESS)) {
    const written = withoutEnd(found)
    const href = hrefOf(written)
    if (href === null) continue
    if (index > at) pieces.push(text.slice(at, index))
    pieces.push({ text: written, href })
    at = index + written.length
  }
  if (at < text.length) pieces.push(text.slice(at))
  return pieces
}

export function linksIn(text: string): readonly WebLink[] {
  return withLinks(text).filter((piece) => typeof piece !== 'string')
}

function withoutEnd(found: string): string {
  const cut = found.replace(AFTER, '')
  const last = cut.at(-1)
  // A bracket that opens before the address closes after it.
  const opens = last !== undefined && last in BRACKETS ? BRACKETS[last as keyof typeof BRACKETS] : null
  if (opens !== null && cut.split(opens).length < cut.split(last!).length) return withoutEnd(cut.slice(0, -1))
  return cut
}

function hrefOf(written: string): string | null {
  const address = /^www\./i.test(written) ? `https://${written}` : written
  return URL.canParse(address) && new URL(address).hostname.includes('.') ? address : null
}
