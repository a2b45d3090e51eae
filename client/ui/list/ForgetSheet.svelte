<script lang="ts">
  /** Asks before a list is deleted from this browser, and offers to delete the server's copy too. */
  import { onMount } from 'svelte'
  import AskSheet from '../components/AskSheet.svelte'
  import Checkbox from '../components/Checkbox.svelte'
  import type { ForgetProps } from '../components/lazy-parts.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { forgetTitle, forgetWarning } from '../messages/forget.ts'
  import { GENERAL } from '../messages/general.ts'

  let { name, elsewhere, pending, isOpenElsewhere, onforget, onclose }: ForgetProps = $props()

  /** No event tells a page that another one has taken a lock. */
  const POLL_MS = 500
  const FRONT = textsOf('front')
  const SERVER_COPY = textsOf('serverCopy')
  /** A Stop contains the secret, so it is never sent over plain http. */
  let canDelete = $derived(elsewhere.serverCopy === 'present' && isSecureContext)
  let isChecked = $state(false)
  let fromServer = $derived(canDelete && isChecked)
  let isBlocked = $state(false)

  onMount(() => {
    // If this fails, Forget itself finds the other tab, or reports the failure.
    const check = (): void =>
      void isOpenElsewhere?.().then(
        (isOpen) => (isBlocked = isOpen),
        () => (isBlocked = false),
      )
    const timer = setInterval(check, POLL_MS)
    check()
    return () => clearInterval(timer)
  })
</script>

<AskSheet
  title={forgetTitle(name)}
  text={isBlocked ? FRONT.openElsewhere : forgetWarning(elsewhere, pending, fromServer)}
  yes={GENERAL.forget}
  no={GENERAL.cancel}
  {isBlocked}
  onyes={() => onforget(fromServer)}
  {onclose}
>
  {#if canDelete && !isBlocked}<Checkbox label={SERVER_COPY.deleteToo} isDestructive bind:checked={isChecked} />{/if}
</AskSheet>
