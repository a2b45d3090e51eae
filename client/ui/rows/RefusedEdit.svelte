<script lang="ts">
  /** The line below an item whose edit was refused: the reason, and a button to fix it if possible. */
  import type { Controls } from '../list/controls.svelte.ts'
  import UserText from '../components/UserText.svelte'
  import type { Item, ItemStatus } from '../../view.ts'
  import { GENERAL } from '../messages/general.ts'
  import { refusalText } from '../messages/items.ts'

  let { item, status, controls }: { item: Item; status: Extract<ItemStatus, { is: 'refused' }>; controls: Controls } =
    $props()

  let remedy = $derived.by((): { readonly label: string; readonly act: () => void } | null => {
    if (status.why === 'too-long') return { label: GENERAL.edit, act: () => controls.edit(item.id) }
    if (status.why === 'full') return null
    return {
      label: status.why === 'unknown' ? GENERAL.sendAgain : GENERAL.addAgain,
      act: () => controls.resubmit(item.id),
    }
  })
</script>

<div class="refused" id="mark-{item.id}">
  <span><UserText text={refusalText(status.why, status.by, item.text)} /></span>
  {#if remedy !== null}
    <button type="button" class="button line small" tabindex="-1" onclick={remedy.act}>{remedy.label}</button>
  {/if}
  {#if status.why !== 'too-long'}
    <button type="button" class="button small" tabindex="-1" onclick={() => controls.dismiss(item.id)}>
      {GENERAL.acknowledge}
    </button>
  {/if}
</div>

<style>
  .refused {
    grid-row: 2;
    grid-column: 3 / -1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    min-height: 2rem;
    padding: 0 var(--s2) var(--s1);
    font-size: var(--text-s);
  }
  span {
    color: var(--trouble);
  }
  @media (max-width: 40rem) {
    .refused {
      grid-column: 2 / -1;
      padding-inline: 0.25rem var(--s4);
    }
  }
  @media print {
    .refused {
      display: none;
    }
  }
</style>
