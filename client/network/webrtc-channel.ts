/**
 * A channel over simple-peer; only this file uses that library. simple-peer negotiates and closes the connection. Frames are read
 * directly from its data channel, because its stream delivers them with setTimeout(0), which a hidden tab runs only once a second. The
 * data channel is negotiated in advance (id 0 on both sides), so it exists as soon as the peer does.
 */
// oxlint-disable-next-line typescript/triple-slash-reference -- an ambient module cannot be imported
/// <reference path="./simple-peer.d.ts" />
import Peer from 'simple-peer'
import type { IceServer } from '../../shared/signaling.ts'
import { encodeFrame } from '../../shared/mesh/frames.ts'
import { neverOpens } from '../../shared/adapters/null-channel.ts'
import { readCandidate } from '../../shared/mesh/signals.ts'
import { DIRECT_CAPACITY, DRAINED_BYTES, type Channel, type ChannelEvents, type ChannelSignal } from '../../shared/mesh/types.ts'

interface Options {
  readonly initiator: boolean
  readonly ice: readonly IceServer[]
}

const FINISH_WITHIN = 1_000

export function openChannel({ initiator, ice }: Options, events: ChannelEvents): Channel {
  const iceServers = ice.map((server) => ({ ...server, urls: [...server.urls] }))
  const peer = openPeer({ initiator, trickle: true, config: { iceServers }, channelConfig: { negotiated: true, id: 0 } })
  if (peer === null) return neverOpens({ initiator, ice }, events)

  const loose = openLoose(peer, events)
  let isOver = false
  let iceState: RTCIceConnectionState = 'new'
  const close = () => {
    if (!isOver) events.closed()
    isOver = true
  }
  // simple-peer would throw an error without a listener. A `close` event always follows.
  peer.on('error', () => {})
  peer.on('close', close)
  peer.on('iceStateChange', (state) => (iceState = state))
  peer.on('signal', (signal) => {
    const read = isOver ? null : readOwnSignal(signal)
    if (read !== null) events.signal(read)
  })
  // oxlint-disable-next-line no-underscore-dangle -- the only way to its channel
  const channel = peer._channel
  if (channel !== null) takeFrames(channel, () => !isOver, events)

  return {
    capacity: DIRECT_CAPACITY,
    send: (frame, mayBeLost = false) => (mayBeLost && loose(frame)) || (attempt(() => peer.send(frame)) && channel?.readyState === 'open'),
    buffered: () => channel?.bufferedAmount ?? 0,
    signal: (signal) => void attempt(() => peer.signal(signal)),
    isConnected: () => iceState === 'connected' || iceState === 'completed',
    destroy: () => {
      isOver = true
      peer.destroy()
    },
    finish: () => {
      isOver = true
      if (channel === null || channel.bufferedAmount === 0) return peer.destroy()
      channel.bufferedAmountLowThreshold = 0
      channel.addEventListener('bufferedamountlow', () => peer.destroy())
      setTimeout(() => peer.destroy(), FINISH_WITHIN)
    },
  }
}

function openPeer(options: ConstructorParameters<typeof Peer>[0]): Peer | null {
  try {
    return new Peer(options)
  } catch {
    // There is no WebRTC.
    return null
  }
}

function takeFrames(channel: RTCDataChannel, isLive: () => boolean, events: ChannelEvents): void {
  channel.bufferedAmountLowThreshold = DRAINED_BYTES
  channel.addEventListener('open', () => isLive() && events.opened())
  channel.addEventListener('bufferedamountlow', () => isLive() && events.drained())
  // oxlint-disable-next-line unicorn/prefer-add-event-listener -- replaces simple-peer's own, whose stream nobody would drain
  channel.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (isLive()) events.frame(data instanceof ArrayBuffer ? new Uint8Array(data) : null)
  }
}

/**
 * A second data channel (id 1) for frames that may be lost: nothing is sent again or waits for earlier frames. Older builds do not have
 * it, so it is used once a frame has come over it. The function returns false until then.
 */
function openLoose(peer: Peer, events: ChannelEvents): (frame: Uint8Array) => boolean {
  // oxlint-disable-next-line no-underscore-dangle -- simple-peer opens only one channel
  const [connection, ordered] = [peer._pc, peer._channel]
  const channel = connection?.createDataChannel('loose', { negotiated: true, id: 1, ordered: false, maxRetransmits: 0 }) ?? null
  let isKnown = false
  if (channel === null) return () => false
  channel.binaryType = 'arraybuffer'
  const send = (frame: Uint8Array): boolean => channel.readyState === 'open' && attempt(() => channel.send(Uint8Array.from(frame)))
  channel.addEventListener('open', () => send(encodeFrame({ type: 'ping' })))
  channel.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    isKnown = true
    if (ordered?.readyState === 'open') events.frame(data instanceof ArrayBuffer ? new Uint8Array(data) : null)
  })
  return (frame) => isKnown && send(frame)
}

/** Candidates are sent in the form that the other side accepts. Others, such as an empty last one, are dropped. */
function readOwnSignal(signal: unknown): ChannelSignal | null {
  const { type, sdp, candidate } = signal as { readonly type?: unknown; readonly sdp?: unknown; readonly candidate?: unknown }
  if ((type === 'offer' || type === 'answer') && typeof sdp === 'string') return { type, sdp }
  const read = readCandidate(candidate)
  return read === null ? null : { type: 'candidate', candidate: read }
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
