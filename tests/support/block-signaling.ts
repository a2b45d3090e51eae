/** Makes the signaling server unreachable for one page, as a failed proxy does. */
import type { Page } from 'playwright-core'

/** Call this before the page loads. Returns a function that lets new connections through again. */
export async function blockSignaling(page: Page): Promise<() => void> {
  let isBlocked = true
  await page.route(/socket\.io/, (route) => (isBlocked ? route.fulfill({ status: 502 }) : route.continue()))
  await page.routeWebSocket(/socket\.io/, (socket) => (isBlocked ? socket.close() : socket.connectToServer()))
  return () => void (isBlocked = false)
}
