<script lang="ts">
  /** Folds and unfolds a section. In a heading's row it takes the checkbox's place, also as the focus target. */
  import type { Controls } from '../list/controls.svelte.ts'
  import Icon from '../components/Icon.svelte'
  import type { Item } from '../../view.ts'

  interface Props {
    heading: Item
    controls: Controls
    isCurrent: boolean
    /** More element ids for `aria-describedby`, besides the section's count. */
    description: string | null
  }
  let { heading, controls, isCurrent, description }: Props = $props()
</script>

<button
  type="button"
  tabindex={isCurrent ? 0 : -1}
  translate="no"
  aria-label={heading.text}
  aria-expanded={!controls.isFolded(heading.id)}
  aria-disabled={controls.isFiltered ? true : null}
  aria-describedby="count-{heading.id} {description ?? ''}"
  data-fold
  onclick={() => controls.toggleFold(heading.id)}
>
  <Icon name="chevron" />
</button>

<style>
  button {
    position: absolute;
    inset: 0;
    display: grid;
    place-items: inherit;
    width: 100%;
    padding: inherit;
    border: 0;
    outline: none;
    background: none;
    color: var(--ink-2);
    cursor: pointer;
  }
  [aria-disabled] {
    color: var(--edge);
    cursor: default;
  }
  button > :global(svg) {
    transition: rotate var(--calm) var(--ease);
  }
  [aria-expanded='false'] > :global(svg) {
    rotate: -90deg;
  }
  [aria-expanded='false']:dir(rtl) > :global(svg) {
    rotate: 90deg;
  }
  @media (max-width: 40rem) {
    /* Centred on the checkboxes, which are wider than the icon. */
    button > :global(svg) {
      margin-inline-start: calc(3 * var(--dot));
    }
  }
</style>
