<script lang="ts">
  /** Legend for the message symbols in the current frame. */
  import type { ClusterFrame, Flight } from '../../shared/trace/types.ts'
  import { isCross, legendKinds } from './messages.ts'
  import { LEGEND, messageLabel, votesLegend } from './descriptions.ts'

  let { frame, isLost }: { frame: ClusterFrame; isLost: (flight: Flight) => boolean } = $props()

  let votes = $derived(votesLegend(frame))
  let hasCross = $derived(frame.flights.some((flight) => isCross(flight, frame.at, isLost)))
</script>

<p class="legend">
  {#if votes !== null}
    <span>
      <svg viewBox="0 0 14 14"><path d="M13 7 1 13V1z" fill="var(--candidate)" /></svg>{votes.asks}
    </span>
    <span>
      <svg viewBox="0 0 14 14">
        <path d="M12 7 2 12V2z" fill="none" stroke="var(--candidate)" stroke-width="2" />
      </svg>{votes.yes}
    </span>
    <span>
      <svg viewBox="0 0 14 14">
        <path d="M12 7 2 12V2z" fill="none" stroke="var(--lost)" stroke-width="2" />
      </svg>{votes.no}
    </span>
  {:else}
    {#each legendKinds(frame, hasCross) as is (is)}
      <span>
        <svg viewBox="0 0 14 14">
          {#if is === 'beat'}
            <circle cx="7" cy="7" r="3.5" fill="var(--leader)" />
          {:else if is === 'entries'}
            <circle cx="7" cy="7" r="6" fill="var(--leader)" />
          {:else if is === 'stored'}
            <circle cx="7" cy="7" r="4.5" fill="none" stroke="var(--leader)" stroke-width="2" />
          {:else if is === 'snapshot'}
            <path d="M7 0 14 7 7 14 0 7z" fill="var(--leader)" />
          {:else if is === 'edit'}
            <rect x="1.5" y="1.5" width="11" height="11" rx="2" fill="var(--pending)" />
          {:else}
            <circle cx="7" cy="7" r="4.5" fill="var(--ink-2)" />
          {/if}
        </svg>{messageLabel(is)}
      </span>
    {/each}
  {/if}
  {#if hasCross}
    <span>
      <svg viewBox="0 0 14 14">
        <path d="m2 2 10 10m0-10L2 12" stroke="var(--trouble)" stroke-width="2" stroke-linecap="round" />
      </svg>{LEGEND.lost}
    </span>
  {/if}
</p>

<style>
  .legend {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 var(--s4);
    min-height: 1.25rem;
    color: var(--ink-2);
    font-size: var(--text-xs);
  }
  span {
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
  }
  svg {
    width: 0.75rem;
    height: 0.75rem;
  }
</style>
