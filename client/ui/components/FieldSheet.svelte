<script lang="ts">
  /** A dialog with a single text field, for a name or a share link. */
  import type { Snippet } from 'svelte'
  import Sheet from './Sheet.svelte'
  import { cleanLine } from '../../text/clean.ts'
  import { limitLength } from '../browser/limited-input.ts'

  interface Props extends Record<string, unknown> {
    title: string
    label: string
    value?: string
    act: string
    max?: number
    /** Validation error for the last submitted value. */
    problem?: string | null
    onkeep: (value: string) => void
    onclose: () => void
    /** Content below the field. */
    children?: Snippet
  }
  let { title, label, value = '', act, max, problem = null, onkeep, onclose, children }: Props = $props()

  const id = $props.id()

  function onsubmit(event: SubmitEvent & { currentTarget: HTMLFormElement }): void {
    event.preventDefault()
    onkeep(cleanLine(String(new FormData(event.currentTarget).get('field') ?? '')))
  }
</script>

<Sheet {title} {onclose}>
  <form {onsubmit}>
    <!-- svelte-ignore a11y_autofocus: this is the dialog's main control. -->
    <input
      name="field"
      dir="auto"
      translate="no"
      aria-label={label}
      aria-describedby={problem === null ? null : id}
      aria-invalid={problem !== null}
      {value}
      autocomplete="off"
      autofocus
      {@attach (field) => field.select()}
      {@attach max !== undefined && limitLength(max)}
    />
    <button type="submit" class="button solid">{act}</button>
  </form>
  <p {id} role="alert">{problem ?? ''}</p>
  {@render children?.()}
</Sheet>

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
    margin-top: var(--s1);
  }
  input {
    flex: 1 1 min(10rem, 100%);
    min-width: 0;
    min-height: 2.5rem;
    padding: 0 var(--s3);
    border: 1px solid var(--edge);
    border-radius: var(--r2);
    background: var(--paper);
    font-size: var(--text-row);
  }
  input:focus-visible {
    outline-offset: -1px;
  }
  .button {
    min-height: 2.5rem;
  }
  p {
    min-height: 1.25rem;
    margin-top: var(--s2);
    color: var(--trouble);
    font-size: var(--text-s);
  }
</style>
