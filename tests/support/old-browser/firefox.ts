/** A real old Firefox, driven by geckodriver. Its WebDriver BiDi is too incomplete for Puppeteer. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { userInfo } from 'node:os'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { freePort } from '../free-port.ts'
import { WebDriverSession } from '../webdriver.ts'
import { WIDE_WINDOW, type Driver, type DriverOptions } from './driver.ts'

/** The binary of the oldest supported Firefox, or the empty string. */
export const OLD_FIREFOX_PATH = process.env['OLD_FIREFOX_PATH'] ?? ''

const KEYS = { End: '\uE010', Enter: '\uE007', Escape: '\uE00C' }
/** How Firefox prints an uncaught error or unhandled rejection. Those of its own code have other addresses. */
const PAGE_ERROR = /^JavaScript error: (?!resource:|chrome:)/

const PREFERENCES = {
  // Only localhost resolves, so Firefox's own services reach no other host.
  'network.dns.disabled': true,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'dom.push.connection.enabled': false,
  // WebRTC must connect on a machine without a network or mDNS, and on a busy one.
  'media.peerconnection.ice.loopback': true,
  'media.peerconnection.ice.obfuscate_host_addresses': false,
  'media.peerconnection.ice.trickle_grace_period': 60_000,
  'ui.prefersReducedMotion': 1,
  'intl.accept_languages': 'en-US',
  // Downloads go to `browser.download.dir`, and open no panel that would take the focus.
  'browser.download.folderList': 2,
  'browser.download.alwaysOpenPanel': false,
}

export async function startOldFirefox({ downloads, onError }: DriverOptions): Promise<Driver> {
  const port = await freePort()
  // Firefox refuses to run as root in another user's home folder.
  const env = process.getuid?.() === 0 ? { ...process.env, HOME: userInfo().homedir } : process.env
  const geckodriver = spawn(findGeckodriver(), [`--port=${port}`, '--host=127.0.0.1', '--websocket-port=0'], { env })
  await once(geckodriver, 'spawn')
  // Classic WebDriver has no events, and cannot run a script before those of the page.
  for (const input of [geckodriver.stdout, geckodriver.stderr]) {
    createInterface({ input }).on('line', (line) => PAGE_ERROR.test(line) && onError(line))
  }
  try {
    const session = await WebDriverSession.start(port, {
      timeouts: { implicit: 30_000 },
      'moz:firefoxOptions': {
        binary: OLD_FIREFOX_PATH,
        args: ['-headless', `--width=${WIDE_WINDOW.width}`, `--height=${WIDE_WINDOW.height}`],
        prefs: { ...PREFERENCES, 'browser.download.dir': downloads },
      },
    })
    return driverOf(session, () => geckodriver.kill())
  } catch (error) {
    geckodriver.kill()
    throw error
  }
}

/** GECKODRIVER_PATH, or the one in Firefox's folder or the folder above (as in conda-forge), or the one on the PATH. */
function findGeckodriver(): string {
  const beside = ['.', '..'].map((folder) => join(dirname(OLD_FIREFOX_PATH), folder, 'geckodriver'))
  return process.env['GECKODRIVER_PATH'] || (beside.find((path) => existsSync(path)) ?? 'geckodriver')
}

function driverOf(session: WebDriverSession, stopGeckodriver: () => void): Driver {
  const post = async (path: string, body?: object): Promise<void> => {
    await session.post(path, body)
  }
  const type = (text: string): Promise<void> => {
    const actions = Array.from(text).flatMap((value) => ['keyDown', 'keyUp'].map((step) => ({ type: step, value })))
    return post('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] })
  }
  return {
    async evaluate(work, argument) {
      // The result travels as text, because geckodriver would sort the keys of its objects.
      const script = `return Promise.resolve((${String(work)})(arguments[0])).then((value) => JSON.stringify(value ?? null))`
      return JSON.parse((await session.run(script, argument)) as string) as never
    },
    screenshot: async ({ path }) => writeFile(path, (await session.get('screenshot')) as string, 'base64'),
    open: (url) => post('url', { url }),
    click: async (xpath) => post(`${await session.find(xpath)}/click`),
    clickAt(point) {
      const press = ['pointerDown', 'pointerUp'].map((step) => ({ type: step, button: 0 }))
      const actions = [{ type: 'pointerMove', ...point }, ...press]
      return post('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] })
    },
    type,
    press: (key) => type(KEYS[key]),
    upload: async (xpath, file) => post(`${await session.find(xpath)}/value`, { text: file }),
    resize: (size) => post('window/rect', size),
    close: () => session.close().finally(stopGeckodriver),
  }
}
