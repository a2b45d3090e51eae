<script lang="ts">
  /** Shown when a search has no results. Offers to add the query as an item. */
  import type { Controls } from './controls.svelte.ts'
  import UserText from '../components/UserText.svelte'
  import { ITEM } from '../messages/items.ts'
  import { isolate } from '../messages/user-text.ts'

  let { controls, onclose }: { controls: Controls; onclose: () => void } = $props()

  let query = $derived(controls.search?.trim() ?? '')

  function add(): void {
    controls.addAtEnd(query)
    onclose()
  }
</script>

{#if query !== '' && controls.visible.length === 0}
  <p>
    <span><UserText text={ITEM.noResults(isolate(query))} /></span>
    <button type="button" class="button small text" onclick={add}>
      <span><UserText text={ITEM.addThis(isolate(query))} /></span>
    </button>
  </p>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    min-height: var(--row);
    padding-inline: var(--lead) var(--s4);
    color: var(--ink-3);
    overflow-wrap: anywhere;
  }
  .button {
    white-space: normal;
    line-height: 1.3;
  }
  @media print {
    p {
      display: none;
    }
  }
</style>
