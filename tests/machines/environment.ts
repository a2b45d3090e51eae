/** A stage on separate machines. The server runs on `server`, and each browser on the machine with which its name begins. */
import { startChromium } from '../support/browser.ts'
import type { StartProxy } from '../support/proxies.ts'
import { serveKeeper, type SiteApart } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Wires } from './wires.ts'

const PORT = 3000
const HTTPS_PORT = 3443
/** The browsers know its address. */
const NAME = 'lists.example.org'

/** `settings`: those of the signaling server. The second result is that server, once a scene plays. */
export function stageOn(
  wires: Wires,
  settings: Readonly<Record<string, string>>,
  startProxy: StartProxy | null,
): readonly [TestEnvironment, () => SiteApart] {
  let site: SiteApart
  const serve = async (): Promise<SiteApart> =>
    (site = await (startProxy === null ? serveByHttps(wires, settings) : serveBehind(startProxy, wires)))
  // The browsers accept every certificate, as a person would accept that of the server.
  const args = ['--ignore-certificate-errors', `--host-resolver-rules=MAP ${NAME} ${wires.address('server')}`]
  return [new TestEnvironment(serve, (name, options) => startChromium({ ...options, within: wires.at(name[0]!), args })), () => site]
}

async function serveByHttps(wires: Wires, settings: Readonly<Record<string, string>>): Promise<SiteApart> {
  const place = { host: wires.address('server'), port: PORT, within: wires.at('server') }
  const site = await serveKeeper({ HTTPS_PORT: String(HTTPS_PORT), CERTIFICATES: 'off', ...settings }, place)
  return { ...site, url: `https://${place.host}:${HTTPS_PORT}/` }
}

async function serveBehind(startProxy: StartProxy, wires: Wires): Promise<SiteApart> {
  const within = wires.at('server')
  const url = `https://${NAME}/`
  const site = await serveKeeper({ PUBLIC_URL: url, TRUST_PROXY: '1', STUN_PORT: 'off' }, { host: '127.0.0.1', port: PORT, within })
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
