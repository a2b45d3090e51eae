<script lang="ts">
  /**
   * Renders a sentence that contains user content. Those parts keep their own text direction and are excluded from
   * browser translation.
   */
  import { piecesOf } from '../messages/user-text.ts'

  let { text }: { text: string } = $props()
</script>

{#each piecesOf(text) as piece, i (i)}
  {#if piece.isTheirs}
    <bdi translate="no">
      {piece.text}
    </bdi>
  {:else}
    {piece.text}
  {/if}
{/each}
