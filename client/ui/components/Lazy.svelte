<script lang="ts" generics="Props extends Record<string, unknown>">
  /**
   * A part of the page that is loaded when it is needed. If the server has a newer page by then, the old part may be gone, and a reload
   * helps.
   */
  import type { Component, Snippet } from 'svelte'
  import { WORDS } from '../messages/general.ts'

  interface Given {
    load: () => Promise<Component<Props>>
    props: Props
    /** Shown until the part is loaded, or if it cannot be loaded. */
    children?: Snippet
  }
  let { load, props, children }: Given = $props()

  // svelte-ignore state_referenced_locally: a part is loaded once.
  const part = load()
</script>

{#await part}
  {@render children?.()}
{:then Part}
  <Part {...props} />
{:catch}
  {@render children?.()}
  <p role="alert">
    {WORDS.partIsGone} <button type="button" class="button line small" onclick={() => location.reload()}>{WORDS.reload}</button>
  </p>
{/await}

<style>
  p {
    padding: var(--s5);
  }
</style>
