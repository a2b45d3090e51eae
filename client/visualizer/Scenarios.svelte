<script lang="ts">
  /** The practice page: five simulated nodes, and scenarios that explain their behaviour. */
  import { SvelteSet } from 'svelte/reactivity'
  import { SCENARIOS } from './practice/scenarios.ts'
  import { readRecording } from './playback/recording-file.ts'
  import type { Recording } from '../../shared/trace/types.ts'
  import Icon from '../ui/components/Icon.svelte'
  import type { PracticeProps } from '../ui/components/lazy-parts.ts'
  import Header from '../ui/list/Header.svelte'
  import Choice from '../ui/components/Choice.svelte'
  import PracticeRun from './PracticeRun.svelte'
  import SavedRun from './SavedRun.svelte'
  import { GUIDE, REAL, NARRATION, displayModes, WORDS } from './descriptions.ts'

  /** `scenario` is the id from the URL. An unknown id starts the first scenario. */
  let { scenario: id, onaction }: PracticeProps = $props()

  let scenario = $derived(SCENARIOS.find((one) => one.id === id) ?? SCENARIOS[0]!)
  let shown = $state<'picture' | 'words'>('picture')
  let chosenRules = $state<'paper' | 'ours'>('paper')
  let rules = $derived(scenario.isOnlyOnPaper === true ? 'paper' : chosenRules)
  /** Restart counter. Incrementing it remounts the run. */
  let round = $state(0)
  /** Scenarios that the user has finished. */
  const finished = new SvelteSet<string>()

  /** A recording opened from a file. It replaces the scenario. */
  let opened = $state.raw<{ readonly name: string; readonly recording: Recording } | null>(null)
  let problem = $state('')
  $effect(() => {
    // Navigating to another scenario closes the opened recording.
    void scenario
    opened = null
  })
  let chooser: HTMLInputElement

  async function open(file: File | undefined): Promise<void> {
    if (file === undefined) return
    const read = readRecording(await file.text())
    problem = read.ok ? '' : read.why
    if (read.ok) opened = { name: file.name, recording: read.recording }
  }

  function ondrop(event: DragEvent): void {
    if (event.dataTransfer?.types.includes('Files') !== true) return
    event.preventDefault()
    void open(event.dataTransfer.files[0])
  }
</script>

<svelte:window
  onpointerdown={() => (problem = '')}
  ondragover={(event) => event.dataTransfer?.types.includes('Files') && event.preventDefault()}
  {ondrop}
/>
<svelte:head><title>{NARRATION.titles[scenario.id]} · {GUIDE.practice} · Flotilla</title></svelte:head>

<Header line="solid">
  {#snippet search()}<span class="slash wide">/</span><b>{GUIDE.practice}</b>{/snippet}
  <div class="shown"><Choice label={WORDS.shownAs} options={displayModes()} bind:value={shown} /></div>
  <a class="button square" href="./" aria-label={GUIDE.close}><Icon name="close" /></a>
</Header>
<input
  hidden
  type="file"
  accept=".json,.txt,application/json,text/plain"
  bind:this={chooser}
  onchange={() => {
    void open(chooser.files?.[0])
    chooser.value = ''
  }}
/>
<p class="problem" role="alert">{problem}</p>
{#if opened !== null}
  {#key opened}<SavedRun {...opened} {shown} onclose={() => (opened = null)} />{/key}
{/if}
{#key `${scenario.id} ${rules} ${round}`}
  <PracticeRun
    {scenario}
    {rules}
    {shown}
    {finished}
    away={opened !== null}
    onfinish={() => finished.add(scenario.id)}
    onrules={(next) => (chosenRules = next)}
    onagain={() => round++}
    onopen={() => chooser.click()}
    onowntabs={() => onaction({ do: 'create', name: REAL.nameOfPractice, practice: true })}
  />
{/key}

<style>
  .slash {
    color: var(--edge);
  }
  b {
    overflow: hidden;
    font-weight: 620;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .shown {
    flex: none;
  }
  /* At large font sizes on a phone, the masthead has no space to spare. */
  .shown > :global(fieldset label) {
    padding: 0 min(var(--s2), 2vw);
    font-size: min(var(--text-s), 4vw);
  }
  @media (max-width: 40rem) {
    .shown > :global(fieldset label) {
      min-height: min(2.25rem, var(--masthead) - 14px);
    }
  }
  /* Only the first letters of the title would fit. */
  @media (max-width: 15rem) {
    b {
      display: none;
    }
  }
  .problem:not(:empty) {
    position: fixed;
    inset: var(--masthead) 0 auto;
    z-index: 6;
    padding: var(--s2) var(--s5);
    background: var(--trouble-tint);
  }
</style>
