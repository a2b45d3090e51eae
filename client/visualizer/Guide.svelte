<script lang="ts">
  /** The scenario's current text and action buttons, with links to the other scenarios. */
  import type { UserAction } from '../../shared/trace/types.ts'
  import { SCENARIOS } from './practice/scenarios.ts'
  import type { Question, StepButton, Scenario } from './practice/scenario-steps.ts'
  import type { Verdict } from './practice/run.svelte.ts'
  import Prediction from './Prediction.svelte'
  import Menu, { type MenuEntry } from '../ui/components/Menu.svelte'
  import { ITEM } from '../ui/messages/items.ts'
  import ToolIcon from './ToolIcon.svelte'
  import { FILES, GUIDE, REAL, NARRATION, VIEWER } from './descriptions.ts'

  interface Props {
    scenario: Scenario
    /** Zero-based index of the current step. */
    nth: number
    text: string
    /** The run no longer follows the scenario. */
    isChanged: boolean
    offers: readonly (StepButton & { readonly done: boolean })[]
    question: Question | null
    /** The index of the answer that the user chose. */
    prediction: number | null
    verdict: Verdict | null
    /** The scenario has ended: no more narration will follow. */
    over: boolean
    time: string
    isPlaying: boolean
    speed: { readonly isFull: boolean; readonly toggle: () => void }
    /** Scenarios that the user has finished. */
    finished: ReadonlySet<string>
    rules: 'paper' | 'ours'
    onactions: (actions: readonly UserAction[]) => void
    onpredict: (answer: number) => void
    onrules: (rules: 'paper' | 'ours') => void
    /** Starts the same scenario again. */
    onagain: () => void
    onsave: () => void
    onopen: () => void
    /** Creates a practice list, whose real tabs accept the same faults as a scenario's nodes. */
    onowntabs: () => void
  }
  let {
    scenario,
    nth,
    text,
    isChanged,
    offers,
    question,
    prediction,
    verdict,
    over,
    time,
    isPlaying,
    speed,
    finished,
    rules,
    onactions,
    onpredict,
    onrules,
    onagain,
    onsave,
    onopen,
    onowntabs,
  }: Props = $props()

  let next = $derived(SCENARIOS[SCENARIOS.findIndex(({ id }) => id === scenario.id) + 1])
  let about = $derived(rules === 'paper' ? GUIDE.aboutPaper : GUIDE.aboutOurs)
  let menu = $state.raw<HTMLElement | null>(null)
  let entries = $derived<readonly MenuEntry[]>([
    ...SCENARIOS.map(({ id }) => ({
      is: 'choice' as const,
      label: NARRATION.titles[id],
      chosen: id === scenario.id,
      act: () => (id === scenario.id ? onagain() : (location.hash = `practice/${id}`)),
    })),
    { is: 'line' },
    { is: 'choice', label: GUIDE.fullSpeed, chosen: speed.isFull, act: speed.toggle },
    { is: 'line' },
    { is: 'choice', label: `${GUIDE.rules} ${GUIDE.paper}`, chosen: rules === 'paper', act: () => onrules('paper') },
    { is: 'choice', label: `${GUIDE.rules} ${GUIDE.ours}`, chosen: rules === 'ours', act: () => onrules('ours') },
    { is: 'text', label: about },
    { is: 'line' },
    { is: 'act', label: FILES.save, act: onsave },
    { is: 'act', label: FILES.open, act: onopen },
  ])
  let isLast = $derived(nth === scenario.steps.length - 1)
  /** After the last scenario, the guide invites the user to try real tabs. */
  let isOwnTurn = $derived(over && next === undefined)
  let instruction = $derived(isOwnTurn ? GUIDE.ownTabs : text)

  /** When the pressed button disappears, the focus moves to the text and not to the top of the page. */
  let instructionElement: HTMLElement
  $effect(() => {
    void [instruction, offers.length, question]
    if (document.activeElement === document.body) instructionElement.focus({ preventScroll: true })
  })

  function startOver({ currentTarget }: { readonly currentTarget: HTMLElement }): void {
    // Otherwise the focus passes to a neighbour while the new run loads, and never reaches its text.
    currentTarget.blur()
    onagain()
  }
</script>

<section class="guide" aria-label={GUIDE.scenario}>
  <h1>
    <button
      type="button"
      class="others"
      aria-haspopup="menu"
      aria-label={GUIDE.others(NARRATION.titles[scenario.id])}
      onclick={(event) => (menu = event.currentTarget)}
    >
      {NARRATION.titles[scenario.id]}<ToolIcon name="fold" size={16} />
    </button>
    <b>{NARRATION.titles[scenario.id]}</b>
    <span class="nth">{ITEM.found(nth + 1, scenario.steps.length)}</span>
    <span class="time" role="timer" dir="ltr" aria-label={VIEWER.clock} aria-hidden={isPlaying}>{time}</span>
  </h1>
  <div class="step">
    <p class="instruction">
      <!-- Screen readers read a focused element's own text, but not that of a status, so the inner span takes the focus. -->
      <span role="status">
        {#if verdict !== null && !isOwnTurn}
          <strong class={{ right: verdict.isRight }}>
            {verdict.isRight ? NARRATION.questions.right : NARRATION.questions.wrong(verdict.answer)}
          </strong>
        {/if}
        <span tabindex="-1" bind:this={instructionElement}>{instruction}</span>
      </span>
      {#each offers as { label, actions, done } (label)}
        <button
          type="button"
          class="button small {done ? 'line' : 'solid'}"
          aria-disabled={done}
          onclick={() => done || onactions(actions)}
        >
          {label}
        </button>
      {/each}
      {#if isChanged}
        <button type="button" class="button solid small" onclick={startOver}>{NARRATION.interrupted.startOver}</button>
      {:else if isLast && next !== undefined}
        <a class="button solid small" href="#practice/{next.id}">
          {NARRATION.titles[next.id]}<ToolIcon name="right" size={14} />
        </a>
      {:else if isOwnTurn}
        <button type="button" class="button solid small" onclick={onowntabs}>{REAL.practiceList}</button>
      {/if}
    </p>
    <Prediction {question} {prediction} {onpredict} />
  </div>
  <nav aria-label={GUIDE.scenarios}>
    {#each SCENARIOS as { id } (id)}
      <a
        href="#practice/{id}"
        aria-current={id === scenario.id ? 'page' : undefined}
        class={{ seen: finished.has(id) }}
        onclick={() => id === scenario.id && onagain()}
      >
        <i><ToolIcon name="check" size={13} /></i>{NARRATION.titles[id]}
      </a>
    {/each}
    <label class="rules">
      {GUIDE.rules}
      <select
        value={rules}
        disabled={scenario.isOnlyOnPaper}
        onchange={(event) => onrules(event.currentTarget.value === 'ours' ? 'ours' : 'paper')}
      >
        <option value="paper">{GUIDE.paper}</option>
        <option value="ours">{GUIDE.ours}</option>
      </select>
    </label>
    <p class="about">{about}</p>
    <div class="files">
      <button type="button" class="button text small" onclick={onsave}>{FILES.save}</button>
      <button type="button" class="button text small" onclick={onopen}>{FILES.open}</button>
    </div>
  </nav>
</section>
{#if menu !== null}
  <Menu label={GUIDE.scenarios} {entries} opener={menu} onclose={() => (menu = null)} />
{/if}

<style>
  .guide {
    grid-area: 1 / 1;
    display: flex;
    flex-direction: column;
    padding: var(--s5);
    overflow: auto;
    container: guide / inline-size;
  }
  h1 {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--s2);
    font-size: var(--text-m);
    font-weight: 640;
  }
  b {
    font-weight: inherit;
  }
  .nth,
  .time {
    white-space: nowrap;
  }
  .nth {
    color: var(--ink-3);
    font-weight: 400;
  }
  /* With enough space, the other scenarios are listed below and the clock is in the diagram. */
  .others,
  .time {
    display: none;
  }
  .step {
    margin: var(--s3) 0 var(--s4);
  }
  strong {
    display: block;
    color: var(--trouble);
    font-size: var(--text-m);
    font-weight: 620;
  }
  strong.right {
    color: var(--accent);
  }
  .instruction {
    font-size: 1.125rem;
    line-height: 1.5;
    text-wrap: pretty;
  }
  .instruction span:focus {
    outline: none;
  }
  .instruction [aria-disabled='true'] {
    border-color: var(--hairline);
    color: var(--ink-3);
    cursor: default;
  }
  .instruction .button {
    vertical-align: middle;
  }
  nav {
    display: grid;
    justify-items: start;
    margin-top: auto;
    padding-top: var(--s2);
  }
  nav a {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 1.5rem;
    color: var(--ink-2);
    text-decoration: none;
  }
  nav a:hover {
    color: var(--ink);
  }
  i {
    display: grid;
    place-items: center;
    width: 1.25rem;
    height: 1.25rem;
    border: 1.5px solid var(--edge);
    border-radius: 50%;
  }
  i > :global(svg) {
    visibility: hidden;
  }
  .seen i {
    border-color: var(--accent);
    background: var(--accent-tint);
    color: var(--accent);
  }
  .seen i > :global(svg) {
    visibility: visible;
  }
  nav a[aria-current] {
    color: var(--ink);
    font-weight: 640;
  }
  nav a[aria-current] i {
    border: 6px solid var(--accent);
  }
  nav a[aria-current] i > :global(svg) {
    display: none;
  }
  .rules {
    display: flex;
    align-items: center;
    gap: var(--s1);
    margin-top: var(--s3);
    color: var(--ink-2);
    font-size: var(--text-s);
  }
  .about {
    margin-top: var(--s1);
    color: var(--ink-2);
    font-size: var(--text-xs);
  }
  .files {
    margin: var(--s2) calc(-1 * var(--s2)) 0;
  }
  select {
    min-height: 1.75rem;
    padding: 0 var(--s1);
    border: 1px solid var(--hairline);
    border-radius: 0.4rem;
    background: var(--paper);
    color: var(--ink);
    font-weight: 550;
  }
  @media (max-width: 63.99rem) {
    .guide {
      padding: var(--s3) min(1.125rem, 6vw);
    }
    .step {
      min-height: 6.5rem;
      margin: 0.25rem 0 0;
    }
    .instruction {
      font-size: var(--text-row);
    }
    nav,
    b {
      display: none;
    }
    .others {
      display: inline-flex;
      align-items: center;
      gap: 0.125rem;
      margin: -0.5rem 0;
      padding: 0.5rem 0;
      border: 0;
      background: none;
      color: inherit;
      font: inherit;
      cursor: pointer;
    }
    .time {
      display: block;
      margin-inline-start: auto;
      color: var(--ink-2);
      font: 500 var(--text-s) / 1.5 var(--mono);
    }
  }
  /* Reserve space for a text and a question, so that the diagram does not move when the text changes. */
  @media (max-width: 40rem) {
    .step {
      min-height: 9rem;
    }
  }
  /* At large font sizes, the text needs the clock's space. */
  @container guide (max-width: 15rem) {
    .time {
      display: none;
    }
  }
</style>
