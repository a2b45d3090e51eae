/** Builds the union commands that merge an old copy's unseen changes into the list (see list/union.ts). */
import { CONDITION_LEVEL, CONFLICT_LEVEL, LIMITS, PAST_LEVEL } from '../limits.ts'
import { sessionOf } from '../list/commands.ts'
import type { CommandId, CommandResult, ItemId } from '../list/commands.ts'
import { conditionOf } from '../list/conditions.ts'
import type { Conflict, Conflicts, RecordedConflict } from '../list/conflicts.ts'
import type { LinkHistory } from '../list/replacement.ts'
import type { UnionOrder } from '../list/union-order.ts'
import type { IdentifiedCommand, UnionPart } from '../list/union.ts'
import { isSessionOf } from '../replica/session-name.ts'
import type { SessionRow, SessionTable } from '../replica/sessions.ts'
import { packCommand } from '../wire/commands.ts'
import { planConflicts, recordOf } from './conflict-plan.ts'
import { lostTakes } from './conflicts.ts'
import { diffLists, type State } from './diff.ts'
import { reissue, withOrphansUnseen } from './orphaned-edits.ts'

export interface CopiedState extends State {
  readonly table: SessionTable
  readonly conflicts: Conflicts
  readonly link?: LinkHistory
}

export interface UnionPlan {
  /** To be submitted in this order, in one session. Empty if the list has seen everything. */
  readonly commands: readonly Uint8Array[]
  /** All conflicts that the comparison found. */
  readonly conflicts: readonly Conflict[]
  /** The conflicts that are resolved by taking the items again. See `lostTakes`. */
  readonly retakes: readonly Conflict[]
  /** The conflicts, found now or recorded in the old copy, that the list cannot record. The caller must store them. */
  readonly unrecorded: readonly Conflict[]
  /** The commands that lost in conflicts that were found now and are not recorded. */
  readonly conflicting: ReadonlySet<CommandId>
}

/** The size limit of a part's contents. The margin is for its other fields, which take a few dozen bytes. */
const PART_BYTES = LIMITS.entryBytes - 256
/** The maximum number of one session's results in one part. A page that was offline for long may have hundreds. */
const RESULTS_MAX = 50
/** The maximum number of runs of a merged order in one part. A run can be an id of up to 128 units. */
const RUNS_MAX = 100

/**
 * Plans the union of `old` into `now`. For `shared`, see `diffLists`. `person` is the reconciling user. Where the list
 * cannot record a conflict, other users' losing commands are marked as refused, so that their authors find the conflict
 * when they compare their own copies. With `leavesConflicts`, so are the person's own. `level` is the level to which
 * the list could rise.
 */
export function unionOf(
  old: CopiedState,
  now: CopiedState,
  shared: number,
  leavesConflicts = false,
  person?: string,
  level = now.level,
): UnionPlan {
  const successor = now.link?.predecessors?.at(-1)?.[0]
  const isFromEarlierLink = successor !== undefined && successor !== old.link?.predecessors?.at(-1)?.[0]
  const [copy, list] = isFromEarlierLink && person !== undefined ? withOrphansUnseen(old, now, person) : [old, now]
  const { commands: untimed, order, conflicts, causes } = diffLists(copy, list, shared)
  const timed =
    now.level < PAST_LEVEL
      ? untimed
      : untimed.flatMap((one) => withEarlierTexts(one, old, now)).map((one) => withTime(one, old))
  const guarded = level < CONDITION_LEVEL ? timed : withTextConditions(timed, now)
  const { commands, sessions: reissued } =
    successor === undefined ? { commands: guarded, sessions: [] } : reissue(guarded, list)

  const retakes = person === undefined ? [] : lostTakes(conflicts, now.agreed, person)
  const found = new Map(
    [...causes].flatMap(([one, by]) => (retakes.includes(one) ? [] : [[one, recordOf(one, by)] as const])),
  )
  const inherited = old.conflicts.snapshot()
  const { changes, unrecorded } = planConflicts(
    { ...inherited, open: [...inherited.open, ...found.values()] },
    { level, agreed: now.agreed, conflicts: now.conflicts },
  )
  const left = [...found].flatMap(([one, { id }]) => (unrecorded.has(id) ? one : []))
  const conflicting = new Set([...left, ...retakes].flatMap((one) => causes.get(one)!))
  const toStore = [...inherited.open.filter(({ id }) => unrecorded.has(id)), ...left]
  const plan = { conflicts, retakes, unrecorded: toStore, conflicting }

  const { sessions, forgottenAt } = old.table
  const newerSessions = sessions.filter(([session, last]) => last > now.lastSeq(session) && !now.isExpired(session))
  const isLeft = ([session]: SessionRow): boolean =>
    leavesConflicts || (person !== undefined && !isSessionOf(person, session))
  const rows = newerSessions.map((row) => (isLeft(row) ? withRefusals(row, conflicting, now) : row)).flatMap(slices)
  const contents = [...rows, ...reissued, ...commands, ...orderSlices(order), ...changes.open, ...changes.closed]
  // Log time must catch up with the old copy's, because sessions created at that time may still have commands in
  // flight.
  const isBehind = now.time < Math.floor(old.time)
  if (contents.length === 0 && !isBehind) return { ...plan, commands: [] }
  // Closed conflicts are only piggybacked and never cause a union: the list evicts them, so it may never have them all.
  const isUnknown = (id: string): boolean =>
    now.level >= CONFLICT_LEVEL && now.conflicts.find(id) === null && !now.conflicts.isClosed(id)
  return {
    ...plan,
    commands: packUnion([...inherited.closed.filter(isUnknown), ...contents], Math.floor(old.time), forgottenAt),
  }
}

/** A session, a command, a slice of the merged order, a conflict to record, or the id of a conflict to close. */
type Content = SessionRow | IdentifiedCommand | UnionOrder | RecordedConflict | string

/** The parts of a union, at least one. */
export function packUnion(
  contents: readonly Content[],
  time: number,
  forgottenAt: number | null = null,
): readonly Uint8Array[] {
  return splitIntoParts(contents).map(({ sessions, commands, order, open, closed }, at, parts) => {
    // Conditions need level 5. A leader of 1.2.0 raises the list only for this field, which may be empty.
    const hasConditions = commands.some(([, command]) => command.if !== undefined)
    const conflicts = (open.length + closed.length > 0 || hasConditions) && { conflicts: { open, closed } }
    const part: UnionPart = {
      type: 'union',
      time,
      forgottenAt,
      at,
      more: at < parts.length - 1,
      sessions,
      commands,
      ...conflicts,
    }
    return packCommand({ ...part, ...(order && { order }) })
  })
}

/**
 * Makes the first edit of each item require the compared text (G9e). Its setter is not enough: the undo of a merging
 * edit restores the setter that its author had seen, and leaves the words of concurrent edits.
 */
function withTextConditions(commands: readonly IdentifiedCommand[], now: CopiedState): readonly IdentifiedCommand[] {
  const guarded = new Set<ItemId>()
  return commands.map(({ id, command }) => {
    const slot = command.type === 'edit' && !guarded.has(command.id) ? now.agreed.order.find(command.id) : null
    if (slot === null) return { id, command }
    guarded.add(slot.item.id)
    return { id, command: { ...command, if: [conditionOf({ ...slot.item, done: false })] } }
  })
}

/** Precedes an edit with the old copy's earlier edits of the item, so that the item's history gets their texts too. */
function withEarlierTexts(
  { id, command }: IdentifiedCommand,
  old: CopiedState,
  now: CopiedState,
): readonly IdentifiedCommand[] {
  const { agreed } = old
  const edits = command.type === 'edit' ? (agreed.past?.of(command.id) ?? []).filter(({ was }) => was !== null) : []
  if (command.type !== 'edit' || command.back === undefined || edits.at(-1)?.by !== id) return [{ id, command }]
  const { id: item, revision, back } = command
  const earlier: IdentifiedCommand[] = []
  let { from } = back
  for (const [at, { by }] of edits.slice(0, -1).entries()) {
    const [session, seq] = sessionOf(by)!
    if (now.lastSeq(session) >= seq || now.isExpired(session)) continue
    if (old.isWithheld?.(by) === true) continue
    earlier.push({
      id: by,
      command: { type: 'edit', id: item, revision, text: edits[at + 1]!.was!, back: { from, to: by } },
    })
    from = by
  }
  return [...earlier, { id, command: { ...command, back: { from, to: back.to } } }]
}

/** Adds the command's timestamp, if the old copy's history has it. */
function withTime({ id, command }: IdentifiedCommand, { agreed }: CopiedState): IdentifiedCommand {
  const at = agreed.past?.timeOf(id, 'id' in command ? command.id : id) ?? null
  return at === null ? { id, command } : { id, command: { ...command, at } }
}

const APPLIED: CommandResult = { ok: true, id: null, revision: null, overwrote: false }
const REFUSED: CommandResult = { ok: false, reason: 'skipped' }

/**
 * Marks the commands in `refused` as refused in a session row. Results that the client has confirmed are no longer
 * known and will not be requested, so placeholders stand in. The row must begin no later than the new state's results
 * end, or it would replace them and lose earlier refusals.
 */
function withRefusals(row: SessionRow, refused: ReadonlySet<CommandId>, now: CopiedState): SessionRow {
  const [session, last, settled, usedAt, results] = row
  const seqs = [...refused].flatMap((id) => {
    const [of, seq] = sessionOf(id) ?? ['', 0]
    return of === session ? seq : []
  })
  if (seqs.length === 0) return row
  const from = Math.min(settled, Math.max(Math.min(...seqs) - 1, now.lastSeq(session)))
  const all = [...Array.from({ length: settled - from }, () => APPLIED), ...results]
  return [session, last, from, usedAt, all.map((result, at) => (seqs.includes(from + at + 1) ? REFUSED : result))]
}

/** Divides the results of a long session into several rows. */
function slices([session, last, settled, usedAt, results]: SessionRow): readonly SessionRow[] {
  if (results.length <= RESULTS_MAX) return [[session, last, settled, usedAt, results]]
  const end = settled + RESULTS_MAX
  const rest = slices([session, last, end, usedAt, results.slice(RESULTS_MAX)])
  return [[session, end, settled, usedAt, results.slice(0, RESULTS_MAX)], ...rest]
}

function orderSlices(order: UnionOrder | null): readonly UnionOrder[] {
  if (order === null) return []
  const count = Math.max(1, Math.ceil(order.runs.length / RUNS_MAX))
  return Array.from({ length: count }, (_, at) => ({
    ...order,
    runs: order.runs.slice(at * RUNS_MAX, (at + 1) * RUNS_MAX),
  }))
}

interface PartContents {
  readonly sessions: SessionRow[]
  readonly commands: UnionPart['commands'][number][]
  readonly open: RecordedConflict[]
  readonly closed: string[]
  order?: UnionOrder
  bytes: number
}

/** As few parts as possible. A session occurs only once in each part. */
function splitIntoParts(all: readonly Content[]): readonly PartContents[] {
  const empty = (): PartContents => ({ sessions: [], commands: [], open: [], closed: [], bytes: 0 })
  const parts = [empty()]
  for (const one of all) {
    const bytes = packCommand(one).length
    const last = parts.at(-1)!
    const isRepeated = isRow(one) && last.sessions.at(-1)?.[0] === one[0]
    if (isRepeated || (last.bytes > 0 && last.bytes + bytes > PART_BYTES)) parts.push(empty())
    const part = parts.at(-1)!
    part.bytes += bytes
    if (typeof one === 'string') part.closed.push(one)
    else if (isRow(one)) part.sessions.push(one)
    else if ('command' in one) part.commands.push([one.id, one.command])
    else if ('runs' in one) part.order = { ...one, runs: [...(part.order?.runs ?? []), ...one.runs] }
    else part.open.push(one)
  }
  return parts
}

function isRow(content: Content): content is SessionRow {
  return Array.isArray(content)
}
