/** Splits a share link from a command line into its server and its secret. */
import { isLink, readLink } from '../../../shared/wire/share-link-parser.ts'

export interface RemoteLink {
  /** The server's URL, with a trailing slash. */
  readonly url: string
  readonly secret: string
}

export function readRemoteLink(link: string): RemoteLink | null {
  const [address = ''] = link.split(/#|%23/)
  const read = readLink(link, { host: '' })
  if (!isLink(read) || !/^\s*https?:/i.test(address) || !URL.canParse(address)) return null
  const { origin, pathname } = new URL('.', address)
  return { url: origin + pathname, secret: read.link.secret }
}
