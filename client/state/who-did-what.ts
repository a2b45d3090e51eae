/** Who made the items as they are, as the list remembers it: their words, their ticks, and deletions. */
import type { OpenLife } from '../../shared/open-list/for-page.ts'
import type { CommandId } from '../../shared/list/commands.ts'
import { changedBy } from '../../shared/list/order.ts'
import type { Slot } from '../../shared/list/order.ts'
import type { ItemId, Person, View } from '../ui/view.ts'
import { deletedAt, historyOf } from './item-history.ts'
import type { People } from './people.ts'
import { ownerSession } from './replaced-words.ts'

export type WhoDidWhat = Pick<View, 'deletedBy' | 'deleted' | 'did' | 'history'>

export function whoDidWhat(life: Pick<OpenLife, 'replica'>, people: People): WhoDidWhat {
  const slotOf = (id: ItemId): Slot | null => life.replica.agreed.order.find(id)
  const personOf = (command: CommandId): Person | null => people.ofSession(ownerSession(command))
  const deletedBy = (id: ItemId): Person | null => {
    const slot = slotOf(id)
    return slot?.deleted === true ? personOf(changedBy(slot, 'presence')) : null
  }
  return {
    deletedBy,
    deleted() {
      const all = [...life.replica.agreed.tombstones].toReversed().flatMap((id) => slotOf(id)?.item ?? [])
      return all.map(({ id, text, done }) => ({ id, text, done, by: deletedBy(id), at: deletedAt(life.replica.agreed.past, id) }))
    },
    history(id) {
      const { past } = life.replica.agreed
      const slot = slotOf(id)
      return slot === null || past === null ? null : historyOf(slot, past, personOf)
    },
    did(id) {
      const slot = slotOf(id)
      if (slot === null) return []
      const steps = [
        ['added', id],
        ['edited', changedBy(slot, 'text')],
        [slot.item.done ? 'finished' : 'reopened', changedBy(slot, 'done')],
      ] as const
      return steps.flatMap(([did, command]) => {
        const by = did !== 'added' && command === id ? null : personOf(command)
        return by === null ? [] : [{ by, did }]
      })
    },
  }
}
