/** Turns what an old copy has and the list never saw into commands that add it (see list/union.ts). */
import { LIMITS, PAST_LEVEL } from '../limits.ts'
import { sessionOf } from '../list/commands.ts'
import type { CommandId, CommandResult } from '../list/commands.ts'
import type { Named, UnionPart } from '../list/union.ts'
import { isOf } from '../replica/session-name.ts'
import type { SessionRow, SessionTable } from '../replica/sessions.ts'
import { packCommand } from '../wire/commands.ts'
import type { State } from './sight.ts'
import { unseen } from './unseen.ts'
import type { Conflict } from './unseen.ts'

interface CopiedState extends State {
  readonly table: SessionTable
}

export interface UnionPlan {
  /** To be submitted in this order, in one session. Empty if the list has seen everything. */
  readonly commands: readonly Uint8Array[]
  readonly conflicts: readonly Conflict[]
  /** The commands that set the old values of the conflicts. */
  readonly conflicting: ReadonlySet<CommandId>
}

/** The other fields of a part take a few dozen bytes. */
const PART_BYTES = LIMITS.entryBytes - 256
/** The most results of one session in one part. A page that was away for long may have hundreds. */
const RESULTS_MAX = 50

/**
 * `shared`: see `unseen`. `person`: who reconciles. The conflicting commands of everybody else count as refused, so that their authors
 * find the same conflicts when they compare their own copies. With `leavesConflicts`, all conflicting commands do.
 */
export function unionOf(old: CopiedState, now: CopiedState, shared: number, leavesConflicts = false, person?: string): UnionPlan {
  const { commands: untimed, conflicts, conflicting } = unseen(old, now, shared)
  const commands =
    now.level < PAST_LEVEL ? untimed : untimed.flatMap((one) => withEarlierTexts(one, old, now)).map((one) => withTime(one, old))
  const { sessions, forgottenAt } = old.table
  const news = sessions.filter(([session, last]) => last > now.lastSeq(session) && !now.isExpired(session))
  const isLeft = ([session]: SessionRow): boolean => leavesConflicts || (person !== undefined && !isOf(person, session))
  const rows = news.map((row) => (isLeft(row) ? refusing(row, conflicting, now) : row)).flatMap(slices)
  // Sessions that were created in the old copy's time may still have commands under way.
  const isBehind = now.time < Math.floor(old.time)
  if (rows.length === 0 && commands.length === 0 && !isBehind) return { commands: [], conflicts, conflicting }
  const parts = rows.length + commands.length === 0 ? [{ sessions: [], commands: [] }] : packed([...rows, ...commands])
  const common = { type: 'union', time: Math.floor(old.time), forgottenAt } as const
  const whole = parts.map((part, at): UnionPart => ({ ...common, at, more: at < parts.length - 1, ...part }))
  return { commands: whole.map(packCommand), conflicts, conflicting }
}

/** Puts before an edit those that led to it in the old copy, so that the item's history has their texts here, too. */
function withEarlierTexts({ id, command }: Named, { agreed }: CopiedState, now: CopiedState): readonly Named[] {
  const edits = command.type === 'edit' ? (agreed.past?.of(command.id) ?? []).filter(({ was }) => was !== null) : []
  if (command.type !== 'edit' || command.back === undefined || edits.at(-1)?.by !== id) return [{ id, command }]
  const { id: item, revision, back } = command
  const earlier: Named[] = []
  let { from } = back
  for (const [at, { by }] of edits.slice(0, -1).entries()) {
    const [session, seq] = sessionOf(by)!
    if (now.lastSeq(session) >= seq || now.isExpired(session)) continue
    earlier.push({ id: by, command: { type: 'edit', id: item, revision, text: edits[at + 1]!.was!, back: { from, to: by } } })
    from = by
  }
  return [...earlier, { id, command: { ...command, back: { from, to: back.to } } }]
}

/** Says when the command was given, if the old copy knows it. */
function withTime({ id, command }: Named, { agreed }: CopiedState): Named {
  const at = agreed.past?.timeOf(id, 'id' in command ? command.id : id) ?? null
  return at === null ? { id, command } : { id, command: { ...command, at } }
}

const APPLIED: CommandResult = { ok: true, id: null, revision: null, overwrote: false }
const REFUSED: CommandResult = { ok: false, reason: 'skipped' }

/**
 * Results that the client has confirmed are no longer known, and nobody will ask for them. The row begins where the results of the new state
 * end, or earlier. Otherwise it would replace those, and with them what was refused before.
 */
function refusing(row: SessionRow, refused: ReadonlySet<CommandId>, now: CopiedState): SessionRow {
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

/** Puts everything into as few parts as possible. A session occurs only once in each part. */
function packed(all: readonly (SessionRow | Named)[]): readonly Pick<UnionPart, 'sessions' | 'commands'>[] {
  const parts: { sessions: SessionRow[]; commands: (readonly [Named['id'], Named['command']])[]; bytes: number }[] = []
  for (const one of all) {
    const bytes = packCommand(one).length
    const isRow = !('command' in one)
    let part = parts.at(-1)
    if (part === undefined || part.bytes + bytes > PART_BYTES || (isRow && part.sessions.at(-1)?.[0] === one[0])) {
      part = { sessions: [], commands: [], bytes: 0 }
      parts.push(part)
    }
    part.bytes += bytes
    if (isRow) part.sessions.push(one)
    else part.commands.push([one.id, one.command])
  }
  return parts.map(({ sessions, commands }) => ({ sessions, commands }))
}
