<script lang="ts">
  /** The visualizer panel for the list's current cluster. Remounts when the cluster changes. */
  import { getContext } from 'svelte'
  import type { OpenList } from '../tab/open-list.ts'
  import { OPEN_LIST } from '../tab/context-key.ts'
  import type { ClusterProps } from '../ui/components/lazy-parts.ts'
  import LivePanel from './LivePanel.svelte'
  import Localized from './Localized.svelte'

  const props: ClusterProps = $props()
  const { client } = getContext<() => OpenList | null>(OPEN_LIST)()!
  /** Re-evaluated on every `ClusterView` update, because the list may have switched to another cluster. */
  let cluster = $derived(props.clusterView && client.host)
</script>

<Localized>
  {#key cluster}
    <LivePanel {...props} />
  {/key}
</Localized>
