/** Serves the gallery, which is the real UI over a fake in-memory list, and opens it in its own browser. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { launchChromium } from '../support/browser.ts'

const TYPES: { readonly [ending: string]: string } = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' }

export class Gallery {
  /** The build folder to delete on close. Null if the build is shared with other test files. */
  readonly #folder: string | null
  readonly #server: Server
  readonly #browser: Browser

  private constructor(folder: string | null, server: Server, browser: Browser) {
    this.#folder = folder
    this.#server = server
    this.#browser = browser
  }

  /** Serves the gallery in GALLERY if that is set, as `npm test` does. Otherwise builds it. */
  static async serve(): Promise<Gallery> {
    const built = process.env['GALLERY'] ?? ''
    const folder = built === '' ? await buildGallery() : built
    const server = createServer((request, response) => {
      const { pathname } = new URL(request.url ?? '/', 'http://localhost')
      readFile(join(folder, pathname === '/' ? 'index.html' : pathname)).then(
        (file) =>
          response.writeHead(200, { 'content-type': TYPES[extname(pathname === '/' ? '.html' : pathname)] ?? 'text/html' }).end(file),
        () => response.writeHead(404).end(),
      )
    })
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening))
    return new Gallery(built === '' ? folder : null, server, await launchChromium())
  }

  /** `onError` is called with every uncaught error on the page. */
  async open(query: string, phone: boolean, onError: (message: string) => void, locale = 'en-US'): Promise<Page> {
    const device = phone
      ? { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
      : { viewport: { width: 1280, height: 900 } }
    const page = await this.#browser.newPage({ ...device, locale })
    page.on('pageerror', (error) => onError(error.message))
    await page.goto(`http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/?${query}`)
    await page.waitForFunction(() => window.fake !== undefined)
    return page
  }

  async close(): Promise<void> {
    await this.#browser.close()
    this.#server.close()
    if (this.#folder !== null) await rm(this.#folder, { recursive: true, force: true })
  }
}

async function buildGallery(): Promise<string> {
  const { build } = await import('vite')
  const folder = await mkdtemp(join(tmpdir(), 'flotilla-gallery-'))
  const gallery = fileURLToPath(new URL('./gallery', import.meta.url))
  await build({ root: gallery, configFile: join(gallery, 'vite.config.ts'), logLevel: 'error', build: { outDir: folder } })
  return folder
}
