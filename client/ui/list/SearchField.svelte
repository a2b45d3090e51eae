<script lang="ts">
  /**
   * The search field in the header. It filters the rows and stays visible while scrolling. Esc shows all rows again.
   */
  import Icon from '../components/Icon.svelte'
  import type { Controls } from './controls.svelte.ts'
  import { GENERAL } from '../messages/general.ts'
  import { isListed } from './item-index.ts'
  import { ITEM } from '../messages/items.ts'

  let { controls, onclose }: { controls: Controls; onclose: () => void } = $props()

  let found = $derived(controls.visible.filter((item) => !item.heading && isListed(item)).length)

  function onkeydown(event: KeyboardEvent): void {
    if (event.isComposing) return
    if (event.key === 'Escape') {
      event.preventDefault()
      onclose()
    } else if (event.key === 'ArrowDown') {
      event.preventDefault()
      controls.focus(controls.visible[0]?.id ?? null)
    }
  }
</script>

<div class="search" role="search">
  <Icon name="search" />
  <input
    type="search"
    dir="auto"
    translate="no"
    aria-label={GENERAL.searchThisList}
    placeholder={GENERAL.search}
    autocomplete="off"
    enterkeyhint="search"
    bind:value={() => controls.search ?? '', (query) => (controls.search = query)}
    {onkeydown}
    {@attach (field) => field.focus({ preventScroll: true })}
  />
  <span class="found" role="status">{ITEM.found(found, controls.order.index.itemCount)}</span>
  <button type="button" class="button small square" aria-label={GENERAL.closeSearch} onclick={onclose}>
    <Icon name="close" />
  </button>
</div>

<style>
  .search {
    flex: 0 1 32.5rem;
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-width: 0;
    height: 2.25rem;
    padding-inline: var(--s3) var(--s1);
    border-radius: var(--r2);
    background: var(--raised);
    box-shadow: inset 0 0 0 2px var(--accent);
    color: var(--ink-3);
  }
  input {
    flex: 1;
    min-width: 0;
    height: 100%;
    padding: 0;
    border: 0;
    outline: none;
    appearance: none;
    background: none;
    color: var(--ink);
    font-size: var(--text-row);
  }
  input::-webkit-search-cancel-button {
    display: none;
  }
  .found {
    font-size: var(--text-s);
    white-space: nowrap;
  }
  @media (max-width: 40rem) {
    .search {
      flex: 1;
      gap: 8px;
      height: 40px;
      padding-inline: 8px 0;
    }
    /* The result count gives way to the query text. */
    .found {
      font-size: min(var(--text-s), 18px);
    }
  }
  @media (forced-colors: active) {
    .search {
      outline: 2px solid Highlight;
    }
  }
</style>
