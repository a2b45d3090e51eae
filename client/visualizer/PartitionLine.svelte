<script lang="ts">
  /** The dividing line between the two sides of a network partition. */
  import type { PartitionAxis, Space } from './layout.ts'

  let { room, reef }: { room: Space; reef: PartitionAxis } = $props()

  let path = $derived(reef === 'upright' ? verticalPath(room) : horizontalPath(room))

  function verticalPath({ width: w, height: h }: Space): string {
    return `M${w * 0.62} ${-80}C${w * 0.68} 0 ${w * 0.59} ${h * 0.14} ${w * 0.62} ${h * 0.28}S${w * 0.66} ${h * 0.55} ${w * 0.62} ${h * 0.72}S${w * 0.6} ${h} ${w * 0.65} ${h + 200}`
  }

  function horizontalPath({ width: w, height: h }: Space): string {
    return `M-20 ${h * 0.53}C${w * 0.15} ${h * 0.48} ${w * 0.3} ${h * 0.56} ${w * 0.5} ${h * 0.52}S${w * 0.85} ${h * 0.48} ${w + 30} ${h * 0.53}`
  }
</script>

<path class="shoal" d={path} />
<path class="reef" d={path} />

<style>
  path {
    fill: none;
  }
  .shoal {
    stroke: var(--trouble-tint);
    stroke-width: 28;
    opacity: 0.75;
  }
  .reef {
    stroke: var(--trouble);
    stroke-width: 1.5;
    stroke-dasharray: 1 7;
    stroke-linecap: round;
  }
</style>
