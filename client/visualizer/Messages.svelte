<script lang="ts">
  /**
   * Draws the messages in flight. Requests are filled, responses hollow, vote messages triangles, and edits forwarded
   * to the leader squares. With reduced motion, a message stands still at the end of a line from its sender. A pointer
   * can select a message; the keyboard uses the inspector's list.
   */
  import { prefersReducedMotion } from 'svelte/motion'
  import type { NodeId } from '../../shared/raft/types.ts'
  import type { Flight, ClusterFrame } from '../../shared/trace/types.ts'
  import { flightKey } from './inspector/flights.ts'
  import type { Place, Space } from './layout.ts'
  import { isCross, kindOf, LOST_SHARE, progressOf, type MessageKind } from './messages.ts'

  interface Props {
    frame: ClusterFrame
    placeOf: (id: NodeId) => Place
    room: Space
    radius: number
    selected: Flight | null
    isLost: (flight: Flight) => boolean
    /** Called when a press on a message begins. Playback must pause, or the message moves away before the click. */
    onpress: () => void
    onselect: (flight: Flight) => void
  }
  let { frame, placeOf, room, radius, selected, isLost, onpress, onselect }: Props = $props()

  /**
   * A message's fixed position under reduced motion. Past the midpoint, so that a request and its response do not
   * overlap.
   */
  const STILL = 0.72

  /** The radius of a message's touch target, in px. */
  const TARGET_PX = 22

  interface Drawn {
    readonly flight: Flight
    readonly key: string
    readonly from: Place
    readonly is: MessageKind
    readonly x: number
    readonly y: number
    readonly turn: number
    readonly lost: boolean
  }

  // Identical messages that left at the same time are drawn once, because Svelte throws on a duplicate key.
  let drawn = $derived([
    ...new Map(frame.flights.map((flight) => draw(flight, frame.at)).map((one) => [one.key, one])).values(),
  ])

  function draw(flight: Flight, at: number): Drawn {
    const [from, to] = [placeOf(flight.from), placeOf(flight.to)]
    const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
    // Messages travel between the nodes' rims, not their centres, so that a node never hides one.
    const rim = Math.min(0.45, (radius + 14) / length)
    const pointAt = (share: number): Place => ({
      x: from.x + (to.x - from.x) * share,
      y: from.y + (to.y - from.y) * share,
    })
    const progress = progressOf(flight, at)
    const lost = isLost(flight)
    const moving = lost ? Math.min(LOST_SHARE, progress) : progress
    const still = lost ? LOST_SHARE : STILL
    const passed = prefersReducedMotion.current ? still : moving
    return {
      flight,
      key: flightKey(flight),
      is: kindOf(flight),
      from: pointAt(rim),
      ...pointAt(rim + (1 - 2 * rim) * passed),
      turn: (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI,
      lost: isCross(flight, at, isLost),
    }
  }

  /** Targets overlap where messages leave a node together, so a click selects the nearest message, not the topmost. */
  function selectNearest({ currentTarget, clientX, clientY }: MouseEvent & { currentTarget: Element }): void {
    const { left, top } = currentTarget.getBoundingClientRect()
    const distance = ({ x, y }: Drawn): number => Math.hypot(left + x - clientX, top + y - clientY)
    const [nearest] = drawn.toSorted((a, b) => distance(a) - distance(b))
    if (nearest !== undefined) onselect(nearest.flight)
  }
</script>

<svg viewBox="0 0 {room.width} {room.height}" aria-hidden="true" onpointerdown={onpress} onclick={selectNearest}>
  {#each drawn as { key, is, from, x, y, turn, lost } (key)}
    <circle class="target" cx={x} cy={y} r={TARGET_PX} />
    {#if selected !== null && key === flightKey(selected)}<circle class="mark" cx={x} cy={y} r="12" />{/if}
    {#if prefersReducedMotion.current}<line class="from {is}" x1={from.x} y1={from.y} x2={x} y2={y} />{/if}
    {#if lost}
      <path class="lost" d="M-5-5 5 5M5-5-5 5" transform="translate({x} {y})" />
    {:else if is === 'ballot' || is === 'granted' || is === 'refused'}
      <path class={is} d="M8 0-5.5 6.5v-13z" transform="translate({x} {y}) rotate({turn})" />
    {:else if is === 'snapshot'}
      <path class="entries" d="M0-9 9 0 0 9-9 0z" transform="translate({x} {y})" />
    {:else if is === 'edit'}
      <rect class="edit" x="-6" y="-6" width="12" height="12" rx="2" transform="translate({x} {y})" />
    {:else}
      <circle class={is} cx={x} cy={y} r={is === 'entries' ? 6 : is === 'beat' ? 4 : 4.5} />
    {/if}
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    pointer-events: none;
  }
  svg .target {
    fill: none;
    stroke: none;
    pointer-events: all;
    cursor: pointer;
  }
  .mark {
    fill: none;
    stroke: var(--ink);
    stroke-width: 2;
  }
  .entries,
  .beat {
    fill: var(--leader);
    stroke: var(--water);
    stroke-width: 2;
  }
  .stored {
    fill: var(--water);
    stroke: var(--leader);
    stroke-width: 2;
  }
  .edit {
    fill: var(--pending);
    stroke: var(--water);
    stroke-width: 2;
  }
  .other {
    fill: var(--ink-2);
    stroke: var(--water);
    stroke-width: 2;
  }
  .ballot {
    fill: var(--candidate);
    stroke: var(--water);
    stroke-width: 2;
  }
  .granted {
    fill: var(--water);
    stroke: var(--candidate);
    stroke-width: 2;
  }
  .refused {
    fill: var(--water);
    stroke: var(--lost);
    stroke-width: 2;
  }
  .lost {
    stroke: var(--trouble);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .from {
    stroke-width: 3;
  }
  .from:is(.entries, .beat, .snapshot) {
    stroke: var(--leader);
  }
  .from.ballot {
    stroke: var(--candidate);
  }
  .from.edit {
    stroke: var(--pending);
  }
  .from.other {
    stroke: var(--ink-2);
  }
  @media (forced-colors: active) {
    svg * {
      stroke: CanvasText;
    }
  }
</style>
