<script lang="ts">
  /** Renders a sentence that contains user content. Those parts keep their own text direction and are excluded from browser translation. */
  import { piecesOf } from '../messages/user-text.ts'

  let { words }: { words: string } = $props()
</script>

{#each piecesOf(words) as piece, i (i)}{#if piece.isTheirs}<bdi translate="no">{piece.words}</bdi>{:else}{piece.words}{/if}{/each}
