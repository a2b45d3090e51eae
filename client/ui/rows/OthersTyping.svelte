<script lang="ts">
  /**
   * Shows other users editing this item: their carets in the text, the first one's flag at the end of the row, and a
   * margin note.
   */
  import Flag from '../cluster/Flag.svelte'
  import { measureCaret, type CaretPlace } from './caret-place.ts'
  import UserText from '../components/UserText.svelte'
  import { mapCaret } from './map-caret.ts'
  import type { Item, Typist } from '../../view.ts'
  import { typingText } from '../messages/items.ts'

  interface Props {
    item: Item
    typists: readonly [Typist, ...Typist[]]
    /** The text that this user is typing in the same item, or null. */
    typed: string | null
    id: string
  }
  let { item, typists, typed, id }: Props = $props()

  let places = $state.raw<readonly CaretPlace[]>([])

  /** Positions the remote carets in an overlay, so that they do not shift the text. */
  function positionCarets(layer: HTMLElement): void {
    const row = layer.parentElement!
    const text = row.querySelector<HTMLElement>('.text')!
    const measure = (): void => {
      // While this user is editing, measure the editor's invisible sizing copy.
      const textElement = text.querySelector<HTMLElement>('.size') ?? text.querySelector<HTMLElement>(':scope > span')
      if (textElement !== null) {
        places = typists.map(({ at }) => measureCaret(textElement, mapCaret(item.text, typed ?? item.text, at), row))
      }
    }
    $effect(measure)
    $effect(() => {
      const size = new ResizeObserver(measure)
      size.observe(text)
      return () => size.disconnect()
    })
  }
</script>

<span class="slot"><Flag flag={typists[0].by.flag} /></span>
<span class="say" {id}>
  <span><UserText text={typingText(typists[0], typed !== null)} /></span>
</span>
<span class="carets" aria-hidden="true" {@attach positionCarets}>
  {#each typists as { tab, by }, nth (tab)}
    {const place = $derived(places[nth])}
    {#if place !== undefined}
      <i
        data-caret
        style:translate="{place.left}px {place.top}px"
        style:height="{place.height}px"
        style:--hue="var(--{by.flag.hue})"
      >
        <Flag flag={by.flag} size={10} />
      </i>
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
