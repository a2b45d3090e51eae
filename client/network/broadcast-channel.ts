/** Connects the tabs of one browser without a network. It is the mesh's only use of BroadcastChannel. */
import type { TabId } from '../../shared/host/ports.ts'
import type { LocalChannel, LocalChannelEvents } from '../../shared/mesh/types.ts'
import { openBroadcast } from '../storage/open-broadcast.ts'

/**
 * A message with `piece` carries a frame fragment. One without is a presence probe, or the reply to one if `isAnswer`
 * is set.
 */
interface ChannelMessage {
  readonly from: TabId
  /** Null addresses all tabs. */
  readonly to: TabId | null
  readonly isAnswer: boolean
  readonly piece: Uint8Array | null
}

/** Null if the browser denies the page a BroadcastChannel. */
export function openLocalChannel(room: string, tab: TabId, events: LocalChannelEvents): LocalChannel | null {
  const channel = openBroadcast(`flotilla:room:${room}`)
  if (channel === null) return null
  const post = (message: Omit<ChannelMessage, 'from'>): void => {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel reaches its own origin only
    channel.postMessage({ from: tab, ...message } satisfies ChannelMessage)
  }
  channel.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    const message = parseMessage(data)
    if (message === null || (message.to !== null && message.to !== tab)) return
    if (message.piece !== null) return events.arrived(message.from, message.piece)
    if (!message.isAnswer) post({ to: message.from, isAnswer: true, piece: null })
    return events.here(message.from)
  })
  return {
    probe: (to) => post({ to, isAnswer: false, piece: null }),
    send: (to, fragment) => post({ to, isAnswer: false, piece: fragment }),
    close: () => channel.close(),
  }
}

/** Validates an incoming message, because other builds of the page may use the same channel. */
function parseMessage(value: unknown): ChannelMessage | null {
  if (typeof value !== 'object' || value === null) return null
  const { from, to, isAnswer, piece: fragment } = value as Readonly<Record<string, unknown>>
  const hasAddresses = typeof from === 'string' && (to === null || typeof to === 'string')
  return hasAddresses && typeof isAnswer === 'boolean' && (fragment === null || fragment instanceof Uint8Array)
    ? { from, to, isAnswer, piece: fragment }
    : null
}
