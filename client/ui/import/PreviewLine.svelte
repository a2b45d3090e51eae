<script lang="ts">
  /** One line of an import preview: an item with its tick, or a heading. */
  import type { Snippet } from 'svelte'
  import Icon from '../components/Icon.svelte'
  import { GENERAL } from '../messages/general.ts'

  interface Props {
    text: string
    done: boolean
    heading?: true | undefined
    /** False if the line is left out. */
    isTaken?: boolean
    /** Remarks and buttons after the text. */
    children?: Snippet
  }
  let { text, done, heading, isTaken = true, children }: Props = $props()
</script>

<li class="{done ? 'done' : ''}{isTaken ? '' : ' out'}">
  {#if heading && isTaken}
    <span class="heading" role="heading" aria-level="3" dir="auto" translate="no">{text}</span>
  {:else}
    <i role="img" aria-label={done ? GENERAL.done : GENERAL.notDone} aria-hidden={!isTaken && !done}>
      <Icon name="check" size={14} />
    </i>
    <span dir="auto" translate="no">{text}</span>
  {/if}
  {@render children?.()}
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s3);
    min-height: 2.25rem;
    font-size: var(--text-row);
    content-visibility: auto;
    contain-intrinsic-height: auto 2.25rem;
  }
  /* Only excluded lines wrap, because their reason may need a second row. */
  li:not(.out) {
    flex-wrap: nowrap;
  }
  li > span {
    flex: 1 1 min(6rem, 100% - 2rem - var(--s3));
    min-width: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .heading {
    font-weight: 600;
  }
  i {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.25rem;
    height: 1.25rem;
    border: 1.5px solid var(--edge);
    border-radius: var(--r1);
    color: transparent;
  }
  .done i {
    border-color: var(--accent);
    background: var(--accent);
    color: var(--on-accent);
  }
  .done > span {
    color: var(--ink-3);
    text-decoration: line-through var(--edge);
  }
  .out > span {
    color: var(--ink-3);
  }
  .out i {
    border-style: dashed;
    border-color: var(--edge);
    background: none;
    color: transparent;
  }
  /* Forced colors would make the transparent tick of an open item visible. */
  li:not(.done) i > :global(*) {
    visibility: hidden;
  }
</style>
