/**
 * Frames for cluster panels: a tab subscribes (watch), its peers send their nodes' events (seen), and on practice lists
 * the panel injects faults. They are for display; no decision depends on them.
 */
import { LIMITS } from '../limits.ts'
import type { Millis } from '../raft/types.ts'
import type { Event, NodeView } from '../trace/types.ts'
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
  always,
  one,
  orNull,
  row,
  type Format,
  type Of,
  type Row,
} from './codec.ts'
import { refuse, fields, list as readList, oneOf as readChoice } from './fields.ts'
import { framed } from './frame-kinds.ts'
import { CELLS_MAX } from '../trace/node-view.ts'
import { MESSAGE_TYPES } from './messages.ts'

const EVENTS_MAX = 2_000
const IDS = list(id, 1_000)
const SLOW_MAX: Millis = 10_000

const WATCH = group('', {
  cluster,
  /** Changes each time a panel opens, which makes the peer send its full state first. */
  looking: uint,
})
/** A panel's subscription, repeated for as long as the panel is open. */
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
/** The faults injected into a tab of a practice list. They replace its earlier ones. */
export type TabFaults = Row<typeof FAULTS>

/** `by`: the person whose panel causes the faults. */
const FAULTS_FRAME = group('', { cluster, by: text(LIMITS.listName), ...FAULTS })
export type FaultsFrame = Of<typeof FAULTS_FRAME>

const SEEN_HEAD = group('', {
  cluster,
  /**
   * `now`: all events since the last frame. `merged`: there were too many, so only the current state of each node.
   * `past`: an earlier election.
   */
  of: oneOf(['now', 'merged', 'past']),
  /** Everything up to this moment is included. */
  until: millis,
})
/** The events of a tab's nodes, timed by that tab's clock. */
export type SeenEvents = Of<typeof SEEN_HEAD> & { readonly events: readonly Event[] }

/**
 * The header, the table of ids, and the events. User actions and unknown nodes are not sent, because they concern only
 * one panel.
 */
const SEEN: Format<SeenEvents> = {
  size: SEEN_HEAD.size + 2,
  like: { is: 'own' },
  put(to, seen) {
    const ids = new IdTable([])
    const sendable = seen.events.filter((event) => event.is !== 'deed' && event.is !== 'unknown')
    const events = packed(list(eventFormat(ids), EVENTS_MAX), sendable)
    SEEN_HEAD.put(to, seen)
    to.push(ids.all, ...events)
  },
  take(from, at, name) {
    const head = SEEN_HEAD.take(from, at, name)
    const ids = new IdTable(IDS.take(from, at + SEEN_HEAD.size, 'words'))
    return { ...head, events: list(eventFormat(ids), EVENTS_MAX).take(from, at + SEEN_HEAD.size + 1, 'events') }
  },
}

export const { encode: encodeWatch, decode: decodeWatch } = framed('watch', LIMITS.frameBytes, WATCH)
export const { encode: encodeSeen, decode: decodeSeen } = framed('seen', LIMITS.frameBytes, SEEN)
export const { encode: encodeFaults, decode: decodeFaults } = framed('faults', LIMITS.frameBytes, FAULTS_FRAME)

// The events of a recording as arrays. A frame has a table of all ids, and the events refer to it.

type SeenEvent = Exclude<Event, { readonly is: 'deed' | 'unknown' }>

const EVENTS = ['turn', 'asked', 'gone'] as const
const SUMMARIES_MAX = 1_000
/** The maximum length of a message's key and of an edit's name. */
const NAME_MAX = 80
const CELL_TEXT_MAX = 80

/** The table of ids in a frame. */
class IdTable {
  readonly all: string[]
  readonly #positions = new Map<string, number>()

  constructor(all: readonly string[]) {
    this.all = [...all]
  }

  place(idRef: string): number {
    const known = this.#positions.get(idRef)
    if (known !== undefined) return known
    this.#positions.set(idRef, this.all.length)
    return this.all.push(idRef) - 1
  }
}

/** The format of events that refer to ids by their position in `ids`. Packing adds missing ids to the table. */
function eventFormat(ids: IdTable): Format<SeenEvent> {
  const idRef = one<string>(
    { is: 'own' },
    (place) => (typeof place === 'number' ? ids.all[place] : undefined) ?? refuse('word', 'not in the table'),
    (id) => ids.place(id),
  )
  const summary = group('note.', {
    type: oneOf(MESSAGE_TYPES),
    from: idRef,
    to: idRef,
    term: uint,
    key: text(NAME_MAX),
    entries: uint,
    /** Null if the message is not a reply, otherwise whether the reply is positive. */
    yes: oneOf([null, false, true]),
  })
  const summaries = list(row('note', summary), SUMMARIES_MAX)
  const head = { at: millis, node: idRef }
  const kinds = {
    turn: group('event.', { is: always('turn'), ...head, heard: summaries, said: summaries, now: changes(idRef) }),
    asked: group('event.', { is: always('asked'), ...head, edit: text(NAME_MAX), text: text(CELL_TEXT_MAX) }),
    gone: group('event.', { is: always('gone'), ...head }),
  } satisfies { readonly [K in SeenEvent['is']]: Format<Extract<SeenEvent, { readonly is: K }>> }
  const read = (value: unknown): SeenEvent => {
    const of = kinds[readChoice(Array.isArray(value) ? value[0] : null, 'event', EVENTS)]
    return of.take(fields(value, 'event', 1 + of.size), 1, 'event')
  }
  return one({ is: 'own' }, read, (event) => packed<SeenEvent>(kinds[event.is], event, EVENTS.indexOf(event.is)))
}

/** The changed fields of a node view, as alternating field position and value. */
function changes(idRef: Format<string>): Format<Partial<NodeView>> {
  const cell = group('cell.', {
    term: uint,
    kind: oneOf(['noop', 'configuration', 'command', 'level', 'checksum']),
    edit: orNull(text(NAME_MAX)),
    text: text(CELL_TEXT_MAX),
  })
  const nodes = list(idRef, LIMITS.membersMax)
  const parts = Object.entries({
    role: oneOf(['follower', 'pre-candidate', 'candidate', 'leader']),
    term: uint,
    votedFor: orNull(idRef),
    leader: orNull(idRef),
    votes: nodes,
    deadline: orNull(millis),
    log: row('log', group('log.', { first: uint, cells: list(row('cell', cell), CELLS_MAX) })),
    commitIndex: uint,
    voters: nodes,
  } satisfies { readonly [K in keyof NodeView]: Format<NodeView[K]> }) as readonly [keyof NodeView, Format<unknown>][]
  const read = (value: unknown): Partial<NodeView> => {
    const pairs = readList(value, 'now', 2 * parts.length)
    const now: Partial<Record<keyof NodeView, unknown>> = {}
    for (let k = 0; k < pairs.length; k += 2) {
      const [part, of] = readChoice(pairs[k], 'now', parts)
      if (part in now) refuse('now', 'names a part twice')
      now[part] = of.take(pairs, k + 1, part)
    }
    return now as Partial<NodeView>
  }
  const pack = (now: Partial<NodeView>): readonly unknown[] =>
    parts.flatMap(([part, of], place) => (now[part] === undefined ? [] : packed(of, now[part], place)))
  return one({ is: 'own' }, read, pack)
}
