<script lang="ts" generics="T extends string">
  /** A radio group styled as buttons. */
  interface Props {
    label: string
    options: readonly { readonly value: T; readonly label: string }[]
    value: T
  }
  let { label, options, value = $bindable() }: Props = $props()

  const name = $props.id()
</script>

<fieldset>
  <legend class="hide">{label}</legend>
  {#each options as option (option.value)}
    <label class={{ on: option.value === value }}>
      <input class="hide" type="radio" {name} value={option.value} bind:group={value} />{option.label}
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    min-width: 0;
    margin: 0;
    padding: 3px;
    border: 0;
    border-radius: 0.625rem;
    background: var(--water);
  }
  label {
    display: inline-flex;
    align-items: center;
    min-height: 1.75rem;
    padding: 0 var(--s2);
    border-radius: 0.4375rem;
    color: var(--ink-2);
    font: 550 var(--text-s) / 1 var(--sans);
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  .on {
    background: var(--raised);
    color: var(--ink);
    box-shadow: var(--lift-1);
  }
  label:has(:focus-visible) {
    outline: 2px solid var(--accent);
  }
  @supports not selector(:has(*)) {
    label:focus-within {
      outline: 2px solid var(--accent);
    }
  }
  @media (pointer: coarse) {
    label {
      min-height: 2.25rem;
    }
  }
  @media (forced-colors: active) {
    .on {
      outline: 2px solid Highlight;
      outline-offset: -2px;
    }
  }
</style>
