<script lang="ts">
  /** The panel of the cluster in which the list is now. */
  import { getContext } from 'svelte'
  import type { OpenList } from '../tab/open-list.ts'
  import { OPEN_LIST } from '../tab/context-key.ts'
  import type { ClusterProps } from '../ui/components/lazy-parts.ts'
  import RealPanel from './RealPanel.svelte'
  import Spoken from './Localized.svelte'

  const props: ClusterProps = $props()
  const { client } = getContext<() => OpenList | null>(OPEN_LIST)()!
  /** Evaluated with every new view of the fleet, because the list may have gone on in another cluster. */
  let cluster = $derived(props.fleet && client.host)
</script>

<Spoken>
  {#key cluster}
    <RealPanel {...props} />
  {/key}
</Spoken>
