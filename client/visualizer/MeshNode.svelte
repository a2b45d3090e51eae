<script lang="ts">
  /**
   * A node as a boat in a ring. The ring shows the time until it campaigns, or the votes that it has. A leader has a
   * thick ring.
   */
  import type { NodeId } from '../../shared/raft/types.ts'
  import type { DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'
  import Boat from '../ui/cluster/Boat.svelte'
  import UserText from '../ui/components/UserText.svelte'
  import type { Hue } from '../view.ts'
  import { NEAR_PX } from './large-cluster.ts'
  import { GAP_PX, type Side } from './labels.ts'
  import { isNarrow, type Place, type Space } from './layout.ts'
  import { shapeOf } from './shape.ts'
  import { briefNodeStatus, nodeStatus, nodeStatusWhilePlaying } from './descriptions.ts'

  interface Props {
    node: DrawnNode
    frame: ClusterFrame
    nameOf: (id: NodeId) => string
    /** The node's name, with a mark if it is this tab. */
    label: string
    hue: Hue
    /** The node runs on a server. */
    isKeeper: boolean
    place: Place
    radius: number
    room: Space
    /** Label position. Null if the label does not fit: it then appears only on hover or focus. */
    side: Side | null
    /** The cluster is large, so the label shows only the name. */
    crowded: boolean
    /** Called with the name's width and the label's height. Neither depends on the node's role. */
    onsize: (size: Space) => void
    /** Playback is animating. */
    moving: boolean
    /** Whether the node is selected. */
    chosen: boolean
    onchoose: () => void
  }
  let {
    node,
    frame,
    nameOf,
    label,
    hue,
    isKeeper,
    place,
    radius,
    room,
    side: given,
    crowded,
    onsize,
    moving,
    chosen,
    onchoose,
  }: Props = $props()

  const MARGIN_PX = 4
  /** The padding of the name. */
  const HALO_PX = 3

  const id = $props.id()
  let side = $derived<Side>(given ?? { at: place.y > room.height / 2 ? 'above' : 'below', lean: 0, isCrossed: true })
  let is = $derived(shapeOf(node, frame))
  let leads = $derived(is === 'leader' || is === 'old')
  let ring = $derived(radius + Math.min(5, radius * 0.27))
  let around = $derived(2 * Math.PI * ring)
  let left = $derived(
    node.deadline === null || node.state !== 'up' || node.role !== 'follower'
      ? null
      : Math.min(1, Math.max(0, (node.deadline - frame.at) / Math.max(1, node.deadline - node.timerSince))),
  )
  let box = $derived(radius + 14)
  let statusText = $derived(nodeStatus(node, frame, nameOf))
  /** Aligns the label's text towards the node. */
  let align = $derived(
    side.at === 'right' || (side.at !== 'left' && side.lean > 0)
      ? 'left'
      : side.at === 'left' || side.lean < 0
        ? 'right'
        : null,
  )
  let wide = $state(0)
  let high = $state(0)
  let nameWide = $state(0)
  $effect(() => {
    if (high > 0) onsize({ width: nameWide - 2 * HALO_PX, height: high })
  })
  /** Horizontal shift, in px, that keeps the label inside the diagram. */
  let aside = $derived.by(() => {
    if (wide === 0 || (crowded && given !== null) || side.at === 'right' || side.at === 'left') return 0
    const left = place.x + ((side.lean - 1) * wide) / 2
    return Math.max(MARGIN_PX - left, 0) + Math.min(room.width - MARGIN_PX - left - wide, 0)
  })
</script>

<button
  type="button"
  class={[`node ${is}`, { chosen, crowded }]}
  data-node={node.id}
  data-role={node.state === 'up' ? node.role : node.state}
  aria-pressed={chosen}
  aria-labelledby={id}
  style:left="{place.x}px"
  style:top="{place.y}px"
  style:--radius="{radius}px"
  onclick={onchoose}
>
  <svg viewBox="{-box} {-box} {2 * box} {2 * box}" style:width="{2 * box}px" aria-hidden="true">
    {#if chosen}<circle class="mark" r={ring + (crowded ? 3 : 6)} />{/if}
    <circle class="buoy" r={leads ? radius + 3 : radius} />
    {#if left !== null}
      <circle class="timer" r={ring} stroke-dasharray="{around * left} {around}" transform="rotate(-90)" />
    {:else if node.state === 'up' && (node.role === 'candidate' || node.role === 'pre-candidate')}
      {const arc = $derived(around / node.voters.length)}
      {#each node.voters as voter, nth (voter)}
        <circle
          class={['vote', { none: nth >= node.votes.length }]}
          r={ring}
          stroke-dasharray="{Math.max(1, arc - 5)} {around}"
          stroke-dashoffset={-nth * arc - 2.5}
          transform="rotate(-90)"
        />
      {/each}
    {/if}
  </svg>
  <span class="ship">
    <Boat
      is={isKeeper && node.state === 'up' ? (leads ? 'keeper-leads' : 'keeper') : is}
      {hue}
      size={radius * (leads ? 1.36 : 1.2)}
    />
  </span>
  <span
    class={[`label ${side.at}`, { covers: side.isCrossed, spare: given === null }]}
    aria-hidden="true"
    style:margin-left="{aside}px"
    style:--gap="{crowded ? NEAR_PX : GAP_PX}px"
    style:--lean="{(side.lean - 1) * 50}%"
    style:justify-items={align}
    bind:clientWidth={wide}
    bind:clientHeight={high}
  >
    <b bind:clientWidth={nameWide}><UserText text={label} /></b>{#if !crowded}
      <span class="role">
        <UserText text={isNarrow(room) ? briefNodeStatus(node, frame, nameOf) : statusText} />
      </span>
    {/if}
  </span>
  <span {id} hidden>
    <UserText text="{label}, {moving ? nodeStatusWhilePlaying(node, frame, nameOf) : statusText}" />
  </span>
</button>

<style>
  .node {
    position: absolute;
    display: block;
    width: calc(2 * var(--radius));
    height: calc(2 * var(--radius));
    margin: calc(-1 * var(--radius));
    padding: 0;
    border: 0;
    border-radius: 50%;
    background: none;
    color: var(--ink);
    cursor: pointer;
  }
  .node:focus-visible {
    outline: none;
  }
  .node:focus-visible .buoy {
    stroke: var(--ink);
    stroke-width: 4;
  }
  .node > svg,
  .ship {
    position: absolute;
    left: 50%;
    top: 50%;
    translate: -50% -50%;
    /* The drawing is larger than the button, and would cover the messages beside it. */
    pointer-events: none;
  }
  .ship {
    margin-top: -1px;
  }
  circle {
    fill: none;
  }
  .buoy {
    fill: var(--raised);
    stroke: var(--follower);
    stroke-width: 1.5;
  }
  .node:hover .buoy {
    fill: var(--accent-tint);
  }
  :is(.leader, .old) .buoy {
    stroke: var(--leader);
    stroke-width: 3;
  }
  .candidate .buoy {
    stroke: none;
  }
  .lost .buoy {
    fill: none;
    stroke: var(--lost);
    stroke-dasharray: 2 4;
  }
  .timer {
    stroke: var(--follower);
    stroke-width: 3;
    opacity: 0.75;
  }
  .vote {
    stroke: var(--candidate);
    stroke-width: 3.5;
  }
  .none {
    stroke-opacity: 0.34;
  }
  .mark {
    stroke: var(--ink);
    stroke-width: 2;
  }
  .label {
    position: absolute;
    /* Stack the label above the messages. */
    z-index: 1;
    display: grid;
    width: max-content;
    /* On a phone there is little space between nodes, whatever the font size. */
    font-size: min(0.75rem, 3.9vw);
    line-height: min(1rem, 4.6vw);
    justify-items: center;
    white-space: nowrap;
    /* A text outline in the background colour. */
    text-shadow:
      0 0 3px var(--water),
      0 0 3px var(--water),
      0 0 3px var(--water),
      0 0 2px var(--water),
      0 0 2px var(--water),
      0 0 1px var(--water);
  }
  .covers {
    border-radius: 0.375rem;
    background: color-mix(in srgb, var(--water) 80%, transparent);
  }
  .below,
  .above {
    left: 50%;
    translate: var(--lean) 0;
  }
  .below {
    top: calc(100% + var(--gap));
  }
  .above {
    bottom: calc(100% + var(--gap));
  }
  .right,
  .left {
    top: 50%;
    translate: 0 var(--lean);
  }
  .right {
    left: calc(100% + var(--gap));
  }
  .left {
    right: calc(100% + var(--gap));
  }
  /* Keeps the label clear of the selection ring. */
  .chosen:not(.crowded) .label {
    margin-block: 0.375rem;
  }
  /* Long names get an ellipsis. The padding leaves space for the text outline. */
  b {
    max-width: min(10.25rem, 42vw);
    margin: -3px;
    padding: 3px;
    overflow: hidden;
    font-size: min(0.8125rem, 4.2vw);
    font-weight: 600;
    text-overflow: ellipsis;
  }
  .crowded b {
    max-width: min(8rem, 36vw);
    font-size: 1em;
  }
  .crowded.leader b {
    color: var(--leader);
  }
  .crowded :is(.timer, .vote) {
    stroke-width: 1.5;
  }
  .node:not(:hover, :focus-visible) .spare {
    visibility: hidden;
  }
  .spare {
    z-index: 2;
    background: var(--raised);
    pointer-events: none;
  }
  .role {
    color: var(--ink-2);
  }
  :is(.leader, .old) .role {
    color: var(--leader);
    font-weight: 650;
  }
  .candidate .role {
    color: var(--candidate);
    font-weight: 650;
  }
  @media (forced-colors: active) {
    circle {
      stroke: CanvasText;
    }
    .mark {
      stroke: Highlight;
    }
    .label {
      text-shadow: none;
    }
  }
</style>
