/** Tabs that are or were disconnected: for whom edits wait, and what has to be decided after they have met. */
import { absentees, isAlone } from './offline-status.ts'
import type { ShownConflict, ItemId, Person, View } from '../../view.ts'
import { Meanwhile } from './missed-changes.svelte.ts'

export class Apart {
  /** The people for whom edits wait while this tab is alone with its copy. Otherwise null. */
  away = $state.raw<readonly Person[] | null>(null)
  /** The people who were last here days ago, while nobody else is here. The list may go on without them. */
  missed = $state.raw<readonly Person[]>([])
  /** What this browser had instead of the current versions, by item. */
  conflicts = $state.raw<ReadonlyMap<ItemId, readonly ShownConflict[]>>(new Map())
  /** The kind of device of this browser, such as "phone". Null if unknown. */
  device = $state.raw<string | null>(null)
  readonly meanwhile: Meanwhile

  /** `list`: the key for stored values. */
  constructor(list: string) {
    this.meanwhile = new Meanwhile(list)
  }

  receive(view: View): void {
    const { list, fleet, goingOn } = view
    this.meanwhile.receive(view)
    this.away = list.at === 'here' && isAlone(fleet) ? absentees(fleet) : null
    this.missed = this.away === null && fleet.tabs.every(({ mine }) => mine) ? view.missed : []
    this.device = fleet.tabs.find(({ me }) => me)?.device ?? null
    const conflicts = goingOn?.conflicts ?? []
    if (conflicts.length + this.conflicts.size > 0) this.conflicts = byItem(conflicts)
  }
}

function byItem(conflicts: readonly ShownConflict[]): ReadonlyMap<ItemId, readonly ShownConflict[]> {
  const found = new Map<ItemId, ShownConflict[]>()
  for (const conflict of conflicts) if ('item' in conflict) found.set(conflict.item, [...(found.get(conflict.item) ?? []), conflict])
  return found
}
