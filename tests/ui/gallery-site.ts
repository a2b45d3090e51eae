/** Serves the gallery, which is the real UI over a fake in-memory list, and opens it in its own browser. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { Browser, Page } from 'playwright-core'
import { launchChromium } from '../support/browser.ts'

const TYPES: { readonly [ending: string]: string } = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
}
/** Has the gallery's origin, so it can clear what the gallery stored while it unloaded. */
const BLANK =
  '<!doctype html><link rel="icon" href="data:,"><script>localStorage.clear(); sessionStorage.clear()</script>'

const viewportOf = (phone: boolean) => (phone ? { width: 390, height: 844 } : { width: 1280, height: 900 })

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
    // The browser comes first, so that a missing Chromium fails at once and leaves no build or server behind.
    const browser = await launchChromium()
    const built = process.env['GALLERY'] ?? ''
    const folder = built === '' ? await buildGallery() : built
    const server = createServer((request, response) => {
      const { pathname } = new URL(request.url ?? '/', 'http://localhost')
      if (pathname === '/blank') return void response.writeHead(200, { 'content-type': 'text/html' }).end(BLANK)
      const path = pathname === '/' ? 'index.html' : pathname
      readFile(join(folder, path)).then(
        (file) =>
          response
            .writeHead(200, { 'content-type': TYPES[extname(path)] ?? 'text/html', 'cache-control': 'max-age=3600' })
            .end(file),
        () => response.writeHead(404).end(),
      )
    })
    await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening))
    return new Gallery(built === '' ? folder : null, server, browser)
  }

  /**
   * Opens a state in a new browser context, without animations. `onError` is called with every uncaught error on the
   * page.
   */
  async open(query: string, phone: boolean, onError: (message: string) => void, locale = 'en-US'): Promise<Page> {
    const page = await this.newPage(phone, onError, locale)
    await this.load(page, query)
    return page
  }

  /** Like `open`, but loads nothing. */
  async newPage(phone: boolean, onError: (message: string) => void, locale: string): Promise<Page> {
    const page = await this.#browser.newPage({
      viewport: viewportOf(phone),
      hasTouch: phone,
      isMobile: phone,
      locale,
      reducedMotion: 'reduce',
    })
    page.on('pageerror', (error) => onError(error.message))
    await page.addInitScript(ignoreInitialPointer)
    // As in Safari, where a row loses the focus when Svelte moves it, and the page has to restore it.
    await page.addInitScript('delete Element.prototype.moveBefore')
    return page
  }

  async load(page: Page, query: string): Promise<void> {
    await page.goto(`${this.#origin}/?${query}`)
    await page.waitForFunction(() => window.fake !== undefined)
  }

  /** Unloads the gallery, and resets the page's web storage, pointer position, viewport and emulated media. */
  async reset(page: Page, phone: boolean): Promise<void> {
    await page.goto(`${this.#origin}/blank`)
    await Promise.all([
      page.mouse.move(-1, -1),
      page.setViewportSize(viewportOf(phone)),
      page.emulateMedia({
        media: null,
        colorScheme: 'light',
        forcedColors: 'none',
        contrast: 'no-preference',
        reducedMotion: 'reduce',
      }),
    ])
  }

  get #origin(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  async close(): Promise<void> {
    await this.#browser.close()
    this.#server.close()
    if (this.#folder !== null) await rm(this.#folder, { recursive: true, force: true })
  }
}

/**
 * Chromium sends a new page a `pointermove` at (0, 0), which the UI gets only if it mounts before the first frame. It
 * then hit-tests while it renders, and Chromium counts that unpainted layout as a layout shift.
 */
function ignoreInitialPointer(): void {
  window.addEventListener(
    'pointermove',
    (event) => {
      if (event.x === 0 && event.y === 0) event.stopImmediatePropagation()
    },
    { capture: true },
  )
}

async function buildGallery(): Promise<string> {
  const { build } = await import('vite')
  const folder = await mkdtemp(join(tmpdir(), 'flotilla-gallery-'))
  const gallery = fileURLToPath(new URL('./gallery', import.meta.url))
  await build({
    root: gallery,
    configFile: join(gallery, 'vite.config.ts'),
    logLevel: 'error',
    build: { outDir: folder },
  })
  return folder
}
