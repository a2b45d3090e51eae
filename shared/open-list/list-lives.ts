/** One list in one tab, across its clusters, with the conflicts between them. */
import type { CommandResult } from '../list/commands.ts'
import type { LifeOptions } from '../life/options.ts'
import type { NodeRecord } from '../life/ports.ts'
import { conflictsIn, forgetConflict } from './conflicts.ts'
import type { ListWatch } from './list-kind.ts'
import { listKind } from './list-kind.ts'
import { Lives, type LivesWatch } from '../copies/lives.ts'
import type { OpenLife } from './for-page.ts'
import { readList } from './read-list.ts'
import type { Consistency, ListRead } from './read-list.ts'
import type { ListReplica } from './list-replica.ts'
import type { Conflict } from './unseen.ts'

export type ListLivesWatch = ListWatch & Pick<LivesWatch, 'moved'>

export class ListLives extends Lives<CommandResult, ListReplica> implements OpenLife {
  readonly #in: Pick<LifeOptions, 'registry' | 'room'>
  readonly #changed: () => void
  #conflicts: readonly Conflict[] = []

  private constructor(options: LifeOptions, changed: () => void, watch: ListLivesWatch) {
    super(options, listKind(options.replication, watch), { changed, moved: watch.moved, stored: (records) => this.#note(records) })
    this.#in = options
    this.#changed = changed
  }

  static open(options: LifeOptions, changed: () => void, watch: ListLivesWatch = {}): Promise<ListLives> {
    return new ListLives(options, changed, watch).begin()
  }

  /** See `readList`. A read that waits for a leader continues to wait in another cluster. */
  read(by: Consistency): Promise<ListRead> {
    return by === 'local' ? readList(this, by) : this.ask((life) => readList(life, by))
  }

  /** The conflicts that somebody has to decide with `decide`. */
  get conflicts(): readonly Conflict[] {
    return this.#conflicts
  }

  /** Somebody used the other version, or is satisfied with the current one. */
  async decide(conflict: string): Promise<void> {
    const { registry, room } = this.#in
    this.#conflicts = this.#conflicts.filter(({ id }) => id !== conflict)
    this.#changed()
    await forgetConflict(registry, room, conflict)
  }

  #note(stored: readonly NodeRecord[]): void {
    const conflicts = conflictsIn(stored)
    if (idsOf(conflicts) === idsOf(this.#conflicts)) return
    this.#conflicts = conflicts
    this.#changed()
  }
}

const idsOf = (conflicts: readonly Conflict[]): string => JSON.stringify(conflicts.map(({ id }) => id))
