<script lang="ts">
  /** One list on the front page, with a boat icon for each tab that has it open. */
  import Boat from '../cluster/Boat.svelte'
  import Icon from '../components/Icon.svelte'
  import UserText from '../components/UserText.svelte'
  import type { ListSummary } from '../../view.ts'
  import { actionsLabel, summaryTexts } from '../messages/front.ts'
  import { IMPORT_EXPORT } from '../messages/import-export.ts'

  let { list, onmenu }: { list: ListSummary; onmenu: (opener: HTMLElement) => void } = $props()

  const BOATS_MAX = 5
  let summary = $derived(summaryTexts(list))
  let afloat = $derived(list.boats.length > 0)
  let name = $derived(list.name || IMPORT_EXPORT.file)
  let more = $derived(list.boats.length - BOATS_MAX)
</script>

<li class={{ afloat }}>
  <a class="entry" href={list.link}>
    <span class="name" dir="auto" translate="no">{name}</span>
    <span class="meta">
      {summary.holds}
      {#if summary.news !== ''}<b>{summary.news}</b>{/if}
    </span>
    <span class="has"><UserText text={summary.has} /></span>
    <span class="boats">
      {#each list.boats.slice(0, BOATS_MAX) as boat (boat.tab)}
        <Boat is={boat.leads ? 'leader' : 'follower'} hue={boat.person.flag.hue} />
      {/each}
      {#if more > 0}<span class="more">+{more}</span>{/if}
    </span>
  </a>
  <button
    type="button"
    class="button square"
    translate="no"
    aria-label={actionsLabel(name)}
    aria-haspopup="menu"
    onclick={(event) => onmenu(event.currentTarget)}
  >
    <Icon name="more" />
  </button>
</li>

<style>
  li {
    position: relative;
    display: flex;
    align-items: flex-end;
  }
  li > .button {
    position: absolute;
    inset-inline-end: -2.75rem;
    bottom: 0.75rem;
    opacity: 0;
    transition: opacity var(--quick);
  }
  li:hover > .button,
  li:focus-within > .button {
    opacity: 1;
  }
  .entry {
    flex: 1;
    min-width: 0;
    display: grid;
    grid-template-columns: minmax(0, 1fr) fit-content(50%) auto;
    column-gap: 0.75rem;
    align-items: end;
    min-height: 5.25rem;
    padding: 1.5rem 0 0.875rem;
    border-bottom: 1.5px solid var(--hairline);
    text-decoration: none;
  }
  .afloat .entry {
    border-color: var(--accent);
  }
  .entry:hover {
    background: linear-gradient(transparent 40%, var(--accent-tint));
    border-color: var(--accent);
  }
  .name {
    justify-self: start;
    font-size: 1.25rem;
    font-weight: 620;
    line-height: 1.3;
    letter-spacing: -0.018em;
    overflow-wrap: anywhere;
  }
  .meta {
    grid-column: 1;
    color: var(--ink-3);
    font-size: var(--text-s);
  }
  b {
    margin-inline-start: var(--s1);
    color: var(--accent);
    font-weight: 640;
    white-space: nowrap;
  }
  .has {
    grid-column: 2;
    grid-row: 2;
    color: var(--ink-2);
    font-size: var(--text-s);
    text-align: end;
    overflow-wrap: anywhere;
  }
  .boats {
    grid-column: 3;
    grid-row: 1/3;
    display: flex;
    align-items: flex-end;
    justify-content: flex-end;
    gap: 1px;
    margin-bottom: -0.875rem;
  }
  .more {
    padding-block-end: 0.25rem;
    padding-inline-start: 0.25rem;
    color: var(--ink-2);
    font-size: var(--text-s);
    font-weight: 600;
    line-height: 1;
  }
  @media (max-width: 52rem) {
    li > .button {
      inset-inline-end: calc(-8 * var(--dot));
      bottom: auto;
      top: 0.875rem;
      opacity: 1;
      color: var(--ink-3);
    }
    .name {
      max-width: calc(100% - 1.75rem);
    }
  }
  @media (max-width: 40rem) {
    .name {
      grid-column: 1 / -1;
    }
    li > .button {
      top: 0.25rem;
    }
    .entry {
      grid-template-columns: minmax(0, 1fr) fit-content(58%) auto;
      column-gap: 0;
      min-height: 0;
      padding: 0.625rem 0 0.5rem;
    }
    .name {
      font-size: 1.125rem;
    }
    .boats {
      grid-row: 2;
      margin-block: -0.625rem -0.5rem;
    }
    .has,
    .afloat .boats {
      padding-inline-start: var(--s2);
    }
  }
  /* For a phone with a large font size. */
  @media (max-width: 15rem) {
    .meta,
    .has {
      grid-column: 1 / -1;
    }
    .has {
      grid-row: 3;
      padding: 0;
      text-align: start;
    }
    .boats {
      grid-row: 4;
      margin-top: 0;
    }
  }
  @media (hover: none) {
    li > .button {
      opacity: 1;
    }
  }
  @media print {
    li > .button {
      display: none;
    }
  }
</style>
