<script lang="ts">
  /** A modal dialog, centred, or at the bottom on a phone. Esc, Back and an outside click close it. */
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'
  import UserText from './UserText.svelte'
  import { rememberFocus } from '../browser/focus-recovery.ts'
  import { GENERAL } from '../messages/general.ts'

  interface Props {
    title: string
    /** The name for screen readers, if it differs from the title. */
    label?: string
    wide?: boolean
    onclose: () => void
    children: Snippet
  }
  let { title, label, wide = false, onclose, children }: Props = $props()

  const id = $props.id()

  let dialog: HTMLDialogElement
  let isClosed = false
  let wasClicked = false

  function open(): () => void {
    const restoreFocus = rememberFocus()
    dialog.showModal()
    // With a large font size, the browser scrolls to the focused element. Show the title instead, if both fit.
    dialog.scrollTop = 0
    document.activeElement?.scrollIntoView({ block: 'nearest' })
    return () => {
      isClosed = true
      // The browser has not restored focus if the opener is gone, or if the parent unmounted the dialog without closing
      // it.
      if (document.activeElement === document.body) restoreFocus()
    }
  }

  /**
   * Closes the dialog while it is still in the document, so that the browser restores focus. Calls `onclose` directly,
   * because the `close` event is asynchronous.
   */
  function close(): void {
    if (isClosed) return
    isClosed = true
    dialog.close()
    onclose()
  }

  /** Ignores `cancel` events that bubble up from a file input inside the dialog. */
  function cancel(event: Event): void {
    if (event.target !== dialog) return
    event.preventDefault()
    close()
  }

  /** The second half of a double click on the opener lands on the backdrop, or on an unread button. */
  function ignoreOpeningClick(event: MouseEvent): void {
    wasClicked ||= event.detail <= 1
    if (wasClicked) return
    event.preventDefault()
    event.stopPropagation()
  }
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions: a backdrop click closes the sheet; keyboard users have Esc and the close button. -->
<dialog
  class={['sheet', { spread: wide }]}
  aria-labelledby={label === undefined ? id : `${id}-called`}
  bind:this={dialog}
  oncancel={cancel}
  onclose={close}
  onmousedowncapture={ignoreOpeningClick}
  onclickcapture={ignoreOpeningClick}
  onclick={(event) => event.target === dialog && event.detail <= 1 && close()}
  {@attach open}
>
  {#if label !== undefined}
    <span id="{id}-called" hidden><UserText text={label} /></span>
  {/if}
  <div class="inside">
    <header>
      <h2 {id}><UserText text={title} /></h2>
      <button type="button" class="button square" aria-label={GENERAL.close} onclick={close}>
        <Icon name="close" />
      </button>
    </header>
    <div class="body">{@render children()}</div>
  </div>
</dialog>

<style>
  .sheet {
    width: min(30rem, calc(100vw - 2rem));
    bottom: var(--keyboard);
    max-height: calc(100dvh - 2rem - var(--keyboard));
    margin: auto;
    padding: 0;
    border: 0;
    border-radius: var(--r3);
    background: var(--raised);
    color: var(--ink);
    box-shadow: var(--lift-2);
    overflow: hidden auto;
    overscroll-behavior: contain;
    animation: come var(--calm) var(--ease);
  }
  .spread {
    width: min(60rem, calc(100vw - 2rem));
  }
  .sheet::backdrop {
    background: var(--veil);
    animation: veil var(--calm) ease-out;
  }
  @keyframes come {
    from {
      opacity: 0;
      translate: 0 8px;
    }
  }
  @keyframes veil {
    from {
      opacity: 0;
    }
  }
  header {
    display: flex;
    align-items: center;
    min-height: 3.25rem;
    padding-block: var(--s2);
    padding-inline: var(--s5) var(--s3);
  }
  h2 {
    flex: 1;
    font-size: 1.0625rem;
    font-weight: 640;
    letter-spacing: -0.012em;
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .body {
    padding: 0 var(--s5) var(--s5);
  }
  /* Keeps the header visible when the browser scrolls to the focused element. */
  @media (min-height: 480px) {
    header {
      position: sticky;
      top: 0;
      z-index: 1;
      background: inherit;
    }
    .inside {
      background: inherit;
    }
    .sheet {
      scroll-padding-top: 5rem;
    }
  }
  @media (max-width: 40rem) {
    .sheet {
      width: 100%;
      max-width: none;
      max-height: calc(100dvh - 3rem - var(--keyboard));
      margin: auto 0 0;
      border-radius: 1rem 1rem 0 0;
      padding-bottom: env(safe-area-inset-bottom);
    }
    @keyframes come {
      from {
        translate: 0 1.5rem;
        opacity: 0;
      }
    }
  }
  @media (forced-colors: active) {
    .sheet {
      border: 1px solid CanvasText;
    }
  }
  /* Sheets are not printed, except for a QR code, which then replaces the page. */
  @media print {
    .sheet:not(:has(:global(svg[role='img']))),
    .sheet::backdrop,
    :global(body:has(dialog[open] svg[role='img']) main) {
      display: none !important;
    }
  }
</style>
