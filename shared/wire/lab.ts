/**
 * Frames for cluster panels: a tab asks to watch, the others send what happens to their nodes, and on practice lists the panel sends
 * faults. They are for display; no decision depends on them.
 */
import { LIMITS } from '../limits.ts'
import type { Millis } from '../raft/types.ts'
import type { Event } from '../recording/types.ts'
import {
  bool,
  checked,
  cluster,
  group,
  id,
  list,
  millis,
  oneOf,
  packed,
  text,
  uint,
  upTo,
  type Format,
  type Of,
  type Row,
} from './codec.ts'
import { refuse } from './fields.ts'
import { framed } from './framed.ts'
import { eventFormat, IdTable } from './lab-events.ts'

const EVENTS_MAX = 2_000
const WORDS = list(id, 1_000)
const SLOW_MAX: Millis = 10_000

const WATCH = group('', {
  cluster,
  /** A new number each time that a panel opens, because it then needs the whole state first. */
  looking: uint,
})
/** Repeated for as long as the panel is open. */
export type WatchRequest = Of<typeof WATCH>

const FAULTS = {
  /** All frames to and from these tabs are lost. */
  cut: list(id, LIMITS.roomTabs),
  paused: bool,
  /** The delay of every frame from this tab. */
  slow: checked(millis, (slow) => {
    if (slow > SLOW_MAX) refuse('slow', `more than ${SLOW_MAX}`)
  }),
  /** The percentage of frames from this tab that are lost. */
  lose: upTo(100),
}
/** The faults of a tab in a practice list. They replace its earlier ones. */
export type TabFaults = Row<typeof FAULTS>

/** `by`: the person whose panel causes the faults. */
const FAULTS_FRAME = group('', { cluster, by: text(LIMITS.listName), ...FAULTS })
export type FaultsFrame = Of<typeof FAULTS_FRAME>

const SEEN_HEAD = group('', {
  cluster,
  /**
   * `now`: everything since the last frame. `merged`: there was too much, so only the current state of each node. `past`: an earlier
   * election.
   */
  of: oneOf(['now', 'merged', 'past']),
  /** Everything up to this moment is included. */
  until: millis,
})
/** What happened to the nodes of a tab, by its own clock. */
export type SeenEvents = Of<typeof SEEN_HEAD> & { readonly events: readonly Event[] }

/** The head, the ids that occur, and the events. Deeds are not sent: the tab that carried them out knows them. */
const SEEN: Format<SeenEvents> = {
  size: SEEN_HEAD.size + 2,
  like: { is: 'own' },
  put(to, seen) {
    const words = new IdTable([])
    const told = seen.events.filter((event) => event.is !== 'deed')
    const events = packed(list(eventFormat(words), EVENTS_MAX), told)
    SEEN_HEAD.put(to, seen)
    to.push(words.all, ...events)
  },
  take(from, at, name) {
    const head = SEEN_HEAD.take(from, at, name)
    const words = new IdTable(WORDS.take(from, at + SEEN_HEAD.size, 'words'))
    return { ...head, events: list(eventFormat(words), EVENTS_MAX).take(from, at + SEEN_HEAD.size + 1, 'events') }
  },
}

export const { encode: encodeWatch, decode: decodeWatch } = framed('watch', LIMITS.frameBytes, WATCH)
export const { encode: encodeSeen, decode: decodeSeen } = framed('seen', LIMITS.frameBytes, SEEN)
export const { encode: encodeFaults, decode: decodeFaults } = framed('faults', LIMITS.frameBytes, FAULTS_FRAME)
