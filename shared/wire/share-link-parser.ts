/**
 * Finds a link in text that other programs have changed: in brackets or quotes, followed by a full stop or more words, broken over two
 * lines, encoded, or with parameters that count clicks. Only the secret matters. Links in the exact form that this page writes are read
 * by `parseFragment`.
 */
import { formatLink, isSecret } from './share-link.ts'
import type { ShareLink } from './share-link.ts'

export type LinkRead = { readonly link: ShareLink } | { readonly problem: 'not-a-link' | 'half-a-link' }

const SECRET = 22
/** Longer texts are not searched for a link. */
const TEXT_MAX = 100_000
const NOT_SEEN = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g
/** A line break in a mail. The "> " of a quoted reply and the "=" of quoted-printable encoding belong to it. */
const BREAK = /=?\s*[\r\n]+[>\s]*|\s+/g

/** `host` is that of this page. A link to it without a secret has been cut off. */
export function readLink(text: string, { host }: { readonly host: string }): LinkRead {
  const plain = decoded(text.slice(0, TEXT_MAX)).replaceAll(NOT_SEEN, '').trim()
  const link = afterHash(plain) ?? bare(plain)
  if (link !== null) return { link }
  return { problem: isHalf(plain, host) ? 'half-a-link' : 'not-a-link' }
}

/** True if somebody pasted a link, whole or cut off, where the name of a new list belongs. */
export function isLinkAsName(name: string, address: { readonly host: string }): boolean {
  const read = readLink(name, address)
  return 'link' in read ? /#|%23/.test(name) : read.problem === 'half-a-link' && /^\s*[a-z]+:\/\/\S+\s*$/i.test(name)
}

/** What the page's own address leads to. Null if it has no `#`. */
export function readAddress({ href, host }: { readonly href: string; readonly host: string }): LinkRead | null {
  const at = href.indexOf('#')
  return at < 0 ? null : readLink(href.slice(at), { host })
}

export function isLink(read: LinkRead | null): read is { readonly link: ShareLink } {
  return read !== null && 'link' in read
}

/** The address of an open list, without additions to the link. */
export function cleanFragment(link: ShareLink): string {
  return formatLink(link).slice(1)
}

/** Decodes percent-encoding, once or twice. Anything else is left as it is. */
function decoded(text: string): string {
  let plain = text
  for (let round = 0; round < 3 && /%[\da-f]{2}/i.test(plain); round++) {
    plain = plain.replaceAll(/(?:%[\da-f]{2})+/gi, (bytes) => {
      try {
        return decodeURIComponent(bytes)
      } catch {
        return bytes
      }
    })
  }
  return plain.replaceAll(/&(?:#35|#x23|num);/gi, '#')
}

function afterHash(text: string): ShareLink | null {
  for (const { index } of text.matchAll(/#/g)) {
    const rest = text.slice(index + 1, index + 1 + 10 * SECRET)
    const link = beginsWithLink(rest) ?? beginsBroken(rest)
    if (link !== null) return link
  }
  return null
}

function beginsWithLink(text: string): ShareLink | null {
  const secret = text.slice(0, SECRET)
  const tail = text.slice(SECRET)
  if (!isSecret(secret) || /^[A-Za-z0-9]/.test(tail)) return null
  const [, page] = /^\/(cluster|lab)(?![\w-])/.exec(tail) ?? []
  return { secret, page: page === 'cluster' || page === 'lab' ? page : 'list' }
}

/**
 * The secret may be broken into two or three pieces. The last one must end exactly where the secret ends; otherwise the next line is
 * ordinary text.
 */
function beginsBroken(text: string): ShareLink | null {
  const pieces = text.trimStart().split(BREAK)
  for (let count = 1; count <= 3; count++) {
    const link = beginsWithLink(pieces.slice(0, count).join(''))
    if (link !== null && looksDrawn(link.secret)) return link
  }
  return null
}

/** Random secrets mix upper and lower case, which words do not. */
function looksDrawn(secret: string): boolean {
  return /[A-Z]/.test(secret.slice(1)) && /[a-z\d]/.test(secret)
}

/** The secret without its address: as the whole text, or as a word that can be no ordinary one. */
function bare(text: string): ShareLink | null {
  const joined = text.replaceAll(BREAK, '')
  for (const [word] of [...text.matchAll(/[\w-]{22,}/g), ...joined.matchAll(/^\W*([\w-]{22,})\W*$/g)]) {
    const run = /[\w-]+/.exec(word)![0]
    const isAll = joined.replaceAll(/[^\w-]/g, '') === run
    // A secret may itself begin or end with `-` or `_`, so only other characters count as wrapping.
    for (let at = 0; at + SECRET <= run.length; at++) {
      const secret = run.slice(at, at + SECRET)
      const around = run.slice(0, at) + run.slice(at + SECRET)
      if (/[^_-]/.test(around) || !isSecret(secret)) continue
      if (isAll || looksDrawn(secret)) return { secret, page: 'list' }
    }
  }
  return null
}

/** An address of this page whose secret is incomplete or missing. */
function isHalf(text: string, host: string): boolean {
  const address = /(?:^|[^\w-])(?:[a-z]+:\/\/|localhost|[\w-]+(?:\.[\w-]+)+|\[[\da-f:]+\])(?::\d+)?[^\s#]*#([\w-]*)/i.exec(text)
  const secret = address?.[1] ?? /^\W*#([\w-]*)\W*$/.exec(text)?.[1]
  // A short word after the # names a part of some other page.
  if (secret !== undefined) return secret.length < SECRET && (secret.length < 4 || /[A-Z\d]/.test(secret))
  return host !== '' && text.toLowerCase().includes(host.toLowerCase()) && !text.includes('#')
}
