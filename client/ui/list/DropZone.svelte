<script lang="ts">
  /** Accepts files and text that are dropped on the page or pasted outside any field. Shows a hint while dragging. */
  import { IMPORT_EXPORT } from '../messages/import-export.ts'
  import { refuseDroppedFiles, watchDropAndPaste } from './drop-and-paste.ts'

  let { isEnabled, ontake }: { isEnabled: boolean; ontake: (what: readonly File[] | string) => void } = $props()

  let isOver = $state(false)
  $effect(() => {
    if (isEnabled) return watchDropAndPaste(ontake, (is) => (isOver = is))
    isOver = false
    return refuseDroppedFiles()
  })
</script>

{#if isOver}<p>{IMPORT_EXPORT.dropHere}</p>{/if}

<style>
  p {
    position: fixed;
    z-index: 3;
    inset: 4.5rem var(--s5) var(--s5);
    display: grid;
    place-items: center;
    border: 2px dashed var(--accent);
    border-radius: var(--r3);
    background: color-mix(in srgb, var(--water) 85%, transparent);
    color: var(--accent);
    font-weight: 550;
    pointer-events: none;
  }
</style>
