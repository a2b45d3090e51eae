<script lang="ts">
  /** Asks before the list's link is replaced, or says why that is not possible now. */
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
  let obstacle = $derived(view.replacement?.obstacle ?? null)
  let isUnderWay = $derived(view.replacement?.isUnderWay === true)
  let offer = $derived(obstacle === 'noMajority' ? (view.recovery?.offer ?? null) : null)
  let isOff = $derived(obstacle !== null || isUnderWay)
  let status = $derived(obstacle === null ? (isUnderWay ? TEXTS.working : '') : TEXTS[obstacle])
</script>

<Sheet title={TEXTS.question} {onclose}>
  <p>{sentences(TEXTS.effect, view.elsewhere.serverCopy === 'present' ? TEXTS.keeper : '')}</p>
  <p>{TEXTS.oldPages}</p>
  <p>{TEXTS.limit}</p>
  <p class="status" role="status">{status}</p>
  {#if view.replacement?.problem === 'not-stored'}<p class="trouble" role="alert">{TEXTS.failed}</p>{/if}
  <div class="sheet-actions">
    <!-- svelte-ignore a11y_autofocus: the safe choice gets the focus. -->
    <button type="button" class="button" autofocus onclick={onclose}
      >{isUnderWay ? GENERAL.close : GENERAL.cancel}</button
    >
    {#if offer !== null}<button type="button" class="button line" onclick={ongoon}
        >{forceClusterLabel(offer.missing)}</button
      >{/if}
    <!-- Not `disabled`, which would drop the focus. -->
    <button
      type="button"
      class="button solid"
      aria-disabled={isOff}
      onclick={() => isOff || onaction({ do: 'replace-link' })}>{TEXTS.action}</button
    >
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
