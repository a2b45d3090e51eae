<script lang="ts">
  /** A dialog that exports the list as text, Markdown or JSON. */
  import { onDestroy } from 'svelte'
  import { saveAsFile } from '../browser/download.ts'
  import Sheet from '../components/Sheet.svelte'
  import UserText from '../components/UserText.svelte'
  import { asJson, asMarkdown } from '../../text/export-formats.ts'
  import { asText } from '../../text/saved-copy.ts'
  import type { SaveProps } from '../components/lazy-parts.ts'
  import { aboutLists } from '../messages/front.ts'
  import { GENERAL } from '../messages/general.ts'
  import { COPIES, EVERYTHING, IMPORT_EXPORT } from '../messages/import-export.ts'

  let { read, onclose }: SaveProps = $props()

  const EXPORTERS = { txt: asText, md: asMarkdown, json: asJson } as const
  type Kind = keyof typeof EXPORTERS

  let stage = $state.raw<'choosing' | 'reading' | 'closed'>('choosing')
  let warning = $state('')
  onDestroy(() => (stage = 'closed'))

  async function save(kind: Kind): Promise<void> {
    if (stage === 'reading') return
    stage = 'reading'
    warning = ''
    const copy = await Promise.resolve(read()).catch(() => null)
    // The sheet may have been closed in the meantime.
    if (stage !== 'reading') return
    stage = 'choosing'
    warning = copy === null ? IMPORT_EXPORT.noCopy : aboutLists(EVERYTHING.behind, copy.isBehind ? [copy] : [])
    if (copy === null) return
    saveAsFile(copy.name, EXPORTERS[kind](copy.name, copy.items), `.${kind}`)
    if (warning === '') onclose()
  }
</script>

<Sheet title={GENERAL.saveACopy} {onclose}>
  <ul>
    {#each Object.keys(EXPORTERS) as Kind[] as kind (kind)}
      {const [label, use] = $derived(COPIES[kind])}
      <li>
        <button type="button" onclick={() => save(kind)}><b>{label}</b><small>{use}</small></button>
      </li>
    {/each}
  </ul>
  <p role="alert"><UserText text={warning} /></p>
</Sheet>

<style>
  ul {
    margin: 0 calc(-1 * var(--s3));
    list-style: none;
  }
  button {
    display: grid;
    gap: 0.125rem;
    width: 100%;
    min-height: 3rem;
    padding: var(--s2) var(--s3);
    border: 0;
    border-radius: var(--r2);
    background: none;
    color: inherit;
    font: inherit;
    text-align: start;
    cursor: pointer;
  }
  button:hover {
    background: var(--hover);
  }
  b {
    font-weight: 550;
  }
  p {
    color: var(--trouble);
  }
  small {
    color: var(--ink-2);
    font-size: var(--text-s);
  }
</style>
