/**
 * Finds a share link in text that other programs have mangled: in brackets or quotes, followed by a full stop or more
 * words, broken over two lines, encoded, or with tracking parameters. Only the secret matters. `parseFragment` reads
 * links in the exact form that this page writes.
 */
import { formatLink, isSecret } from './share-link.ts'
import type { ShareLink } from './share-link.ts'

export type LinkRead = { readonly link: ShareLink } | { readonly problem: 'not-a-link' | 'truncated-link' }

const SECRET_LENGTH = 22
/** Longer texts are not searched for a link. */
const TEXT_MAX = 100_000
const INVISIBLE = /[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g
/** A line break in an email, including the "> " of a quoted reply and the "=" of quoted-printable encoding. */
const BREAK = /=?\s*[\r\n]+[>\s]*|\s+/g

/** Finds a share link in `text`. `host` is this page's host: a URL with it but without a secret counts as truncated. */
export function readLink(text: string, { host }: { readonly host: string }): LinkRead {
  const plain = decoded(text.slice(0, TEXT_MAX)).replaceAll(INVISIBLE, '').trim()
  const link = afterHash(plain) ?? bareSecret(plain)
  if (link !== null) return { link }
  return { problem: isTruncated(plain, host) ? 'truncated-link' : 'not-a-link' }
}

/** True if the user pasted a share link, whole or truncated, as the name of a new list. */
export function isLinkAsName(name: string, address: { readonly host: string }): boolean {
  const read = readLink(name, address)
  return 'link' in read ? /#|%23/.test(name) : read.problem === 'truncated-link' && /^\s*[a-z]+:\/\/\S+\s*$/i.test(name)
}

/** Reads the share link in the page's own URL. Null if the URL has no `#`. */
export function readAddress({ href, host }: { readonly href: string; readonly host: string }): LinkRead | null {
  const at = href.indexOf('#')
  return at < 0 ? null : readLink(href.slice(at), { host })
}

export function isLink(read: LinkRead | null): read is { readonly link: ShareLink } {
  return read !== null && 'link' in read
}

/** The canonical URL fragment of a share link, without anything that was added to it. */
export function cleanFragment(link: ShareLink): string {
  return formatLink(link).slice(1)
}

/**
 * Decodes percent-encoding, up to three layers deep, and HTML entities for `#`. Invalid sequences are left as they are.
 */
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
    const rest = text.slice(index + 1, index + 1 + 10 * SECRET_LENGTH)
    const link = beginsWithLink(rest) ?? beginsWithBrokenLink(rest)
    if (link !== null) return link
  }
  return null
}

function beginsWithLink(text: string): ShareLink | null {
  const secret = text.slice(0, SECRET_LENGTH)
  const tail = text.slice(SECRET_LENGTH)
  if (!isSecret(secret) || /^[A-Za-z0-9]/.test(tail)) return null
  const [, page] = /^\/(cluster|lab)(?![\w-])/.exec(tail) ?? []
  return { secret, page: page === 'cluster' || page === 'lab' ? page : 'list' }
}

/**
 * Reads a secret that is broken into two or three parts. The last part must end exactly where the secret ends;
 * otherwise the next line is ordinary text.
 */
function beginsWithBrokenLink(text: string): ShareLink | null {
  const parts = text.trimStart().split(BREAK)
  for (let count = 1; count <= 3; count++) {
    const link = beginsWithLink(parts.slice(0, count).join(''))
    if (link !== null && looksRandom(link.secret)) return link
  }
  return null
}

/** Random secrets mix upper and lower case, which words do not. */
function looksRandom(secret: string): boolean {
  return /[A-Z]/.test(secret.slice(1)) && /[a-z\d]/.test(secret)
}

/** Finds a secret without its URL: as the whole text, or as a word that looks random. */
function bareSecret(text: string): ShareLink | null {
  const joined = text.replaceAll(BREAK, '')
  for (const [word] of [...text.matchAll(/[\w-]{22,}/g), ...joined.matchAll(/^\W*([\w-]{22,})\W*$/g)]) {
    const run = /[\w-]+/.exec(word)![0]
    const isAll = joined.replaceAll(/[^\w-]/g, '') === run
    // A secret may itself begin or end with `-` or `_`, so only other characters count as wrapping.
    for (let at = 0; at + SECRET_LENGTH <= run.length; at++) {
      const secret = run.slice(at, at + SECRET_LENGTH)
      const around = run.slice(0, at) + run.slice(at + SECRET_LENGTH)
      if (/[^_-]/.test(around) || !isSecret(secret)) continue
      if (isAll || looksRandom(secret)) return { secret, page: 'list' }
    }
  }
  return null
}

/** True for a URL of this page whose secret is incomplete or missing. */
function isTruncated(text: string, host: string): boolean {
  const address =
    /(?:^|[^\w-])(?:[a-z]+:\/\/|localhost|[\w-]+(?:\.[\w-]+)+|\[[\da-f:]+\])(?::\d+)?[^\s#]*#([\w-]*)/i.exec(text)
  const secret = address?.[1] ?? /^\W*#([\w-]*)\W*$/.exec(text)?.[1]
  // A lowercase word after the # is probably an anchor on some other page.
  if (secret !== undefined) return secret.length < SECRET_LENGTH && (secret.length < 4 || /[A-Z\d]/.test(secret))
  return host !== '' && text.toLowerCase().includes(host.toLowerCase()) && !text.includes('#')
}
