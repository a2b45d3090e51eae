/** A list's share link. The edit secret is in the URL fragment, which browsers never send to a server. */
import { decodeBase64url, toBase64url } from './base64url.ts'

const SECRET_BYTES = 16

/** Allows editing. 128 random bits as 22 characters of base64url. */
export type EditSecret = string

/** `random`: 16 bytes from a cryptographic source. */
export function createSecret(random: Uint8Array): EditSecret {
  if (random.length !== SECRET_BYTES) throw new Error('a secret is made of 16 bytes')
  return toBase64url(random)
}

/**
 * Creates the secret of a practice list, with a fixed prefix and 80 random bits. The prefix identifies practice lists,
 * so no other list can become one.
 */
export function createPracticeSecret(random: Uint8Array): EditSecret {
  return PRACTICE + createSecret(random).slice(PRACTICE.length)
}

/** True for a practice list, the only kind in which faults can be injected. */
export function isPractice(secret: EditSecret): boolean {
  return secret.startsWith(PRACTICE)
}

const PRACTICE = 'practice'

/** True if the text is a secret or a room id, in its only valid spelling. */
export function isSecret(text: string): boolean {
  return fromBase64url(text) !== null
}

/** What a link opens: the list, the list with its cluster panel, or the panel in the whole window. */
export type LinkPage = 'list' | (typeof PANELS)[number]
const PANELS = ['cluster', 'lab'] as const

export interface ShareLink {
  readonly secret: EditSecret
  readonly page: LinkPage
}

/** `/#<secret>`, `/#<secret>/cluster` or `/#<secret>/lab`. */
export function formatLink({ secret, page }: ShareLink): string {
  return page === 'list' ? `/#${secret}` : `/#${secret}/${page}`
}

/** Reads the fragment of an address, with or without its `#`. Null unless `formatLink` could have written it. */
export function parseFragment(fragment: string): ShareLink | null {
  const [secret = '', page, ...rest] = fragment.replace(/^#/, '').split('/')
  if (!isSecret(secret) || rest.length > 0) return null
  if (page === undefined) return { secret, page: 'list' }
  const panel = PANELS.find((one) => one === page)
  return panel === undefined ? null : { secret, page: panel }
}

/** 16 bytes in base64url. The last character holds two bits, and its other four must be zero. */
const SECRET = /^[\w-]{21}[AQgw]$/

/** Decodes 16 bytes from their only valid spelling. Null for any other text. */
export function fromBase64url(text: string): Uint8Array | null {
  return SECRET.test(text) ? decodeBase64url(text) : null
}
