<script lang="ts">
  /** A sentence that contains texts typed by people (`theirs`). These keep their own direction and are not translated. */
  import { piecesOf } from '../messages/user-text.ts'

  let { words }: { words: string } = $props()
</script>

{#each piecesOf(words) as piece, i (i)}{#if piece.isTheirs}<bdi translate="no">{piece.words}</bdi>{:else}{piece.words}{/if}{/each}
