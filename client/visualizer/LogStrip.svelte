<script lang="ts">
  /** The newest entries of a log, each with its term. */
  import type { Index } from '../../shared/raft/types.ts'
  import type { Cell, DrawnNode, ClusterFrame } from '../../shared/trace/types.ts'
  import { stripOf, widthOf } from './log-cells.ts'
  import { termColours } from './term-colours.ts'
  import { describeEntry, NARRATION, TABLE } from './descriptions.ts'

  let { node, frame }: { node: DrawnNode; frame: ClusterFrame } = $props()

  const REM = 16

  let width = $state(0)
  let strip = $derived(stripOf(node, width / REM))
  let colourOf = $derived(termColours(frame.nodes.map(({ log }) => log.cells)))

  function storedBy(index: Index, cell: Cell): number {
    return frame.nodes.filter(({ log }) => log.cells[index - log.first]?.term === cell.term).length
  }
</script>

<div class="strip" dir="ltr" bind:clientWidth={width} style:--commit="{strip.commit}rem">
  {#each strip.cells as cell (cell.is === 'entry' ? cell.index : cell.is === 'room' ? `room ${cell.nth}` : 'early')}
    {#if cell.is === 'early' && cell.snapshot !== null}
      <i class="early snapshot" style:flex-basis="{widthOf(cell)}rem" title={NARRATION.snapshot.covers(cell.snapshot)}>
        <span class="text">{NARRATION.snapshot.label}</span><span>{cell.label}</span>
      </i>
    {:else if cell.is === 'early'}
      <i class="early" style:flex-basis="{widthOf(cell)}rem" title={TABLE.early}>{cell.label}</i>
    {:else if cell.is === 'room'}
      <i class="none"></i>
    {:else}
      <i
        translate="no"
        class="{cell.committed ? '' : 'open'}{cell.cell.text !== '' ? ' has-text' : ''}{cell.begins ? ' begins' : ''}"
        style:flex-basis="{widthOf(cell)}rem"
        style:--t={colourOf(cell.cell.term)}
        title={describeEntry(
          cell.index,
          cell.cell,
          cell.committed,
          storedBy(cell.index, cell.cell),
          frame.nodes.length,
        )}
      >
        {#if cell.showsTerm}
          <span>
            {cell.begins ? `${TABLE.term} ${cell.cell.term}` : cell.cell.term}
          </span>
        {/if}{#if cell.cell.text !== ''}
          <span class="text">
            {cell.cell.text}
          </span>
        {/if}
      </i>
    {/if}
  {/each}
</div>

<style>
  .strip {
    position: relative;
    display: flex;
    gap: 0.125rem;
    height: 1.75rem;
    padding-bottom: 0.4375rem;
    overflow: hidden;
  }
  i {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.25rem;
    flex: 0 0 1.25rem;
    min-width: 0;
    border-radius: 3px;
    background: var(--t);
    color: var(--ink);
    font: 550 var(--text-xs) / 1 var(--mono);
    font-style: normal;
  }
  .open {
    background: repeating-linear-gradient(135deg, var(--t) 0 3px, var(--raised) 3px 6px);
    box-shadow: inset 0 0 0 1.5px var(--pending);
  }
  .none {
    background: none;
    box-shadow: inset 0 0 0 1px var(--contour);
  }
  .early {
    background: var(--water-deep);
    color: var(--ink-2);
    font-family: var(--sans);
    font-size: 0.6875rem;
  }
  .snapshot {
    box-shadow: inset 0 0 0 1px var(--ink-2);
    line-height: 1.5;
    white-space: nowrap;
  }
  .has-text {
    padding-inline: 0.125rem;
  }
  .begins {
    font-family: var(--sans);
    white-space: nowrap;
  }
  .text {
    overflow: hidden;
    font-family: var(--sans);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .open span {
    padding: 0 2px;
    border-radius: 2px;
    background: var(--raised);
  }
  .strip::after,
  .strip::before {
    content: '';
    position: absolute;
    bottom: 1px;
    background: var(--accent);
  }
  .strip::after {
    left: 0;
    width: var(--commit);
    height: 2px;
    border-radius: 2px;
  }
  .strip::before {
    left: calc(var(--commit) - 2px);
    width: 2px;
    height: 7px;
  }
  @media (max-width: 63.99rem) {
    :global(.lab.window) .strip {
      height: 1.625rem;
    }
  }
  @media (forced-colors: active) {
    i {
      border: 1px solid CanvasText;
    }
    .open {
      border-style: dashed;
    }
    .strip::before,
    .strip::after {
      background: Highlight;
      forced-color-adjust: none;
    }
  }
</style>
