<script lang="ts">
  /** The narration so far, as a list. Each sentence is a button that seeks to its time. */
  import UserText from '../ui/components/UserText.svelte'
  import { quoted, seconds } from './descriptions.ts'
  import type { Playhead } from './playhead.svelte.ts'
  import { VIEWER } from './descriptions.ts'

  let { playhead, clock = seconds }: { playhead: Playhead; clock?: (at: number) => string } = $props()

  /** Keeps the current sentence visible. */
  function follow(item: HTMLElement): void {
    item.scrollIntoView({ block: 'nearest' })
  }
</script>

<ol aria-label={VIEWER.sentences}>
  {#each playhead.sentences as { at, text }, nth (nth)}
    {const isNow = $derived(nth === playhead.sentence)}
    <li>
      <button
        type="button"
        aria-current={isNow ? 'step' : undefined}
        onclick={() => playhead.goToSentence(nth)}
        {@attach isNow && follow}
      >
        <span>{clock(at).replace(' s', '')}</span><span><UserText text={quoted(text)} /></span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    height: 100%;
    padding: var(--s2);
    overflow-y: auto;
  }
  button {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: var(--s3);
    width: 100%;
    padding: 0.5rem var(--s3);
    border: 0;
    border-radius: var(--r2);
    background: none;
    text-align: start;
    line-height: 1.5;
    cursor: pointer;
  }
  button:hover {
    background: var(--water-deep);
  }
  span:first-child {
    color: var(--ink-2);
    font: 400 var(--text-s) / 1.625 var(--mono);
  }
  [aria-current] {
    background: var(--raised);
    box-shadow: inset 3px 0 0 var(--accent);
    font-weight: 550;
  }
  @media (forced-colors: active) {
    [aria-current] {
      outline: 2px solid Highlight;
      outline-offset: -2px;
    }
  }
</style>
