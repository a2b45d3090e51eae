import type { Plugin } from 'vite'

/**
 * A Vite plugin that leaves out socket.io's WebTransport, which the signaling client never offers. With it, an app that
 * bundles only room.js would exceed the 500 kB at which Vite warns.
 */
export const withoutWebTransport = (): Plugin => ({
  name: 'without-web-transport',
  load: {
    filter: { id: /engine\.io-client.build.esm.transports.webtransport\.js$/ },
    handler: () => 'export const WT = undefined',
  },
})
