/**
 * This user's texts that another user overwrote without having seen them. They are stored until the user picks a
 * version, because it may happen while the page is closed. All tabs of this browser share them.
 */
import { isSessionOf } from '../../shared/replica/session-name.ts'
import type { AppliedCommand } from '../../shared/list-client/applied-reporter.ts'
import type { ItemId } from '../../shared/list/commands.ts'
import { SharedValue } from '../storage/web-storage.ts'

/** The maximum number of stored texts. The oldest are dropped. */
const MAX_TEXTS = 50
const KEY = 'flotilla:replaced:'

interface Replaced {
  readonly item: ItemId
  /** The text that the user had written. */
  readonly text: string
  /** The session of the command that replaced it. */
  readonly session: string
}

interface StoredTexts {
  /** The number of cluster switches; absent if there was none. Older builds compare it to find the newest value. */
  readonly logs?: number | undefined
  /** The log index of the last stored overwrite. Replaying the log reports earlier ones again, and they are ignored. */
  readonly index: number
  readonly texts: readonly Replaced[]
}

export class OverwrittenTexts {
  readonly #stored: SharedValue<StoredTexts>
  readonly #isMine: (session: string) => boolean

  constructor(room: string, person: string, isOwn: (session: string) => boolean) {
    this.#stored = new SharedValue(KEY + room, fromStored, toStored)
    // Overwrites by this user's other tabs are not reported.
    this.#isMine = (session) => isOwn(session) || isSessionOf(person, session)
  }

  /** The overwritten texts by item id. */
  get all(): ReadonlyMap<ItemId, Replaced> {
    return new Map(this.#stored.value.texts.map((one) => [one.item, one]))
  }

  handleApplied({ session, command, result, index, replaced }: AppliedCommand): void {
    if (command.type !== 'edit' || !result.ok) return
    const { id } = command
    if (this.#isMine(session)) {
      // If the user has edited the item since, nothing is left to decide.
      if (index > this.#stored.value.index) this.drop(id)
    } else if (result.overwrote && replaced !== null && replaced.by.some((by) => this.#isMine(ownerSession(by)))) {
      if (index <= this.#stored.value.index) return
      const texts = [...this.#without(id), { item: id, text: replaced.text, session }].slice(-MAX_TEXTS)
      this.#stored.value = { ...this.#stored.value, index, texts }
    }
  }

  /** Resets the index after a cluster switch. The new log is applied up to `index`. */
  handleClusterSwitch(index: number): void {
    const { value } = this.#stored
    this.#stored.value = { ...value, index, logs: (value.logs ?? 0) + 1 }
  }

  /** Removes an item's overwritten text once the user has picked a version. */
  drop(item: ItemId): void {
    const texts = this.#without(item)
    if (texts.length < this.#stored.value.texts.length) this.#stored.value = { ...this.#stored.value, texts }
  }

  #without(item: ItemId): readonly Replaced[] {
    return this.#stored.value.texts.filter((one) => one.item !== item)
  }
}

/** The session in a command's id, `<session>.<seq>`. */
export function ownerSession(command: string): string {
  return command.slice(0, command.lastIndexOf('.'))
}

/** The released format names the texts `words`. */
function toStored({ index, texts, logs }: StoredTexts): unknown {
  return { index, words: texts, logs }
}

function fromStored(stored: unknown): StoredTexts {
  const { index, words, logs } = (stored ?? {}) as Record<string, unknown>
  if (typeof index !== 'number' || !Array.isArray(words)) return { index: 0, texts: [] }
  return { index, texts: words.filter(isReplaced), ...(typeof logs === 'number' ? { logs } : {}) }
}

function isReplaced(one: Partial<Replaced> | null): one is Replaced {
  return typeof one?.item === 'string' && typeof one.text === 'string' && typeof one.session === 'string'
}
