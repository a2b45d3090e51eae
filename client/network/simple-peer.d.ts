/** The types of simple-peer 9.11.1 that webrtc-channel.ts uses. The package ships none. */
declare module 'simple-peer' {
  export interface PeerOptions {
    readonly initiator: boolean
    readonly trickle: boolean
    readonly config: RTCConfiguration
    readonly channelConfig: RTCDataChannelInit
  }

  export default class Peer {
    constructor(options: PeerOptions)
    /**
     * The data channel, or null if the connection could not be created. This is a private field, so the package version
     * is pinned.
     */
    readonly _channel: RTCDataChannel | null
    /** The peer connection. Also a private field. */
    readonly _pc: RTCPeerConnection | null
    readonly destroyed: boolean
    readonly destroying: boolean
    signal(signal: unknown): void
    send(bytes: Uint8Array): void
    destroy(): void
    on(event: 'signal', listener: (signal: unknown) => void): this
    on(event: 'error', listener: (error: Error) => void): this
    on(event: 'close', listener: () => void): this
    on(event: 'iceStateChange', listener: (connection: RTCIceConnectionState) => void): this
  }
}
