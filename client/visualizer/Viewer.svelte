<script lang="ts">
  /**
   * Shows a cluster from any `Source`, which may still grow: diagram, current sentence, controls, logs and timeline.
   * `place`: `window` fills the space below the masthead, with `guide` beside the diagram. `panel` is one column beside
   * a list. `onnext`: overrides stepping to the next sentence.
   * `onactions`: called when the user applies a tool to the selected nodes. Without it there is no toolbar.
   * `inspect`: what the current scenario step shows in the inspector.
   * Escape clears the selection. It, the arrow keys, Space, Home and End work everywhere in a window, and in a panel
   * while it has the focus.
   */
  import { tick, untrack, type Snippet } from 'svelte'
  import { prefersReducedMotion } from 'svelte/motion'
  import { MediaQuery } from 'svelte/reactivity'
  import type { NodeId } from '../../shared/raft/types.ts'
  import type { UserAction } from '../../shared/trace/types.ts'
  import Background from './Background.svelte'
  import Inspector from './inspector/Inspector.svelte'
  import MessagesButton from './inspector/MessagesButton.svelte'
  import { Selection, type Subject } from './inspector/selection.svelte.ts'
  import { INSPECTOR } from './inspector/texts.ts'
  import type { Inspected } from './practice/scenario-steps.ts'
  import { isEscape, stepFor } from './keys.ts'
  import Legend from './Legend.svelte'
  import Logs from './Logs.svelte'
  import Mesh from './Mesh.svelte'
  import { namesOf } from './playback/node-names.ts'
  import type { Playhead } from './playhead.svelte.ts'
  import Transcript from './Transcript.svelte'
  import PartitionStatus from './PartitionStatus.svelte'
  import type { ToolIconName } from './icons.ts'
  import { cachedIsKnownLost } from './playback/message-loss.ts'
  import type { Source } from './source.ts'
  import PlaybackControls from './PlaybackControls.svelte'
  import Timeline from './Timeline.svelte'
  import Tools from './Tools.svelte'
  import UserText from '../ui/components/UserText.svelte'
  import { NARRATION, quoted, seconds, VIEWER } from './descriptions.ts'

  interface Props {
    source: Source
    playhead: Playhead
    place: 'window' | 'panel'
    shown: 'picture' | 'text'
    onactions?: ((actions: readonly UserAction[]) => void) | undefined
    onnext?: () => void
    /** Called when selecting a message has paused playback. A live view must then stop following new events. */
    onpause?: () => void
    inspect?: Inspected | null
    /** The scenario asks what happens next, so the inspector must not tell. */
    isAsking?: boolean
    /** Tools to hide. */
    without?: readonly ToolIconName[]
    guide?: Snippet | undefined
    /** Rendered instead of the log table. */
    side?: Snippet | undefined
    /** This tab's node, in a live view. */
    own?: NodeId | null
    /** De-emphasizes Next, because another button is the primary action. */
    quiet?: boolean
    /** No more sentences will follow, so Next is disabled. */
    over?: boolean
    /** Formats a timestamp. */
    clock?: (at: number) => string
  }
  let {
    source,
    playhead,
    place,
    shown,
    onactions,
    onnext = () => playhead.next(prefersReducedMotion.current),
    onpause,
    inspect = null,
    isAsking = false,
    without = [],
    guide,
    side,
    own = null,
    quiet = false,
    over = false,
    clock = seconds,
  }: Props = $props()

  const selection = new Selection()
  const isWide = new MediaQuery('min-width: 64rem')
  let inspector = $state<ReturnType<typeof Inspector>>()
  let legendHeight = $state(0)
  let isToolsOpen = $state(false)
  let root: HTMLElement
  let frame = $derived(playhead.frame)
  let participants = $derived(source.timeline.participants)
  let isLost = $derived.by(() => {
    // The timeline grows in place.
    void source.until
    return cachedIsKnownLost(source.timeline)
  })
  /** While playback animates, screen readers announce only the sentences, not each frame. */
  let isPlaying = $derived(playhead.runs !== 'no')
  let isFlying = $derived(playhead.isFast && playhead.isPlaying)

  let selectedName = $derived.by(() => {
    const { subject } = selection
    return subject !== null && 'node' in subject ? namesOf(participants, NARRATION)(subject.node) : null
  })

  // Compared by value: a user action rebuilds the steps, which must not replace the user's selection.
  let stepSubject = $derived(JSON.stringify(inspect))
  $effect(() => {
    void stepSubject
    untrack(() => selection.followStep(inspect))
  })

  function pause(): void {
    playhead.pause()
    onpause?.()
  }

  async function showMessages(subject: Subject): Promise<void> {
    pause()
    isToolsOpen = false
    selection.select(subject)
    await tick()
    inspector?.focus()
  }

  function closeInspector(): void {
    const { subject } = selection
    const opener =
      subject !== null && 'node' in subject ? `button[data-node="${CSS.escape(subject.node)}"]` : '[data-messages]'
    if (inspector?.hasFocus()) root.querySelector<HTMLElement>(opener)?.focus({ preventScroll: true })
    selection.select(null)
  }

  function closeOnEscape(event: KeyboardEvent): void {
    const isOutside = place === 'panel' && event.target !== document.body && !root.contains(event.target as Node)
    if (selection.subject === null || isOutside || !isEscape(event)) return
    event.preventDefault()
    closeInspector()
  }

  function onkeydown(event: KeyboardEvent): void {
    if (place === 'panel' && !root.contains(event.target as Node)) return
    const step = stepFor(event)
    if (step === null) return
    event.preventDefault()
    if (step !== 'next') playhead[step]()
    else if (!over) onnext()
  }
</script>

<svelte:window {onkeydown} />
<!-- The document gets Escape before the window, where the list page would close the whole panel. -->
<svelte:document onkeydown={closeOnEscape} />

<!-- Each sentence is a new element: if only its parts changed, screen readers would read them one by one and skip some. The outer
     element has no accessible name, because that would be read before every sentence. -->
{#snippet said(text: string)}
  <span class="said">
    {#key text}
      <span class="said"><UserText {text} /></span>
    {/key}
  </span>
{/snippet}

{#snippet messagesButton()}
  <div class="messages">
    <MessagesButton isCompact={place === 'window' || isWide.current} onclick={() => showMessages({ list: true })} />
  </div>
{/snippet}

<section
  class={[`lab ${place} as-${shown}`, { inspecting: selection.subject !== null, few: participants.length <= 3 }]}
  aria-label={VIEWER.viewer}
  bind:this={root}
>
  {@render guide?.()}
  <section class="water" aria-label={VIEWER.mesh}>
    <Background />
    {#if shown === 'text'}
      <Transcript {playhead} {clock} />
    {:else}
      <div class="clock">
        <span role="timer" dir="ltr" aria-label={VIEWER.clock} aria-hidden={isPlaying}>{clock(playhead.at)}</span>
        <button type="button" aria-pressed={playhead.isFast} onclick={() => (playhead.isFast = !playhead.isFast)}>
          {VIEWER.fullSpeed}
        </button>
        {#if place === 'window'}{@render messagesButton()}{/if}
      </div>
      <div class="legend" bind:offsetHeight={legendHeight}><Legend {frame} {isLost} /></div>
      <PartitionStatus {frame} />
      <div class="chart" style:--legend="{legendHeight}px">
        <Mesh
          {participants}
          {frame}
          moving={isPlaying}
          chosen={selection.nodes}
          message={selection.message}
          {isLost}
          {own}
          onchoose={(node) => selection.toggleNode(node, onactions !== undefined)}
          onpress={pause}
          onmessage={(message) => showMessages({ message })}
        />
      </div>
      {#if onactions !== undefined}
        <Tools {frame} chosen={selection.nodes} open={isToolsOpen} {without} {onactions} />
      {/if}
    {/if}
  </section>
  <div class="run">
    {#if place === 'panel'}{@render messagesButton()}{/if}
    <PlaybackControls
      {playhead}
      {quiet}
      {over}
      {onnext}
      tools={
        onactions === undefined || shown === 'text'
          ? null
          : { open: isToolsOpen, toggle: () => (isToolsOpen = !isToolsOpen) }
      }
    />
    <!-- At full speed there are too many sentences, so none are announced. -->
    <p class="moment" role="status" aria-label={VIEWER.now} aria-live={isFlying ? 'off' : 'polite'}>
      {@render said(quoted(playhead.sentences.at(playhead.sentence)?.text ?? ''))}
    </p>
    <p class="hide" aria-live="polite">
      {@render said(
        isFlying
          ? (playhead.sentences.findLast(({ kind }) => kind === 'leader' || kind === 'elected')?.text ?? '')
          : '',
      )}
    </p>
  </div>
  <div class="details">
    {#if selection.subject !== null}
      <div
        class={[
          'inspector',
          { 'by-step': selection.isByStep && shown === 'picture', 'behind-tools': isToolsOpen && shown === 'picture' },
        ]}
      >
        <div class="card">
          <Inspector
            bind:this={inspector}
            {source}
            {frame}
            subject={selection.subject}
            {isPlaying}
            {isAsking}
            onselect={showMessages}
            onclose={closeInspector}
          />
        </div>
      </div>
    {/if}
    {#if side}
      {@render side()}
    {:else}
      <section class="side" aria-label={VIEWER.logs}>
        <Logs {participants} {frame} />
      </section>
    {/if}
  </div>
  <!-- A selected node keeps the focus, so that more can be selected. This tells screen readers where its fields are. -->
  <p class="hide" aria-live="polite">{@render said(selectedName === null ? '' : INSPECTOR.shows(selectedName))}</p>
  {#if place === 'window'}
    <section class="time" aria-label={VIEWER.timeline}>
      <Timeline timeline={source.timeline} until={source.until} {playhead} />
    </section>
  {/if}
</section>

<style>
  .lab {
    --deep: color-mix(in srgb, var(--water-deep) 55%, var(--water));
    /* See term-colours.ts. The number is always shown too. */
    --term-0: light-dark(#d2d9e1, #3a4653);
    --term-1: light-dark(#bfd9ee, #1f4560);
    --term-2: light-dark(#f3dfb8, #5a4315);
    --term-3: light-dark(#cbe4c6, #264c33);
    --term-4: light-dark(#f4d0c5, #5e2f25);
    --term-5: light-dark(#e4cfe9, #4d3357);
  }
  .water {
    position: relative;
    container-type: inline-size;
    background: var(--water);
  }
  .clock {
    position: absolute;
    inset-inline-start: 0;
    top: 0;
    z-index: 1;
    display: flex;
    align-items: center;
    gap: var(--s3);
    color: var(--ink-2);
    font: 500 var(--text-s) / 1.5 var(--mono);
  }
  .clock button {
    padding: 0 0.375rem;
    border: 1px solid var(--contour);
    border-radius: 1rem;
    background: none;
    color: var(--ink-2);
    font: 500 var(--text-xs) / 1.5 var(--sans);
    cursor: pointer;
  }
  .clock [aria-pressed='true'] {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  .legend {
    position: absolute;
    inset-inline-end: var(--s4);
    top: var(--s4);
    z-index: 1;
    /* A long legend can reach the buttons beside the clock. */
    pointer-events: none;
  }
  /* The partition line may run behind the legend. */
  .legend > :global(p > span) {
    border-radius: 0.375rem;
    background: color-mix(in srgb, var(--water) 80%, transparent);
  }
  /* Always reserve two lines for the current sentence. */
  .moment {
    min-height: 2.875rem;
    font-size: var(--text-row);
    line-height: 1.4375;
    text-wrap: pretty;
  }

  .said {
    display: block;
  }

  .details {
    display: contents;
  }
  .card {
    display: grid;
    grid-template-rows: minmax(0, 1fr);
  }

  .window {
    display: grid;
    grid-template: minmax(0, 1fr) auto auto / 19rem minmax(0, 1fr) 22rem;
    height: calc(100dvh - var(--masthead));
    /* In a shorter window the page scrolls and the diagram keeps its size. */
    min-height: 34rem;
  }
  .window .water {
    grid-area: 1 / 2;
    display: grid;
    grid-template-rows: 2.5rem minmax(0, 1fr) auto auto;
    min-height: 0;
    overflow: hidden;
  }
  .window .water > :global(ol) {
    grid-row: 1 / -1;
    position: relative;
  }
  .window .clock {
    inset-inline-start: var(--s4);
    top: var(--s4);
  }
  .window .chart {
    grid-row: 2;
    min-height: 0;
  }
  /* The button is taller than the clock's line, and must not move it. */
  .window .messages {
    margin-block: -0.5rem;
  }
  .window .side {
    padding: var(--s4) var(--s5);
    overflow: auto;
  }
  /* The inspector goes below the logs. The column then takes the full height, so that both fit. */
  @media (min-width: 64rem) {
    .window .details {
      grid-area: 1 / 3;
      display: flex;
      flex-direction: column;
      min-height: 0;
      border-inline-start: 1px solid var(--hairline);
    }
    .window.inspecting .details {
      grid-row: 1 / -1;
      contain: size;
    }
    .window.inspecting :is(.run, .time) {
      grid-column-end: 3;
    }
    .window .inspector {
      --inspector-inset: var(--s5);
      order: 1;
      flex: 1 0 15rem;
      display: grid;
      grid-template-rows: minmax(0, 1fr);
      min-height: 0;
      border-top: 1px solid var(--hairline);
    }
  }
  .window .run {
    grid-area: 2 / 1 / 3 / -1;
    display: grid;
    grid-template-columns: subgrid;
    align-items: center;
    min-height: 4.5rem;
    border-top: 1px solid var(--hairline);
  }
  @supports not (grid-template-columns: subgrid) {
    .window .run {
      grid-template-columns: 19rem minmax(0, 1fr);
    }
  }
  .window .run > :global(.steps) {
    padding: 0 var(--s5);
  }
  .window .moment {
    grid-column: 2 / -1;
    display: grid;
    align-items: center;
    padding-inline-end: var(--s5);
    font-size: 1.0625rem;
  }
  .time {
    grid-area: 3 / 1 / 4 / -1;
    display: grid;
    grid-template-columns: 19rem minmax(0, 1fr);
    padding-block-end: var(--s4);
    padding-inline-end: var(--s5);
    /* The lanes of a large cluster must leave space for the diagram. */
    max-height: max(10rem, 24dvh);
    overflow-y: auto;
    /* Space for the focus outline. */
    margin-top: -6px;
    padding-top: 6px;
  }
  .time > :global(ol) {
    padding-inline-start: var(--s5);
  }

  /* Keeps the text and the Next button on one screen. */
  @media (max-height: 40rem) {
    .time {
      display: none;
    }
  }

  .panel {
    display: flex;
    flex-direction: column;
    gap: var(--s3);
  }
  .panel .water {
    height: 18.5rem;
    background: none;
  }
  /* Above the background waves. */
  .panel .water > :global(ol) {
    position: relative;
  }
  /* The clock is on the left in every language, because the top node's label is on the right. */
  .panel .clock {
    inset-inline: auto;
    left: 0;
  }
  .panel .clock button {
    display: none;
  }
  .panel .chart {
    /* At large font sizes, the clock and the legend need their own space. */
    --clock: max(0px, 2.5 * (1rem - 16px));
    position: relative;
    top: var(--clock);
    height: min(100% - max(1.25rem, var(--legend)) - var(--clock), 110vw);
  }
  .panel .legend {
    inset: auto 0 0;
  }
  .panel .messages {
    place-self: center;
  }
  .panel .card {
    max-height: 22rem;
    border: 1px solid var(--contour);
    border-radius: var(--r2);
  }
  /* The sentence goes below the buttons, so that its length does not move them. */
  .panel .run {
    display: grid;
    gap: var(--s3);
  }
  /* Beside the list, three logs must fit below the diagram in a window that is 800 px high. */
  @media (min-width: 64rem) {
    .panel {
      gap: var(--s2);
    }
    .panel.few .water {
      height: clamp(16rem, 100dvh - 34rem, 18.5rem);
    }
    .panel .run {
      grid-template-columns: auto minmax(0, 1fr);
      gap: var(--s2);
    }
    .panel .messages {
      display: grid;
      align-self: stretch;
    }
    /* Small enough that a sentence about a long item, which takes four lines, pushes no log out of the window. */
    .panel .moment {
      grid-column: 1 / -1;
      min-height: 2.7em;
      font-size: var(--text-m);
      line-height: 1.35;
    }
  }

  @media (max-width: 63.99rem) {
    .window {
      display: flex;
      flex-direction: column;
      height: auto;
      min-height: calc(100dvh - var(--masthead));
      padding-bottom: calc(4rem + env(safe-area-inset-bottom));
    }
    .window .water {
      flex: 1 0 14rem;
      grid-template: 0 minmax(0, 1fr) auto / minmax(0, 1fr) auto;
    }
    .window .chart {
      grid-column: 1 / -1;
    }
    .window .legend {
      position: relative;
      inset: 0;
      grid-area: 3 / 1;
      align-self: center;
    }
    .window .clock {
      display: contents;
    }
    .window .clock > :not(.messages),
    .time {
      display: none;
    }
    .window .run {
      display: block;
      min-height: 0;
      padding: var(--s2) 1.125rem;
      border: 0;
    }
    .window .moment {
      display: block;
      min-height: 2.625rem;
      padding: 0;
      font-size: var(--text-m);
      line-height: 1.5;
    }
    /* The transcript already contains the current sentence. */
    .window.as-text .moment {
      display: none;
    }
    .window .side {
      padding: 0 1.125rem var(--s2);
      overflow: visible;
    }
    /* Beside the legend, because the labels need every corner of a small diagram. */
    .window .messages {
      grid-area: 3 / 2;
      z-index: 1;
      align-self: center;
      margin: 0 var(--s1);
    }
    .window .card {
      --inspector-inset: 1.125rem;
      border-block: 1px solid var(--contour);
    }
  }
  @media (max-width: 63.99rem) and (height > 30rem) {
    /* On a phone, the user's selection covers the logs, so that the diagram does not move under the user's finger. */
    .window .inspector:not(.by-step) .card {
      position: fixed;
      inset: auto 0 calc(min(4rem, 92px) + env(safe-area-inset-bottom));
      z-index: 3;
      max-height: min(15rem, 32dvh);
      border-bottom: 0;
      border-radius: var(--r3) var(--r3) 0 0;
      box-shadow: 0 -6px 20px rgb(18 37 46 / 0.08);
    }
    .window .behind-tools:not(.by-step) {
      display: none;
    }
    /* A step's selection covers nothing, because the step's text is about the diagram, the fields and the logs. */
    .window :is(.run, .side) {
      order: 1;
    }
  }
  /* On a phone in landscape, or at large font sizes, the buttons follow the text, so that both fit on one screen. */
  @media (max-width: 63.99rem) and (max-height: 30rem) {
    .window {
      padding-bottom: 0;
    }
    .window .run {
      display: contents;
    }
    .window .water,
    .window .inspector {
      order: 1;
    }
    .window .moment {
      order: 2;
      padding: var(--s2) 1.125rem;
    }
    .window .side {
      order: 3;
    }
  }
</style>
