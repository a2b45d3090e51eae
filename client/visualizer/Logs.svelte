<script lang="ts">
  /**
   * One row for each node: role, term and log. Entries that are not committed are hatched, and the line below ends at
   * the commit index.
   */
  import { namesOf } from './playback/node-names.ts'
  import type { ClusterFrame, Participant } from '../../shared/trace/types.ts'
  import Flag from '../ui/cluster/Flag.svelte'
  import UserText from '../ui/components/UserText.svelte'
  import { CLUSTER, isLargeTerm } from '../ui/messages/cluster.ts'
  import { getFlagsContext } from './flags.ts'
  import { partsOf } from './layout.ts'
  import LogKey from './LogKey.svelte'
  import LogStrip from './LogStrip.svelte'
  import { logOf } from './log-cells.ts'
  import { roleName, NARRATION, TABLE } from './descriptions.ts'

  let { participants, frame }: { participants: readonly Participant[]; frame: ClusterFrame } = $props()

  let nameOf = $derived(namesOf(participants, NARRATION))
  const flagsOf = getFlagsContext()
  let flags = $derived(flagsOf(participants.map(({ person }) => person)))
  let flagOf = $derived(new Map(participants.map(({ node, person }) => [node, flags.get(person)!])))
  let parts = $derived(partsOf(frame).map((part) => part.map((id) => frame.nodes.find((node) => node.id === id)!)))

  /** A column holds three digits. */
  let hasLongNumbers = $derived(frame.nodes.some((node) => Math.max(node.term, logOf(node)?.lastIndex ?? 0) > 999))

  /** Splits the tab number off a name, so that the number stays visible when the name is truncated. */
  const parted = (name: string): readonly string[] => name.split(/(?= \d+$)/)
</script>

<table class={['logs', { 'two-lines': hasLongNumbers }]}>
  <thead>
    <tr>
      <th scope="col">{TABLE.name}</th>
      <th scope="col" class="role">{TABLE.role}</th>
      <th scope="col" class="number">{TABLE.term}</th>
      <th scope="col" class="number">{TABLE.log}</th>
      <th scope="col" class="number">{TABLE.commit}</th>
    </tr>
  </thead>
  {#each parts as part, nth (part[0]!.id)}
    {#if nth > 0}
      <tbody class="between">
        <tr>
          <td colspan="5"><span class="sea">{TABLE.cut}</span></td>
        </tr>
      </tbody>
    {/if}
    {#each part as node (node.id)}
      {const flag = $derived(flagOf.get(node.id))}
      <tbody
        class={node.state === 'up' ? node.role : 'away'}
        data-node={node.id}
        data-role={node.state === 'up' ? node.role : node.state}
      >
        <tr>
          <th scope="row">
            <span class="who">
              {#if flag}<Flag {flag} />{/if}{#each parted(nameOf(node.id)) as part, nth (nth)}
                <span>
                  <UserText text={part} />
                </span>
              {/each}
            </span>
          </th>
          <td class="role">{roleName(node)}</td>
          <td class="number">{node.state === 'unknown' ? CLUSTER.unknown : node.term}</td>
          <td class="number">{logOf(node)?.lastIndex ?? CLUSTER.unknown}</td>
          <td class="number">{logOf(node)?.commitIndex ?? CLUSTER.unknown}</td>
        </tr>
        <tr aria-hidden="true">
          <td colspan="5" class="log"><LogStrip {node} {frame} /></td>
        </tr>
      </tbody>
    {/each}
  {/each}
</table>
<LogKey />
{#if frame.nodes.some(({ term }) => isLargeTerm(term))}<p>{CLUSTER.aboutLargeTerm}</p>{/if}

<style>
  .logs {
    position: relative;
    width: 100%;
    table-layout: fixed;
    border-collapse: collapse;
    font-size: var(--text-s);
  }
  th,
  td {
    padding-block: 0;
    padding-inline: 0 0.375rem;
    font-weight: 400;
    text-align: start;
    white-space: nowrap;
  }
  thead th {
    height: 1.5rem;
    color: var(--ink-2);
    font-size: var(--text-xs);
  }
  .number {
    width: 2.25rem;
    text-align: end;
  }
  .number:last-child {
    width: 3rem;
  }
  thead .role {
    width: 4.875rem;
  }
  :is(th, td):last-child {
    padding-inline-end: 0;
  }
  .who {
    display: flex;
    align-items: center;
    gap: 0.4375rem;
    height: 1.5rem;
    font-weight: 560;
  }
  .who span {
    flex: none;
    white-space: pre;
  }
  .who span:first-of-type {
    flex: 0 1 auto;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .who span + span {
    margin-inline-start: -0.4375rem;
  }
  .role {
    color: var(--ink-2);
  }
  .leader .role {
    color: var(--leader);
    font-weight: 650;
  }
  .candidate .role {
    color: var(--candidate);
    font-weight: 650;
  }
  .away {
    opacity: 0.6;
  }
  .between td {
    color: var(--trouble);
    text-align: center;
    background: radial-gradient(circle, var(--trouble) 1px, transparent 1.3px) left center / 7px 3px repeat-x;
  }
  .between span {
    padding: 0 0.75rem;
    background: var(--ground, var(--paper));
    font-size: 1.0625rem;
    line-height: 2.25;
  }
  p {
    margin-top: var(--s2);
    color: var(--ink-2);
    font-size: var(--text-xs);
  }
  /* The numbers get a line of their own, below the name and the role. */
  @media (min-width: 64rem) {
    .two-lines,
    .two-lines :is(thead, tbody, .between td) {
      display: block;
    }
    .two-lines tr {
      display: grid;
      grid-template-columns: minmax(0, 3fr) repeat(2, minmax(0, 2fr));
      align-items: center;
    }
    .two-lines tr > :is(th, td, .number:last-child) {
      width: auto;
      height: auto;
    }
    .two-lines tr > :only-child {
      grid-column: 1 / -1;
    }
    .two-lines .role {
      grid-column: span 2;
      padding-inline-end: 0;
      text-align: end;
    }
    .two-lines .role + .number {
      text-align: start;
    }
  }
  @media (max-width: 63.99rem) {
    :global(.lab.window) thead,
    :global(.lab.window) :is(.role, .number) {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    :global(.lab.window) :is(.logs, .between, .between tr, .between td) {
      display: block;
    }
    :global(.lab.window) tbody:not(.between) {
      display: grid;
      grid-template-columns: 5.75rem minmax(0, 1fr);
      align-items: start;
    }
    :global(.lab.window) tbody:not(.between) tr {
      display: contents;
    }
    :global(.lab.window) .who {
      height: 1.25rem;
    }
    :global(.lab.window) .between span {
      line-height: 1.5;
    }
  }
</style>
