<script lang="ts">
  /**
   * Shows who has taken the item: a flag at the end of the row and a margin note, or the name below the flag if
   * there is no margin. Clicking one's own flag releases the take.
   */
  import Flag from '../cluster/Flag.svelte'
  import type { Controls } from '../list/controls.svelte.ts'
  import Icon from '../components/Icon.svelte'
  import UserText from '../components/UserText.svelte'
  import type { Holder, Item } from '../../view.ts'
  import { authorName } from '../messages/general.ts'
  import { holderText, TAKING } from '../messages/taking.ts'
  import { withoutIsolates } from '../messages/user-text.ts'

  interface Props {
    item: Item
    holder: Holder
    controls: Controls
    locked: boolean
    /** Hides the flag and note, because another user's typing indicator occupies their place. */
    quiet: boolean
  }
  let { item, holder, controls, locked, quiet }: Props = $props()
  let name = $derived(withoutIsolates(authorName(holder.by)))
</script>

{#snippet flag()}
  <i>
    {#if holder.by === null}<Icon name="hand" />{:else}<Flag flag={holder.by.flag} />{/if}
  </i>
  <span class="name" dir="auto" translate="no" aria-hidden="true">{name}</span>
{/snippet}

{#if !quiet}
  {#if holder.me}
    <button
      type="button"
      class={['held mine', { asked: holder.asked }]}
      disabled={locked}
      tabindex="-1"
      translate="no"
      aria-label="{TAKING.unassignOf(item.text)} ({name})"
      data-name={authorName(holder.by)}
      onclick={() => controls.take(item.id)}
    >
      {@render flag()}
    </button>
  {:else}
    <span class="held" data-held data-name={authorName(holder.by)}>{@render flag()}</span>
  {/if}
{/if}
<span class={[quiet ? 'hide' : 'say', { mine: holder.me && !holder.asked }]} id="held-{item.id}">
  <span><UserText text={holderText(holder)} /></span>
</span>

<style>
  .held {
    position: absolute;
    inset-block-start: 0;
    inset-inline-end: 0;
    display: grid;
    place-items: center;
    width: var(--slot);
    height: var(--row);
    padding: 0;
    border: 0;
    background: none;
    color: var(--ink-3);
    cursor: pointer;
  }
  i {
    display: grid;
    place-items: center;
    width: calc(26 * var(--dot));
    height: calc(26 * var(--dot));
    border-radius: 0.4rem;
  }
  .held.mine i {
    background: var(--accent-tint);
  }
  .held.asked i {
    background: none;
    opacity: 0.6;
  }
  .name {
    display: none;
  }
  /* The name takes no space from the text, because rows must not move when somebody takes an item. */
  @media screen and (max-width: 59.99rem) {
    .held {
      place-content: center;
      grid-template-columns: 100%;
    }
    i {
      height: calc(22 * var(--dot));
    }
    .name {
      display: block;
      max-width: 40px;
      overflow: hidden;
      color: var(--ink-2);
      font-size: calc(11 * var(--dot));
      line-height: 1.4;
      letter-spacing: -0.02em;
      white-space: nowrap;
      text-overflow: ellipsis;
      user-select: none;
    }
  }
  .say {
    color: var(--ink-3);
  }
  .say.mine {
    color: var(--ink);
    font-weight: 620;
  }
  @media (forced-colors: active) {
    .held.mine i {
      outline: 2px solid Highlight;
    }
  }
  /* In print, add the holder's name, because a flag alone does not identify them. */
  @media print {
    .held {
      position: static;
      grid-row: 1;
      grid-column: 3;
      grid-auto-flow: column;
      gap: var(--s1);
      width: auto;
      color: #000;
      font: inherit;
    }
    .held::after {
      content: attr(data-name);
      font-size: var(--text-s);
    }
    .held.mine i {
      background: none;
    }
  }
</style>
