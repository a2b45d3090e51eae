<script lang="ts">
  /**
   * A conflict line below an item: what happened to the user's version, an optional button to apply it, and one to
   * dismiss it.
   */
  import UserText from '../components/UserText.svelte'
  import { GENERAL } from '../messages/general.ts'

  interface Props {
    text: string
    /** Label of the apply button. Null if there is no version to apply. */
    use?: string | null
    /** Label of the dismiss button. */
    keep?: string
    onuse?: () => void
    onkeep: () => void
  }
  let { text, use = null, keep = GENERAL.acknowledge, onuse, onkeep }: Props = $props()
</script>

<div class="decide">
  <span><UserText {text} /></span>
  <span class="acts">
    {#if use !== null}<button type="button" class="button line small" onclick={onuse}>{use}</button>{/if}
    <button type="button" class="button small" onclick={onkeep}>{keep}</button>
  </span>
</div>

<style>
  .decide {
    grid-column: 3 / -1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s1) var(--s2);
    min-height: 2rem;
    margin-top: -0.25rem;
    padding: 0 var(--s2) var(--s2);
    color: var(--ink-2);
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  span {
    min-width: 0;
  }
  /* The conflicting text is the last user content in the sentence. */
  .decide :global(bdi:last-of-type) {
    color: var(--ink);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s1);
  }
  @media (max-width: 40rem) {
    .decide {
      grid-column: 2 / -1;
      padding-inline: 0.25rem var(--s4);
    }
    .button {
      min-height: 2.25rem;
      padding-inline: var(--s3);
    }
  }
  @media print {
    .decide {
      display: none;
    }
  }
</style>
