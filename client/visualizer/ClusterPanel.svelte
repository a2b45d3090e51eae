<script lang="ts">
  /** The visualizer panel for the list's current cluster. Remounts when the cluster changes. */
  import { getContext } from 'svelte'
  import type { OpenList } from '../tab/open-list.ts'
  import { OPEN_LIST } from '../tab/context-key.ts'
  import type { ClusterProps } from '../ui/components/lazy-parts.ts'
  import LivePanel from './LivePanel.svelte'
  import Localized from './Localized.svelte'

  const props: ClusterProps = $props()
  const openList = getContext<() => OpenList | null>(OPEN_LIST)
  const open = openList()!
  /** Re-evaluated on every `ClusterView` update, because the list may have switched clusters or been reopened. */
  let cluster = $derived(props.clusterView && (openList() ?? open).client.host)
</script>

<Localized>
  {#key cluster}
    <LivePanel {...props} />
  {/key}
</Localized>
