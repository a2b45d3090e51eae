/** A browser whose WebRTC packets pass through a `DelayedNetwork`. */
import type { Page } from 'playwright-core'
import type { ChromiumOptions, Machine } from '../support/browser.ts'
import { RELAY_ADDRESS, type DelayedNetwork } from './delayed-network.ts'
import { startMachine } from './tabs.ts'

declare global {
  interface Window {
    reportUdpPort(port: number, isOpen: boolean): Promise<void>
  }
}

/** With permission for a camera, Chromium's candidates contain addresses instead of mDNS names. */
const ARGS = [
  '--allow-loopback-in-peer-connection',
  '--use-fake-ui-for-media-stream',
  '--use-fake-device-for-media-stream',
]

export async function startDelayedBrowser(network: DelayedNetwork, options: ChromiumOptions = {}): Promise<Machine> {
  const machine = await startMachine(undefined, { ...options, args: ARGS })
  const { context } = machine
  const owners = new Map<number, Page>()
  const remove = (port: number): void => {
    if (owners.delete(port)) network.removeUdpPort(port)
  }
  context.on('page', (page) => page.on('close', () => owners.forEach((owner, port) => owner === page && remove(port))))
  await context.grantPermissions(['camera', 'microphone'])
  await context.exposeBinding('reportUdpPort', async ({ page }, port: number, isOpen: boolean) => {
    if (!isOpen) return remove(port)
    owners.set(port, page)
    await network.addUdpPort(port)
  })
  await context.addInitScript(useRelays, RELAY_ADDRESS)
  return machine
}

/**
 * An init script that reports the page's loopback candidates, replaces those of its peers by their relays, and drops
 * all others.
 */
function useRelays(relayAddress: string): void {
  const LOOPBACK_CANDIDATE = / udp \d+ 127\.0\.0\.1 (\d+) /i
  const relayed = (line: string): string[] =>
    LOOPBACK_CANDIDATE.test(line) ? [line.replace(' 127.0.0.1 ', ` ${relayAddress} `)] : []
  const ports = new WeakMap<RTCPeerConnection, number[]>()
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super({ ...configuration, iceServers: [] })
      ports.set(this, [])
      this.addEventListener('icecandidate', ({ candidate }) => {
        const port = LOOPBACK_CANDIDATE.exec(candidate?.candidate ?? '')?.[1]
        if (port === undefined) return
        ports.get(this)!.push(Number(port))
        void window.reportUdpPort(Number(port), true)
      })
    }
    override async addIceCandidate(remote?: RTCIceCandidateInit | null): Promise<void> {
      for (const candidate of relayed(remote?.candidate ?? '')) {
        await super.addIceCandidate({ candidate, sdpMid: '0', sdpMLineIndex: 0 })
      }
    }
    override setRemoteDescription({ type, sdp = '' }: RTCSessionDescriptionInit): Promise<void> {
      const lines = sdp.split('\r\n').flatMap((line) => (line.startsWith('a=candidate') ? relayed(line) : [line]))
      return super.setRemoteDescription({ type, sdp: lines.join('\r\n') })
    }
    override close(): void {
      super.close()
      for (const port of ports.get(this)!.splice(0)) void window.reportUdpPort(port, false)
    }
  }
}
