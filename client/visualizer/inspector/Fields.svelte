<script lang="ts">
  /**
   * Field names with their values. `timer` adds a node's election timer, which screen readers skip while it
   * `isChanging`.
   */
  import UserText from '../../ui/components/UserText.svelte'
  import { termColours } from '../term-colours.ts'
  import type { Field } from './fields.ts'
  import { INSPECTOR } from './texts.ts'

  interface Props {
    fields: readonly Field[]
    timer?: { readonly text: string; readonly isChanging: boolean } | null
  }
  let { fields, timer = null }: Props = $props()

  const LONG_NUMBER = /^\d{6,}$/
</script>

<dl>
  {#each fields as { name, value } (name)}
    <div class={{ 'full-row': typeof value !== 'string' || LONG_NUMBER.test(value) }}>
      <dt><code translate="no">{name}</code></dt>
      {#if typeof value === 'string'}
        <dd>
          <bdi><UserText text={value} /></bdi>
        </dd>
      {:else}
        {const colourOf = $derived(termColours([value.map(({ term = 0 }) => ({ term }))]))}
        {#each value as { text, term }, nth (nth)}
          <dd class="item" style:background={term === undefined ? null : colourOf(term)}>
            <UserText {text} />
          </dd>
        {/each}
      {/if}
    </div>
  {/each}
  {#if timer !== null}
    <div class="full-row" aria-hidden={timer.isChanging}>
      <dt>{INSPECTOR.timer}</dt>
      <dd>{timer.text}</dd>
    </div>
  {/if}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(9rem, 100%), 1fr));
    gap: 0.125rem var(--s3);
    margin: 0;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0.125rem 0.375rem;
  }
  .full-row {
    grid-column: 1 / -1;
  }
  dt {
    color: var(--ink-2);
  }
  code {
    font: var(--text-xs) var(--mono);
  }
  dd {
    min-width: 0;
    margin: 0;
    font-weight: 620;
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
  .item {
    padding: 0 0.375rem;
    border-radius: var(--r1);
    background: var(--hover);
    font-size: var(--text-xs);
    font-weight: 500;
  }
</style>
