<script lang="ts">
  /** The sidebar of the full-window live cluster view. */
  import Icon from '../ui/components/Icon.svelte'
  import UserText from '../ui/components/UserText.svelte'
  import type { ClusterView, Action } from '../view.ts'
  import { leadershipText } from '../ui/messages/cluster.ts'
  import Choice from '../ui/components/Choice.svelte'
  import { REAL, displayModes, VIEWER } from './descriptions.ts'

  interface Props {
    clusterView: ClusterView
    shown: 'picture' | 'text'
    isLive: boolean
    /** This is a practice list, so the fault tools work on its tabs. */
    isPractice: boolean
    /** The recording contains an election. */
    isElected: boolean
    onelection: () => void
    onlive: () => void
    onsave: () => void
    onaction: (action: Action) => void
  }
  let {
    clusterView,
    shown = $bindable(),
    isLive,
    isPractice,
    isElected,
    onelection,
    onlive,
    onsave,
    onaction,
  }: Props = $props()
</script>

<section>
  <header>
    <h1>{REAL.cluster}</h1>
    <button
      type="button"
      class="button square"
      aria-label={REAL.close}
      onclick={() => onaction({ do: 'panel', open: false })}
    >
      <Icon name="close" />
    </button>
  </header>
  <p><UserText text={leadershipText(clusterView)} /></p>
  <Choice label={VIEWER.shownAs} options={displayModes()} bind:value={shown} />
  <div class="acts">
    <button type="button" class="button line small" disabled={!isElected} onclick={onelection}>{REAL.election}</button>
    <button type="button" class="button line small" aria-disabled={isLive} onclick={onlive}>{VIEWER.now}</button>
    <button type="button" class="button line small" onclick={() => onaction({ do: 'panel', open: true })}>
      {REAL.beside}
    </button>
    <button type="button" class="button line small" onclick={onsave}>{REAL.save}</button>
  </div>
  <footer>
    <p>{isPractice ? REAL.practiceListHelp : REAL.practiceOnly}</p>
    {#if !isPractice}
      <div class="acts">
        <a class="button line small" href="#practice">{REAL.practice}</a>
        <button
          type="button"
          class="button line small"
          onclick={() => onaction({ do: 'create', name: REAL.nameOfPractice, practice: true })}
        >
          {REAL.practiceList}
        </button>
      </div>
    {/if}
  </footer>
</section>

<style>
  section {
    grid-area: 1 / 1;
    display: flex;
    flex-direction: column;
    align-items: start;
    gap: var(--s3);
    padding: var(--s5);
    overflow: auto;
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    width: 100%;
  }
  h1 {
    font-size: var(--text-row);
    font-weight: 640;
  }
  p {
    color: var(--ink-2);
    text-wrap: pretty;
  }
  .button:is(:disabled, [aria-disabled='true']) {
    border-color: var(--hairline);
    color: var(--ink-3);
    cursor: default;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  footer {
    display: grid;
    gap: var(--s3);
    margin-top: auto;
    font-size: var(--text-s);
  }
  @media (max-width: 63.99rem) {
    section {
      gap: var(--s2);
      padding: var(--s3) 1.125rem;
    }
    footer {
      display: none;
    }
  }
</style>
