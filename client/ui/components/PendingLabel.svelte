<script lang="ts">
  /**
   * A margin note for an edit that takes unusually long to commit: "not yet agreed", or which members it is waiting
   * for.
   */
  import { deadlinePassed } from './delayed.svelte.ts'
  import UserText from './UserText.svelte'
  import type { Millis, Person } from '../../view.ts'
  import { GENERAL } from '../messages/general.ts'
  import { waitsFor } from '../messages/recovery.ts'

  let { since, away }: { since: Millis; away: readonly Person[] | null } = $props()

  const LATE_MS = 2_000
  const late = deadlinePassed(() => since + LATE_MS)
</script>

{#if late.on}
  <span class={['say', { calm: away !== null }]}>
    <span><UserText text={away === null ? GENERAL.notYetAgreed : waitsFor(away)} /></span>
  </span>
{/if}

<style>
  .say {
    color: var(--pending);
  }
  .calm {
    color: var(--ink-3);
  }
</style>
