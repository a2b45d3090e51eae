/**
 * Separates one person's edits in a copy from those of other people that the list lacks (G25). It works on states,
 * because the log may be compacted: each value names the command that set it, and the history has the values that other
 * people overwrote.
 */
import { sessionOf, type CommandId } from '../list/commands.ts'
import { Conflicts } from '../list/conflicts.ts'
import { ListHistory, type HistoryEvent } from '../list/history.ts'
import { List } from '../list/list.ts'
import { changedBy, type NewSlot, type Setters, type Slot } from '../list/order.ts'
import { allSlots } from '../list/sections.ts'
import { addedSlot, buildItem, contentDiffers } from '../list/item-fields.ts'
import { isSessionOf, personOf } from '../replica/session-name.ts'
import type { SessionRow } from '../replica/sessions.ts'
import { isOrphaned, PROPERTIES, sessionQueriesOf } from './orphaned-edits.ts'
import type { CopiedState } from './union-plan.ts'

const SET_BY_EVENT: Readonly<Record<HistoryEvent['did'], keyof Setters>> = {
  edited: 'text',
  finished: 'done',
  reopened: 'done',
  took: 'holder',
  returned: 'holder',
  deleted: 'presence',
  restored: 'presence',
}

export class OwnEdits {
  readonly old: CopiedState
  readonly now: CopiedState
  readonly #person: string

  constructor(old: CopiedState, now: CopiedState, person: string) {
    this.old = old
    this.now = now
    this.#person = person
  }

  /** True for another person's command, unless the list is known to have it. */
  readonly isWithheld = (id: CommandId): boolean =>
    !isSessionOf(this.#person, sessionOf(id)?.[0] ?? id) && !this.#isInList(id)

  /**
   * False if the list has every command of other people that the copy has. That is unknown once a session has expired.
   */
  get withholdsAny(): boolean {
    const { sessions, forgottenAt } = this.old.table
    return (
      forgottenAt !== null ||
      sessions.some(([session, last]) => last > this.now.lastSeq(session) && !isSessionOf(this.#person, session))
    )
  }

  /**
   * The copy without the withheld commands. A union of it leaves them unseen, so that a later union can still add them.
   */
  state(): CopiedState {
    const { old } = this
    if (!this.withholdsAny) return old
    const { name, namedBy, nameWentBackBy, sortedBy, sortWentBackBy, clearedBy, order, past } = old.agreed
    const items = allSlots(order).flatMap((slot) => this.slotOf(slot) ?? [])
    const tombstones = items.flatMap(({ item, deleted }) => (deleted ? item.id : []))
    const whole = { name, namedBy, nameWentBackBy, sortedBy, sortWentBackBy, clearedBy }
    const open = old.conflicts.open.filter(({ authors }) => authors.includes(personOf(this.#person)))
    return {
      agreed: List.of({ ...whole, items, tombstones, past: past ?? new ListHistory() }),
      level: old.level,
      time: old.time,
      // The copy's expiry mark would make the list refuse other people's sessions too.
      table: { forgottenAt: null, sessions: this.#ownSessions() },
      conflicts: new Conflicts().merged([{ open, closed: [] }])!, // A subset stays within the limits.
      isWithheld: this.isWithheld,
      ...sessionQueriesOf(old),
    }
  }

  /**
   * An item without the withheld changes, apart from its place, which the comparison ignores. Null if the whole item is
   * withheld.
   */
  slotOf(slot: Slot): NewSlot | null {
    const { id } = slot.item
    const inList = this.now.agreed.order.find(id)
    if (inList === null && this.isWithheld(id)) return null
    const { clearedBy } = this.old.agreed
    let own: NewSlot = { ...slot, cleared: slot.cleared && (clearedBy === null || !this.isWithheld(clearedBy)) }
    for (const what of PROPERTIES) {
      if (what === 'place' || !this.isWithheld(this.changerOf(slot, what))) continue
      const source = this.#overwritten(slot, what) ?? inList ?? this.#asAdded(slot, what)
      if (source === null) return null
      own = withValue(own, what, source)
    }
    return own
  }

  /**
   * The command that is responsible for a value. A union sets values to themselves under the id of another change to the
   * item, which may be the user's. So a withheld setter counts even if it was not the last to change the value.
   */
  changerOf(slot: Slot, what: keyof Setters): CommandId {
    return this.isWithheld(slot.setBy[what]) ? slot.setBy[what] : changedBy(slot, what)
  }

  /**
   * Those that have expired in the copy are rebuilt from its items, so that the list does not apply their commands
   * twice.
   */
  #ownSessions(): readonly SessionRow[] {
    const { old } = this
    const expired = new Map<string, number>()
    for (const id of allSlots(old.agreed.order).flatMap((slot) => [
      slot.item.id,
      ...PROPERTIES.map((what) => changedBy(slot, what)),
    ])) {
      const [session, seq] = sessionOf(id) ?? [id, 0]
      if (old.isExpired(session) && seq > (expired.get(session) ?? 0)) expired.set(session, seq)
    }
    const rebuilt = [...expired].map(([session, last]): SessionRow => [session, last, last, old.usedAt(session), []])
    return [...rebuilt, ...old.table.sessions].filter(([session]) => isSessionOf(this.#person, session))
  }

  /** The last value that a withheld command overwrote. Null if the history lacks it, or the list has it. */
  #overwritten(slot: Slot, what: keyof Setters): NewSlot | null {
    const {
      item: { id, revision, text },
      setBy,
    } = slot
    const events = this.#eventsOf(slot, what)
    const at = events.findLastIndex(({ by }) => !this.isWithheld(by))
    const event = events[at]
    if (event === undefined) return null
    const { did, by } = event
    const holder = did === 'took' ? by : undefined
    const item = buildItem({
      id,
      revision,
      text: events[at + 1]?.was ?? text,
      done: did === 'finished',
      holder,
      heading: undefined,
    })
    const value = { item, deleted: did === 'deleted', setBy: { ...setBy, [what]: by } }
    const isSeen = this.#isInList(by) && this.now.agreed.order.find(id) !== null
    return isSeen && !isOrphaned(value, what, this.old, this.now, this.#person) ? null : value
  }

  /**
   * The history of a value. To change a deleted item, a union restores it and deletes it again under the id of that
   * change. Those events are left out, also where only the deletion has reached this copy.
   */
  #eventsOf({ item, deleted, setBy, wentBackBy }: Slot, what: keyof Setters): readonly HistoryEvent[] {
    const events = (this.old.agreed.past?.of(item.id) ?? []).filter(({ did }) => SET_BY_EVENT[did] === what)
    if (what !== 'presence') return events
    const repeatedBy = deleted && this.isWithheld(setBy.presence) ? wentBackBy.presence : undefined
    return events.filter(
      ({ by, did }) => by !== repeatedBy && !events.some((other) => other.by === by && other.did !== did),
    )
  }

  /** Null if the history is too incomplete to rule out that the result has another person's value. */
  #asAdded({ item, deleted }: Slot, what: Exclude<keyof Setters, 'place'>): NewSlot | null {
    const { id, text, revision } = item
    const { past } = this.old.agreed
    if (what === 'text' && revision > 1) {
      const first = past?.hasAllTexts(item) === true ? past.firstText(id) : null
      return first === null ? null : addedSlot(id, { text: first })
    }
    const added = addedSlot(id, { text })
    // A withheld command that brought back the initial value may have reverted an evicted one of the user.
    const isReverted = what === 'presence' ? !deleted : what !== 'text' && !contentDiffers(what, item, added.item)
    return isReverted && past?.hasEvicted(id) === true ? null : added
  }

  #isInList(id: CommandId): boolean {
    const [session, seq] = sessionOf(id) ?? [id, 0]
    return this.now.lastSeq(session) >= seq || this.now.agreed.order.find(id) !== null
  }
}

/** `slot` with one value of `source`, and its setter. */
function withValue(slot: NewSlot, what: Exclude<keyof Setters, 'place'>, source: NewSlot): NewSlot {
  const from = (one: keyof Setters): NewSlot => (one === what ? source : slot)
  const { id, text, revision } = from('text').item
  const { done, heading } = from('done').item
  const { holder } = from('holder').item
  return {
    item: buildItem({ id, text, revision, done, heading, holder: heading ? undefined : holder }),
    deleted: from('presence').deleted,
    lastSection: from('presence').lastSection,
    cleared: slot.cleared,
    setBy: { ...slot.setBy, [what]: source.setBy[what] },
    wentBackBy: { ...slot.wentBackBy, [what]: source.wentBackBy?.[what] },
  }
}
