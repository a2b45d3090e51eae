<script lang="ts">
  /** Shows how far an import is, and how it ended. A screen reader announces its beginning and end, not every list. */
  import UserText from '../components/UserText.svelte'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import type { ImportProgress } from '../../view.ts'
  import { importText, problemText } from '../messages/front.ts'

  let { progress }: { progress: ImportProgress | null } = $props()

  const FRONT = textsOf('front')
  const id = $props.id()
</script>

<!-- A live region must exist before its text does. -->
<div aria-live="polite" aria-atomic="true">
  {#if progress !== null}
    {#if progress.is === 'stopped' && progress.problem !== null}
      <p class="trouble">{problemText(progress.problem)}</p>
    {/if}
    <p><UserText text={importText(progress)} /></p>
  {/if}
</div>
{#if progress?.is === 'running'}
  <progress value={progress.done} max={progress.total} aria-labelledby={id}></progress>
  <p {id} class="count">{FRONT.imported(progress.done, progress.total)}</p>
{/if}

<style>
  p {
    margin-bottom: var(--s3);
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .trouble {
    color: var(--trouble);
  }
  progress {
    width: 100%;
    accent-color: var(--accent);
  }
  .count {
    font-size: var(--text-s);
    font-variant-numeric: tabular-nums;
  }
</style>
