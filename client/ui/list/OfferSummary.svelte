<script lang="ts">
  /** Counts the items with an offer, which may be out of view, and leads to them or dismisses them all. */
  import { untrack } from 'svelte'
  import ConflictActions from './ConflictActions.svelte'
  import type { Controls } from './controls.svelte.ts'
  import type { ItemId } from '../../view.ts'
  import { GENERAL } from '../messages/general.ts'
  import { ITEM } from '../messages/items.ts'
  import { focusTargetOf } from '../rows/steady-order.svelte.ts'

  let { offered, controls }: { offered: readonly ItemId[]; controls: Controls } = $props()

  let text = $derived(ITEM.notApplied(offered.length))
  let shown: ItemId | null = null

  $effect(() => {
    const announcement = text
    untrack(() => controls.announcer.announce(announcement))
  })

  async function showNext(): Promise<void> {
    const rows = controls.order.shown.filter(({ other }) => other !== undefined)
    const row = rows[rows.findIndex(({ id }) => id === shown) + 1] ?? rows[0]
    if (row === undefined) return
    shown = row.id
    await controls.reveal(row)
    focusTargetOf(row.id)?.closest('[data-item]')?.scrollIntoView({ block: 'center' })
  }
</script>

<ConflictActions
  {text}
  use={GENERAL.show}
  keep={offered.length === 1 ? GENERAL.dismiss : ITEM.dismissAll}
  onuse={showNext}
  onkeep={() => controls.action({ do: 'dismiss-offers' })}
/>
