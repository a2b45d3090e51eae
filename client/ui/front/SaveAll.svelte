<script lang="ts">
  /** A dialog that exports all of this browser's lists to one text file. */
  import { onDestroy } from 'svelte'
  import { saveAsFile } from '../browser/download.ts'
  import type { SaveAllProps } from '../components/lazy-parts.ts'
  import UserText from '../components/UserText.svelte'
  import Sheet from '../components/Sheet.svelte'
  import { asTexts } from '../../text/saved-copy.ts'
  import type { ListSummary } from '../../view.ts'
  import { aboutLists } from '../messages/front.ts'
  import { GENERAL } from '../messages/general.ts'
  import { EVERYTHING, IMPORT_EXPORT, notInCopy } from '../messages/import-export.ts'

  let { lists, copyOf, onclose }: SaveAllProps = $props()

  let stage: 'asking' | 'reading' | 'closed' = 'asking'
  let missing = $state.raw<readonly ListSummary[]>([])
  let behind = $state.raw<readonly ListSummary[]>([])
  onDestroy(() => (stage = 'closed'))

  async function save(): Promise<void> {
    if (stage !== 'asking') return
    stage = 'reading'
    const all = lists
    const read = await Promise.all(all.map(({ id }) => copyOf(id).catch(() => null)))
    // The sheet may have been closed in the meantime.
    if (stage !== 'reading') return
    stage = 'asking'
    const copies = read.filter((copy) => copy !== null)
    missing = all.filter((_, k) => read[k] === null)
    behind = all.filter((_, k) => read[k]?.isBehind === true)
    // The Swedish locale gives ISO 8601 dates, so the files sort by name.
    if (copies.length > 0) saveAsFile(`${GENERAL.app} ${new Date().toLocaleDateString('sv-SE')}`, asTexts(copies))
    if (missing.length + behind.length === 0) onclose()
  }
</script>

<Sheet title={EVERYTHING.save} {onclose}>
  <p>{EVERYTHING.whatItHas}</p>
  <p>{EVERYTHING.importedAsNew}</p>
  <p class="trouble" role="alert">
    <UserText text={`${notInCopy(missing)} ${aboutLists(EVERYTHING.behind, behind)}`.trim()} />
  </p>
  <div class="acts sheet-actions">
    <button type="button" class="button" onclick={onclose}>
      {missing.length + behind.length > 0 ? GENERAL.close : IMPORT_EXPORT.cancel}
    </button>
    <!-- svelte-ignore a11y_autofocus: this is the dialog's main control. -->
    <button type="button" class="button solid" autofocus onclick={save}>{EVERYTHING.saveNow}</button>
  </div>
</Sheet>

<style>
  p {
    margin-bottom: var(--s3);
    color: var(--ink-2);
  }
  .trouble {
    color: var(--trouble);
  }
</style>
