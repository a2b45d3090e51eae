<script lang="ts">
  /** One list in the preview of new lists: its name, its items with their ticks, and a button that leaves it out. */
  import Icon from '../components/Icon.svelte'
  import UserText from '../components/UserText.svelte'
  import { truncateToFit } from '../../../shared/graphemes.ts'
  import { countItems } from '../../text/heading.ts'
  import type { NewItem } from '../../view.ts'
  import { count } from '../messages/general.ts'
  import { IMPORT_EXPORT } from '../messages/import-export.ts'
  import { ALL_DONE, tooLong } from '../messages/items.ts'
  import type { FoundList } from '../../import/found-lists.ts'
  import type { ColumnChoice } from './column-choice.svelte.ts'
  import ColumnPicker from './ColumnPicker.svelte'
  import PreviewLine from './PreviewLine.svelte'

  interface Props {
    list: FoundList
    /** The list's items with the chosen columns. */
    items: readonly NewItem[]
    /** The rows that are left out because they are too long for an item. */
    longRows: readonly NewItem[]
    choice: ColumnChoice | null
    /** Why the list cannot be imported, or null if it can. */
    why: string | null
    isLeft: boolean
    /** Whether it is the only list in the preview. */
    isAlone: boolean
    /** Further items are drawn only when the user asks for them. */
    shownMax: number
    ontoggle: () => void
  }
  let { list, items, longRows, choice, why, isLeft, isAlone, shownMax, ontoggle }: Props = $props()

  /** Enough to recognize a row, without pushing the reason out of view. */
  const EXCERPT_MAX = 60
  let isExpanded = $state(false)
  let doneCount = $derived(items.filter(({ done }) => done).length)
</script>

{#snippet lines(shown: readonly NewItem[])}
  <ul aria-label={list.name}>
    {#each shown as { text, done, heading }, at (at)}<PreviewLine {text} {done} {heading} />{/each}
  </ul>
{/snippet}

<li>
  <div class={['head', { out: isLeft }]}>
    <b dir="auto" translate="no">{list.name}</b>
    {#if why !== null}
      <span class="trouble"><UserText text={why} /></span>
    {:else if isLeft && list.isNotes}
      <span>{IMPORT_EXPORT.note}</span>
    {:else}
      <span>{count(countItems(items), 'item')}</span>
      {#if doneCount > 0}<span>{ALL_DONE.count(doneCount)}</span>{/if}
    {/if}
    {#if isLeft || why === null}
      <!-- One button for both states, so that it keeps the focus. -->
      <button
        type="button"
        class={['button small', isLeft ? 'text' : 'square']}
        aria-label={isLeft ? IMPORT_EXPORT.includeOf(list.name) : IMPORT_EXPORT.leaveOut(list.name)}
        onclick={ontoggle}
      >
        {#if isLeft}{IMPORT_EXPORT.include}{:else}<Icon name="close" />{/if}
      </button>
    {/if}
  </div>
  {#if !isLeft}
    {#if list.uncertain && !isAlone}<p>{IMPORT_EXPORT.uncertain}</p>{/if}
    {#if choice !== null && (isAlone || list.uncertain)}<ColumnPicker {choice} />{/if}
    <!-- Above the items, of which only the first are shown. -->
    {#if why === null && longRows.length > 0}
      <ul>
        {#each longRows as { text, done }, at (at)}
          <PreviewLine text="{truncateToFit(text, EXCERPT_MAX)}…" {done} isTaken={false}>
            <small class="trouble">{tooLong(text)}</small>
          </PreviewLine>
        {/each}
      </ul>
    {/if}
    {#if why === null && items.length > 0}
      {@render lines(items.slice(0, shownMax))}
      {#if items.length > shownMax}
        <details bind:open={isExpanded}>
          <summary>{IMPORT_EXPORT.more(countItems(items.slice(shownMax)) || items.length - shownMax)}</summary>
          {#if isExpanded}{@render lines(items.slice(shownMax))}{/if}
        </details>
      {/if}
    {/if}
  {/if}
</li>

<style>
  li:not(:first-child) {
    margin-top: var(--s1);
    border-top: 1px solid var(--hairline);
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s3);
    min-height: 2.25rem;
    padding-block: var(--s1);
  }
  b {
    flex: 1 1 min(7rem, 100%);
    min-width: 0;
    color: var(--ink);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .out b {
    color: var(--ink-3);
    font-weight: 400;
  }
  .button {
    flex: none;
  }
  span,
  small,
  p,
  summary {
    color: var(--ink-2);
    font-size: var(--text-s);
  }
  p {
    margin: 0 0 var(--s2);
  }
  p,
  .trouble {
    color: var(--trouble);
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  summary {
    padding-block: var(--s2);
    cursor: pointer;
  }
</style>
