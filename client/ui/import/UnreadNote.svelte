<script lang="ts">
  /** Names what was in the chosen files and is not imported, grouped by reason. */
  import type { Unread } from '../../import/types.ts'
  import { truncateToFit } from '../../../shared/graphemes.ts'
  import { IMPORT_EXPORT } from '../messages/import-export.ts'

  let { unread }: { unread: readonly Unread[] } = $props()

  /** What the user is most likely to miss comes first. */
  const REASONS: readonly Unread['why'][] = [
    'unknown',
    'row',
    'column',
    'hidden',
    'deleted',
    'aside',
    'event',
    'media',
    'copy',
  ]
  const SHOWN = { atFirst: 3, onRequest: 1_000, characters: 60 }
  let groups = $derived(
    REASONS.flatMap((why) => {
      const all = unread.filter((one) => one.why === why).map(({ name }) => name)
      const names = [...new Set(all)].filter((name) => name !== '')
      return all.length === 0 ? [] : [{ why, names, total: names.length + all.filter((name) => name === '').length }]
    }),
  )
</script>

{#snippet listed(names: readonly string[])}
  {#each names as name, at (name)}
    {at > 0 ? ' · ' : ''}<bdi translate="no">
      {name.length > SHOWN.characters ? `${truncateToFit(name, SHOWN.characters)}…` : name}
    </bdi>
  {/each}
{/snippet}

<div aria-live="polite">
  {#if groups.length > 0}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex: keyboard users must be able to scroll the names. -->
    <section class={{ warning: groups[0]?.why === 'unknown' }} aria-label={IMPORT_EXPORT.notImported} tabindex="0">
      <b>{IMPORT_EXPORT.notImported}</b>
      {#each groups as { why, names, total } (why)}
        <div>
          <span>{IMPORT_EXPORT.whyNotImported[why]} ({total})</span>
          {@render listed(names.slice(0, SHOWN.atFirst))}
          {#if names.length > SHOWN.atFirst}
            <details>
              <summary>{IMPORT_EXPORT.more(names.length - SHOWN.atFirst)}</summary>
              {@render listed(names.slice(SHOWN.atFirst, SHOWN.onRequest))}{names.length > SHOWN.onRequest ? ' …' : ''}
            </details>
          {/if}
        </div>
      {/each}
    </section>
  {/if}
</div>

<style>
  section {
    max-height: 9rem;
    margin-bottom: var(--s3);
    padding-inline-start: var(--s2);
    overflow: auto;
    border-inline-start: 3px solid var(--edge);
    color: var(--ink);
    font-size: var(--text-s);
    overflow-wrap: anywhere;
  }
  .warning {
    border-color: var(--trouble);
  }
  b {
    font-weight: 600;
  }
  span,
  summary {
    color: var(--ink-2);
  }
  summary {
    padding-block: var(--s1);
    cursor: pointer;
  }
</style>
