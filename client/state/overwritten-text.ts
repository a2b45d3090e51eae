/**
 * Texts of this user that somebody replaced without having seen them. They are stored in this browser until the user decides, because it
 * may happen while the page is closed. All tabs of this browser share them.
 */
import { isOf } from '../../shared/replica/session-name.ts'
import type { AppliedCommand } from '../../shared/list-client/list-replica.ts'
import type { ItemId } from '../../shared/list/commands.ts'
import { SharedValue } from '../storage/web-storage.ts'

/** Only the newest are kept. */
const KEPT_MAX = 50
const KEY = 'flotilla:replaced:'

interface Replaced {
  readonly item: ItemId
  /** The text that the user had written. */
  readonly text: string
  /** The session of the command that replaced it. */
  readonly session: string
}

interface Kept {
  /** How often the list has continued in another log. Missing if it never has. Older builds compare it to find the newest value. */
  readonly logs?: number | undefined
  /** The highest log index for which something was ever stored. When the log is replayed, older replacements are reported again. */
  readonly index: number
  readonly words: readonly Replaced[]
}

export class ReplacedWords {
  readonly #stored: SharedValue<Kept>
  readonly #isMine: (session: string) => boolean

  constructor(room: string, person: string, isOwn: (session: string) => boolean) {
    this.#stored = new SharedValue(KEY + room, keptFrom)
    // Another tab of the same user does not count as somebody else.
    this.#isMine = (session) => isOwn(session) || isOf(person, session)
  }

  /** By item. */
  get all(): ReadonlyMap<ItemId, Replaced> {
    return new Map(this.#stored.value.words.map((one) => [one.item, one]))
  }

  heard({ session, command, result, index, replaced }: AppliedCommand): void {
    if (command.type !== 'edit' || !result.ok) return
    const { id } = command
    if (this.#isMine(session)) {
      // If the user has edited the item since, nothing is left to decide.
      if (index > this.#stored.value.index) this.drop(id)
    } else if (result.overwrote && replaced !== null && replaced.by.some((by) => this.#isMine(ownerSession(by)))) {
      if (index <= this.#stored.value.index) return
      const words = [...this.#without(id), { item: id, text: replaced.text, session }].slice(-KEPT_MAX)
      this.#stored.value = { ...this.#stored.value, index, words }
    }
  }

  /** The list continues in another log, which was applied up to this index. */
  moved(index: number): void {
    const { value } = this.#stored
    this.#stored.value = { ...value, index, logs: (value.logs ?? 0) + 1 }
  }

  /** The user has decided. */
  drop(item: ItemId): void {
    const words = this.#without(item)
    if (words.length < this.#stored.value.words.length) this.#stored.value = { ...this.#stored.value, words }
  }

  #without(item: ItemId): readonly Replaced[] {
    return this.#stored.value.words.filter((one) => one.item !== item)
  }
}

/** The session in a command's id, `<session>.<seq>`. */
export function ownerSession(command: string): string {
  return command.slice(0, command.lastIndexOf('.'))
}

function keptFrom(stored: unknown): Kept {
  const { index, words, logs } = (stored ?? {}) as Partial<Kept>
  if (typeof index !== 'number' || !Array.isArray(words)) return { index: 0, words: [] }
  return { index, words: words.filter(isReplaced), ...(typeof logs === 'number' ? { logs } : {}) }
}

function isReplaced(one: Partial<Replaced> | null): one is Replaced {
  return typeof one?.item === 'string' && typeof one.text === 'string' && typeof one.session === 'string'
}
