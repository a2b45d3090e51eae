<script lang="ts">
  /**
   * One lane per node, showing when it was leader or candidate. Dragging seeks within the part that has been played.
   */
  import type { RecordingTimeline } from './playback/timeline.ts'
  import { namesOf } from './playback/node-names.ts'
  import { editMarks } from './edit-marks.ts'
  import UserText from '../ui/components/UserText.svelte'
  import { laneSpans, marksOf, rulerOf } from './lanes.ts'
  import type { Playhead } from './playhead.svelte.ts'
  import { NARRATION, seconds, VIEWER } from './descriptions.ts'

  interface Props {
    timeline: RecordingTimeline
    /** The time up to which the recording is complete. A change recomputes the lanes. */
    until: number
    playhead: Playhead
  }
  let { timeline, until, playhead }: Props = $props()

  const TOP = 25
  const LANE = 15
  /** Estimated character width in px, used to hide labels that would overlap. */
  const CHAR_WIDTH_PX = 8

  let width = $state(0)
  let nameOf = $derived(namesOf(timeline.participants, NARRATION))
  let lanes = $derived(laneSpans(timeline, until))
  let marks = $derived(marksOf(timeline, until).filter(({ at }) => at <= playhead.seen))
  /** Reads `until` for reactivity: the timeline grows but stays the same object. */
  let edits = $derived(until >= timeline.begins ? editMarks(timeline) : [])
  let laneOf = $derived(new Map(timeline.participants.map(({ node }, lane) => [node, lane])))
  let ruler = $derived(rulerOf(timeline.begins, playhead.seen, width))
  let height = $derived(TOP + LANE * timeline.participants.length - 6)

  const x = (at: number): number => ((Math.min(at, ruler.to) - timeline.begins) / (ruler.to - timeline.begins)) * width
</script>

<ol>
  {#each timeline.participants as { node } (node)}
    <li><UserText text={nameOf(node)} /></li>
  {/each}
</ol>
<!-- Time runs to the right in every language. -->
<div class="lanes" dir="ltr" bind:clientWidth={width} style:height="{height}px">
  <svg viewBox="0 0 {Math.max(1, width)} {height}" aria-hidden="true">
    {#each ruler.ticks as at (at)}
      <path class="grid" d="M{x(at)} 16V{height}" />
      <text x={x(at)} y="10" text-anchor={at === timeline.begins ? 'start' : 'middle'}>
        {at === timeline.begins ? '0' : `${+((at - timeline.begins) / 1_000).toFixed(2)} s`}
      </text>
    {/each}
    {#each marks as { at, label }, nth (nth)}
      {const room = $derived(x(marks[nth + 1]?.at ?? Infinity) - x(at))}
      <path class="action" d="M{x(at)} 16V{height}" />
      {#if nth === marks.length - 1 || room > label.length * CHAR_WIDTH_PX}
        <text class="action-label" x={x(at) + 5} y="21">{label}</text>
      {/if}
    {/each}
    {#each lanes as spans, lane (lane)}
      {#each spans.filter(({ from }) => from <= playhead.seen) as { is, from, to } (from)}
        <path class={is} d="M{x(from)} {TOP + lane * LANE}H{x(Math.min(to, playhead.seen))}" />
      {/each}
    {/each}
    {#each edits.filter(({ at }) => at <= playhead.seen) as { node, at, committedAt }, nth (nth)}
      <circle
        class="edit{committedAt <= playhead.at ? ' committed' : ''}"
        cx={x(at)}
        cy={TOP + (laneOf.get(node) ?? 0) * LANE}
        r="4.5"
      />
    {/each}
    <path class="head" d="M{x(playhead.at)} 14V{height}" />
    <circle class="knob" cx={x(playhead.at)} cy="14" r="5" />
  </svg>
  <input
    type="range"
    aria-label={VIEWER.moment}
    aria-valuetext={seconds(playhead.sentenceAt - timeline.begins)}
    min={timeline.begins}
    max={ruler.to}
    step="any"
    value={playhead.sentenceAt}
    oninput={(event) => {
      playhead.go(event.currentTarget.valueAsNumber)
      event.currentTarget.valueAsNumber = playhead.at
    }}
  />
</div>

<style>
  ol {
    padding-top: 1.125rem;
    color: var(--ink-2);
    font-size: var(--text-xs);
    line-height: 0.9375rem;
  }
  .lanes {
    position: relative;
    min-width: 0;
  }
  svg,
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  input {
    margin: 0;
    opacity: 0;
    cursor: pointer;
  }
  .lanes:has(:focus-visible) {
    outline: 2px solid var(--accent);
    outline-offset: 4px;
    border-radius: var(--r1);
  }
  @supports not selector(:has(*)) {
    .lanes:focus-within {
      outline: 2px solid var(--accent);
      outline-offset: 4px;
    }
  }
  text {
    font: 400 0.6875rem var(--sans);
    fill: var(--ink-3);
  }
  .grid {
    stroke: var(--hairline);
  }
  .follower {
    stroke: var(--follower);
    stroke-width: 1.5;
    opacity: 0.6;
  }
  .candidate {
    stroke: var(--candidate);
    stroke-width: 4;
    stroke-dasharray: 5 3;
  }
  .leader {
    stroke: var(--leader);
    stroke-width: 5;
    stroke-linecap: round;
  }
  .action {
    stroke: var(--trouble);
    stroke-width: 1.5;
    stroke-dasharray: 2 4;
  }
  .action-label {
    fill: var(--trouble);
  }
  .edit {
    stroke: var(--pending);
    stroke-width: 1.5;
    stroke-dasharray: 2.5 2;
    fill: var(--paper);
  }
  .edit.committed {
    stroke: var(--paper);
    stroke-dasharray: none;
    fill: var(--agreed);
  }
  .head {
    stroke: var(--ink);
    stroke-width: 1.5;
  }
  .knob {
    fill: var(--ink);
  }
  @media (forced-colors: active) {
    path {
      stroke: CanvasText;
    }
  }
</style>
