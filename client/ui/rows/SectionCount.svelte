<script lang="ts">
  /** How many of a section's items are done, hidden ones included: "3 of 7 done". */
  import type { Controls } from '../list/controls.svelte.ts'
  import { isListed } from '../list/item-index.ts'
  import type { ItemId } from '../../view.ts'
  import { SECTIONS } from '../messages/items.ts'

  let { heading, controls }: { heading: ItemId; controls: Controls } = $props()

  let items = $derived(controls.sectionItems.get(heading)?.filter(isListed) ?? [])
  let done = $derived(items.filter((item) => item.done).length)
</script>

<span class="count">
  {#if items.length > 0}<span aria-hidden="true">{SECTIONS.count(done, items.length)}</span>{/if}
  <span class="hide" id="count-{heading}">
    {items.length === 0 ? SECTIONS.empty : SECTIONS.countInFull(done, items.length)}
  </span>
</span>

<style>
  .count {
    grid-area: 1 / 4;
    display: flex;
    align-items: center;
    min-height: var(--row);
    padding-inline: var(--s2);
    color: var(--ink-3);
    font-size: var(--text-s);
    white-space: nowrap;
    user-select: none;
  }
  @media (max-width: 40rem) {
    .count {
      grid-column: 3;
      min-width: var(--slot);
      padding-inline-end: var(--s4);
    }
    /* The flag of a user who is typing takes this place. */
    :global(.theirs) > .count {
      opacity: 0;
    }
  }
  @media print {
    .count {
      grid-column: 3;
      padding-inline-end: 0;
    }
  }
</style>
