/** A single tab in WebKit: opening, typing, storing, reloading, and notices about features that this engine lacks. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { serveSite, type Site } from '../support/site.ts'
import { hasWebKit, WebKit } from '../support/webkit.ts'

let site: Site | null = null
let webkit: WebKit | null = null
beforeAll(async () => {
  if (!hasWebKit()) return
  site = await serveSite()
  webkit = await WebKit.start()
})
afterAll(async () => {
  await webkit?.close()
  await site?.close()
})

/** Writes into a field as an input method does, and presses Enter. */
const WRITE = `
  const [name, text] = arguments
  const field = document.querySelector('[aria-label="' + name + '"]')
  field.focus()
  document.execCommand('selectAll')
  document.execCommand('insertText', false, text)
  field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', code: 'Enter', bubbles: true, cancelable: true }))
  if (field.form && name === 'Name a new list') field.form.requestSubmit()`
const ITEMS = `return window.flotilla === undefined ? null : flotilla.items().map(({ text, done }) => text + (done ? ' done' : ''))`

test.skipIf(!hasWebKit())(
  'WebKit creates a list, reopens it as the same node after a reload, and shows a notice if it has no WebRTC',
  async () => {
    const page = webkit!
    const soon = { timeout: 60_000, interval: 200 }
    await page.open(site!.url)
    await vi.waitUntil(() => page.run(`return document.querySelector('[aria-label="Name a new list"]') !== null`), soon)
    await page.run(WRITE, 'Name a new list', 'Camping')
    await vi.waitUntil(() => page.run(`return document.querySelector('[aria-label="Add an item"]') !== null`), soon)
    for (const text of ['Tent', '牛乳']) {
      await page.run(WRITE, 'Add an item', text)
      await vi.waitUntil(async () => JSON.stringify(await page.run(ITEMS)).includes(text), soon)
    }
    await page.run(`document.querySelector('[aria-label="Tent"]').click()`)
    await vi.waitUntil(async () => JSON.stringify(await page.run(ITEMS)).includes('done'), soon)
    const id = await page.run('return flotilla.status().id')

    await page.reload()
    // After a reload the page shows the items that it knows to be agreed, and the rest once it is leader again.
    await vi.waitUntil(
      async () => JSON.stringify(await page.run(ITEMS)) === JSON.stringify(['Tent done', '牛乳']),
      soon,
    )
    expect(await page.run('return flotilla.status().id')).toBe(id)
    if (await page.run('return typeof RTCPeerConnection === "undefined"')) {
      await vi.waitUntil(
        () => page.run('return document.body.innerText.includes("This browser cannot reach others")'),
        soon,
      )
    }
  },
)

/** A script that records how many stylesheets were loaded at the first render. */
const RECORD_STYLESHEETS = `new MutationObserver(() => {
  if (document.querySelector('#page > *') !== null) window.sheets ??= document.styleSheets.length
}).observe(document, { subtree: true, childList: true })`

test.skipIf(!hasWebKit())(
  'WebKit renders nothing before the stylesheets load, even if they arrive after the scripts have run',
  async () => {
    let begin = (): void => {}
    const begun = new Promise<void>((resolve) => (begin = resolve))
    const slow = createServer(async ({ url }, response) => {
      if (url === '/note-sheets.js') {
        return response.setHeader('content-type', 'text/javascript').end(RECORD_STYLESHEETS)
      }
      // The request for this worker shows that the page's script has run.
      if (url!.includes('clock-worker')) begin()
      if (url!.endsWith('.css')) await begun
      const answer = await fetch(new URL(url!, site!.url))
      const body = Buffer.from(await answer.arrayBuffer())
      response.writeHead(answer.status, { 'content-type': answer.headers.get('content-type')! })
      return response.end(
        url === '/' ? body.toString().replace('<head>', '<head><script src="/note-sheets.js"></script>') : body,
      )
    })
    await new Promise<void>((resolve) => slow.listen(0, 'localhost', resolve))
    await webkit!.open(`http://localhost:${(slow.address() as AddressInfo).port}/`)
    await vi.waitUntil(() => webkit!.run('return window.sheets !== undefined'), { timeout: 60_000, interval: 200 })
    expect(await webkit!.run('return window.sheets')).toBe(
      await webkit!.run(`return document.querySelectorAll('link[rel=stylesheet]').length`),
    )
    slow.closeAllConnections()
    slow.close()
  },
)
