<script lang="ts">
  /**
   * Marks an item that another user changed while this one was away: a coloured edge, and a margin note saying who did
   * what.
   */
  import type { Controls } from './controls.svelte.ts'
  import { SEEN_MS } from './missed-changes.svelte.ts'
  import type { ActivityEntry, ItemId } from '../../view.ts'
  import UserText from '../components/UserText.svelte'
  import { changeText } from '../messages/missed-changes.ts'

  let {
    item,
    activity,
    controls,
    quiet,
  }: { item: ItemId; activity: ActivityEntry; controls: Controls; quiet: boolean } = $props()

  function markSeenWhenVisible(edge: HTMLElement): () => void {
    let timer: ReturnType<typeof setTimeout> | undefined
    const observer = new IntersectionObserver(([seen]) => {
      clearTimeout(timer)
      if (seen?.isIntersecting === true) timer = setTimeout(() => controls.offline.missedChanges.seen(item), SEEN_MS)
    })
    observer.observe(edge)
    return () => {
      observer.disconnect()
      clearTimeout(timer)
    }
  }
</script>

<i class="edge" {@attach markSeenWhenVisible}></i>
<span class={quiet ? 'hide' : 'say'} id="changed-{item}">
  <span><UserText text={changeText(activity)} /></span>
</span>

<style>
  .edge {
    position: absolute;
    inset-block: 0.5rem;
    inset-inline-start: 0;
    width: 3px;
    border-radius: 2px;
    background: var(--accent);
  }
  .say {
    color: var(--ink-3);
  }
  @media (max-width: 40rem) {
    .edge {
      inset-block: 0;
      width: 4px;
      border-start-start-radius: 0;
      border-end-start-radius: 0;
    }
  }
  @media (forced-colors: active) {
    .edge {
      background: Highlight;
      forced-color-adjust: none;
    }
  }
  @media print {
    .edge {
      display: none;
    }
  }
</style>
