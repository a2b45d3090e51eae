<script lang="ts">
  /**
   * The cluster diagram: nodes drawn as boats, their links, and the messages in flight. Nodes and messages can be
   * selected, for the inspector and the tools.
   */
  import { cubicOut } from 'svelte/easing'
  import { prefersReducedMotion, Tween } from 'svelte/motion'
  import type { NodeId } from '../../shared/raft/types.ts'
  import { namesOf } from './playback/node-names.ts'
  import type { ClusterFrame, Flight, Participant } from '../../shared/trace/types.ts'
  import UserText from '../ui/components/UserText.svelte'
  import { labelOfTab } from '../ui/messages/cluster.ts'
  import { isLargeCluster, largeClusterPlaces, largeClusterRadius, largeClusterSides } from './large-cluster.ts'
  import { getHuesContext, getKeepersContext } from './flags.ts'
  import { sidesOf } from './labels.ts'
  import { nodeRadius, partsOf, placesOf, partitionAxisOf, type Place, type Space } from './layout.ts'
  import MeshNode from './MeshNode.svelte'
  import Messages from './Messages.svelte'
  import PartitionLine from './PartitionLine.svelte'
  import { outline, NARRATION } from './descriptions.ts'
  import { edgesOf } from './edges.ts'

  interface Props {
    participants: readonly Participant[]
    frame: ClusterFrame
    moving: boolean
    /** The selected nodes. */
    chosen: ReadonlySet<NodeId>
    /** The selected message. */
    message: Flight | null
    isLost: (flight: Flight) => boolean
    /** This tab's node, or null if it is not in the diagram. */
    own: NodeId | null
    onchoose: (node: NodeId) => void
    /** Called when a press on a message begins. */
    onpress: () => void
    onmessage: (flight: Flight) => void
  }
  let { participants, frame, moving, chosen, message, isLost, own, onchoose, onpress, onmessage }: Props = $props()

  const id = $props.id()
  const ANIMATION_MS = 400

  let width = $state(0)
  let height = $state(0)
  let room = $derived({ width, height })
  let nameOf = $derived(namesOf(participants, NARRATION))
  const huesOf = getHuesContext()
  const isKeeper = getKeepersContext()
  let hues = $derived(huesOf(participants))
  // The frame changes on every animation tick, but the layout rarely does. A JSON string compares by value, which
  // avoids recomputing it.
  let layout = $derived(JSON.stringify([frame.nodes.map(({ id }) => id), partsOf(frame)]))
  let parts = $derived<readonly (readonly NodeId[])[]>(JSON.parse(layout)[1])
  let crowded = $derived(isLargeCluster(frame.nodes.length))
  let places = $derived(
    crowded
      ? largeClusterPlaces(parts, room)
      : placesOf(
          JSON.parse(layout)[0].map((id: NodeId) => ({ id })),
          parts,
          room,
        ),
  )
  let goal = $derived(Object.fromEntries(places))
  let radius = $derived(crowded ? largeClusterRadius(places, room) : nodeRadius(room))
  const sizes = $state<Record<NodeId, Space>>({})
  let notable = $derived(
    JSON.stringify(
      frame.nodes
        .filter(({ id, role, state }) => id === own || (role === 'leader' && state === 'up'))
        .map(({ id }) => id),
    ),
  )
  let isParted = $derived(parts.length > 1)
  let sides = $derived(
    crowded
      ? largeClusterSides({ places, radius, sizes, notable: JSON.parse(notable), isParted }, room)
      : sidesOf(places, isParted, room, sizes),
  )
  /** In a large cluster, draws only the informative edges: the full mesh would hide them. */
  let ways = $derived(
    edgesOf(frame).filter(({ is }) => !crowded || is === 'live' || is === 'asks' || (is === 'cut' && !isParted)),
  )

  const positions = new Tween<Readonly<Record<NodeId, Place>>>({}, { easing: cubicOut, interpolate: sail })
  let seen = { layout: '', width: 0 }
  $effect(() => {
    const moves = seen.layout !== '' && seen.layout !== layout && seen.width === width && !prefersReducedMotion.current
    seen = { layout, width }
    void positions.set(goal, { duration: moves ? ANIMATION_MS : 0 })
  })
  let placeOf = $derived((id: NodeId): Place => positions.current[id] ?? goal[id] ?? { x: 0, y: 0 })

  function sail(from: Readonly<Record<NodeId, Place>>, to: Readonly<Record<NodeId, Place>>) {
    return (share: number): Readonly<Record<NodeId, Place>> =>
      Object.fromEntries(
        Object.entries(to).map(([id, end]) => {
          const start = from[id] ?? end
          return [id, { x: start.x + (end.x - start.x) * share, y: start.y + (end.y - start.y) * share }]
        }),
      )
  }
</script>

<div class="mesh" role="group" aria-labelledby={id} bind:clientWidth={width} bind:clientHeight={height}>
  <span {id} hidden><UserText text={outline(frame, nameOf)} /></span>
  {#if width > 0}
    <svg viewBox="0 0 {width} {height}" aria-hidden="true">
      {#if isParted}<PartitionLine {room} reef={partitionAxisOf(room)} />{/if}
      {#each ways as { from, to, is } (`${from} ${to}`)}
        {const a = $derived(placeOf(from))}
        {const b = $derived(placeOf(to))}
        <line class="way {is}" x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
      {/each}
    </svg>
    <!-- Below the nodes, so that a message's touch target never covers a node. -->
    <Messages {frame} {placeOf} {room} {radius} selected={message} {isLost} {onpress} onselect={onmessage} />
    {#each frame.nodes as node (node.id)}
      <MeshNode
        {node}
        {frame}
        {nameOf}
        label={labelOfTab(nameOf(node.id), node.id === own)}
        {radius}
        {room}
        hue={hues.get(node.id) ?? 'slate'}
        isKeeper={isKeeper(node.id)}
        place={placeOf(node.id)}
        side={sides.get(node.id) ?? null}
        {crowded}
        onsize={(size) => (sizes[node.id] = size)}
        {moving}
        chosen={chosen.has(node.id)}
        onchoose={() => onchoose(node.id)}
      />
    {/each}
  {/if}
</div>

<style>
  .mesh {
    position: relative;
    width: 100%;
    height: 100%;
    min-height: 0;
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  .way {
    stroke: var(--edge);
    stroke-width: 1;
    opacity: 0.5;
  }
  .live {
    stroke: var(--leader);
    stroke-width: 1.75;
    opacity: 1;
  }
  .asks {
    stroke: var(--candidate);
    stroke-width: 1.5;
    stroke-dasharray: 5 3;
    opacity: 1;
  }
  .cut {
    stroke: var(--lost);
    stroke-dasharray: 1.5 6;
    opacity: 0.55;
  }
  .none {
    display: none;
  }
  @media (forced-colors: active) {
    .way {
      stroke: CanvasText;
    }
  }
</style>
