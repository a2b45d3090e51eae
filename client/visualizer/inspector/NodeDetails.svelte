<script lang="ts">
  /** A node's state at the playhead, under the names of the paper's Figure 2. */
  import type { Millis } from '../../../shared/raft/types.ts'
  import type { DrawnNode } from '../../../shared/trace/types.ts'
  import UserText from '../../ui/components/UserText.svelte'
  import { timeLeft } from '../descriptions.ts'
  import type { NodeNames } from '../playback/node-names.ts'
  import Fields from './Fields.svelte'
  import { nodeFields } from './fields.ts'
  import { INSPECTOR } from './texts.ts'

  let { node, at, nameOf, isPlaying }: { node: DrawnNode; at: Millis; nameOf: NodeNames; isPlaying: boolean } = $props()

  let followers = $derived(node.role === 'leader' ? (node.progress ?? []) : [])
  /** A follower always has a timer, so without a deadline the recording lacks it. */
  let timer = $derived(
    timeLeft(node, { at }) ?? (node.role === 'leader' || node.state !== 'up' ? INSPECTOR.noTimer : null),
  )
</script>

{#if node.state === 'gone'}<p>{INSPECTOR.lastKnown}</p>{/if}
<Fields fields={nodeFields(node, nameOf)} timer={timer === null ? null : { text: timer, isChanging: isPlaying }} />
{#if followers.length > 0}
  <table>
    <thead>
      <tr>
        <td></td>
        {#each followers as { node: id } (id)}
          <th scope="col"><UserText text={nameOf(id)} /></th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each ['nextIndex', 'matchIndex'] as const as name (name)}
        <tr>
          <th scope="row"><code translate="no">{name}</code></th>
          {#each followers as follower (follower.node)}<td>{follower[name]}</td>{/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  p,
  th {
    color: var(--ink-2);
    font-weight: 400;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-variant-numeric: tabular-nums;
  }
  thead {
    border-bottom: 1px solid var(--hairline);
  }
  th,
  td {
    padding: 0;
    text-align: center;
  }
  th[scope='row'] {
    text-align: start;
  }
  td {
    font-weight: 620;
  }
  code {
    font: var(--text-xs) var(--mono);
  }
</style>
