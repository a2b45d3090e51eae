/** Records when a page first reached each step of opening a list or a room, and what it transferred. */
import type { BrowserContext, Page } from 'playwright-core'
import type { Figures } from './figures.ts'
import { pause } from './tabs.ts'

declare global {
  interface Window {
    /** In ms since the navigation began. */
    steps: Record<string, number>
  }
}

/** A new tab keeps the browser busy for a moment. */
const NEW_TAB_MS = 300

/**
 * Opens `url` in a new tab. A list counts as `editable` once it is unlocked and has `items` items. After the next
 * frame the tab adds one more, which is `shown` once its row is painted.
 * The list is `drawn` once its first real row is painted, and `painted` then or with its stored frame.
 * `slowdown` is the factor by which the tab's main thread is slowed.
 */
export async function openRecorded(
  context: BrowserContext,
  url: string,
  { items = 0, slowdown = 1 }: { readonly items?: number; readonly slowdown?: number } = {},
): Promise<Page> {
  const page = await context.newPage()
  if (slowdown > 1) {
    const session = await context.newCDPSession(page)
    await session.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
  }
  await page.addInitScript(recordSteps, items)
  await pause(NEW_TAB_MS)
  await page.goto(url, { waitUntil: 'commit' })
  return page
}

/** Counts the WebSocket payload of the next tab that this browser opens, in bytes. */
export function countNextTab(context: BrowserContext): { readonly up: number; readonly down: number } {
  const bytes = { up: 0, down: 0 }
  context.once('page', (page) =>
    page.on('websocket', (socket) => {
      socket.on('framesent', ({ payload }) => (bytes.up += Buffer.byteLength(payload)))
      socket.on('framereceived', ({ payload }) => (bytes.down += Buffer.byteLength(payload)))
    }),
  )
  return bytes
}

export function stepsOf(page: Page): Promise<Figures> {
  return page.evaluate(() => {
    const [{ responseEnd }] = performance.getEntriesByType('navigation') as [PerformanceNavigationTiming]
    const { frame, drawn } = window.steps
    // Element Timing ignores shadow trees. The frame is the body's first element, so any paint with content has it.
    const painted = frame === undefined ? drawn : performance.getEntriesByName('first-contentful-paint')[0]?.startTime
    return { html: responseEnd, ...window.steps, ...(painted !== undefined && { painted }) }
  })
}

function recordSteps(items: number): void {
  const steps: Record<string, number> = (window.steps = {})
  const reach = (step: string): void => void (steps[step] ??= performance.now())
  window.WebSocket = class extends WebSocket {
    constructor(url: string | URL, protocols?: string | string[]) {
      super(url, protocols)
      reach('socket_created')
      this.addEventListener('open', () => reach('socket_open'))
      this.addEventListener('message', ({ data }) => {
        if (String(data).includes('"tabs"')) reach(String(data).includes('"size"') ? 'log_granted' : 'joined')
      })
    }
    override send(data: Parameters<WebSocket['send']>[0]): void {
      if (typeof data === 'string' && data.includes('"acquire"')) reach('log_requested')
      if (typeof data === 'string' && data.includes('"append"')) reach('log_appended')
      super.send(data)
    }
  }
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration)
      reach('peer_created')
      this.addEventListener(
        'connectionstatechange',
        () => this.connectionState === 'connected' && reach('peer_connected'),
      )
    }
  }
  const onChange = (): void => {
    const status = 'leader_known' in steps && 'applied' in steps ? null : window.flotilla.status()
    if (status === null) return
    if (status.peers.length > 0) reach('hello')
    if (status.leader !== null) reach('leader_known')
    if (status.lastApplied > 0) reach('applied')
  }
  // Element Timing has the time of the frame itself. A callback after it would also wait for the page's next task.
  new PerformanceObserver((entries) => (steps['drawn'] ??= entries.getEntries()[0]!.startTime)).observe({
    type: 'element',
  })
  const observer = new MutationObserver(() => {
    if (document.getElementById('last-frame') !== null) reach('frame')
    if (window.flotilla === undefined) return
    if (!('script' in steps)) window.flotilla.subscribe(onChange)
    reach('script')
    for (const part of document.querySelector('[data-item]')?.querySelectorAll('*:not([elementtiming])') ?? []) {
      part.setAttribute('elementtiming', 'row')
    }
    if (
      document.querySelector('.list:not([data-locked]) [data-item]') === null ||
      window.flotilla.items().length < items
    ) {
      return
    }
    reach('editable')
    observer.disconnect()
    afterPaint(addItem)
  })
  const afterPaint = (work: () => void): void =>
    void requestAnimationFrame(() => {
      const { port1, port2 } = new MessageChannel()
      port1.addEventListener('message', work)
      port1.start()
      port2.postMessage(null)
    })
  const addItem = (): void => {
    const rows = window.flotilla.items().length + 1
    const added = new MutationObserver(() => {
      if (document.querySelectorAll('[data-item]').length < rows) return
      added.disconnect()
      afterPaint(() => reach('shown'))
    })
    added.observe(document, { subtree: true, childList: true })
    void window.flotilla.add('mine').then(({ ok }) => ok && reach('agreed'))
  }
  observer.observe(document, { subtree: true, childList: true, attributes: true })
}
