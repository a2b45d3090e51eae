/** Finds the share links of several lists, with their names, in text that has passed through a messenger or a notes app. */
import { isLink, readLink } from './share-link-parser.ts'

export interface NamedLinks {
  /** Each secret once, in the text's order. A name may be empty. */
  readonly links: readonly { readonly name: string; readonly secret: string }[]
  /** For each address of this site without a whole secret: its name, or else the address. */
  readonly damaged: readonly string[]
}

/** A longer text is something else: this is the length of over 10,000 links. */
const TEXT_MAX = 1_000_000
const QUOTES = '"“”„«»「」'
const WORD = new RegExp(String.raw`[^\s${QUOTES}]+`, 'g')
const QUOTED = new RegExp(`[${QUOTES}]([^]*)[${QUOTES}][^${QUOTES}]*$`)
const ADDRESS = /[a-z]{4,5}:\/\/|\/(?:#|%23)/i
/** Twice the longest name. */
const NAME_SEARCHED = 400
/** Bullets, the marks of a quoted reply or a Markdown link, and a separator before the link. */
const AROUND_NAME = /^[\s>*•[-]+|[\s:<(\]–-]+$/g
/** A mail program breaks a link at most twice, and may begin each new line with ">". */
const PIECES_MAX = 5

/** `host` is this page's. A name stands before its link: in quotation marks, or else as the text's last line there. */
export function readLinks(text: string, { host }: { readonly host: string }): NamedLinks {
  const words = text.length > TEXT_MAX ? [] : [...text.matchAll(WORD)]
  const links = new Map<string, string>()
  const others: { readonly name: string; readonly address: string }[] = []
  const hosts = new Set([host])
  let nameStart = 0
  for (const [at, { 0: word, index }] of words.entries()) {
    if (index < nameStart || !ADDRESS.test(word)) continue
    const name = nameIn(text.slice(nameStart, index + Math.max(word.search(/https?:/i), 0)))
    const found = linkFrom(text, words.slice(at, at + PIECES_MAX), host)
    if (found === null && !hosts.has(hostOf(word)) && isInsideQuotes(text, index)) continue
    nameStart = found?.end ?? index + word.length
    if (found === null) others.push({ name, address: word })
    else {
      hosts.add(hostOf(word))
      links.set(found.secret, links.get(found.secret) || name)
    }
  }
  return {
    links: [...links].map(([secret, name]) => ({ name, secret })),
    damaged: others.flatMap(({ name, address }) => (hosts.has(hostOf(address)) ? [name || address] : [])),
  }
}

/** The link that begins with the first word. A line break may have split it. */
function linkFrom(
  text: string,
  words: readonly RegExpExecArray[],
  host: string,
): { readonly secret: string; readonly end: number } | null {
  let joined = ''
  for (const { 0: word, index } of words) {
    if (joined !== '' && (word.includes('://') || QUOTES.includes(text[index - 1]!))) break
    if (!/^>+$/.test(word)) joined = joined.replace(/=$/, '') + word
    const read = /#|%23/.test(joined) ? readLink(joined, { host }) : null
    if (isLink(read)) return { secret: read.link.secret, end: index + word.length }
  }
  return null
}

function nameIn(before: string): string {
  const line = before.split(/[\r\n]/).findLast((one) => /[^\s<>([]/.test(one)) ?? ''
  const name = QUOTED.exec(line.slice(-NAME_SEARCHED))?.[1] ?? line.slice(-NAME_SEARCHED).replaceAll(AROUND_NAME, '')
  return name.trim()
}

/** True for an address that is part of a list's name. */
const isInsideQuotes = (text: string, index: number): boolean =>
  new RegExp(String.raw`^[^\r\n${QUOTES}]*[${QUOTES}]\W*[a-z]{4,5}:\/\/`).test(text.slice(index, index + NAME_SEARCHED))

const hostOf = (address: string): string => /^(?:.*?:\/\/)?([^/#?]*)/.exec(address)![1]!.toLowerCase()
