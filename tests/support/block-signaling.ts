/** Makes the signaling server unreachable for one page, as a failed proxy does. */
import type { Page } from 'playwright-core'

/**
 * Playwright's routed sockets close without an `error` event, so socket.io would wait for its timeout. These really
 * fail.
 */
const MISDIRECT_SOCKETS = `WebSocket = class extends WebSocket {
  constructor(url, protocols) {
    super(window.isSignalingBack ? url : String(url).replace('socket.io', 'missing'), protocols)
  }
}`

/** Call this before the page loads. Returns a function that lets the loaded page connect again. */
export async function blockSignaling(page: Page): Promise<() => Promise<void>> {
  await page.route(/socket\.io/, (route) => route.fulfill({ status: 502 }))
  await page.addInitScript(MISDIRECT_SOCKETS)
  return async () => {
    await page.evaluate('window.isSignalingBack = true')
    await page.unroute(/socket\.io/)
  }
}
