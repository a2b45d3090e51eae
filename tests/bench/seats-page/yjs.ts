/** Seats with Yjs and y-webrtc between browsers. */
import { WebrtcProvider } from 'y-webrtc'
import { openSeats } from './yjs-seats.ts'

// All defaults except the servers, which would be outside this machine.
await openSeats(
  (server, name, doc) =>
    new WebrtcProvider(name, doc, { signaling: [server], peerOpts: { config: { iceServers: [] } } }),
)
