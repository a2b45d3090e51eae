<script module lang="ts">
  import type { Pattern } from '../../view.ts'

  const PATTERN: { readonly [pattern in Pattern]: string } = {
    halves: 'M0 0h8v16H0z',
    diamond: 'M8 1.5 14.5 8 8 14.5 1.5 8z',
    cross: 'M6 0h4v6h6v4h-6v6H6v-6H0V6h6z',
    slash: 'M0 16V0h16z',
    border: 'M0 0h16v16H0zM5 5v6h6V5z',
    bars: 'M0 0h16v5H0zM0 11h16v5H0z',
    quarters: 'M0 0h8v8H0zM8 8h8v8H8z',
    disc: 'M12.5 8a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0z',
  }
</script>

<script lang="ts">
  /** A user's flag avatar: a colour and a pattern. Hidden from screen readers, because the name is next to it. */
  import type { Flag } from '../../view.ts'

  let { flag, size = 18 }: { flag: Flag; size?: number } = $props()
</script>

<svg
  viewBox="0 0 16 16"
  style:color="var(--{flag.hue})"
  style:width="calc({size} * var(--dot))"
  style:height="calc({size} * var(--dot))"
  aria-hidden="true"
>
  <rect width="16" height="16" rx="3.5" fill="var(--sail)" />
  <path fill="currentColor" fill-rule="evenodd" d={PATTERN[flag.pattern]} />
  <rect x=".6" y=".6" width="14.8" height="14.8" rx="3" fill="none" stroke="currentColor" stroke-width="1.2" />
</svg>

<style>
  svg {
    border-radius: 0.25rem;
    overflow: hidden;
    clip-path: inset(0 round 22%);
  }
</style>
