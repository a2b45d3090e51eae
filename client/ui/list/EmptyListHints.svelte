<script lang="ts">
  /** Getting-started hints for an empty list. */
  import Icon from '../components/Icon.svelte'
  import { keyLabel } from '../messages/keys.ts'
  import { GENERAL } from '../messages/general.ts'

  let { alone }: { alone: boolean } = $props()
</script>

<div class="hints">
  <p class="sea">
    {#if alone}
      {GENERAL.emptyAlone[0]}<br />{GENERAL.emptyAlone[1]}
    {:else}
      {GENERAL.emptyTogether}
    {/if}
  </p>
  <dl>
    <dt class="wide"><kbd>{keyLabel('Enter', false)}</kbd></dt>
    <dd class="wide">{GENERAL.hintEnter}</dd>
    <dt><Icon name="copy" size={16} /></dt>
    <dd>{GENERAL.hintPaste}</dd>
    <dt><Icon name="share" size={16} /></dt>
    <dd><b>{GENERAL.hintShare[0]}</b>{GENERAL.hintShare[1]}</dd>
  </dl>
</div>

<style>
  .hints {
    max-width: 38rem;
    margin-top: 2.5rem;
    padding-inline-start: var(--lead);
    padding-inline-end: var(--s4);
  }
  .sea {
    margin-bottom: 1.5rem;
    font-size: 1.5rem;
    line-height: 1.3;
    color: var(--ink-2);
  }
  dl {
    display: grid;
    grid-template-columns: 3.25rem 1fr;
    gap: 0.75rem;
    align-items: center;
    color: var(--ink-2);
  }
  dt {
    display: flex;
    justify-content: flex-start;
    color: var(--ink-3);
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  @media (max-width: 40rem) {
    .hints {
      margin-top: 1rem;
    }
    dl {
      grid-template-columns: 1.75rem 1fr;
    }
  }
  @media print {
    .hints {
      display: none;
    }
  }
</style>
