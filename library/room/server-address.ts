/** Resolves the URL of an app's signaling server, and warns if it does not answer. */
import { ROOMS } from '../../shared/signaling.ts'
import { maskSecrets } from '../../shared/wire/mask-secrets.ts'

/**
 * The server's base URL, with a trailing slash, resolved against the app's URL `page`. Throws unless it is http or
 * https.
 */
export function serverFolder(server: string, page: string): string {
  let url: URL
  try {
    url = new URL(server, page)
  } catch {
    // No `cause`, because the error of `new URL` quotes both addresses.
    throw new TypeError(
      // oxlint-disable-next-line typescript/no-unnecessary-type-conversion -- plain JavaScript may pass a `URL`
      `\`server\` must be an address such as https://rooms.example.org/flotilla/. It is "${maskSecrets(String(server))}".`,
    )
  }
  if (!/^https?:$/.test(url.protocol)) {
    throw new Error(
      `There can be no signaling server at ${maskSecrets(url.href)}. Open the page by http, or give openRoom the address of a \`server\`.`,
    )
  }
  return url.href.endsWith('/') ? url.href : `${url.href}/`
}

export function serverOfPage(server = folderOfLibrary()): string {
  const folder = serverFolder(server, location.href)
  const isMixed = location.protocol === 'https:' && /^http:\/\/(?!localhost[:/])/.test(folder)
  if (isMixed) {
    throw new Error(
      `This page came by https, so browsers let it reach no server by http: ${maskSecrets(folder)}. Use one with https.`,
    )
  }
  return folder
}

/**
 * If the library was loaded from a signaling server, possibly at another origin than the page, that server is the
 * default. A bundled library uses the page's origin.
 */
function folderOfLibrary(): string {
  return /^(.*\/flotilla\/)room\.js(?:[?#]|$)/.exec(import.meta.url)?.[1] ?? ROOMS
}

/** Only a console warning for the app's developer: users may just be offline, and the room still works locally. */
export function warnOfNoServer(folder: string): void {
  // oxlint-disable-next-line no-console -- the app itself has no place for this
  console.warn(
    `Flotilla: no signaling server answers at ${maskSecrets(folder)}, so other browsers cannot be found. Start one with "npx --no -- flotilla", or call ` +
      'attachSignaling(httpServer) from "flotilla/server". Another address is given by `server`.',
  )
}
