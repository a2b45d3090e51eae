/**
 * Serves the page of a released build in place of the current one, through Playwright routes. Signaling still uses the
 * current server.
 */
import type { BrowserContext } from 'playwright-core'
import { fixtureOf } from './released.ts'
import type { Version } from './releases.ts'

const TYPES: Readonly<Record<string, string>> = { html: 'text/html', js: 'text/javascript', css: 'text/css' }

/** Serves the released page until `context.unrouteAll` is called. A reload after that loads the current page. */
export async function releasedPage(context: BrowserContext, version: Version): Promise<void> {
  const files = new Map(Object.entries(fixtureOf('page', version) as Readonly<Record<string, string>>))
  const isPage = (url: URL): boolean => !url.pathname.includes('/socket.io/') && url.pathname !== '/addresses'
  await context.route(isPage, (route) => {
    const path = new URL(route.request().url()).pathname.slice(1) || 'index.html'
    // A full Chromium would request the manifest, which is not among the recorded files.
    const body = files.get(path)?.replace('<link rel="manifest" href="./manifest.webmanifest" />', '')
    return body === undefined ? route.abort() : route.fulfill({ body, contentType: TYPES[path.split('.').at(-1)!]! })
  })
}
