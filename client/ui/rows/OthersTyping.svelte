<script lang="ts">
  /** Others type in this item: their carets in the text, the flag of whoever came first in the slot, and a sentence in the margin. */
  import Flag from '../cluster/Flag.svelte'
  import { placeOfCaret, type CaretPlace } from './caret-place.ts'
  import Said from '../components/UserText.svelte'
  import { samePlace } from './map-caret.ts'
  import type { Item, Typist } from '../../view.ts'
  import { isTyping } from '../messages/items.ts'

  interface Props {
    item: Item
    typists: readonly [Typist, ...Typist[]]
    /** The text that the user is typing in the same item. Null if they are not. */
    typed: string | null
    id: string
  }
  let { item, typists, typed, id }: Props = $props()

  let places = $state.raw<readonly CaretPlace[]>([])

  /** Their carets are drawn over the text, so that no word moves. */
  function follow(layer: HTMLElement): void {
    const row = layer.parentElement!
    const text = row.querySelector<HTMLElement>('.text')!
    const look = (): void => {
      // While the user types, an invisible copy has the text of the field.
      const words = text.querySelector<HTMLElement>('.size') ?? text.querySelector<HTMLElement>(':scope > span')
      if (words !== null) places = typists.map(({ at }) => placeOfCaret(words, samePlace(item.text, typed ?? item.text, at), row))
    }
    $effect(look)
    $effect(() => {
      const size = new ResizeObserver(look)
      size.observe(text)
      return () => size.disconnect()
    })
  }
</script>

<span class="slot"><Flag flag={typists[0].by.flag} /></span>
<span class="say" {id}><span><Said words={isTyping(typists[0], typed !== null)} /></span></span>
<span class="carets" aria-hidden="true" {@attach follow}>
  {#each typists as { tab, by }, nth (tab)}
    {@const place = places[nth]}
    {#if place !== undefined}
      <i data-caret style:translate="{place.left}px {place.top}px" style:height="{place.height}px" style:--hue="var(--{by.flag.hue})"
        ><Flag flag={by.flag} size={10} /></i
      >
    {/if}
  {/each}
</span>

<style>
  .slot {
    position: absolute;
    inset-block-start: 0;
    inset-inline-end: 0;
    display: grid;
    place-items: center;
    width: var(--slot);
    height: var(--row);
  }
  .say {
    color: var(--ink-3);
  }
  .carets {
    position: absolute;
    top: 0;
    left: 0;
    pointer-events: none;
  }
  i {
    position: absolute;
    top: 0;
    left: -1px;
    width: 2px;
    background: var(--hue);
  }
  i > :global(svg) {
    position: absolute;
    top: -0.4375rem;
    left: 0;
  }
  @media (forced-colors: active) {
    i {
      background: Highlight;
      forced-color-adjust: none;
    }
  }
  @media print {
    .slot,
    .carets {
      display: none;
    }
  }
</style>
