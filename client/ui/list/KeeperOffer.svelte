<script lang="ts">
  /** Turns the keeper on or off for this list, and explains the benefit and the privacy cost. */
  import Checkbox from '../components/Checkbox.svelte'
  import Icon from '../components/Icon.svelte'
  import type { Privacy, ServerCopy } from '../../view.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { GENERAL, sentences } from '../messages/general.ts'
  import { keptTitle, privacyText } from '../messages/share.ts'
  import { offersChoice, willEncrypt } from './encryption-default.ts'

  interface Props extends Record<string, unknown> {
    copy: ServerCopy
    privacy: Privacy | undefined
    /** No peer that has the list is connected yet. */
    isWaiting?: boolean
    onkeep: (on: boolean, encrypt: boolean) => void
  }
  let { copy, privacy = {}, isWaiting = false, onkeep }: Props = $props()

  const SERVER = textsOf('server')
  const SERVER_COPY = textsOf('serverCopy')
  let isOff = $derived(copy.is === 'off' || copy.is === 'lost')
  let canStop = $derived(copy.isReadOnly !== true && (copy.problem === 'notDeleted' || (!isOff && copy.is !== 'going')))
  let isBusy = $derived(copy.is === 'coming' || copy.is === 'going')
  let title = $derived.by(() => {
    if (copy.is === 'unreachable') return SERVER_COPY.notConnected
    return copy.is === 'off' || copy.is === 'lost'
      ? SERVER.keep
      : copy.is === 'on'
        ? keptTitle(privacy)
        : SERVER[copy.is]
  })
  let benefit = $derived.by(() => {
    if (isWaiting) return SERVER.waiting
    return isOff || copy.is === 'coming' ? SERVER.keepHelp : SERVER.keepsHelp
  })
  let choice = $state<boolean | null>(null)
  let encrypt = $derived(willEncrypt(copy, privacy, choice))
  /** Where a press may send the link, or the server may read the list anyway, the user must learn that first. */
  let isButtonFirst = $derived(copy.is === 'off' && willEncrypt(copy, privacy, null) && !privacy.isLinkKnown)
  let whoReads = $derived.by(() => {
    if (!isOff) {
      const canMigrate = copy.is === 'on' && canStop && !isWaiting && copy.canEncrypt && !privacy.isEncrypted
      return sentences(privacyText(privacy), canMigrate ? SERVER.replaceToEncrypt : '')
    }
    const warning = privacy.isEncrypted && !copy.canEncrypt ? SERVER.cannotEncrypt : ''
    // A server that has had the link might still recover the list.
    const price = encrypt && !privacy.isLinkKnown ? SERVER.needsLink : ''
    return sentences(warning, privacyText({ ...privacy, isEncrypted: encrypt }, SERVER.neverGetsLink), price)
  })
</script>

{#snippet keep()}
  <button type="button" class="button line keep" onclick={() => onkeep(true, encrypt)}>
    <Icon name="lighthouse" />{title}
  </button>
{/snippet}

<div class="server">
  {#if copy.is === 'lost'}
    <p class="lost" role="status">{copy.isStopped ? SERVER.stopped + GENERAL.stop : SERVER.lost}</p>
  {/if}
  {#if isButtonFirst}
    {@render keep()}
    <p class="fine">{benefit}</p>
  {:else if isOff}
    <p class="is">{SERVER.offer}</p>
  {:else}
    <p class="is" role="status"><Icon name="lighthouse" />{title}{isBusy ? '…' : ''}</p>
  {/if}
  {#if isOff && offersChoice(copy)}
    <Checkbox
      label={privacy.isLinkKnown || privacy.isUnverified ? SERVER.encryptOnly : SERVER.encrypt}
      bind:checked={() => encrypt, (checked) => (choice = checked)}
    />
  {/if}
  <p class="fine">
    {isButtonFirst ? whoReads : sentences(benefit, whoReads)}
    {#if canStop}
      <button type="button" class="button small text" onclick={() => onkeep(false, false)}>
        {SERVER.stop}
      </button>
    {/if}
  </p>
  {#if isOff && !isButtonFirst}{@render keep()}{/if}
  {#if copy.problem !== null}<p class="fine trouble" role="alert">{SERVER[copy.problem]}</p>{/if}
</div>

<style>
  .server {
    margin-top: var(--s4);
  }
  .is {
    display: flex;
    align-items: center;
    gap: var(--s2);
    font-weight: 600;
  }
  .keep {
    margin-top: var(--s3);
  }
  .keep:first-child {
    margin-top: 0;
  }
  .lost {
    margin-bottom: var(--s3);
    text-wrap: pretty;
  }
  .fine {
    margin-top: var(--s2);
    font-size: var(--text-s);
    color: var(--ink-2);
    text-wrap: pretty;
  }
  .trouble {
    color: var(--trouble);
  }
</style>
