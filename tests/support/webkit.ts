/**
 * Debian's WebKitGTK, as a stand-in for Safari, on Xvfb and driven by WebDriver. It runs scripts but accepts no key
 * presses.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { freePort } from './free-port.ts'
import { findProgram } from './programs.ts'
import { WebDriverSession } from './webdriver.ts'

const DRIVER = findProgram('WebKitWebDriver')
const SCREEN = findProgram('Xvfb')
const BROWSERS = ['x86_64', 'aarch64'].map((cpu) => `/usr/lib/${cpu}-linux-gnu/webkit2gtk-4.1/MiniBrowser`)

export const hasWebKit = (): boolean => DRIVER !== null && SCREEN !== null && BROWSERS.some((path) => existsSync(path))

export class WebKit {
  readonly #screen: ChildProcess
  readonly #driver: ChildProcess
  readonly #session: WebDriverSession

  private constructor(screen: ChildProcess, driver: ChildProcess, session: WebDriverSession) {
    this.#screen = screen
    this.#driver = driver
    this.#session = session
  }

  static async start(): Promise<WebKit> {
    // Xvfb picks a free display and writes its number to file descriptor 3.
    const screen = spawn(SCREEN!, ['-displayfd', '3', '-screen', '0', '1200x900x24'], {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    })
    const [number] = (await once(screen.stdio[3]!, 'data')) as [Buffer]
    const port = await freePort()
    const driver = spawn(DRIVER!, [`--port=${port}`, '--host=127.0.0.1'], {
      env: {
        ...process.env,
        DISPLAY: `:${String(number).trim()}`,
        WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1',
        WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      },
      stdio: 'ignore',
    })
    const binary = BROWSERS.find((path) => existsSync(path))
    const wanted = { 'webkitgtk:browserOptions': { binary, args: ['--automation'] } }
    return new WebKit(screen, driver, await WebDriverSession.start(port, wanted))
  }

  async open(url: string): Promise<void> {
    await this.#session.post('url', { url })
  }

  async reload(): Promise<void> {
    await this.#session.post('refresh')
  }

  /** Runs the body of a function in the page and returns its result as JSON. */
  run(body: string, ...args: readonly unknown[]): Promise<unknown> {
    return this.#session.run(body, ...args)
  }

  async close(): Promise<void> {
    await this.#session.close()
    this.#driver.kill()
    this.#screen.kill()
  }
}
