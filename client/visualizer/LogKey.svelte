<script lang="ts">
  /** Legend for the log cells. */
  import { TABLE } from './descriptions.ts'
</script>

<p>
  <span><i>2</i>{TABLE.entry}</span>
  <span><i class="open"></i>{TABLE.open}</span>
  <span><i class="line"></i>{TABLE.committed}</span>
</p>

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s4);
    margin-top: var(--s2);
    color: var(--ink-2);
    font-size: var(--text-xs);
  }
  span {
    display: inline-flex;
    align-items: center;
    gap: 0.375rem;
  }
  i {
    display: grid;
    place-items: center;
    width: 1.125rem;
    height: 1.125rem;
    border-radius: 3px;
    background: var(--term-2);
    color: var(--ink);
    font: 550 0.6875rem / 1 var(--mono);
  }
  .open {
    background: repeating-linear-gradient(135deg, var(--term-2) 0 3px, var(--raised) 3px 6px);
    box-shadow: inset 0 0 0 1.5px var(--pending);
  }
  .line {
    height: 2px;
    background: var(--accent);
  }
  /* Saves height, so that a scenario fits on one screen. */
  @media (max-width: 63.99rem) and (max-height: 50rem) {
    :global(.lab.window) p {
      display: none;
    }
  }
  @media (forced-colors: active) {
    i {
      border: 1px solid CanvasText;
    }
    .open {
      border-style: dashed;
    }
  }
</style>
