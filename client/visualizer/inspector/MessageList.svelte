<script lang="ts">
  /** The messages in flight and those just delivered, as buttons: the way to select a message without a pointer. */
  import type { Flight } from '../../../shared/trace/types.ts'
  import UserText from '../../ui/components/UserText.svelte'
  import type { NodeNames } from '../playback/node-names.ts'
  import { flightKey } from './flights.ts'
  import { INSPECTOR } from './texts.ts'

  interface Props {
    flights: Record<'inFlight' | 'delivered', readonly Flight[]>
    nameOf: NodeNames
    onselect: (flight: Flight) => void
  }
  let { flights, nameOf, onselect }: Props = $props()

  let groups = $derived((['inFlight', 'delivered'] as const).filter((group) => flights[group].length > 0))
</script>

{#each groups as group (group)}
  <h3>{INSPECTOR[group]}</h3>
  <ul aria-label={INSPECTOR[group]}>
    {#each flights[group] as flight (flightKey(flight))}
      <li>
        <button type="button" onclick={() => onselect(flight)}>
          <code translate="no">{flight.type}</code>
          <span><UserText text={INSPECTOR.route(nameOf(flight.from), nameOf(flight.to))} /></span>
        </button>
      </li>
    {/each}
  </ul>
{:else}
  <p>{INSPECTOR.noMessages}</p>
{/each}

<style>
  h3,
  p {
    margin: 0;
    color: var(--ink-2);
    font-size: var(--text-xs);
    font-weight: 400;
  }
  ul {
    margin: 0 -0.375rem;
    padding: 0;
    list-style: none;
  }
  button {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--s2);
    width: 100%;
    min-height: 1.75rem;
    padding: 0 0.375rem;
    border: 0;
    border-radius: var(--r1);
    background: none;
    color: inherit;
    font: inherit;
    text-align: start;
    cursor: pointer;
    outline-offset: -2px;
  }
  button:hover {
    background: var(--accent-tint);
  }
  code {
    color: var(--accent);
    font: 600 var(--text-xs) var(--mono);
  }
  @media (pointer: coarse) {
    button {
      min-height: 2.5rem;
    }
  }
</style>
