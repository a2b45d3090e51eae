/**
 * Debian's WebKitGTK, as a stand-in for Safari, on Xvfb and driven by WebDriver. It runs scripts but accepts no key
 * presses.
 */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { findProgram } from './programs.ts'

const DRIVER = findProgram('WebKitWebDriver')
const SCREEN = findProgram('Xvfb')
const BROWSERS = ['x86_64', 'aarch64'].map((cpu) => `/usr/lib/${cpu}-linux-gnu/webkit2gtk-4.1/MiniBrowser`)

export const hasWebKit = (): boolean => DRIVER !== null && SCREEN !== null && BROWSERS.some((path) => existsSync(path))

export class WebKit {
  readonly #screen: ChildProcess
  readonly #driver: ChildProcess
  readonly #session: string

  private constructor(screen: ChildProcess, driver: ChildProcess, session: string) {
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
    const url = `http://127.0.0.1:${port}/session`
    const binary = BROWSERS.find((path) => existsSync(path))
    const wanted = { 'webkitgtk:browserOptions': { binary, args: ['--automation'] } }
    const { sessionId } = (await retryUntilListening(() =>
      call('POST', url, { capabilities: { alwaysMatch: wanted } }),
    )) as {
      sessionId: string
    }
    return new WebKit(screen, driver, `${url}/${sessionId}`)
  }

  async open(url: string): Promise<void> {
    await call('POST', `${this.#session}/url`, { url })
  }

  async reload(): Promise<void> {
    await call('POST', `${this.#session}/refresh`, {})
  }

  /** Runs the body of a function in the page and returns its result as JSON. */
  run(body: string, ...args: readonly unknown[]): Promise<unknown> {
    return call('POST', `${this.#session}/execute/sync`, { script: body, args })
  }

  async close(): Promise<void> {
    await call('DELETE', this.#session).catch(() => {}) // The browser may have exited already.
    this.#driver.kill()
    this.#screen.kill()
  }
}

async function call(method: string, url: string, body?: object): Promise<unknown> {
  const response = await fetch(url, { method, ...(body === undefined ? {} : { body: JSON.stringify(body) }) })
  const { value } = (await response.json()) as { value: { readonly error?: string; readonly message?: string } | null }
  if (value?.error !== undefined) throw new Error(value.message)
  return value
}

/** Retries until the driver accepts connections, for up to 20 seconds. */
async function retryUntilListening<T>(request: () => Promise<T>): Promise<T> {
  const end = performance.now() + 20_000
  for (;;) {
    try {
      return await request()
    } catch (error) {
      if (!(error instanceof TypeError) || performance.now() > end) throw error
      await new Promise((resolve) => setTimeout(resolve, 100))
    }
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  server.close()
  return port
}
