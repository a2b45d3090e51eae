<script lang="ts">
  /**
   * A ring around an item's checkbox that shows replication progress. After 150 ms it draws one arc per voter, filled
   * for each that has stored the edit. After a slow commit, it turns green and disappears. An agreed item has no ring.
   */
  import { deadlinePassed } from '../components/delayed.svelte.ts'
  import type { Millis, ItemStatus } from '../../view.ts'
  import { pendingText } from '../messages/items.ts'

  let { status, id }: { status: ItemStatus; id: string } = $props()

  const QUIET_MS = 150
  const LATE_MS = 2_000
  const CLOSED_MS = 1_200
  /** The outline of a rounded square, whose length is set to 100 by `pathLength`. */
  const RING_PATH =
    'M16 2.2h5.3a8.5 8.5 0 0 1 8.5 8.5v10.6a8.5 8.5 0 0 1-8.5 8.5H10.7a8.5 8.5 0 0 1-8.5-8.5V10.7a8.5 8.5 0 0 1 8.5-8.5z'
  const GAP = 4

  const showsRing = deadlinePassed(() => (status.is === 'pending' ? status.since + QUIET_MS : null))
  let since: Millis | null = null
  let isClosed = $state(false)
  $effect(() => {
    if (status.is === 'pending') {
      since = status.since
      return
    }
    const waited = since === null ? 0 : Date.now() - since
    since = null
    if (status.is !== 'agreed' || waited < LATE_MS) return
    isClosed = true
    const timer = setTimeout(() => (isClosed = false), CLOSED_MS)
    return () => {
      clearTimeout(timer)
      isClosed = false
    }
  })

  let arcs = $derived.by(() => {
    if (status.is !== 'pending') return []
    const voters = Math.max(1, status.of)
    const slot = 100 / voters
    const gap = voters === 1 ? 0 : GAP
    return Array.from({ length: voters }, (_, i) => ({
      have: i < status.storedIn,
      dashes: `0 ${i * slot + gap / 2} ${slot - gap} 100`,
    }))
  })
</script>

{#if status.is === 'pending' && showsRing.on}
  <span class="commit-progress" {id} role="img" aria-label={pendingText(status)}>
    <svg viewBox="0 0 32 32" aria-hidden="true">
      {#each arcs as arc, i (i)}
        <path class={arc.have ? 'have' : 'need'} d={RING_PATH} pathLength="100" stroke-dasharray={arc.dashes} />
      {/each}
    </svg>
    <span class="plain" aria-hidden="true">{status.storedIn}/{status.of}</span>
  </span>
{:else if isClosed}
  <span class="commit-progress">
    <svg class="closed" viewBox="0 0 32 32" aria-hidden="true"><path d={RING_PATH} /></svg>
  </span>
{/if}

<style>
  .commit-progress {
    position: absolute;
    inset: calc(50% - 1.125rem) auto auto calc(50% - 1.125rem);
    width: 2.25rem;
    height: 2.25rem;
    pointer-events: none;
  }
  svg {
    width: 100%;
    height: 100%;
    fill: none;
    stroke: var(--ring, var(--pending));
    stroke-width: 2.3;
    overflow: visible;
  }
  .need {
    stroke-opacity: 0.36;
  }
  .closed {
    stroke: var(--agreed);
  }
  .plain {
    display: none;
    font-size: var(--text-xs);
  }
  @media (max-width: 40rem) {
    /* The checkbox sits at one side of a wider touch target. */
    .commit-progress {
      inset-inline-start: 10px;
      width: 40px;
      height: 40px;
      top: calc(50% - 20px);
    }
  }
  @media (forced-colors: active) {
    svg {
      display: none;
    }
    .plain {
      display: block;
      translate: -0.5rem 0;
    }
  }
  @media print {
    .commit-progress {
      display: none;
    }
  }
</style>
