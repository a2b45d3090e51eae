<script lang="ts">
  /** Lets the user correct which columns of a table hold the items, their amounts, ticks and sections. */
  import Choice from '../components/Choice.svelte'
  import { IMPORT_EXPORT } from '../messages/import-export.ts'
  import type { ColumnChoice } from './column-choice.svelte.ts'

  let { choice }: { choice: ColumnChoice } = $props()

  const NONE = 'none'
  let table = $derived(choice.table)
  const optionsOf = (names: readonly string[]) => names.map((label, at) => ({ value: String(at), label }))

  function chooseItems(value: string): void {
    choice.items = Number(value)
  }

  function chooseAmounts(value: string): void {
    choice.amounts = value === NONE ? null : Number(value)
  }

  function chooseDone(value: string): void {
    choice.done = value === NONE ? null : Number(value)
  }

  function chooseSections(value: string): void {
    choice.sections = value === NONE ? null : Number(value)
  }
</script>

{#if table.columns.length > 1}
  <div>
    <span>{IMPORT_EXPORT.itemColumn}</span>
    <Choice
      label={IMPORT_EXPORT.column}
      options={optionsOf(table.columns)}
      bind:value={() => String(choice.items), chooseItems}
    />
  </div>
{/if}
{#if table.amounts.length > 0}
  <div>
    <span>{IMPORT_EXPORT.amountColumn}</span>
    <Choice
      label={IMPORT_EXPORT.amountColumn}
      options={[{ value: NONE, label: IMPORT_EXPORT.noColumn }, ...optionsOf(table.amounts)]}
      bind:value={() => String(choice.amounts ?? NONE), chooseAmounts}
    />
  </div>
{/if}
{#if table.boxes.length > (table.likelyBoxes === null || table.uncertain ? 0 : 1)}
  <div>
    <span>{IMPORT_EXPORT.doneColumn}</span>
    <Choice
      label={IMPORT_EXPORT.doneColumn}
      options={[{ value: NONE, label: IMPORT_EXPORT.noColumn }, ...optionsOf(table.boxes)]}
      bind:value={() => String(choice.done ?? NONE), chooseDone}
    />
  </div>
{/if}
{#if table.likelySections !== null || (table.uncertain && table.sections.length > 0)}
  <div>
    <span>{IMPORT_EXPORT.sectionColumn}</span>
    <Choice
      label={IMPORT_EXPORT.sectionColumn}
      options={[{ value: NONE, label: IMPORT_EXPORT.noColumn }, ...optionsOf(table.sections)]}
      bind:value={() => String(choice.sections ?? NONE), chooseSections}
    />
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s3);
    margin-bottom: var(--s3);
  }
</style>
