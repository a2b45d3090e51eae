/**
 * A test environment whose server can be stopped and restarted, with browsers that cache the page in a service worker.
 */
import { startServer } from '../../server/server.ts'
import { startChromium } from './browser.ts'
import { builtPage } from './site.ts'
import { TestEnvironment } from './environment.ts'
import type { Tab } from './tab.ts'

interface OfflineEnvironment {
  readonly environment: TestEnvironment
  /** Starts the server on the same port with the build in `dist`, or stops it if `dist` is null. */
  serve(this: void, dist: string | null): Promise<void>
}

export function offlineEnvironment(): OfflineEnvironment {
  let server: Awaited<ReturnType<typeof startServer>>
  const environment = new TestEnvironment(
    async () => {
      server = await startServer({ port: 0, stun: 0, dist: await builtPage() })
      return { url: `http://localhost:${server.port}/`, close: () => server.close() }
    },
    () => startChromium({ storesPage: true }),
  )
  const serve = async (dist: string | null): Promise<void> => {
    const { port } = server
    if (dist === null) await server.close()
    else server = await startServer({ port, stun: 0, dist })
  }
  return { environment, serve }
}

/** The errors that browsers log while the server is down. */
export const SERVER_DOWN_ERRORS =
  /ERR_CONNECTION|Failed to load resource|WebSocket (?:connection|is already in CLOSING)|fetching the script/

export const untilPageCached = (tab: Tab) => tab.page.waitForFunction(() => navigator.serviceWorker.controller !== null)
