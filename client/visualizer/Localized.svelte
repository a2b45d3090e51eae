<script lang="ts">
  /** Draws the viewer once its texts are there in the page's language, and anew when that changes: sentences that were told stay as they are. */
  import type { Snippet } from 'svelte'
  import { language } from '../i18n/language.svelte.ts'
  import { speak } from './i18n/speak.svelte.ts'

  let { children }: { children: Snippet } = $props()
</script>

{#key language.code}
  {#await speak(language.code) then}{@render children()}{/await}
{/key}
