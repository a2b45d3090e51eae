/** The push services to which a server forwards, and the contact that it names to them. */
import { isPushHost } from '../../shared/signaling.ts'

/** The services of stable Chrome, other builds of Chromium, Safari, Edge and Firefox. */
export const PUSH_HOSTS: readonly string[] = [
  'fcm.googleapis.com',
  'jmt17.google.com',
  '*.push.apple.com',
  '*.notify.windows.com',
  'updates.push.services.mozilla.com',
]

export interface PushSettings {
  /** As `parsePushHosts` returns them. */
  readonly hosts: readonly string[]
  readonly contact?: string | undefined
}

/** A name, an IP address in the form that URLs have, or a wildcard for subdomains; and a port. */
const HOST = /^(\*\.(?=[^.:]+\.[a-z]))?((?:[\w-]+\.)*[\w-]+|\[[\da-f:]+\])(:\d{1,5})?$/

/** Normalizes hosts to the form of `URL.host`. Null if there is none, or one is invalid. */
export function parsePushHosts(words: readonly string[]): readonly string[] | null {
  const hosts = words.map((word) => {
    const [, wildcard = '', name = '', port = ''] = HOST.exec(word.toLowerCase().replace(/^https:\/\/|\/$/g, '')) ?? []
    return URL.canParse(`https://${name}${port}`) ? wildcard + new URL(`https://${name}${port}`).host : null
  })
  return hosts.length > 0 && hosts.every((host) => host !== null) ? hosts : null
}

/** Apple refuses a contact with spaces or brackets. A bare mail address gets its scheme. */
export function parsePushContact(text: unknown): string | null {
  if (typeof text !== 'string' || text.length > 200) return null
  const mail = /^(?:mailto:)?([\w.%+-]+@[\w-]+(?:\.[\w-]+)+)$/i.exec(text)?.[1]
  if (mail !== undefined) return `mailto:${mail}`
  return /^https:\/\/[^\s@]+$/.test(text) && URL.canParse(text) ? new URL(text).href : null
}

/** The origin of a public https address. Without a contact, senders name their own host, and Apple refuses local ones. */
export function defaultPushContact(publicUrl: string | undefined): string | undefined {
  if (publicUrl?.startsWith('https:') !== true) return undefined
  const { hostname, origin } = new URL(publicUrl)
  return hostname.includes('.') && !/\.(?:local|localhost|\d+)$/.test(hostname) ? origin : undefined
}

/** Null unless the endpoint is an https URL on one of the hosts. Request the result, and not the text. */
export function allowedEndpoint(endpoint: string, hosts: readonly string[]): URL | null {
  const url = URL.canParse(endpoint) ? new URL(endpoint) : null
  if (url?.protocol !== 'https:' || url.username !== '' || url.password !== '') return null
  return isPushHost(url.host, hosts) ? url : null
}
