/**
 * Under a new link, a person's edits may be merged before the item that they changed (G25). The list then counts these
 * orphans as seen and would skip them, so they follow the item under new ids, in a new session of their author.
 */
import { commandId, sessionOf, type CommandId } from '../list/commands.ts'
import { hashOf } from '../list/conditions.ts'
import { changedBy, type NewSlot, type Setters } from '../list/order.ts'
import { allSlots } from '../list/sections.ts'
import type { IdentifiedCommand } from '../list/union.ts'
import { CONTENT_PROPERTIES } from '../list/item-fields.ts'
import { ownerFor, ownerOf, personOf, sessionName } from '../replica/session-name.ts'
import type { SessionRow, SessionTable } from '../replica/sessions.ts'
import type { HasSeen, State } from './diff.ts'

export const PROPERTIES = [...CONTENT_PROPERTIES, 'place', 'presence'] as const

type OldState = State & { readonly table: SessionTable }

/** The `personOf` id of a command's author. */
export const authorOf = (id: CommandId): string => personOf(sessionOf(id)?.[0] ?? id)

/**
 * The states to compare, given that an item may have come from a copy that lacked the person's orphans. The list has
 * not seen those, and the copy has seen the reissues of its own commands.
 */
export function withOrphansUnseen(old: OldState, now: State, person: string): readonly [old: State, now: State] {
  const [inOld, inNow] = [new Map<CommandId, HasSeen>(), new Map<CommandId, HasSeen>()]
  for (const slot of allSlots(old.agreed.order)) {
    const inList = now.agreed.order.find(slot.item.id)
    const orphaned = PROPERTIES.filter((what) => isOrphaned(slot, what, old, now, person))
    if (inList === null || orphaned.length === 0) continue
    for (const what of orphaned) inNow.set(changedBy(slot, what), 'no')
    const earlier = now.agreed.past?.of(slot.item.id).map(({ by }) => by) ?? []
    for (const id of [...earlier, ...PROPERTIES.map((what) => changedBy(inList, what))]) {
      if (hasOriginalOf(id, old)) inOld.set(id, 'yes')
    }
  }
  return [corrected(old, inOld), corrected(now, inNow)]
}

/**
 * True if the person set this value of somebody else's item, and the list has the item and the command, but never had
 * the value.
 */
export function isOrphaned(slot: NewSlot, what: keyof Setters, old: OldState, now: State, person: string): boolean {
  const { id, text } = slot.item
  const inList = now.agreed.order.find(id)
  if (inList === null || inList.setBy[what] === slot.setBy[what]) return false
  const by = slot.wentBackBy?.[what] ?? slot.setBy[what]
  const [session, seq] = sessionOf(by) ?? [by, Infinity]
  if (personOf(session) !== personOf(person) || authorOf(id) === personOf(person)) return false
  if (now.lastSeq(session) < seq || now.resultOf(session, seq)?.ok === false) return false
  if (changedBy(inList, what) === id || hasOriginalOf(changedBy(inList, what), old)) return true
  // Somebody else has set the value. Unions preserve the history of texts only, so nothing else can be looked up.
  const { past } = now.agreed
  if (
    what !== 'text' ||
    inList.item.text === text ||
    past === null ||
    (past.addedAt(id) !== null && !past.isWhole(id))
  ) {
    return false
  }
  // The history coalesces the edits of a session.
  return !past
    .of(id)
    .some((event) => event.was === text || (event.was !== null && sessionOf(event.by)?.[0] === session))
}

/**
 * Gives new ids to the orphans among a union's commands. Each keeps its number, and its session's name refers to the
 * original one.
 */
export function reissue(
  all: readonly IdentifiedCommand[],
  now: State,
): { readonly commands: readonly IdentifiedCommand[]; readonly sessions: readonly SessionRow[] } {
  const added = new Set(all.flatMap(({ id, command }) => (command.type === 'add' ? id : [])))
  const unique = hashOf(all.map(({ id }) => id).join()).toString(36)
  const lastSeqs = new Map<string, number>()
  const commands = all.map(({ id, command }) => {
    const [original, seq] = sessionOf(id) ?? [id, Infinity]
    const followsItem = 'id' in command && added.has(command.id) && now.lastSeq(original) >= seq
    if (!followsItem && now.corrections?.get(id) !== 'no') return { id, command }
    const session = sessionName(now.time, reissuePrefix(original) + unique)
    lastSeqs.set(session, Math.max(seq, lastSeqs.get(session) ?? 0))
    return { id: commandId(session, seq), command }
  })
  return { commands, sessions: [...lastSeqs].map(([session, last]) => [session, last, last, now.time, []]) }
}

const REISSUED = '-re-'

const reissuePrefix = (original: string): string =>
  ownerFor(personOf(original), `${REISSUED}${hashOf(original).toString(36)}-`)

/** True if `id` is the reissue of a command that the copy has. */
function hasOriginalOf(id: CommandId, old: OldState): boolean {
  const [session, seq] = sessionOf(id) ?? [id, Infinity]
  const owner = ownerOf(session)
  return (
    owner.includes(REISSUED) &&
    old.table.sessions.some(([name, last]) => last >= seq && owner.startsWith(reissuePrefix(name)))
  )
}

function corrected(state: State, corrections: ReadonlyMap<CommandId, HasSeen>): State {
  const { agreed, level, time, isWithheld } = state
  return { ...sessionQueriesOf(state), agreed, level, time, corrections, ...(isWithheld && { isWithheld }) }
}

/** For a derived state that has the same sessions. */
export function sessionQueriesOf(state: State): Pick<State, 'lastSeq' | 'isExpired' | 'resultOf' | 'usedAt'> {
  return {
    lastSeq: (session) => state.lastSeq(session),
    isExpired: (session) => state.isExpired(session),
    resultOf: (session, seq) => state.resultOf(session, seq),
    usedAt: (session) => state.usedAt(session),
  }
}
