<script lang="ts">
  /** What each side of a partition can do, and the state of the newest edits on the side where they were submitted. */
  import UserText from '../ui/components/UserText.svelte'
  import type { Edit, ClusterFrame } from '../../shared/trace/types.ts'
  import { partsOf } from './layout.ts'
  import { editStatus, quoted, describeSide } from './descriptions.ts'

  let { frame }: { frame: ClusterFrame } = $props()

  const EDITS = 2

  let parts = $derived(partsOf(frame))
  let sides = $derived(
    parts.slice(0, 2).map((part, nth) => {
      // With more than two parts, all but the first are drawn on the second side.
      const ids = nth === 0 ? part : parts.slice(1).flat()
      const edits: readonly Edit[] = frame.edits.filter(({ askedOf }) => ids.includes(askedOf)).slice(-EDITS)
      return {
        text: parts.length > 1 ? describeSide(frame, part) : '',
        isBetween: nth === 1 && ids.length === 2,
        edits,
      }
    }),
  )
</script>

<div class={['sides', { parted: parts.length > 1 }]}>
  {#each sides as { text, isBetween, edits }, nth (nth)}
    <div class={{ between: isBetween }}>
      {#if text !== ''}<p class="sea">{text}</p>{/if}
      {#each edits as edit (edit.id)}
        <p class="edit" data-agreed={edit.agreed}>
          <b><UserText text={quoted(`“${edit.text}”`)} /></b>
          <span class={edit.agreed ? 'ok' : 'wait'}>{editStatus(edit)}</span>
        </p>
      {/each}
    </div>
  {/each}
</div>

<style>
  .sides {
    position: absolute;
    inset: 2.75rem 0 auto;
    display: grid;
    grid-template-columns: 1fr;
    /* The larger side is on the left in every language (layout.ts). */
    direction: ltr;
    pointer-events: none;
  }
  .parted {
    grid-template-columns: 68fr 32fr;
  }
  .sides > div {
    display: grid;
    justify-items: start;
    align-content: start;
    gap: var(--s1);
    padding-inline-start: var(--s6);
  }
  .parted > div:nth-child(2) {
    padding-inline-start: 0;
  }
  p:dir(rtl) {
    direction: rtl;
  }
  .sea {
    margin-bottom: var(--s1);
    color: var(--ink-2);
    font-size: 1.1875rem;
  }
  .edit {
    padding: 0.3125rem 0.6875rem;
    border: 1px solid var(--contour);
    border-radius: 0.5rem;
    background: var(--raised);
    font-size: var(--text-xs);
  }
  b {
    font-weight: 650;
  }
  .ok {
    color: var(--agreed);
  }
  .wait {
    color: var(--pending);
  }
  @media (max-width: 63.99rem) {
    .sides {
      inset: 0;
      padding-top: var(--s2);
    }
    .sides > div {
      padding-inline-start: 1.125rem;
    }
    .edit,
    .sides:not(.parted) {
      display: none;
    }
  }
  /* In a narrow diagram, the two sides are above and below the partition line (layout.ts). */
  @container (max-width: 519px) {
    .parted {
      inset: 0;
      grid-template: 1fr 1fr / 1fr;
      padding: 0;
    }
    .parted > div,
    .parted > div:nth-child(2) {
      padding: var(--s2) 1.125rem;
    }
    .parted > div:nth-child(2) {
      padding-top: var(--s5);
    }
    /* In a short diagram, this caption sits between two nodes. */
    .parted > .between {
      justify-items: center;
    }
    .between .sea {
      position: relative;
      z-index: 1;
      padding: 0 0.25rem;
      border-radius: 0.375rem;
      background: color-mix(in srgb, var(--water) 80%, transparent);
    }
    .sea {
      /* The layout reserves a fixed space for this text, whatever the font size. */
      font-size: min(1.0625rem, 5vw);
    }
    .edit {
      display: none;
    }
  }
</style>
