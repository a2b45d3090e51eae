<script module lang="ts">
  import { PATHS, type ToolIconName } from './icons.ts'

  const FILLED: ReadonlySet<string> = new Set(['play'])
  const HEAVY: ReadonlySet<string> = new Set(['pause', 'check'])
</script>

<script lang="ts">
  let { name, size = 18 }: { name: ToolIconName; size?: number } = $props()
</script>

<svg
  viewBox="0 0 24 24"
  style:width="calc({size} * var(--dot))"
  style:height="calc({size} * var(--dot))"
  aria-hidden="true"
>
  <path d={PATHS[name]} fill={FILLED.has(name) ? 'currentColor' : 'none'} stroke-width={HEAVY.has(name) ? 2.6 : 1.6} />
</svg>

<style>
  svg {
    stroke: currentColor;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
