<script lang="ts">
  /** The language picker. Each language is listed by its native name, and a choice applies immediately. */
  import Sheet from './Sheet.svelte'
  import { GENERAL } from '../messages/general.ts'
  import { language, LANGUAGES, type Choice } from '../../i18n/language.svelte.ts'

  let { onclose }: { onclose: () => void } = $props()

  const name = $props.id()
  const codes = Object.keys(LANGUAGES) as (keyof typeof LANGUAGES)[]
</script>

{#snippet option(choice: Choice, label: string)}
  <input type="radio" {name} checked={language.choice === choice} onchange={() => void language.choose(choice)} />{
    label
  }
{/snippet}

<Sheet title={GENERAL.language} {onclose}>
  <fieldset>
    <legend class="hide">{GENERAL.language}</legend>
    <label>{@render option('browser', GENERAL.browserDefault)}</label>
    {#each codes as code (code)}
      <label lang={code} translate="no">{@render option(code, LANGUAGES[code])}</label>
    {/each}
  </fieldset>
</Sheet>

<style>
  fieldset {
    margin: 0 calc(-1 * var(--s3));
    padding: 0;
    border: 0;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: 2.75rem;
    padding: 0 var(--s3);
    border-radius: var(--r2);
    cursor: pointer;
  }
  label:hover {
    background: var(--hover);
  }
  input {
    width: 1.125rem;
    height: 1.125rem;
    margin: 0;
    accent-color: var(--accent);
  }
</style>
