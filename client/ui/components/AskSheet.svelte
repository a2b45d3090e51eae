<script lang="ts">
  /** A confirmation dialog with an explanation and two buttons. */
  import type { Snippet } from 'svelte'
  import UserText from './UserText.svelte'
  import Sheet from './Sheet.svelte'

  interface Props {
    title: string
    text: string
    yes: string
    no: string
    /** Confirming loses no data, so its button is styled as the primary one. */
    isSafe?: boolean
    /** Confirming is not possible now, and `text` says why. */
    isBlocked?: boolean
    onyes: () => void
    onclose: () => void
    /** Options below the explanation. */
    children?: Snippet
  }
  let { title, text, yes, no, isSafe = false, isBlocked = false, onyes, onclose, children }: Props = $props()
</script>

<Sheet {title} {onclose}>
  <p aria-live="polite"><UserText {text} /></p>
  {@render children?.()}
  <div class="acts sheet-actions">
    <!-- svelte-ignore a11y_autofocus: the safe choice gets the focus. -->
    <button type="button" class="button" autofocus onclick={onclose}>{no}</button>
    <button type="button" class="button {isSafe ? 'solid' : 'line'}" disabled={isBlocked} onclick={onyes}>{yes}</button>
  </div>
</Sheet>

<style>
  p {
    color: var(--ink-2);
  }
</style>
