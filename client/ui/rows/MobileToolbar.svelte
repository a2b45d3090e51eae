<script lang="ts">
  /** A toolbar above a phone's keyboard while an item is edited. It replaces the row's drag handle and menu. */
  import type { Controls } from '../list/controls.svelte.ts'
  import Icon from '../components/Icon.svelte'
  import type { Item } from '../../view.ts'
  import { GENERAL } from '../messages/general.ts'
  import { ITEM } from '../messages/items.ts'
  import { TAKING } from '../messages/taking.ts'

  let { controls, item }: { controls: Controls; item: Item } = $props()

  /** Keep the focus in the field, or the keyboard would close. */
  const keepFocus = (event: Event) => event.preventDefault()

  let tick = $derived(item.done ? GENERAL.untick : GENERAL.tick)
  let isMine = $derived(item.holder?.me === true)
</script>

<div
  class="handbar narrow keep-clear"
  role="toolbar"
  translate="no"
  aria-label={item.text}
  tabindex="-1"
  data-foot
  onpointerdown={keepFocus}
  onmousedown={keepFocus}
>
  {#if !item.heading}
    <button
      type="button"
      aria-label={item.done ? ITEM.untick(item.text) : ITEM.tick(item.text)}
      onclick={() => controls.check(item.id, !item.done)}
    >
      <Icon name="check" size={22} /><span translate="yes">{tick}</span>
    </button>
  {/if}
  {#if controls.canTake && !item.heading && (!item.done || isMine)}
    <button
      type="button"
      aria-label={isMine ? TAKING.unassignOf(item.text) : TAKING.takeItOf(item.text)}
      onclick={() => controls.take(item.id)}
    >
      <Icon name="hand" size={22} /><span translate="yes">{isMine ? TAKING.unassign : TAKING.takeIt}</span>
    </button>
  {/if}
  <button type="button" aria-label={GENERAL.moveUp} onclick={() => controls.step(item.id, 'up')}>
    <Icon name="up" size={22} /><span translate="yes">{GENERAL.moveUp}</span>
  </button>
  <button type="button" aria-label={GENERAL.moveDown} onclick={() => controls.step(item.id, 'down')}>
    <Icon name="down" size={22} /><span translate="yes">{GENERAL.moveDown}</span>
  </button>
  <button type="button" aria-label={ITEM.delete(item.text)} onclick={() => controls.delete(item.id)}>
    <Icon name="delete" size={22} /><span translate="yes">{GENERAL.delete}</span>
  </button>
  <button type="button" translate="yes" class="fin" onclick={() => controls.finishEditing()}>{GENERAL.ok}</button>
</div>

<style>
  .handbar {
    position: fixed;
    inset: auto 0 var(--keyboard);
    z-index: 5;
    display: flex;
    flex-wrap: wrap;
    align-items: stretch;
    min-height: 3.5rem;
    padding: 0 0.5rem env(safe-area-inset-bottom);
    border-top: 1px solid var(--hairline);
    background: var(--raised);
  }
  button {
    flex: 1 1 auto;
    padding: 0.25rem;
    display: grid;
    place-content: center;
    justify-items: center;
    gap: 0.1875rem;
    min-height: 56px;
    border: 0;
    background: none;
    color: var(--ink-2);
    font: 500 0.6875rem/1 var(--sans);
  }
  .fin {
    color: var(--accent);
    font: 650 1.0625rem/1 var(--sans);
  }
  button:focus-visible {
    outline-offset: -2px;
  }
  @media print {
    .handbar {
      display: none;
    }
  }
</style>
