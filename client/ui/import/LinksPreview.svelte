<script lang="ts">
  /** The import dialog's preview of a text that has share links. */
  import UserText from '../components/UserText.svelte'
  import type { FoundLinks } from '../../view.ts'
  import { damagedText, MOVE, quotedNames } from '../messages/front.ts'

  /** `ontext`: the user wants the text's lines as items. */
  let { found, ontext }: { found: FoundLinks; ontext: () => void } = $props()
</script>

<div role="status">
  <p><UserText text={quotedNames(found.links.map(({ name }) => name))} /></p>
  <p class="trouble"><UserText text={damagedText(found)} /></p>
</div>
<button type="button" class="button small text" onclick={ontext}>{MOVE.asText}</button>

<style>
  p {
    margin-bottom: var(--s2);
    font-weight: 550;
    overflow-wrap: anywhere;
  }
  .trouble {
    color: var(--trouble);
    font-weight: inherit;
  }
  button {
    margin: 0 calc(-1 * var(--s2)) var(--s3);
  }
</style>
