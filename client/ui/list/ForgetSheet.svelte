<script lang="ts">
  /** Asks before a list is deleted from this browser, and offers to delete the server's copy too. */
  import AskSheet from '../components/AskSheet.svelte'
  import Checkbox from '../components/Checkbox.svelte'
  import type { ForgetProps } from '../components/lazy-parts.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { forgetTitle, forgetWarning } from '../messages/forget.ts'
  import { GENERAL } from '../messages/general.ts'

  let { name, elsewhere, pending, onforget, onclose }: ForgetProps = $props()

  const SERVER_COPY = textsOf('serverCopy')
  /** A Stop contains the secret, so it is never sent over plain http. */
  let canDelete = $derived(elsewhere.serverCopy === 'present' && isSecureContext)
  let isChecked = $state(false)
  let fromServer = $derived(canDelete && isChecked)
</script>

<AskSheet
  title={forgetTitle(name)}
  text={forgetWarning(elsewhere, pending, fromServer)}
  yes={GENERAL.forget}
  no={GENERAL.cancel}
  onyes={() => onforget(fromServer)}
  {onclose}
>
  {#if canDelete}<Checkbox label={SERVER_COPY.deleteToo} isDestructive bind:checked={isChecked} />{/if}
</AskSheet>
