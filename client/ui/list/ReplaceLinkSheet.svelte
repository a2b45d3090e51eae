<script lang="ts">
  /** Asks before the list's link is replaced, or says why that is not possible now. */
  import Checkbox from '../components/Checkbox.svelte'
  import Sheet from '../components/Sheet.svelte'
  import type { Action, View } from '../../view.ts'
  import { textsOf } from '../../i18n/language.svelte.ts'
  import { GENERAL, sentences } from '../messages/general.ts'
  import { forceClusterLabel } from '../messages/recovery.ts'

  interface Props {
    view: View
    onaction: (action: Action) => void
    ongoon: () => void
    onclose: () => void
  }
  let { view, onaction, ongoon, onclose }: Props = $props()

  const TEXTS = textsOf('replaceLink')
  const SERVER = textsOf('server')
  let isKept = $derived(view.elsewhere.serverCopy === 'present')
  let isEncrypted = $derived(view.elsewhere.privacy?.isEncrypted === true || view.onServer?.onlyEncrypted === true)
  let hasChoice = $derived(isKept && !isEncrypted && view.onServer?.canEncrypt === true)
  /** A readable list stays readable unless the user chooses otherwise. */
  let encrypt = $state(false)
  let obstacle = $derived(view.replacement?.obstacle ?? null)
  let isUnderWay = $derived(view.replacement?.isUnderWay === true)
  let offer = $derived(obstacle === 'noMajority' ? (view.recovery?.offer ?? null) : null)
  let isOff = $derived(obstacle !== null || isUnderWay)
  let status = $derived(obstacle === null ? (isUnderWay ? TEXTS.working : '') : TEXTS[obstacle])
</script>

<Sheet title={TEXTS.question} {onclose}>
  <p>{TEXTS.effect}</p>
  <p>{TEXTS.oldPages}</p>
  <p>{TEXTS.limit}</p>
  {#if isKept}
    <p>{sentences(TEXTS.keeper, isEncrypted || (hasChoice && encrypt) ? SERVER.neverGetsLink : SERVER.canRead)}</p>
  {/if}
  {#if hasChoice}<Checkbox label={SERVER.encrypt} disabled={isUnderWay} bind:checked={encrypt} />{/if}
  <p class="status" role="status">{status}</p>
  {#if view.replacement?.problem === 'not-stored'}<p class="trouble" role="alert">{TEXTS.failed}</p>{/if}
  <div class="sheet-actions">
    <!-- svelte-ignore a11y_autofocus: the safe choice gets the focus. -->
    <button type="button" class="button" autofocus onclick={onclose}>
      {isUnderWay ? GENERAL.close : GENERAL.cancel}
    </button>
    {#if offer !== null}
      <button type="button" class="button line" onclick={ongoon}>
        {forceClusterLabel(offer.missing)}
      </button>
    {/if}
    <!-- Not `disabled`, which would drop the focus. -->
    <button
      type="button"
      class="button solid"
      aria-disabled={isOff}
      onclick={() => isOff || onaction({ do: 'replace-link', ...(hasChoice && { encrypt }) })}
    >
      {TEXTS.action}
    </button>
  </div>
</Sheet>

<style>
  p {
    color: var(--ink-2);
  }
  p + p:not(:empty) {
    margin-top: var(--s3);
  }
  .status {
    color: var(--ink);
    font-weight: 600;
  }
  .trouble {
    color: var(--trouble);
  }
  [aria-disabled='true'] {
    opacity: 0.5;
    cursor: default;
  }
</style>
