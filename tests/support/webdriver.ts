/** A client for classic WebDriver, for browsers that Playwright and Puppeteer cannot drive. */

const ELEMENT_KEY = 'element-6066-11e4-a52e-4f735466cecf'

export class WebDriverSession {
  readonly #url: string

  private constructor(url: string) {
    this.#url = url
  }

  /** Starts a browser through the driver on this local port. The driver may still be starting. */
  static async start(port: number, capabilities: object): Promise<WebDriverSession> {
    const url = `http://127.0.0.1:${port}/session`
    const created = await retryUntilListening(() => call('POST', url, { capabilities: { alwaysMatch: capabilities } }))
    return new WebDriverSession(`${url}/${(created as { sessionId: string }).sessionId}`)
  }

  /** Sends a command and returns its value. `path` is relative to the session, such as `window/rect`. */
  post(path: string, body: object = {}): Promise<unknown> {
    return call('POST', `${this.#url}/${path}`, body)
  }

  get(path: string): Promise<unknown> {
    return call('GET', `${this.#url}/${path}`)
  }

  /** Runs the body of a function in the page and returns its result as JSON. */
  run(body: string, ...args: readonly unknown[]): Promise<unknown> {
    return this.post('execute/sync', { script: body, args })
  }

  /** Returns the path for commands to the first element that matches. Waits for the session's implicit timeout. */
  async find(xpath: string): Promise<string> {
    const found = (await this.post('element', { using: 'xpath', value: xpath })) as Record<typeof ELEMENT_KEY, string>
    return `element/${found[ELEMENT_KEY]}`
  }

  /** Closes the browser. */
  async close(): Promise<void> {
    await call('DELETE', this.#url).catch(() => {}) // The browser may have exited already.
  }
}

async function call(method: string, url: string, body?: object): Promise<unknown> {
  const json = body === undefined ? {} : { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
  const response = await fetch(url, { method, ...json })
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
