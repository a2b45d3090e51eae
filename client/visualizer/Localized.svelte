<script lang="ts">
  /**
   * Renders the visualizer once its dictionary has loaded. Remounts on a language change, because narrated sentences
   * are not retranslated.
   */
  import type { Snippet } from 'svelte'
  import { language } from '../i18n/language.svelte.ts'
  import { loadVisualizerTexts } from './i18n/texts.svelte.ts'

  let { children }: { children: Snippet } = $props()
</script>

{#key language.code}
  {#await loadVisualizerTexts(language.code) then}{@render children()}{/await}
{/key}
