<script lang="ts">
  /** Playback buttons: previous sentence, play or stop, and next sentence. */
  import ToolIcon from './ToolIcon.svelte'
  import type { Playhead } from './playhead.svelte.ts'
  import { VIEWER } from './descriptions.ts'

  interface Props {
    playhead: Playhead
    /** De-emphasizes Next, because another button is the primary action. */
    quiet: boolean
    /** No more sentences will follow, so Next is disabled. */
    over: boolean
    onnext: () => void
    /** State of the toolbar toggle. Null if there are no tools. */
    tools: { readonly open: boolean; readonly toggle: () => void } | null
  }
  let { playhead, quiet, over, onnext, tools }: Props = $props()
</script>

<!-- Always left to right, like the timeline. -->
<div class="steps" dir="ltr" data-runs={playhead.runs}>
  <!-- `aria-disabled` instead of `disabled`, so that the button keeps the focus at the end. -->
  <button
    type="button"
    class="button line brief"
    aria-disabled={playhead.isFirst}
    onclick={() => playhead.isFirst || playhead.back()}
  >
    <ToolIcon name="left" /><span>{VIEWER.back}</span>
  </button>
  <button type="button" class="button line brief" onclick={() => playhead.toggle()}>
    <ToolIcon name={playhead.isPlaying ? 'pause' : 'play'} /><span>
      {playhead.isPlaying ? VIEWER.stop : VIEWER.play}
    </span>
  </button>
  <button
    type="button"
    class="button {quiet || over ? 'line' : 'solid'}"
    aria-disabled={over}
    onclick={() => over || onnext()}
  >
    {VIEWER.next}<ToolIcon name="right" />
  </button>
  {#if tools !== null}
    <button type="button" class="button line toolbox" aria-expanded={tools.open} onclick={tools.toggle}>
      {VIEWER.tools}
    </button>
  {/if}
</div>

<style>
  .steps {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--s2);
    container: steps / inline-size;
  }
  /* Play and Stop have the same width. */
  .button {
    flex: 1 1 0;
    gap: 0.25rem;
    min-width: 0;
    padding: 0 0.125rem;
  }
  .button[aria-disabled='true'] {
    border-color: var(--hairline);
    color: var(--ink-3);
    cursor: default;
  }
  .toolbox {
    display: none;
  }
  @media (max-width: 63.99rem) {
    .steps {
      position: fixed;
      inset: auto 0 0;
      z-index: 4;
      height: calc(min(4rem, 92px) + env(safe-area-inset-bottom));
      padding: 0 var(--s3) env(safe-area-inset-bottom);
      border-top: 1px solid var(--hairline);
      background: var(--raised);
    }
    .button {
      min-height: min(2.75rem, 72px);
    }
    .toolbox {
      display: inline-flex;
    }
  }
  /* At large font sizes, only two of the labels fit. */
  @container steps (max-width: 15rem) {
    .button {
      flex: 1 0 auto;
      margin-inline: -0.1875rem;
    }
    .brief span {
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .button:not(.brief) > :global(svg) {
      display: none;
    }
  }
  /* In a short window the buttons are not fixed, so that the diagram can fill the screen. */
  @media (max-height: 30rem) {
    .steps {
      position: relative;
      inset: auto;
      border: 0;
      background: none;
    }
  }
  @media print {
    .steps {
      display: none;
    }
  }
</style>
