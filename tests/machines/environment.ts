/**
 * A test environment on separate hosts. The server runs on the host `server`, and each browser on the host named by the
 * first letter of its name.
 */
import { startChromium } from '../support/browser.ts'
import type { StartProxy } from '../support/reverse-proxies.ts'
import { serveKeeper, type SiteProcess } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { VirtualNetwork } from './virtual-network.ts'

const PORT = 3000
const HTTPS_PORT = 3443
/** The browsers resolve this name to the server's address. */
const NAME = 'lists.example.org'

/** `settings` configures the signaling server. The second result returns that server once a scenario is running. */
export function environmentOn(
  network: VirtualNetwork,
  settings: Readonly<Record<string, string>>,
  startProxy: StartProxy | null,
): readonly [TestEnvironment, () => SiteProcess] {
  let site: SiteProcess
  const serve = async (): Promise<SiteProcess> =>
    (site = await (startProxy === null ? serveByHttps(network, settings) : serveBehind(startProxy, network)))
  // The browsers accept any certificate, as a user would accept the server's self-signed one.
  const args = ['--ignore-certificate-errors', `--host-resolver-rules=MAP ${NAME} ${network.address('server')}`]
  return [
    new TestEnvironment(serve, (name, options) => startChromium({ ...options, within: network.at(name[0]!), args })),
    () => site,
  ]
}

async function serveByHttps(network: VirtualNetwork, settings: Readonly<Record<string, string>>): Promise<SiteProcess> {
  const place = { host: network.address('server'), port: PORT, within: network.at('server') }
  const site = await serveKeeper({ HTTPS_PORT: String(HTTPS_PORT), CERTIFICATES: 'off', ...settings }, place)
  return { ...site, url: `https://${place.host}:${HTTPS_PORT}/` }
}

async function serveBehind(startProxy: StartProxy, network: VirtualNetwork): Promise<SiteProcess> {
  const within = network.at('server')
  const url = `https://${NAME}/`
  const site = await serveKeeper(
    { PUBLIC_URL: url, TRUST_PROXY: '1', STUN_PORT: 'off' },
    { host: '127.0.0.1', port: PORT, within },
  )
  const endProxy = await startProxy({ url: new URL(url), port: PORT, within })
  return {
    ...site,
    url,
    async close() {
      await endProxy()
      await site.close()
    },
  }
}
