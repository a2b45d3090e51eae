<script lang="ts">
  /** A dialog that copies or saves the links of all lists, for the user's next device. */
  import { onMount } from 'svelte'
  import { copyText } from '../browser/clipboard-and-files.ts'
  import { saveAsFile } from '../browser/download.ts'
  import Icon from '../components/Icon.svelte'
  import Sheet from '../components/Sheet.svelte'
  import UserText from '../components/UserText.svelte'
  import { asLinkList } from '../../text/link-list.ts'
  import type { FrontScreen, ListSummary } from '../../view.ts'
  import { MOVE } from '../messages/front.ts'
  import { GENERAL } from '../messages/general.ts'
  import { moveTexts } from '../messages/move.ts'

  interface Props extends Record<string, unknown> {
    lists: readonly ListSummary[]
    confirmCopies: FrontScreen['confirmCopies']
    onclose: () => void
  }
  let { lists, confirmCopies, onclose }: Props = $props()

  let current = $derived(lists.filter(({ isReplaced }) => isReplaced !== true))
  let copied = $state<boolean | null>(null)
  onMount(() => confirmCopies?.())

  async function copy(): Promise<void> {
    copied = await copyText(asLinkList(current))
  }
</script>

<Sheet title={MOVE.title} {onclose}>
  <p>{MOVE.how}</p>
  <p class="warning">{MOVE.warning}</p>
  <div aria-live="polite">
    {#each moveTexts(lists) as text (text)}
      <p><UserText {text} /></p>
    {/each}
  </div>
  <p class={['result', { trouble: copied === false }]} role="status">
    {copied === null ? '' : copied ? GENERAL.copied : MOVE.notCopied}
  </p>
  <div class="acts sheet-actions">
    <button
      type="button"
      class="button"
      onclick={() => saveAsFile(`${GENERAL.app} ${MOVE.title}`, asLinkList(current))}
    >
      {MOVE.save}
    </button>
    <!-- svelte-ignore a11y_autofocus: this is the dialog's main control. -->
    <button type="button" class="button solid" autofocus onclick={copy}>
      <Icon name={copied === true ? 'check' : 'copy'} />{MOVE.copy}
    </button>
  </div>
</Sheet>

<style>
  p {
    margin-bottom: var(--s3);
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .warning {
    color: var(--ink);
    font-weight: 600;
  }
  .result {
    min-height: 1lh;
    margin-bottom: var(--s1);
    font-size: var(--text-s);
    text-align: end;
  }
  .trouble {
    color: var(--trouble);
  }
</style>
