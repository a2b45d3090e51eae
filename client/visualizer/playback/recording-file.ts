/** Serializes and parses recordings. An opened file is untrusted, so it is fully validated. */
import * as v from 'valibot'
import { LIMITS } from '../../../shared/limits.ts'
import { CELLS_MAX } from '../../../shared/trace/node-view.ts'
import type { Recording } from '../../../shared/trace/types.ts'

/** What the reader accepts. A test checks that it has exactly the fields of `Recording`. */
export type ParsedRecording = v.InferOutput<typeof RECORDING>

export type OpenedRecording =
  | { readonly ok: true; readonly recording: Recording }
  | { readonly ok: false; readonly why: string }

/**
 * Serializes a recording as JSON. Readers of version 1 refuse message fields and node details, so a file with them has
 * version 2.
 */
export function writeRecording(recording: Recording): string {
  return JSON.stringify({ ...recording, version: hasDetails(recording) ? 2 : 1 })
}

function hasDetails({ from, events }: Recording): boolean {
  const steps = events.filter((event) => event.is === 'turn')
  const messages = [...from.flights, ...steps.flatMap(({ heard, said }) => [...heard, ...said])]
  const views = [...from.nodes, ...steps.map(({ now }) => now)]
  return (
    messages.some(({ fields }) => fields !== undefined) ||
    views.some((view) => Object.keys(NODE_DETAILS).some((key) => key in view))
  )
}

/**
 * Parses a recording, or returns a user-facing reason why the text is not one. Strings in a recording are untrusted:
 * render them only as text.
 */
export function readRecording(text: string): OpenedRecording {
  if (text.length > LIMITS.recordingText) return { ok: false, why: 'This file is too large for a recording.' }
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    return { ok: false, why: 'This file is no recording, or only a part of one.' }
  }
  if (v.is(NEWER, value)) return { ok: false, why: 'A newer version of Flotilla wrote this recording.' }
  const read = v.safeParse(RECORDING, value, { abortEarly: true })
  if (read.success) return { ok: true, recording: read.output }
  const path = v.getDotPath(read.issues[0])
  return { ok: false, why: `This file is no recording${path === null ? '' : `: ${path.slice(0, PATH_MAX)} is wrong`}.` }
}

/** Removes all user-typed content: item texts and names. */
export function anonymizeRecording(recording: Recording): Recording {
  const people = recording.crew.map(({ person }) => person)
  const crew = recording.crew.map(({ node, person }) => ({ node, person: `${people.indexOf(person)}`, name: '' }))
  // Apart from names, all user-typed content is in fields named `text`.
  const emptied = JSON.stringify({ ...recording, crew }, (key, value: unknown) => (key === 'text' ? '' : value))
  return JSON.parse(emptied) as Recording
}

const PATH_MAX = 100
/** High, because it includes every node that joined and left during a long simulation run. */
const NODES_MAX = 1_000
const EVENTS_MAX = 100_000
/** The most messages received or sent in one step. */
const MESSAGES_MAX = 10_000

const NEWER = v.object({ version: v.pipe(v.number(), v.integer(), v.minValue(3)) })

const listOf = <const T extends v.GenericSchema>(item: T, max: number) => v.pipe(v.array(item), v.maxLength(max))
const itemText = v.pipe(v.string(), v.maxLength(LIMITS.itemText))
const id = v.pipe(v.string(), v.maxLength(LIMITS.listName))
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
const time = v.pipe(v.number(), v.finite())
const nodes = listOf(id, NODES_MAX)

const CELL = v.strictObject({
  term: count,
  kind: v.picklist(['noop', 'configuration', 'command', 'level', 'checksum']),
  edit: v.nullable(id),
  text: itemText,
})

const NODE_DETAILS = {
  lastApplied: v.exactOptional(count),
  snapshotIndex: v.exactOptional(count),
  progress: v.exactOptional(listOf(v.strictObject({ node: id, nextIndex: count, matchIndex: count }), NODES_MAX)),
}

const NODE_VIEW = v.strictObject({
  role: v.picklist(['follower', 'pre-candidate', 'candidate', 'leader']),
  term: count,
  votedFor: v.nullable(id),
  leader: v.nullable(id),
  votes: nodes,
  deadline: v.nullable(time),
  log: v.strictObject({ first: count, cells: listOf(CELL, CELLS_MAX) }),
  commitIndex: count,
  voters: nodes,
  ...NODE_DETAILS,
})

const { entries: drawn } = NODE_VIEW
const CHANGES = v.strictObject({
  role: v.exactOptional(drawn.role),
  term: v.exactOptional(drawn.term),
  votedFor: v.exactOptional(drawn.votedFor),
  leader: v.exactOptional(drawn.leader),
  votes: v.exactOptional(drawn.votes),
  deadline: v.exactOptional(drawn.deadline),
  log: v.exactOptional(drawn.log),
  commitIndex: v.exactOptional(drawn.commitIndex),
  voters: v.exactOptional(drawn.voters),
  ...NODE_DETAILS,
})

const optionalCount = v.exactOptional(count)
const optionalFlag = v.exactOptional(v.boolean())

/** In the paper's order, which parsing gives to the fields. */
const MESSAGE_FIELDS = v.strictObject({
  term: count,
  candidateId: v.exactOptional(id),
  lastLogIndex: optionalCount,
  lastLogTerm: optionalCount,
  voteGranted: optionalFlag,
  preVote: v.exactOptional(v.literal(true)),
  leaderId: v.exactOptional(id),
  success: optionalFlag,
  prevLogIndex: optionalCount,
  prevLogTerm: optionalCount,
  entries: v.exactOptional(listOf(v.strictObject({ index: count, ...CELL.entries }), EVENTS_MAX)),
  leaderCommit: optionalCount,
  matchIndex: optionalCount,
  hintIndex: optionalCount,
  hintTerm: optionalCount,
  lastIncludedIndex: optionalCount,
  lastIncludedTerm: optionalCount,
  offset: optionalCount,
  data: optionalCount,
  done: optionalFlag,
  commands: v.exactOptional(listOf(v.strictObject({ text: itemText }), EVENTS_MAX)),
  reason: v.exactOptional(v.picklist(['not-leader', 'gap', 'busy', 'invalid'])),
  readIndex: optionalCount,
  successors: v.exactOptional(nodes),
})

const MESSAGE_SUMMARY = v.strictObject({
  type: v.picklist([
    'RequestVote',
    'RequestVoteReply',
    'AppendEntries',
    'AppendEntriesReply',
    'TimeoutNow',
    'Propose',
    'ProposeRefused',
    'Farewell',
    'ReadIndex',
    'ReadIndexReply',
    'InstallSnapshot',
    'InstallSnapshotReply',
  ]),
  from: id,
  to: id,
  term: count,
  key: id,
  entries: count,
  yes: v.nullable(v.boolean()),
  fields: v.exactOptional(MESSAGE_FIELDS),
})

const actionOf = <const T extends v.ObjectEntries>(fields: T) =>
  v.strictObject({ ...fields, isScripted: v.exactOptional(v.literal(true)) })

const USER_ACTION = v.variant('do', [
  actionOf({ do: v.literal('cut'), some: nodes, others: nodes }),
  actionOf({ do: v.literal('mend') }),
  actionOf({ do: v.picklist(['pause', 'resume', 'crash', 'leave', 'open']), node: id }),
  actionOf({ do: v.literal('slow'), node: id, by: time }),
  actionOf({ do: v.literal('lose'), share: time }),
  actionOf({ do: v.literal('add'), node: id, text: itemText }),
])

const EVENT = v.variant('is', [
  v.strictObject({
    at: time,
    is: v.literal('turn'),
    node: id,
    heard: listOf(MESSAGE_SUMMARY, MESSAGES_MAX),
    said: listOf(MESSAGE_SUMMARY, MESSAGES_MAX),
    now: CHANGES,
  }),
  v.strictObject({ at: time, is: v.literal('asked'), node: id, edit: id, text: itemText }),
  v.strictObject({ at: time, is: v.literal('gone'), node: id }),
  v.strictObject({ at: time, is: v.literal('unknown'), node: id }),
  v.strictObject({ at: time, is: v.literal('deed'), deed: USER_ACTION }),
])

const FRAME = v.strictObject({
  at: time,
  nodes: listOf(
    v.strictObject({
      ...NODE_VIEW.entries,
      id,
      timerSince: time,
      state: v.picklist(['up', 'paused', 'gone', 'unknown']),
    }),
    NODES_MAX,
  ),
  flights: listOf(v.strictObject({ ...MESSAGE_SUMMARY.entries, left: time, arrives: v.nullable(time) }), EVENTS_MAX),
  edits: listOf(v.strictObject({ id, text: itemText, askedOf: id, agreed: v.boolean() }), EVENTS_MAX),
  faults: listOf(USER_ACTION, EVENTS_MAX),
})

const RECORDING = v.strictObject({
  // Version 2 only adds optional fields, so both have the same form once they are read.
  version: v.pipe(
    v.picklist([1, 2]),
    v.transform(() => 1 as const),
  ),
  crew: listOf(v.strictObject({ node: id, person: id, name: id }), NODES_MAX),
  from: FRAME,
  events: v.pipe(
    listOf(EVENT, EVENTS_MAX),
    v.check((events) => events.every(({ at }, k) => k === 0 || at >= events[k - 1]!.at)),
  ),
})
