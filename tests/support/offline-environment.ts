/** A stage whose server can go away and come back, with browsers that store the page. */
import { startServer } from '../../server/server.ts'
import { startChromium } from './browser.ts'
import { builtPage } from './site.ts'
import { TestEnvironment } from './environment.ts'
import type { Tab } from './tab.ts'

interface OfflineStage {
  readonly environment: TestEnvironment
  /** The server is gone until this is called again with a build. */
  serve(this: void, dist: string | null): Promise<void>
}

export function offlineStage(): OfflineStage {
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

/** What browsers log while the server is gone. */
export const AWAY = /ERR_CONNECTION|Failed to load resource|WebSocket (?:connection|is already in CLOSING)|fetching the script/

export const stored = (tab: Tab) => tab.page.waitForFunction(() => navigator.serviceWorker.controller !== null)
