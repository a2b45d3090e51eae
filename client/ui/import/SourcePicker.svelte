<script lang="ts">
  /** The import dialogs' paste field and file picker. Shows the chosen files, and why any of them cannot be read. */
  import Icon from '../components/Icon.svelte'
  import type { Unread } from '../../import/types.ts'
  import { IMPORT_EXPORT } from '../messages/import-export.ts'
  import { importFailureText } from '../messages/import-preview.ts'
  import EncodingPicker from './EncodingPicker.svelte'
  import type { Sources } from './sources.svelte.ts'
  import { pasteWithTicks } from './paste-with-ticks.ts'
  import UnreadNote from './UnreadNote.svelte'

  interface Props {
    sources: Sources
    /** What the chosen columns of tables leave out. */
    unread: readonly Unread[]
    /** A summary shown after the names of successfully read files. */
    about?: string
  }
  let { sources, unread, about = '' }: Props = $props()

  const REFUSALS_SHOWN = 100
  let picker = $state<HTMLInputElement | null>(null)
  let isTyped = $derived(sources.files.length === 0)

  function onpaste(event: ClipboardEvent & { readonly currentTarget: HTMLTextAreaElement }): void {
    if (sources.admit(event.clipboardData?.getData('text/plain') ?? '')) pasteWithTicks(event)
    else event.preventDefault()
  }
</script>

<input
  bind:this={picker}
  type="file"
  class="hide"
  tabindex="-1"
  aria-hidden="true"
  multiple
  onchange={(event) => {
    const picked = [...(event.currentTarget.files ?? [])]
    if (picked.length > 0) void sources.load(picked)
    event.currentTarget.value = ''
  }}
/>
{#if isTyped}
  <!-- svelte-ignore a11y_autofocus: this is the dialog's main control. -->
  <textarea
    rows={sources.text === '' ? 4 : 2}
    dir="auto"
    translate="no"
    aria-label={IMPORT_EXPORT.pasteOrChoose}
    placeholder={IMPORT_EXPORT.pasteOrChoose}
    autofocus
    value={sources.text}
    {onpaste}
    onbeforeinput={(event) => event.data !== null && !sources.admit(event.data) && event.preventDefault()}
    oninput={(event) => sources.type(event.currentTarget.value)}
  ></textarea>
{/if}
<p class="from">
  {#if isTyped}
    <span class="fits">{IMPORT_EXPORT.formats}</span>
  {:else}
    <Icon name="file" />
    <span>
      <b dir="auto" translate="no">{sources.files.join(', ')}</b>{sources.good.length === 0 || about === ''
        ? ''
        : `, ${about}`}
    </span>
  {/if}
  <button type="button" class="button small text" onclick={() => picker?.click()}>
    {isTyped ? IMPORT_EXPORT.chooseAFile : IMPORT_EXPORT.anotherFile}
  </button>
</p>
<EncodingPicker {sources} use="text" />
<EncodingPicker {sources} use="names" />
{#if sources.refused.length > 0}
  <div class="trouble" role="alert">
    {#each sources.refused.slice(0, REFUSALS_SHOWN) as { file, why }, at (at)}
      <p>
        {#if file !== '' && (sources.files.length > 1 || file !== sources.files[0])}
          <b dir="auto" translate="no">
            {file}
          </b>:
        {/if}
        {importFailureText(why)}
      </p>
    {/each}
    {#if sources.refused.length > REFUSALS_SHOWN}<p>…</p>{/if}
  </div>
{/if}
<UnreadNote unread={[...sources.unread, ...unread]} />

<style>
  textarea {
    display: block;
    width: 100%;
    margin-top: var(--s1);
    padding: var(--s2) var(--s3);
    border: 1px solid var(--edge);
    border-radius: var(--r2);
    background: var(--paper);
    color: inherit;
    font: inherit;
    resize: vertical;
  }
  .from {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    margin: var(--s2) 0 var(--s3);
    color: var(--ink-2);
  }
  b {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .from b {
    color: var(--ink);
  }
  /* Truncated, because the user may choose hundreds of files. */
  .from span {
    flex: 1 1 min(9rem, 100% - 2rem);
    max-height: 4lh;
    overflow: auto;
  }
  .from .fits {
    flex-basis: min(14rem, 100%);
    max-height: none;
  }
  .from .button {
    flex: none;
    margin-inline-start: auto;
  }
  .trouble {
    max-height: 9rem;
    margin-bottom: var(--s3);
    overflow: auto;
    color: var(--trouble);
  }
</style>
