<script lang="ts">
  /** A dialog that previews the lists in a file and imports them as new lists. */
  import Icon from '../components/Icon.svelte'
  import type { NewListsProps } from '../components/lazy-parts.ts'
  import UserText from '../components/UserText.svelte'
  import Sheet from '../components/Sheet.svelte'
  import type { ListCopy } from '../../view.ts'
  import { count } from '../messages/general.ts'
  import { EVERYTHING, IMPORT_EXPORT, tooManyItemsText } from '../messages/import-export.ts'
  import { ITEMS_MAX, TEXT_MAX, tooLong } from '../messages/items.ts'
  import { listsIn } from '../../import/parse.ts'
  import SourcePicker from './SourcePicker.svelte'
  import { Sources } from './sources.svelte.ts'

  let { what, onadd, onclose }: NewListsProps = $props()

  const sources = new Sources()
  let found = $derived(sources.good.flatMap(({ file, text }) => listsIn(file, text)))
  /** The lists that the user has excluded. */
  let excluded = $derived(emptySetFor(found))
  let lists = $derived(found.map((list) => ({ list, why: exclusionReason(list), isLeft: excluded.has(list) })))
  let taken = $derived(lists.flatMap(({ list, why, isLeft }) => (why === null && !isLeft ? [list] : [])))

  function emptySetFor(_: readonly ListCopy[]): ReadonlySet<ListCopy> {
    return new Set()
  }

  function toggle(list: ListCopy): void {
    const next = new Set(excluded)
    if (!next.delete(list)) next.add(list)
    excluded = next
  }

  function exclusionReason({ items }: ListCopy): string | null {
    if (items.length > ITEMS_MAX) return tooManyItemsText(items.length - ITEMS_MAX)
    const long = items.find(({ text }) => text.length > TEXT_MAX)
    return long === undefined ? null : tooLong(long.text)
  }

  // svelte-ignore state_referenced_locally: the sheet opens with what was dropped.
  if (what !== null) void sources.load(what)
</script>

<Sheet title={IMPORT_EXPORT.bringIn} {onclose}>
  <p>{EVERYTHING.comesBackAs}</p>
  <SourcePicker {sources} />
  {#if lists.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: keyboard users must be able to scroll the preview. -->
    <ul aria-label={IMPORT_EXPORT.preview} tabindex="0">
      {#each lists as { list, why, isLeft }, at (at)}
        <li class:out={isLeft}>
          <b dir="auto" translate="no">{list.name}</b>
          <span class:trouble={why !== null}><UserText words={why ?? count(list.items.length, 'item')} /></span>
          {#if isLeft}
            <button type="button" class="button small text" aria-label={IMPORT_EXPORT.take(list.name)} onclick={() => toggle(list)}
              >{IMPORT_EXPORT.takeItToo}</button
            >
          {:else if why === null}
            <button type="button" class="button small square" aria-label={IMPORT_EXPORT.leaveOut(list.name)} onclick={() => toggle(list)}
              ><Icon name="close" /></button
            >
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
  <div class="acts sheet-actions">
    <button type="button" class="button" onclick={onclose}>{IMPORT_EXPORT.cancel}</button>
    <button type="button" class="button solid" disabled={taken.length === 0} onclick={() => onadd(taken)}
      ><UserText words={EVERYTHING.create(taken.length)} /></button
    >
  </div>
</Sheet>

<style>
  p {
    margin-bottom: var(--s3);
    color: var(--ink-2);
  }
  b {
    min-width: 0;
    color: var(--ink);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  ul {
    max-height: min(21rem, 45dvh);
    margin: 0 calc(-1 * var(--s5)) var(--s3);
    /* The buttons' padding extends into the margin. */
    padding-block: var(--s1);
    padding-inline: var(--s5) calc(var(--s5) - var(--s2));
    overflow: auto;
    overscroll-behavior: contain;
    border-block: 1px solid var(--hairline);
    background: var(--paper);
    list-style: none;
  }
  ul:focus-visible {
    outline-offset: -2px;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s3);
    min-height: 2.25rem;
    padding-block: var(--s1);
    content-visibility: auto;
    contain-intrinsic-height: auto 2.25rem;
  }
  li b {
    flex: 1 1 min(9rem, 100%);
  }
  .out b {
    color: var(--ink-3);
    font-weight: 400;
  }
  li .button {
    flex: none;
  }
  li span {
    color: var(--ink-2);
    font-size: var(--text-s);
  }
  li .trouble {
    color: var(--trouble);
  }
</style>
