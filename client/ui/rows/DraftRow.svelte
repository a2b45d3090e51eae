<script lang="ts">
  /**
   * A new row that is not an item yet. Enter opens it next to the current row, and it becomes an item when submitted.
   */
  import type { Controls, Editing } from '../list/controls.svelte.ts'
  import Editor from './Editor.svelte'
  import { GENERAL } from '../messages/general.ts'
  import { TEXT_MAX, tooLong } from '../messages/items.ts'

  let { controls, editing }: { controls: Controls; editing: Editing } = $props()

  let duplicate = $derived(
    editing.text.trim() === '' || (editing.what === 'draft' && editing.isAdded)
      ? null
      : controls.duplicates.findTyped(editing.text),
  )
</script>

<div role="listitem" class="draft" data-draft>
  <span class="check" aria-hidden="true"><i></i></span>
  <div class="text"><Editor {controls} {editing} label={GENERAL.addAnItemHere} /></div>
  {#if editing.text.length > TEXT_MAX}<span class="why" role="status">{tooLong(editing.text)}</span>{/if}
  {#if duplicate !== null}
    <span class="why hint" role="status">
      {duplicate.done ? GENERAL.willBeUnticked : GENERAL.onTheListAlready}
    </span>
  {/if}
</div>

<style>
  .draft {
    position: relative;
    z-index: 1;
    display: grid;
    grid-template-columns: 1.5rem 1.875rem minmax(0, 1fr) 1.75rem var(--slot);
    align-items: start;
    min-height: var(--row);
    border-radius: var(--r2);
    background: var(--raised);
    box-shadow:
      inset 0 0 0 2px var(--accent),
      var(--lift-1);
  }
  .check {
    display: grid;
    align-items: center;
    justify-content: center;
    min-height: var(--row);
  }
  .check {
    grid-column: 2;
  }
  .check i {
    width: 1.25rem;
    height: 1.25rem;
    border: 1.5px solid var(--contour);
    border-radius: var(--r1);
  }
  .text {
    padding: calc((var(--row) - 1.5em) / 2) var(--s2);
    font-size: var(--text-row);
    line-height: 1.5;
  }
  .why {
    grid-column: 3 / -1;
    padding: 0 var(--s2) var(--s2);
    color: var(--trouble);
    font-size: var(--text-s);
  }
  .hint {
    color: var(--ink-3);
  }
  @media (max-width: 40rem) {
    .why {
      grid-column: 2 / -1;
      padding-inline: 0.25rem;
    }
    .draft {
      grid-template-columns: 3.25rem minmax(0, 1fr) var(--slot);
      border-radius: 0;
      box-shadow: inset 0 0 0 2px var(--accent);
    }
    .check {
      grid-column: 1;
      justify-content: start;
      padding-inline-start: 1.125rem;
    }
    .check i {
      width: 1.5rem;
      height: 1.5rem;
      border-radius: 0.375rem;
    }
    .text {
      padding-inline: 0.25rem;
    }
  }
  @media (forced-colors: active) {
    .draft {
      outline: 2px solid Highlight;
      outline-offset: -2px;
    }
  }
</style>
