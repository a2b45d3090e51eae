/** The events of a recording as arrays. A frame has a table of all ids, and the events refer to it. */
import { LIMITS } from '../limits.ts'
import { CELLS_MAX } from '../recording/portrait.ts'
import type { Event, Portrait } from '../recording/types.ts'
import { always, group, list, millis, one, oneOf, orNull, packed, row, text, uint, type Format } from './codec.ts'
import { fields, list as readList, oneOf as readChoice, refuse } from './fields.ts'
import { MESSAGE_TYPES } from './messages.ts'

type SeenEvent = Exclude<Event, { readonly is: 'deed' }>

const EVENTS = ['turn', 'asked', 'gone'] as const
const NOTES_MAX = 1_000
/** The length of a message's key, and of an edit's name. */
const NAME_MAX = 80
const CELL_TEXT_MAX = 80

/** The table of ids in a frame. */
export class IdTable {
  readonly all: string[]
  readonly #places = new Map<string, number>()

  constructor(all: readonly string[]) {
    this.all = [...all]
  }

  place(word: string): number {
    const known = this.#places.get(word)
    if (known !== undefined) return known
    this.#places.set(word, this.all.length)
    return this.all.push(word) - 1
  }
}

/** Events whose ids are in this table. Packing adds them to it. */
export function eventFormat(words: IdTable): Format<SeenEvent> {
  const word = one<string>(
    { is: 'own' },
    (place) => (typeof place === 'number' ? words.all[place] : undefined) ?? refuse('word', 'not in the table'),
    (id) => words.place(id),
  )
  const note = group('note.', {
    type: oneOf(MESSAGE_TYPES),
    from: word,
    to: word,
    term: uint,
    key: text(NAME_MAX),
    entries: uint,
    /** Not an answer, negative, positive. */
    yes: oneOf([null, false, true]),
  })
  const notes = list(row('note', note), NOTES_MAX)
  const head = { at: millis, node: word }
  const kinds = {
    turn: group('event.', { is: always('turn'), ...head, heard: notes, said: notes, now: changes(word) }),
    asked: group('event.', { is: always('asked'), ...head, edit: text(NAME_MAX), text: text(CELL_TEXT_MAX) }),
    gone: group('event.', { is: always('gone'), ...head }),
  } satisfies { readonly [K in SeenEvent['is']]: Format<Extract<SeenEvent, { readonly is: K }>> }
  const read = (value: unknown): SeenEvent => {
    const of = kinds[readChoice(Array.isArray(value) ? value[0] : null, 'event', EVENTS)]
    return of.take(fields(value, 'event', 1 + of.size), 1, 'event')
  }
  return one({ is: 'own' }, read, (event) => packed<SeenEvent>(kinds[event.is], event, EVENTS.indexOf(event.is)))
}

/** What changed of a portrait: position and value in turn. */
function changes(word: Format<string>): Format<Partial<Portrait>> {
  const cell = group('cell.', {
    term: uint,
    kind: oneOf(['noop', 'configuration', 'command', 'level', 'checksum']),
    edit: orNull(text(NAME_MAX)),
    text: text(CELL_TEXT_MAX),
  })
  const nodes = list(word, LIMITS.membersMax)
  const parts = Object.entries({
    role: oneOf(['follower', 'pre-candidate', 'candidate', 'leader']),
    term: uint,
    votedFor: orNull(word),
    leader: orNull(word),
    votes: nodes,
    deadline: orNull(millis),
    log: row('log', group('log.', { first: uint, cells: list(row('cell', cell), CELLS_MAX) })),
    commitIndex: uint,
    voters: nodes,
  } satisfies { readonly [K in keyof Portrait]: Format<Portrait[K]> }) as readonly [keyof Portrait, Format<unknown>][]
  const read = (value: unknown): Partial<Portrait> => {
    const pairs = readList(value, 'now', 2 * parts.length)
    const now: Partial<Record<keyof Portrait, unknown>> = {}
    for (let k = 0; k < pairs.length; k += 2) {
      const [part, of] = readChoice(pairs[k], 'now', parts)
      if (part in now) refuse('now', 'names a part twice')
      now[part] = of.take(pairs, k + 1, part)
    }
    return now as Partial<Portrait>
  }
  const pack = (now: Partial<Portrait>): readonly unknown[] =>
    parts.flatMap(([part, of], place) => (now[part] === undefined ? [] : packed(of, now[part], place)))
  return one({ is: 'own' }, read, pack)
}
