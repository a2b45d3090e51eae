<script lang="ts">
  /** The cluster panel: a table of the members with their roles, terms and log positions. */
  import { tick, untrack } from 'svelte'
  import { rememberFocus } from '../browser/focus-recovery.ts'
  import Boat from './Boat.svelte'
  import Flag from './Flag.svelte'
  import { byNumber, hueOf } from '../../flags.ts'
  import type { ClusterView, Tab } from '../../view.ts'
  import Icon from '../components/Icon.svelte'
  import type { ClusterRowDetails, ClusterTableProps } from '../components/lazy-parts.ts'
  import Lazy from '../components/Lazy.svelte'
  import UserText from '../components/UserText.svelte'
  import MissingDevicesCard from '../list/MissingDevicesCard.svelte'
  import { isKnown } from '../list/offline-status.ts'
  import {
    CLUSTER,
    deviceOfTab,
    labelOfTab,
    leadershipText,
    isLargeTerm,
    nameOfTab,
    roleOf,
    tabStatusText,
  } from '../messages/cluster.ts'
  import { sentences, GENERAL } from '../messages/general.ts'
  import { iceProblemText } from '../messages/ice-problems.ts'

  let { clusterView, parts, whole, offer, onaction, ongoon, byKey }: ClusterTableProps = $props()

  /** Attachment that returns focus to the previously focused element when the panel closes. */
  function manageFocus(panel: HTMLElement): () => void {
    const restoreFocus = rememberFocus()
    if (untrack(() => byKey)) panel.focus({ preventScroll: true })
    return () => {
      const isLost = document.activeElement === document.body || panel.contains(document.activeElement)
      // Wait for the DOM update: on a phone, the list is hidden until then.
      if (isLost) void tick().then(restoreFocus)
    }
  }

  /**
   * The state that the visualizer shows: slightly behind the live cluster, or a moment the user rewound to. Null
   * without a visualizer.
   */
  let drawn = $state.raw<(() => ClusterView) | null>(null)
  let shown = $derived(drawn?.() ?? clusterView)
  let term = $derived(shown.tabs.find((tab) => tab.me)?.term ?? null)
  /** More digits than this do not fit on one line with a tab's name and role. */
  const DIGITS_MAX = 11
  let hasLongNumbers = $derived(
    shown.tabs.some(({ term, log }) => [term, log?.lastIndex, log?.commitIndex].join('').length > DIGITS_MAX),
  )
  let tabs = $derived(shown.tabs.toSorted((a, b) => rank(a) - rank(b) || byNumber(a, b)))

  /** The leader comes first, then this tab, then the others. Tabs that are not connected come last. */
  function rank(tab: Tab): number {
    return tab.id === shown.leader ? 0 : tab.me ? 1 : { up: 2, unknown: 3, lost: 4 }[tab.reach]
  }

  function shape(
    tab: Tab,
  ): 'follower' | 'candidate' | 'leader' | 'old' | 'learner' | 'unknown' | 'lost' | 'keeper' | 'keeper-leads' {
    if (tab.reach !== 'up') return tab.reach
    if (tab.device === 'server') return tab.id === shown.leader ? 'keeper-leads' : 'keeper'
    if (!tab.voter) return 'learner'
    return tab.role === 'leader' && shown.leader !== null && tab.id !== shown.leader ? 'old' : tab.role
  }
</script>

{#snippet table(details: ClusterRowDetails | null)}
  <div class="scrolls">
    <table class={{ 'two-lines': hasLongNumbers }}>
      <thead>
        <tr>
          <th scope="col">{CLUSTER.id}</th>
          <th scope="col">{CLUSTER.name}</th>
          <th scope="col">{CLUSTER.role}</th>
          <th scope="col" class="number">{CLUSTER.term}</th>
          <th scope="col" class="number">{CLUSTER.log}</th>
          <th scope="col" class="number">{CLUSTER.commit}</th>
        </tr>
      </thead>
      <tbody>
        {#each tabs as tab (tab.id)}
          {const note = $derived(details?.noteOf(tab) ?? deviceOfTab(tab))}
          <tr data-role={tab.reach === 'unknown' ? 'unknown' : roleOf(tab)} class={{ lost: tab.reach === 'lost' }}>
            <td class="tab"><Boat is={shape(tab)} hue={hueOf(tab)} size={22} /><code>{tab.code}</code></td>
            <th scope="row">
              <span class="who">
                {#if isKnown(tab)}<Flag flag={tab.person.flag} size={16} />{/if}
                <span>
                  <UserText text={labelOfTab(details?.nameOf(tab) ?? nameOfTab(tab), tab.me)} />
                  {#if note !== null}
                    <small><UserText text={note} /></small>
                  {/if}
                </span>
              </span>
            </th>
            <td class="role"><UserText text={tabStatusText(tab, shown, Date.now())} /></td>
            <td class="number">{tab.term ?? CLUSTER.unknown}</td>
            <td class="number">{tab.log?.lastIndex ?? CLUSTER.unknown}</td>
            <td class="number">{tab.log?.commitIndex ?? CLUSTER.unknown}</td>
          </tr>
          {#if details !== null}
            <tr class="log" aria-hidden="true">
              <td colspan="6"><div>{@render details.log(tab)}</div></td>
            </tr>
          {/if}
        {/each}
      </tbody>
    </table>
  </div>
  <p class="about-id">{CLUSTER.aboutId}</p>
  {#if tabs.some(({ term }) => isLargeTerm(term ?? 0))}<p class="about-id">{CLUSTER.aboutLargeTerm}</p>{/if}
{/snippet}

<aside class={whole ? 'whole' : 'panel'} aria-label={GENERAL.cluster} tabindex="-1" {@attach manageFocus}>
  {#if !whole}
    <header>
      <div>
        <h2>{GENERAL.cluster}</h2>
        {#if term !== null}<span>{CLUSTER.term} {term}</span>{/if}
      </div>
      <button
        type="button"
        class="button square"
        aria-label={GENERAL.fullWindow}
        onclick={() => onaction({ do: 'panel', open: true, whole: true })}
      >
        <Icon name="expand" />
      </button>
      <button
        type="button"
        class="button square"
        aria-label={GENERAL.closeCluster}
        onclick={() => onaction({ do: 'panel', open: false })}
      >
        <Icon name="close" />
      </button>
    </header>
    <p><UserText text={leadershipText(shown)} /></p>
    <!-- Above the diagram, which fills a small window: this is the way out of a waiting list. -->
    {#if offer !== null}<MissingDevicesCard missing={offer.missing} kept={clusterView.sending} onask={ongoon} />{/if}
  {/if}
  <Lazy
    load={parts.cluster}
    props={{ clusterView, ondrawn: (then: () => ClusterView) => (drawn = then), table, whole, onaction }}
  >
    <div class="room"></div>
    {@render table(null)}
  </Lazy>
  {#if clusterView.iceProblem}
    <p class="ice-problem">
      {sentences(GENERAL.notDirect, iceProblemText(clusterView.iceProblem))}
    </p>
  {/if}
</aside>

<style>
  .panel {
    position: relative;
    /* Stacks above the add box, which itself covers the margin notes of the rows below it. */
    z-index: 3;
    min-height: calc(100dvh - var(--masthead));
    padding: var(--s4) var(--s5) var(--s5);
    background: var(--water);
  }
  .panel:focus-visible {
    outline-offset: -2px;
  }
  header {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  header > div {
    flex: 1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--s2);
  }
  h2 {
    font-size: var(--text-row);
    font-weight: 640;
    letter-spacing: -0.01em;
  }
  header span {
    color: var(--ink-2);
    font-size: var(--text-s);
  }
  header .button {
    margin-inline-end: -0.5rem;
  }
  header .button:hover {
    background: var(--water-deep);
  }
  p {
    margin: var(--s1) 0 var(--s4);
    color: var(--ink-2);
    font-size: var(--text-s);
  }
  /* Always reserves two lines, so that the visualizer below does not move. */
  header + p {
    min-height: 2lh;
  }
  .ice-problem {
    margin-block: var(--s4);
  }
  /* Scrolls horizontally on a phone with a large font size. */
  .scrolls {
    overflow-x: auto;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--text-s);
  }
  th,
  td {
    padding: 0.5rem 0.375rem;
    border-bottom: 1px solid var(--contour);
    font-weight: 400;
    text-align: start;
    vertical-align: middle;
  }
  th:first-child,
  td:first-child {
    padding-inline-start: 0;
  }
  th:last-child,
  td:last-child {
    padding-inline-end: 0;
  }
  /* Long texts in the role column must leave room for the names. */
  tbody th {
    min-width: 6.75rem;
  }
  thead th {
    color: var(--ink-2);
    font-size: var(--text-xs);
    font-weight: 500;
  }
  .number {
    text-align: end;
  }
  .tab {
    white-space: nowrap;
  }
  .tab > :global(svg) {
    display: inline-block;
    vertical-align: -0.25rem;
  }
  /* Below the boat, so that the last column stays visible on a phone and beside the list. */
  code {
    display: block;
    margin-block-start: 0.125rem;
    color: var(--ink-2);
    font: 400 var(--text-xs) / 1 var(--mono);
  }
  .who {
    display: flex;
    align-items: center;
    gap: 0.4375rem;
    font-weight: 560;
  }
  .who > :global(:last-child) {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  small,
  .about-id {
    display: block;
    color: var(--ink-2);
    font-size: var(--text-xs);
    font-weight: 400;
  }
  .about-id {
    margin-block: var(--s2);
  }
  .role {
    color: var(--ink-2);
  }
  tr[data-role='leader']:not(.lost) .role {
    color: var(--leader);
    font-weight: 650;
  }
  tr[data-role='candidate']:not(.lost) .role {
    color: var(--candidate);
    font-weight: 650;
  }
  .lost {
    color: var(--ink-2);
  }
  /* Reserves space for the visualizer, so that the table does not move when it loads. */
  .room {
    height: 27rem;
  }
  tr:has(+ .log) > * {
    padding-bottom: 0.125rem;
    border-bottom: 0;
  }
  .log td {
    padding-top: 0;
  }
  /* A log uses the available width and does not widen the column. */
  .log div {
    contain: inline-size;
  }
  /* The numbers get a line of their own, below the name and the role. */
  .two-lines tr {
    display: grid;
    grid-template-columns: 2.75rem minmax(max-content, 3fr) repeat(2, minmax(max-content, 2fr));
    align-items: center;
    padding-block: 0.375rem;
    border-bottom: 1px solid var(--contour);
  }
  .two-lines tr > * {
    min-width: 0;
    padding-block: 0;
    border-bottom: 0;
  }
  .two-lines tr:not(.log) > :first-child {
    grid-row: span 2;
  }
  .two-lines tr > :nth-child(-n + 3) {
    contain: inline-size;
  }
  .two-lines tr > :nth-child(3) {
    grid-column: span 2;
    padding-inline-end: 0;
    text-align: end;
  }
  .two-lines tr > :nth-child(4) {
    text-align: start;
  }
  .two-lines tr:has(+ .log) {
    border-bottom: 0;
  }
  .two-lines .log {
    display: block;
    padding-top: 0;
  }
  .two-lines .log td {
    display: block;
  }
  /* Stays visible beside a scrolled list. */
  @media (min-width: 64rem) {
    .panel {
      position: sticky;
      top: var(--masthead);
      align-self: start;
      max-height: calc(100dvh - var(--masthead));
      overflow-y: auto;
      /* These and the rules below leave room for three logs in a window that is 800 px high. */
      padding-top: var(--s2);
    }
    header + p {
      margin-block: 0 var(--s1);
    }
    .room {
      height: 25rem;
    }
    .panel :is(th, td) {
      padding-block: 0.125rem;
      line-height: 1.2;
    }
    .panel .log td {
      padding-top: 0;
    }
    .panel .two-lines tr {
      padding-block: 0;
    }
    .panel .tab > :global(svg) {
      display: block;
      width: 1.125rem;
      height: 1.125rem;
    }
  }
  @media (max-width: 63.99rem) {
    .panel {
      padding-inline: max(min(1.125rem, 5vw), calc((100% - 36rem) / 2));
    }
  }
  @media (max-width: 40rem), (min-width: 64rem) {
    th,
    td {
      padding-inline: 0.25rem;
    }
  }
  @media (max-width: 26rem) {
    tbody th {
      min-width: 5.5rem;
    }
  }
  @media (max-width: 24rem) {
    tbody th {
      min-width: 4rem;
    }
  }
  /* With a large font size on a phone the table scrolls anyway, so names are not broken. */
  @media (max-width: 15rem) {
    tbody th {
      min-width: 6.75rem;
    }
  }
  @media print {
    .panel {
      display: none;
    }
  }
</style>
