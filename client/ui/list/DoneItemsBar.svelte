<script lang="ts">
  /** Bulk actions for done items, below the list. */
  import type { Controls } from './controls.svelte.ts'
  import { ALL_DONE } from '../messages/items.ts'

  let { controls }: { controls: Controls } = $props()

  let done = $derived(controls.doneCount)
  let actions = $derived([
    controls.hiddenCount > 0
      ? { label: ALL_DONE.show, name: ALL_DONE.showCount(controls.hiddenCount), act: () => controls.showDone() }
      : { label: ALL_DONE.hide, name: ALL_DONE.hideCount(done), act: () => controls.hideDone() },
    { label: ALL_DONE.untick, name: ALL_DONE.untickCount(done), act: () => controls.action({ do: 'untick-done' }) },
    { label: ALL_DONE.delete, name: ALL_DONE.deleteCount(done), act: () => controls.action({ do: 'delete-done' }) },
  ])
</script>

<div class="below" data-below>
  <span>{ALL_DONE.count(done)}</span>
  <!-- Keyed by position, so that the first button keeps focus when its label changes. -->
  {#each actions as { label, name, act }, at (at)}
    <button type="button" class="button small text" aria-label={name} onclick={act}>{label}</button>
  {/each}
</div>

<style>
  .below {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1);
    margin-top: var(--s4);
    padding-inline-start: var(--lead);
    color: var(--ink-2);
    font-size: var(--text-s);
  }
  @media (max-width: 40rem) {
    .below {
      padding-inline-start: var(--lead);
    }
  }
  @media print {
    .below {
      display: none;
    }
  }
</style>
