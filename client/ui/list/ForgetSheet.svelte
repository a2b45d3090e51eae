<script lang="ts">
  /** Asks before a list is deleted from this browser, and offers to delete the server's copy too. */
  import AskSheet from '../components/AskSheet.svelte'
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
  {#if canDelete}<label><input type="checkbox" bind:checked={isChecked} />{SERVER_COPY.deleteToo}</label>{/if}
</AskSheet>

<style>
  label {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: 2.75rem;
    margin-top: var(--s3);
    cursor: pointer;
  }
  input {
    flex: none;
    width: 1.25rem;
    height: 1.25rem;
    margin: 0;
    accent-color: var(--trouble);
  }
</style>
