/** Init scripts that break WebRTC in a browser context. */
import type { BrowserContext } from 'playwright-core'

/**
 * Allows only TURN candidates. No TURN server is configured, so ICE finds no candidates, as between two networks that
 * block each other.
 */
export const relaysOnly = (context: BrowserContext): Promise<unknown> =>
  context.addInitScript(() => {
    const Real = RTCPeerConnection
    window.RTCPeerConnection = new Proxy(Real, {
      construct: (_, [options]) => new Real({ ...(options as RTCConfiguration), iceTransportPolicy: 'relay' }),
    })
  })

export const withoutWebRtc = (context: BrowserContext): Promise<unknown> =>
  context.addInitScript(() => {
    for (const name of ['RTCPeerConnection', 'webkitRTCPeerConnection']) Reflect.deleteProperty(window, name)
  })
