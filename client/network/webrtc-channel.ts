/**
 * A channel over simple-peer; only this file uses that library. simple-peer negotiates and closes the connection.
 * Frames are read directly from its data channel, because its stream delivers them with setTimeout(0), which a hidden
 * tab runs only once a second. The data channel is negotiated in advance (id 0 on both sides), so it exists as soon as
 * the peer does.
 */
// oxlint-disable-next-line typescript/triple-slash-reference -- an ambient module cannot be imported
/// <reference path="./simple-peer.d.ts" />
import Peer from 'simple-peer'
import type { IceServer } from '../../shared/signaling.ts'
import { encodeFrame } from '../../shared/mesh/frames.ts'
import { neverOpens } from '../../shared/adapters/null-channel.ts'
import { readCandidate } from '../../shared/mesh/signals.ts'
import {
  BUSY_BYTES,
  DIRECT_CAPACITY,
  DRAINED_BYTES,
  type Channel,
  type ChannelEvents,
  type ChannelSignal,
} from '../../shared/mesh/types.ts'

interface Options {
  readonly initiator: boolean
  readonly ice: readonly IceServer[]
}

const FLUSH_TIMEOUT = 1_000

export function openChannel({ initiator, ice }: Options, events: ChannelEvents): Channel {
  const iceServers = ice.map((server) => ({ ...server, urls: [...server.urls] }))
  const peer = openPeer({
    initiator,
    trickle: true,
    config: { iceServers },
    channelConfig: { negotiated: true, id: 0 },
  })
  if (peer === null) return neverOpens({ initiator, ice }, events)

  const sendUnreliable = openUnreliable(peer, events)
  let isClosed = false
  let iceState: RTCIceConnectionState = 'new'
  const close = () => {
    if (!isClosed) events.closed()
    isClosed = true
  }
  // Without an error listener, simple-peer would throw. A `close` event always follows an error.
  peer.on('error', () => {})
  peer.on('close', close)
  peer.on('iceStateChange', (state) => (iceState = state))
  peer.on('signal', (signal) => {
    const channelSignal = isClosed ? null : toChannelSignal(signal)
    if (channelSignal !== null) events.signal(channelSignal)
  })
  // oxlint-disable-next-line no-underscore-dangle -- simple-peer has no public accessor
  const channel = peer._channel
  if (channel !== null) receiveFrames(channel, () => !isClosed, events)

  return {
    capacity: DIRECT_CAPACITY,
    send: (frame, mayBeLost = false) =>
      (mayBeLost && sendUnreliable(frame)) || (attempt(() => peer.send(frame)) && channel?.readyState === 'open'),
    buffered: () => channel?.bufferedAmount ?? 0,
    signal: (signal) => void attempt(() => peer.signal(signal)),
    isConnected: () => iceState === 'connected' || iceState === 'completed',
    destroy: () => {
      isClosed = true
      peer.destroy()
    },
    finish: () => {
      isClosed = true
      if (channel === null || channel.bufferedAmount === 0) return peer.destroy()
      channel.bufferedAmountLowThreshold = 0
      channel.addEventListener('bufferedamountlow', () => peer.destroy())
      setTimeout(() => peer.destroy(), FLUSH_TIMEOUT)
    },
  }
}

function openPeer(options: ConstructorParameters<typeof Peer>[0]): Peer | null {
  try {
    return new Peer(options)
  } catch {
    // simple-peer throws if the browser has no WebRTC.
    return null
  }
}

function receiveFrames(channel: RTCDataChannel, isLive: () => boolean, events: ChannelEvents): void {
  channel.bufferedAmountLowThreshold = DRAINED_BYTES
  channel.addEventListener('open', () => isLive() && events.opened())
  channel.addEventListener('bufferedamountlow', () => isLive() && events.drained())
  // oxlint-disable-next-line unicorn/prefer-add-event-listener -- replaces simple-peer's handler, whose stream is never read
  channel.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (isLive()) events.frame(data instanceof ArrayBuffer ? new Uint8Array(data) : null)
  }
}

/**
 * Opens a second, unreliable and unordered data channel (id 1) for frames that may be lost. The returned send
 * function returns false until a frame has arrived on it, which shows that the peer's end is open.
 */
function openUnreliable(peer: Peer, events: ChannelEvents): (frame: Uint8Array) => boolean {
  // oxlint-disable-next-line no-underscore-dangle -- simple-peer opens only one channel
  const [connection, ordered] = [peer._pc, peer._channel]
  const channel =
    connection?.createDataChannel('loose', { negotiated: true, id: 1, ordered: false, maxRetransmits: 0 }) ?? null
  let isSupported = false
  if (channel === null) return () => false
  channel.binaryType = 'arraybuffer'
  const send = (frame: Uint8Array): boolean =>
    channel.readyState === 'open' && attempt(() => channel.send(Uint8Array.from(frame)))
  channel.addEventListener('open', () => send(encodeFrame({ type: 'ping' })))
  channel.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    isSupported = true
    if (ordered?.readyState === 'open') events.frame(data instanceof ArrayBuffer ? new Uint8Array(data) : null)
  })
  // Both channels share one congestion window, so a frame is dropped instead of adding to a backlog.
  return (frame) => isSupported && (channel.bufferedAmount > BUSY_BYTES || send(frame))
}

/**
 * Converts a simple-peer signal to the wire format. Drops candidates that the remote side would reject, such as the
 * empty end-of-candidates marker.
 */
function toChannelSignal(signal: unknown): ChannelSignal | null {
  const { type, sdp, candidate } = signal as {
    readonly type?: unknown
    readonly sdp?: unknown
    readonly candidate?: unknown
  }
  if ((type === 'offer' || type === 'answer') && typeof sdp === 'string') return { type, sdp }
  const parsedCandidate = readCandidate(candidate)
  return parsedCandidate === null ? null : { type: 'candidate', candidate: parsedCandidate }
}

function attempt(action: () => void): boolean {
  try {
    action()
    return true
  } catch {
    // The channel was destroyed, or its buffer is full.
    return false
  }
}
