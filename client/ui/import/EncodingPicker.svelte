<script lang="ts">
  /** Names the legacy encoding that was detected, and lets the user choose another. Shows nothing for Unicode. */
  import { language, textsOf } from '../../i18n/language.svelte.ts'
  import { LEGACY_ENCODINGS, type EncodingUse, type LegacyEncoding } from '../../import/legacy-encodings.ts'
  import type { Sources } from './sources.svelte.ts'

  let { sources, use }: { sources: Sources; use: EncodingUse } = $props()

  const ENCODINGS = textsOf('encodings')
  const id = $props.id()
  let detected = $derived(sources.detected[use])
  let languageNames = $derived(new Intl.DisplayNames(language.code, { type: 'language' }))
  /** If the files differ, each of their encodings can be chosen for all of them. */
  let others = $derived(
    LEGACY_ENCODINGS.filter((one) => one.uses.includes(use) && (detected.length > 1 || one !== detected[0])).toSorted(
      (a, b) => titleOf(a).localeCompare(titleOf(b), language.code),
    ),
  )

  function titleOf({ family, name }: LegacyEncoding): string {
    const groups: Readonly<Record<string, string>> = ENCODINGS.families
    const title = groups[family] ?? languageNames.of(family) ?? family
    return `${title.charAt(0).toUpperCase()}${title.slice(1)} (${name})`
  }

  function choose(value: string): void {
    const encoding = others.find((one) => one.id === value)
    void sources.chooseEncoding(use, encoding)
  }
</script>

{#if detected.length > 0}
  <div>
    <label for={id}>{ENCODINGS[use]}</label>
    <select {id} bind:value={() => sources.chosen[use]?.id ?? '', choose}>
      <option value="">{detected.map(titleOf).join(', ')}</option>
      {#each others as encoding (encoding.id)}
        <option value={encoding.id}>{titleOf(encoding)}</option>
      {/each}
    </select>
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
  select {
    flex: 1 1 12rem;
    width: 0;
    max-width: 22rem;
    min-height: 2.25rem;
    padding: 0 var(--s1);
    border: 1px solid var(--edge);
    border-radius: var(--r2);
    background: var(--paper);
    color: var(--ink);
    font: inherit;
    text-overflow: ellipsis;
  }
</style>
