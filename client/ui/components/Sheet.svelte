<script lang="ts">
  /** A sheet over the page: a modal dialog, centred, or at the bottom on a phone. Esc, Back and a click outside close it. */
  import type { Snippet } from 'svelte'
  import Icon from './Icon.svelte'
  import Said from './UserText.svelte'
  import { WORDS } from '../messages/general.ts'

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

  function open(): () => void {
    const opener = document.activeElement
    dialog.showModal()
    // With large letters, the browser scrolls to what has the focus. The title comes first.
    dialog.scrollTop = 0
    document.activeElement?.scrollIntoView({ block: 'nearest' })
    return () => {
      isClosed = true
      // The page closed the sheet. It is no longer in the document, so the browser has not returned the focus.
      if (document.activeElement === document.body && opener instanceof HTMLElement) opener.focus({ preventScroll: true })
    }
  }

  /** The browser returns the focus while the sheet is still in the document, and reports the closing only later. */
  function close(): void {
    if (isClosed) return
    isClosed = true
    dialog.close()
    onclose()
  }

  /** A file chooser in the sheet is cancelled, too. */
  function cancel(event: Event): void {
    if (event.target !== dialog) return
    event.preventDefault()
    close()
  }
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions: a press beside the sheet closes it; the keyboard has Esc and the button. -->
<dialog
  class="sheet"
  class:spread={wide}
  aria-labelledby={label === undefined ? id : `${id}-called`}
  bind:this={dialog}
  oncancel={cancel}
  onclose={close}
  onclick={(event) => event.target === dialog && close()}
  {@attach open}
>
  {#if label !== undefined}<span id="{id}-called" hidden><Said words={label} /></span>{/if}
  <div class="inside">
    <header>
      <h2 {id}><Said words={title} /></h2>
      <button type="button" class="button square" aria-label={WORDS.close} onclick={close}><Icon name="close" /></button>
    </header>
    <div class="body">{@render children()}</div>
  </div>
</dialog>

<style>
  .sheet {
    width: min(30rem, calc(100vw - 2rem));
    max-height: calc(100dvh - 2rem);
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
  /* However far the browser scrolls to what has the focus. */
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
      max-height: calc(100dvh - 3rem);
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
  /* Only a QR code is worth printing, and then replaces the page. */
  @media print {
    .sheet:not(:has(:global([role='img']))),
    .sheet::backdrop,
    :global(body:has(dialog[open] [role='img']) main) {
      display: none !important;
    }
  }
</style>
