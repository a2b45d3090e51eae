/**
 * A browser stores lists per origin. On the computer that runs the server, the page therefore links to the server's
 * other addresses.
 */
import { afterAll, expect, test } from 'vitest'
import { localName } from '../../server/http/public-urls.ts'
import { ownCertificate } from '../../server/http/certificate.ts'
import { startServer, type RunningServer } from '../../server/server.ts'
import { startChromium } from '../support/browser.ts'
import { builtPage } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'

const name = localName() ?? 'none.local'
let server: RunningServer
const environment = new TestEnvironment(
  async () => {
    const https = { port: 0, ...(await ownCertificate(null, [name])) }
    server = await startServer({ port: 0, https, stun: 0, dist: await builtPage() })
    return { url: `http://localhost:${server.port}/`, close: () => server.close() }
  },
  () => startChromium({ args: ['--ignore-certificate-errors', `--host-resolver-rules=MAP ${name} 127.0.0.1`] }),
)
afterAll(() => environment.close())

test.skipIf(localName() === null)(
  "on the server's own computer, the share link of a list created at localhost offers a link to localhost, and vice versa",
  () =>
    environment.play(async (scenario) => {
      const first = await scenario.createList('A', 'A1', 'Trip')
      await first.add('Tent')
      await scenario.agree()
      await first.close()
      const [shared] = server.addresses()
      scenario.allowHost(new URL(shared!).origin)
      const { hash } = new URL(first.link)
      const second = await scenario.open('A', 'A2', shared! + hash)
      await second.page.getByRole('link', { name: new URL(scenario.url).host }).click()
      await second.page.getByRole('checkbox', { name: 'Tent' }).waitFor()
      expect(second.page.url()).toBe(first.link)
      const elsewhere = await scenario.open('A', 'A3', `${scenario.url}#AAECAwQFBgcICQoLDA0ODw`)
      await elsewhere.page.getByRole('link', { name: new URL(shared!).host }).waitFor()
    }),
)
