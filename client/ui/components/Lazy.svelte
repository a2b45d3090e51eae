<script lang="ts" generics="Props extends Record<string, unknown>">
  /**
   * Loads a component on demand. If a newer build was deployed in the meantime, the old chunk may be gone, so a failure
   * offers a reload.
   */
  import type { Component, Snippet } from 'svelte'
  import { GENERAL } from '../messages/general.ts'

  interface LazyProps {
    load: () => Promise<Component<Props>>
    props: Props
    /** Fallback content, shown while loading and after a failure. */
    children?: Snippet
  }
  let { load, props, children }: LazyProps = $props()

  // svelte-ignore state_referenced_locally: the component is loaded only once.
  const part = load()
</script>

{#await part}
  {@render children?.()}
{:then Part}
  <Part {...props} />
{:catch}
  {@render children?.()}
  <p role="alert">
    {GENERAL.partNotLoaded}
    <button type="button" class="button line small" onclick={() => location.reload()}>{GENERAL.reload}</button>
  </p>
{/await}

<style>
  p {
    padding: var(--s5);
  }
</style>
