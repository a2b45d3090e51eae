/** A chunk that failed to load is requested again, even in browsers that cache a failed dynamic import. */
import { expect, test, vi } from 'vitest'
import { startServer } from '../../server/server.ts'
import { findFirefox, startFirefox } from '../support/browser.ts'
import { listen, proxyOf } from '../support/proxy.ts'
import { builtPage } from '../support/site.ts'

test.skipIf(findFirefox() === null)(
  'a Firefox tab joins its signaling room although the mesh chunk failed to load at first',
  async () => {
    const server = await startServer({ port: 0, host: 'localhost', stun: 0, dist: await builtPage() })
    const pass = proxyOf(server.port)
    let lost = 0
    const proxy = await listen((request, response) => {
      // Fail two requests: one for the preload link that the build adds, and one for the import.
      if (!/\/open-/.test(request.url!) || lost === 2) return pass(request, response)
      lost += 1
      return void response.writeHead(503).end()
    })
    const firefox = await startFirefox()
    try {
      const page = await firefox.newPage()
      await page.goto(`http://localhost:${proxy.port}/#AAECAwQFBgcICQoLDA0ODw`)
      await vi.waitUntil(() => (server.counts()['joined'] ?? 0) > 0, { timeout: 60_000 })
      expect(lost).toBe(2)
    } finally {
      await firefox.close()
      await Promise.all([proxy.close(), server.close()])
    }
  },
)
