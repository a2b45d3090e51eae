import type { Plugin } from 'vite'

/** A Vite plugin that leaves out socket.io's WebTransport, which the signaling client never offers. */
export const withoutWebTransport = (): Plugin => ({
  name: 'without-web-transport',
  load: {
    filter: { id: /engine\.io-client.build.esm.transports.webtransport\.js$/ },
    handler: () => 'export const WT = undefined',
  },
})
