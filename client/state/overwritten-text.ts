/**
 * This user's texts that a concurrent edit overwrote or was merged with (C39). They are stored until the user picks a
 * version, because it may happen while the page is closed. All tabs of this browser share them. Their number has no
 * limit, because each may be the only copy of what the user wrote.
 */
import { isSessionOf } from '../../shared/replica/session-name.ts'
import type { AppliedCommand, ReplacedText } from '../../shared/list-client/applied-reporter.ts'
import { commandId, type CommandId, type ItemId } from '../../shared/list/commands.ts'
import type { List } from '../../shared/list/list.ts'
import { visibleItem } from '../../shared/list/optimistic.ts'
import { BufferedValue } from './buffered-value.ts'

const KEY = 'flotilla:replaced:'

interface Replaced {
  readonly item: ItemId
  /** The text that the user had written. */
  readonly text: string
  /** The session of the other user's edit. Empty if unknown. */
  readonly session: string
}

interface StoredTexts {
  /** The log index of the last stored text. Replaying the log reports earlier ones again, and they are ignored. */
  readonly index: number
  readonly texts: readonly Replaced[]
}

export class OverwrittenTexts {
  readonly #stored: BufferedValue<StoredTexts>
  readonly #isMine: (session: string) => boolean
  /** This user's edits that `handleApplied` has seen, until their results arrive. */
  readonly #reported = new Set<CommandId>()

  constructor(room: string, person = '', isOwn: (session: string) => boolean = () => false) {
    this.#stored = new BufferedValue(KEY + room, fromStored, toStored)
    // Conflicts with this user's other tabs are not reported.
    this.#isMine = (session) => isOwn(session) || isSessionOf(person, session)
  }

  /** The texts by item id. */
  get all(): ReadonlyMap<ItemId, Replaced> {
    return new Map(this.#stored.value.texts.map((one) => [one.item, one]))
  }

  /** True if some texts would be lost with this page, because localStorage is full or blocked. */
  get isUnsaved(): boolean {
    return this.#stored.isUnsaved && this.#stored.value.texts.length > 0
  }

  /** True if this list's page shows one of the texts. That of a deleted item waits for the item to be restored. */
  isAnyShownIn(list: List): boolean {
    return this.#stored.value.texts.some(({ item, text }) => (visibleItem(list, item)?.text ?? text) !== text)
  }

  handleApplied({ session, seq, command, result, index, replaced }: AppliedCommand): void {
    if (command.type !== 'edit' || !result.ok || replaced === null) return
    const isMine = this.#isMine(session)
    if (isMine) this.#reported.add(commandId(session, seq))
    if (index <= this.#stored.value.index) return
    const item = command.id
    const offered = this.#find(item)
    if (isMine) {
      // In a series of offline edits, only the first directly follows the other user's.
      const { writtenBy, changedBy } = replaced
      const other = this.#otherAmong([writtenBy, changedBy]) ?? offered?.session ?? this.#otherAmong(replaced.by)
      if (replaced.isMerged && other !== null) this.#add({ item, text: command.text, session: other }, index)
      else this.drop(item)
    } else if (offered !== undefined) {
      // The offered text stays, because the replaced one may have other users' words. The index still advances.
      this.#add(offered, index)
      if (offered.text === replaced.newText) this.drop(item)
    } else if (this.#isOwnTextLost(item, replaced, result.overwrote)) {
      this.#add({ item, text: replaced.text, session }, index)
    }
  }

  /**
   * Call with the result of each command of this page. An edit whose result came in a snapshot was never applied here,
   * so the item's history must show whether it was merged. `agreed` is the list at `index` or later.
   */
  handleResult({ session, seq, command, result, index }: Omit<AppliedCommand, 'replaced'>, agreed: List): void {
    const id = commandId(session, seq)
    if (this.#reported.delete(id) || command.type !== 'edit' || !result.ok) return
    const item = agreed.order.find(command.id)?.item
    if (item === undefined || command.back !== undefined || command.text === command.was) return this.drop(command.id)
    const edits = agreed.past?.of(item.id).filter(({ did }) => did === 'edited') ?? []
    const at = edits.findIndex(({ by }) => by === id)
    const newText = item.revision === result.revision ? item.text : at < 0 ? null : (edits[at + 1]?.was ?? null)
    const isMerged =
      newText === null
        ? command.was !== undefined && result.revision !== command.revision + 1
        : newText !== command.text
    const earlier = (at < 0 ? edits : edits.slice(0, at)).map(({ by }) => by)
    const other = this.#otherAmong(earlier) ?? (agreed.past?.hasAllTexts(item) === true ? null : '')
    if (!isMerged || other === null || item.text === command.text) this.drop(item.id)
    else this.#add({ item: item.id, text: command.text, session: other }, index)
  }

  /** Resets the index after a cluster switch. The new log is applied up to `index`. */
  handleClusterSwitch(index: number): void {
    this.#stored.update((stored) => ({ ...stored, index }))
  }

  /** Removes an item's text once the user has picked a version, or has edited the item again. */
  drop(item: ItemId): void {
    if (this.#find(item) === undefined) return
    this.#stored.update((stored) => ({ ...stored, texts: without(stored.texts, item) }))
  }

  /** Moves all texts to the list that continues this one. Its log has other indexes. */
  moveTo(other: OverwrittenTexts): void {
    for (const replaced of this.#stored.value.texts) {
      this.drop(replaced.item)
      other.#add(replaced, 0)
    }
  }

  /** True if another user's edit overwrote this user's words, or merged this user's edit into a text of neither. */
  #isOwnTextLost(item: ItemId, { text, by, writtenBy, newText, isMerged }: ReplacedText, overwrote: boolean): boolean {
    if (overwrote && by.some((command) => this.#isMine(ownerSession(command)))) return true
    return isMerged && newText !== text && writtenBy !== item && this.#isMine(ownerSession(writtenBy))
  }

  /** The session of the last of these commands that another user submitted. */
  #otherAmong(commands: readonly CommandId[]): string | null {
    return commands.map(ownerSession).findLast((session) => !this.#isMine(session)) ?? null
  }

  #find(item: ItemId): Replaced | undefined {
    return this.#stored.value.texts.find((one) => one.item === item)
  }

  #add(replaced: Replaced, index: number): void {
    this.#stored.update((stored) => ({
      ...stored,
      index: Math.max(stored.index, index),
      texts: [...without(stored.texts, replaced.item), replaced],
    }))
  }
}

const without = (texts: readonly Replaced[], item: ItemId): readonly Replaced[] =>
  texts.filter((one) => one.item !== item)

/** The session in a command's id, `<session>.<seq>`. */
export function ownerSession(command: string): string {
  return command.slice(0, command.lastIndexOf('.'))
}

/** The released format names the texts `words`. */
function toStored({ index, texts }: StoredTexts): unknown {
  return { index, words: texts }
}

function fromStored(stored: unknown): StoredTexts {
  const { index, words } = (stored ?? {}) as Record<string, unknown>
  if (typeof index !== 'number' || !Array.isArray(words)) return { index: 0, texts: [] }
  return { index, texts: words.filter(isReplaced) }
}

function isReplaced(one: Partial<Replaced> | null): one is Replaced {
  return typeof one?.item === 'string' && typeof one.text === 'string' && typeof one.session === 'string'
}
