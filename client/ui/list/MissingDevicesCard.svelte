<script lang="ts">
  /**
   * A card in the cluster panel: which devices are missing, since when, and a button to force a new cluster without
   * them.
   */
  import Icon from '../components/Icon.svelte'
  import { deviceIcon } from './notices.ts'
  import UserText from '../components/UserText.svelte'
  import type { Tab } from '../../view.ts'
  import { forceClusterLabel, missingTexts } from '../messages/recovery.ts'

  let { missing, kept, onask }: { missing: readonly Tab[]; kept: number; onask: () => void } = $props()

  let texts = $derived(missingTexts(missing, kept, Date.now()))
</script>

<div class="missing">
  <Icon name={deviceIcon(missing.map(({ device }) => device))} size={22} />
  <p>
    <UserText text={texts[0]} /><small><UserText text={texts[1]} /></small>
  </p>
  <button type="button" class="button line small" onclick={onask}>{forceClusterLabel(missing)}</button>
</div>

<style>
  .missing {
    position: relative;
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s3);
    margin: var(--s3) 0;
    padding: var(--s3);
    border-radius: var(--r2);
    background: var(--raised);
    overflow-wrap: anywhere;
  }
  small {
    display: block;
    color: var(--ink-2);
    font-size: var(--text-s);
  }
  @media (max-width: 63.99rem) {
    .button {
      grid-column: 2;
      justify-self: start;
      min-height: 2.25rem;
    }
  }
  @media (forced-colors: active) {
    .missing {
      border: 1px solid CanvasText;
    }
  }
</style>
