<script lang="ts">
  /** Counts the items with an offer, which may be out of view, and leads to them or dismisses them all. */
  import { untrack } from 'svelte'
  import ConflictActions from './ConflictActions.svelte'
  import type { Controls } from './controls.svelte.ts'
  import type { ItemId } from '../../view.ts'
  import { GENERAL } from '../messages/general.ts'
  import { ITEM } from '../messages/items.ts'

  let { offered, controls }: { offered: readonly ItemId[]; controls: Controls } = $props()

  let text = $derived(ITEM.notApplied(offered.length))
  let shown: ItemId | null = null

  $effect(() => {
    const announcement = text
    untrack(() => controls.announcer.announce(announcement))
  })

  function showNext(): void {
    shown = offered[offered.indexOf(shown ?? '') + 1] ?? offered[0]!
    if (controls.item(shown)?.done === true) controls.showDone()
    controls.focus(shown)
  }
</script>

<ConflictActions
  {text}
  use={GENERAL.show}
  keep={offered.length === 1 ? GENERAL.dismiss : ITEM.dismissAll}
  onuse={showNext}
  onkeep={() => controls.action({ do: 'dismiss-offers' })}
/>
