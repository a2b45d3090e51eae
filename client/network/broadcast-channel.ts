/** Connects the tabs of one browser without a network. Only this file uses BroadcastChannel. */
import type { TabId } from '../../shared/host/ports.ts'
import type { LocalChannel, NearEvents } from '../../shared/mesh/types.ts'

/** A note without a piece asks whether a tab is there. With `isAnswer` it says so. */
interface Note {
  readonly from: TabId
  /** Null addresses all tabs. */
  readonly to: TabId | null
  readonly isAnswer: boolean
  readonly piece: Uint8Array | null
}

export function openNear(room: string, tab: TabId, events: NearEvents): LocalChannel {
  const channel = new BroadcastChannel(`flotilla:room:${room}`)
  const post = (note: Omit<Note, 'from'>): void => {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel reaches its own origin only
    channel.postMessage({ from: tab, ...note } satisfies Note)
  }
  channel.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    const note = readNote(data)
    if (note === null || (note.to !== null && note.to !== tab)) return
    if (note.piece !== null) return events.arrived(note.from, note.piece)
    if (!note.isAnswer) post({ to: note.from, isAnswer: true, piece: null })
    return events.here(note.from)
  })
  return {
    call: (to) => post({ to, isAnswer: false, piece: null }),
    send: (to, piece) => post({ to, isAnswer: false, piece }),
    close: () => channel.close(),
  }
}

/** Other builds of the page may use the same channel. */
function readNote(value: unknown): Note | null {
  if (typeof value !== 'object' || value === null) return null
  const { from, to, isAnswer, piece } = value as Readonly<Record<string, unknown>>
  const isNamed = typeof from === 'string' && (to === null || typeof to === 'string')
  return isNamed && typeof isAnswer === 'boolean' && (piece === null || piece instanceof Uint8Array) ? { from, to, isAnswer, piece } : null
}
