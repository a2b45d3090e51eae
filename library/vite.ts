/**
 * `flotilla/vite`: a Vite plug-in with signaling for `vite` and `vite preview`, a page with several players, and a log
 * of commands.
 */
import type { Server as HttpServer } from 'node:http'
import { join } from 'node:path'
import type { Plugin, PreviewServer, ViteDevServer } from 'vite'
import { attachSignaling, type SignalingOptions } from '../server/attach.ts'
import { pathOf } from '../server/http/static-site.ts'
import { installDevtools } from './vite/devtools.ts'
import { playersPage } from './vite/players-page.ts'

export { browserTargets } from '../shared/browsers.ts'

export interface FlotillaPluginOptions extends SignalingOptions {
  /** The folder for rooms with `keeper: 'server'`. By default it is in Vite's `cacheDir`. False keeps no rooms. */
  readonly keep?: string | false | undefined
  /**
   * The names on the page `flotilla/players`, which shows the app in one frame for each. Four by default. With none,
   * there is no page.
   */
  readonly players?: readonly string[]
  /** Whether the browser's console shows each agreed command and each new leader under `vite`. True by default. */
  readonly log?: boolean
}

const PLAYERS = ['Ada', 'Ben', 'Cy', 'Dee']
const PLAYERS_PATH = 'flotilla/players'
const DEVTOOLS = '/@flotilla/devtools'
const UNDER_NUXT =
  "Flotilla: under Nuxt, this plug-in provides no signaling. Call attachSignaling from 'flotilla/server' in Nuxt's `listen` hook."
const VITE_CLIENT = /vite[^/]*\/dist\/client\/client\.mjs(?:\?|$)/

/** Adds nothing to a build. In middleware mode Vite has no HTTP server, so call `attachSignaling` with your own. */
export default function flotilla({ players = PLAYERS, log = true, ...signaling }: FlotillaPluginOptions = {}): Plugin {
  if (
    !Array.isArray(players) ||
    new Set(players).size < players.length ||
    players.some((name) => typeof name !== 'string' || name === '')
  ) {
    throw new Error("`players` must be an array of different names, such as ['Ada', 'Ben'].")
  }
  const configure = (server: ViteDevServer | PreviewServer, folder: string): void => {
    // Vite's HTTP/2 server also accepts HTTP/1, which WebSockets use.
    const http = server.httpServer as HttpServer | null
    if (http !== null) {
      const keep = signaling.keep ?? join(server.config.cacheDir, folder)
      const attached = attachSignaling(http, { ...signaling, keep })
      http.once('close', () => void attached.close())
    } else if (server.config.plugins.some(({ name }) => name.startsWith('nuxt:'))) server.config.logger.warn(UNDER_NUXT)
    if (players.length > 0) servePlayers(server, players)
  }
  return {
    name: 'flotilla',
    apply: 'serve',
    // Both servers may run at once, and a folder serves one process.
    configureServer: (server) => configure(server, 'flotilla-rooms'),
    configurePreviewServer: (server) => configure(server, 'flotilla-preview-rooms'),
    // Frameworks that write their own HTML, such as SvelteKit, skip `transformIndexHtml`. Every page loads Vite's
    // client, as may a worker.
    transform(code, id) {
      if (!VITE_CLIENT.test(id)) return null
      const install = `(${String(installDevtools)})(createHotContext('${DEVTOOLS}'), ${log})`
      return { code: `${code}\n;if ('document' in globalThis) ${install}`, map: null }
    },
  }
}

function servePlayers(server: ViteDevServer | PreviewServer, players: readonly string[]): void {
  const { base, logger } = server.config
  server.middlewares.use((request, response, next) => {
    if (pathOf(request) !== base + PLAYERS_PATH) return next()
    response
      .writeHead(200, { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' })
      .end(playersPage(players))
  })
  const printUrls = server.printUrls.bind(server)
  server.printUrls = () => {
    printUrls()
    const [url] = [...(server.resolvedUrls?.local ?? []), ...(server.resolvedUrls?.network ?? [])]
    if (url !== undefined) logger.info(`  ➜  Players: ${new URL(base + PLAYERS_PATH, url).href}`)
  }
}
