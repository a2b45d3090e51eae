/** Used only for simple-peer's own message handler, which `webrtc-channel.ts` replaces. */
export const Buffer = { from: (bytes: ArrayBuffer): Uint8Array => new Uint8Array(bytes) }
