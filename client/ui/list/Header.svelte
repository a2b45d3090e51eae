<script lang="ts">
  /** The top of the page. Its lower edge is the waterline, solid while this tab can agree, with the boats on it. */
  import type { Snippet } from 'svelte'
  import Boat from '../cluster/Boat.svelte'
  import Logo from '../components/Logo.svelte'
  import type { Sailing } from './join-indicator.ts'
  import { WORDS } from '../messages/general.ts'

  interface Props {
    line: 'solid' | 'dashed' | 'still'
    sailing?: Sailing | null
    /** Beside the link to the front page. On a phone it takes the whole masthead. */
    search?: Snippet
    children: Snippet
  }
  let { line, sailing = null, search, children }: Props = $props()

  let sailed = $derived(`max(${sailing?.along ?? 0} * (100% - var(--harbour)), var(--berth))`)
</script>

<header class="masthead {line}">
  <a class="home" href="./" aria-label={WORDS.allLists}><Logo /><span class="back wide">{WORDS.allLists}</span></a>
  {@render search?.()}
  <span class="grow"></span>
  {@render children()}
  {#if sailing !== null}
    {#if sailing.wake !== null}
      <span
        class="wake"
        style:width={sailed}
        role="progressbar"
        aria-label={WORDS.copying}
        aria-valuenow={Math.round(sailing.wake * 100)}
        aria-valuemin="0"
        aria-valuemax="100"
      ></span>
    {/if}
    <span class="sailing" style:translate="calc(({sailed} - 100%) * var(--ahead)) 0"
      ><Boat is="follower" hue={sailing.hue} size={32} /></span
    >
  {/if}
</header>

<style>
  .masthead {
    position: sticky;
    top: 0;
    z-index: 5;
    display: flex;
    align-items: center;
    gap: var(--s2);
    height: var(--masthead);
    /* Where a boat begins: after the link to the front page. */
    --berth: 10.5rem;
    /* The room of the others, before which it ends. */
    --harbour: 38rem;
    padding: 0 var(--s5);
    background: var(--paper);
  }
  .masthead::after {
    content: '';
    position: absolute;
    inset: auto 0 0;
    height: 1.5px;
    background: var(--accent);
  }
  .dashed::after {
    background: repeating-linear-gradient(90deg, var(--pending) 0 10px, transparent 10px 18px);
  }
  .still::after {
    background: repeating-linear-gradient(90deg, var(--edge) 0 10px, transparent 10px 18px);
  }
  .grow {
    flex: 1;
  }
  .masthead:has(:global([role='search'])) .back {
    display: none;
  }
  .back {
    color: var(--ink-2);
    font-weight: 450;
    letter-spacing: 0;
  }
  .home {
    flex: none;
  }
  .home:hover .back {
    color: var(--ink);
  }
  .wake {
    position: absolute;
    inset-inline-start: 0;
    bottom: -1px;
    z-index: 1;
    height: 3.5px;
    border-radius: 2px;
    background: var(--accent);
    transition: width var(--move) var(--ease);
  }
  /* As wide as the masthead, with the boat at its end. Moved as a whole, it needs no new layout. */
  .sailing {
    position: absolute;
    inset: auto 0 1px;
    z-index: 2;
    display: flex;
    justify-content: flex-end;
    --ahead: 1;
    transition: translate var(--move) var(--ease);
    pointer-events: none;
  }
  .sailing:dir(rtl) {
    --ahead: -1;
  }
  @media (max-width: 63.99rem) {
    .masthead {
      --harbour: 23rem;
    }
    /* The search, or the boat, needs the room. */
    .masthead:has(.sailing, :global([role='search'])) :global(.words) {
      display: none;
    }
  }
  @media (max-width: 40rem) {
    .masthead {
      --berth: 5.75rem;
      --harbour: 16.5rem;
      gap: 8px;
      padding-inline: 18px 16px;
    }
    .masthead > :global(.tools) {
      gap: 8px;
    }
    .masthead > :global(.tools > .solid) {
      min-height: 36px;
      padding: 0 16px;
    }
    .masthead:has(:global([role='search'])) > :global(:not(.home, [role='search'])) {
      display: none;
    }
  }
  /* In a low window the rows get the room, but the search field stays visible. */
  @media (max-height: 479.98px) {
    .masthead:not(:has(:global([role='search']))) {
      position: relative;
    }
  }
  @media (forced-colors: active) {
    .masthead::after {
      height: 0;
      border-bottom: 2px solid CanvasText;
    }
    .dashed::after,
    .still::after {
      border-bottom-style: dashed;
    }
  }
  @media print {
    .masthead {
      display: none;
    }
  }
</style>
