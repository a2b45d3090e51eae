/** Interprets the option `link` in a web page (O21). */
import { currentFragment } from '../../client/tab/print-address.ts'
import { isSecret } from '../../shared/wire/share-link.ts'
import { maskSecrets } from '../../shared/wire/mask-secrets.ts'
import { formatRoomLink, linkError, parseLink, type RoomLink } from './link.ts'

/**
 * Reads `link`, or the page's fragment if `link` is undefined. The result's `page` is absolute or empty. Throws if it
 * is malformed.
 */
export function readLink(link: string | undefined): RoomLink {
  const hash = currentFragment()
  if (link === undefined && hash !== '' && !isSecret(hash.slice(1))) {
    throw linkError(
      `The address ends in "${maskSecrets(hash)}", which is no room. If the page uses it for something else, give openRoom a \`link\`.`,
    )
  }
  const parsed = parseLink(link ?? hash)
  if (parsed === null) {
    throw linkError(
      `"${maskSecrets(link ?? hash)}" is no link of a room. Copy the whole link. For a new room, give '', an address, or a route like '#/board/'.`,
    )
  }
  return { ...parsed, page: resolvePage(parsed.page) }
}

/**
 * Users paste links and apps put `room.link` into an `href`, so other text before the `#`, such as `javascript:`, is
 * ignored.
 */
function resolvePage(page: string): string {
  if (page === '' || /\s\S+:\/\//.test(page)) return ''
  try {
    const { protocol, href } = new URL(page, location.href)
    return ['http:', 'https:', location.protocol].includes(protocol) ? href : ''
  } catch {
    return ''
  }
}

let hasWarned = false
let hasWarnedOfLeak = false
/** The values of the option `as` in this page. A query parameter `as` with one of them is not shared. */
const personNames = new Set<string | null>()

/** The link to share now. It has the page's current address unless `link` names a page. */
export function shareLink(link: RoomLink, secret: string, as: string): string {
  // The current route cannot be added unasked: apps written for 0.4.0 get the secret with `room.link.split('#')[1]`.
  if (!hasWarned && link.page === '' && link.route[0] === '' && location.hash.includes(`/${secret}`)) {
    hasWarned = true
    const [route = ''] = location.hash.split(secret)
    // oxlint-disable-next-line no-console -- only the app's developer can act on this
    console.warn(
      `Flotilla: room.link lacks this page's route. To share it, give openRoom \`link: '${maskSecrets(route)}' + secret\` and use room.secret.`,
    )
  }
  const page = new URL(link.page || location.href)
  if (!hasWarnedOfLeak && [page, location].some(({ pathname, search }) => (pathname + search).includes(secret))) {
    hasWarnedOfLeak = true
    // oxlint-disable-next-line no-console -- only the app's developer can act on this
    console.warn(
      "Flotilla: this page's path or query has the room's secret, so the server gets the key with every request. Put it after the #.",
    )
  }
  if (as !== '') personNames.add(as)
  if (personNames.has(page.searchParams.get('as'))) page.searchParams.delete('as')
  return formatRoomLink({ ...link, page: page.href }, secret)
}
