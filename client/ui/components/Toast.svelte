<script lang="ts">
  /**
   * A toast at the bottom of the page. It stays for 6 s, or 10 s if it has an action, and as long as it is hovered or
   * focused.
   */
  import { keepClear } from '../browser/keep-clear.ts'
  import Icon from './Icon.svelte'
  import UserText from './UserText.svelte'
  import type { ToastButton } from '../list/toast-queue.svelte.ts'
  import { GENERAL } from '../messages/general.ts'

  interface Props {
    text: string
    buttons: readonly ToastButton[]
    onend: () => void
  }
  let { text, buttons, onend }: Props = $props()

  let isHeld = $state(false)
  let durationMs = $derived(buttons.length === 0 ? 6_000 : 10_000)
  $effect(() => {
    if (isHeld) return
    const timer = setTimeout(onend, durationMs)
    return () => clearTimeout(timer)
  })
</script>

<!-- svelte-ignore a11y_no_static_element_interactions: hovering only pauses the toast's timer. -->
<div
  class="toast"
  onpointerenter={() => (isHeld = true)}
  onpointerleave={() => (isHeld = false)}
  onfocusin={() => (isHeld = true)}
  onfocusout={() => (isHeld = false)}
  {@attach (toast) => keepClear(toast, () => isHeld)}
>
  <span class={{ long: buttons.length > 1 && text.length > 30 }}><UserText {text} /></span>
  {#each buttons as { label, act } (label)}
    <button type="button" class="button small act" onclick={act}>{label}</button>
  {:else}
    <button type="button" class="button small square" aria-label={GENERAL.dismiss} onclick={onend}>
      <Icon name="close" />
    </button>
  {/each}
</div>

<style>
  .toast {
    position: fixed;
    left: 50%;
    bottom: var(--s5);
    z-index: 20;
    translate: -50% 0;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    column-gap: var(--s3);
    min-height: 2.75rem;
    width: max-content;
    max-width: calc(100vw - 2rem);
    padding-inline: var(--s4) 0.375rem;
    border-radius: var(--r2);
    background: var(--ink);
    color: var(--paper);
    box-shadow: var(--lift-2);
    animation: rise var(--calm) var(--ease);
  }
  @keyframes rise {
    from {
      opacity: 0;
      translate: -50% 8px;
    }
  }
  span {
    flex: 1 1 min(8rem, 100%);
    /* The toast is only as wide as its content, so a short text must still leave space for the button. */
    min-width: min(8rem, 100vw - 8rem);
    overflow-wrap: anywhere;
    padding-block: 0.375rem;
  }
  /* Two buttons beside a long text would leave it a narrow column. */
  .long {
    flex-basis: auto;
  }
  .button {
    color: inherit;
  }
  .button:hover {
    background: rgb(127 150 160 / 0.25);
  }
  .button:focus-visible {
    outline-color: currentColor;
  }
  .act {
    font-weight: 650;
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-underline-offset: 0.2em;
  }
  /* Sits above the add box. */
  @media (min-width: 40.01rem) and (min-height: 480px) {
    .toast {
      bottom: 4.25rem;
    }
  }
  @media (max-width: 40rem) {
    .toast {
      bottom: calc(4.25rem + env(safe-area-inset-bottom) + var(--keyboard));
    }
  }
  @media (forced-colors: active) {
    .toast {
      border: 1px solid CanvasText;
    }
  }
  @media print {
    .toast {
      display: none;
    }
  }
</style>
