<script lang="ts">
  /**
   * The list page's header. The cluster's boat icons sit on its bottom border, which is solid while this tab can
   * commit.
   */
  import type { Snippet } from 'svelte'
  import Boat from '../cluster/Boat.svelte'
  import Logo from '../components/Logo.svelte'
  import type { JoinIndicator } from './join-indicator.ts'
  import { GENERAL } from '../messages/general.ts'

  interface Props {
    line: 'solid' | 'dashed' | 'still'
    joinIndicator?: JoinIndicator | null
    /** Rendered next to the home link: the search field, or the name of the page. */
    search?: Snippet
    /** The search field is open. On a phone it then fills the header. */
    isSearching?: boolean
    children: Snippet
  }
  let { line, joinIndicator = null, search, isSearching = false, children }: Props = $props()

  let progressWidth = $derived(`max(${joinIndicator?.along ?? 0} * (100% - var(--harbour)), var(--berth))`)
</script>

<header class={['masthead', line, { searching: isSearching, joining: joinIndicator !== null }]}>
  <a class="home" href="./" aria-label={GENERAL.allLists}><Logo /><span class="back wide">{GENERAL.allLists}</span></a>
  {@render search?.()}
  <span class="grow"></span>
  {@render children()}
  {#if joinIndicator !== null}
    {#if joinIndicator.wake !== null}
      <span
        class="wake"
        style:width={progressWidth}
        role="progressbar"
        aria-label={GENERAL.copying}
        aria-valuenow={Math.round(joinIndicator.wake * 100)}
        aria-valuemin="0"
        aria-valuemax="100"
      ></span>
    {/if}
    <span class="join-indicator" style:translate="calc(({progressWidth} - 100%) * var(--ahead)) 0">
      <Boat is="follower" hue={joinIndicator.hue} size={32} />
    </span>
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
    /* Start of the join progress boat's track, after the home link. */
    --berth: 10.5rem;
    /* Space reserved for the other boats at the end of that track. */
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
  .masthead.searching .back {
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
  /* A header-wide box with the boat at its end. It moves by `translate`, which needs no layout. */
  .join-indicator {
    position: absolute;
    inset: auto 0 1px;
    z-index: 2;
    display: flex;
    justify-content: flex-end;
    --ahead: 1;
    transition: translate var(--move) var(--ease);
    pointer-events: none;
  }
  .join-indicator:dir(rtl) {
    --ahead: -1;
  }
  @media (max-width: 63.99rem) {
    .masthead {
      --harbour: 23rem;
    }
    /* Hides the status text when the search field or the progress boat needs the space. */
    .masthead:is(.joining, .searching) :global(.status-text) {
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
    .masthead.searching > :global(:not(.home, [role='search'])) {
      display: none;
    }
  }
  /* In a short window the rows get the space, unless the search field is open. */
  @media (max-height: 479.98px) {
    .masthead:not(.searching) {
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
