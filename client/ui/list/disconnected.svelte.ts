/**
 * UI state about disconnection: which members pending edits wait for, and the conflicts to resolve after reconnecting.
 */
import { absentees, isAlone } from './offline-status.ts'
import type { ShownConflict, ItemId, Person, View } from '../../view.ts'
import { MissedChanges } from './missed-changes.svelte.ts'

export class OfflineState {
  /** The users that edits wait for while this tab is offline with its own copy. Otherwise null. */
  away = $state.raw<readonly Person[] | null>(null)
  /** Users last seen days ago, while no other user is connected. They may have continued in another cluster. */
  missed = $state.raw<readonly Person[]>([])
  /** This browser's versions that lost a conflict, by item. */
  conflicts = $state.raw<ReadonlyMap<ItemId, readonly ShownConflict[]>>(new Map())
  /** Includes the conflicts without a row: the list's name, and deleted items. */
  allConflicts: readonly ShownConflict[] = []
  /** The id of the conflict that Review led to. It is highlighted until the user resolves it. */
  reviewed = $state.raw<string | null>(null)
  /** This browser's device type, such as "phone". Null if unknown. */
  device = $state.raw<string | null>(null)
  readonly missedChanges: MissedChanges

  /** `list`: the list's key in browser storage. */
  constructor(list: string) {
    this.missedChanges = new MissedChanges(list)
  }

  receive(view: View): void {
    const { list, clusterView, recovery } = view
    this.missedChanges.receive(view)
    this.away = list.at === 'here' && isAlone(clusterView) ? absentees(clusterView) : null
    this.missed = this.away === null && clusterView.tabs.every(({ mine }) => mine) ? view.missed : []
    this.device = clusterView.tabs.find(({ me }) => me)?.device ?? null
    const conflicts = recovery?.conflicts ?? []
    if (conflicts.length + this.conflicts.size > 0) this.conflicts = byItem(conflicts)
    this.allConflicts = conflicts
  }

  hasReviewed(conflicts: readonly ShownConflict[]): boolean {
    return conflicts.some(({ id }) => id === this.reviewed)
  }
}

function byItem(conflicts: readonly ShownConflict[]): ReadonlyMap<ItemId, readonly ShownConflict[]> {
  const found = new Map<ItemId, ShownConflict[]>()
  for (const conflict of conflicts) {
    if ('item' in conflict) found.set(conflict.item, [...(found.get(conflict.item) ?? []), conflict])
  }
  return found
}
