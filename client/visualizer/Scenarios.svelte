<script lang="ts">
  /** The practice page: five simulated nodes, and scenarios that explain their behaviour. */
  import { SvelteSet } from 'svelte/reactivity'
  import { fragmentOf, stepAt, stepInFragment } from './practice/step-link.ts'
  import { readRecording } from './playback/recording-file.ts'
  import type { Recording } from '../../shared/trace/types.ts'
  import Icon from '../ui/components/Icon.svelte'
  import type { PracticeProps } from '../ui/components/lazy-parts.ts'
  import Header from '../ui/list/Header.svelte'
  import Choice from '../ui/components/Choice.svelte'
  import PracticeRun from './PracticeRun.svelte'
  import SavedRun from './SavedRun.svelte'
  import { GUIDE, REAL, NARRATION, displayModes, VIEWER } from './descriptions.ts'

  let { scenario: path, onaction }: PracticeProps = $props()

  // svelte-ignore state_referenced_locally: the address follows the current step, so only `hashchange` means that the user navigated.
  let start = $state.raw(stepAt(path))
  let scenario = $derived(start.scenario)
  let shown = $state<'picture' | 'text'>('picture')
  let chosenRules = $state<'paper' | 'ours'>('paper')
  let rules = $derived(scenario.isOnlyOnPaper === true ? 'paper' : chosenRules)
  /** Restart counter. Incrementing it remounts the run. */
  let round = $state(0)
  /** Scenarios that the user has finished. */
  const finished = new SvelteSet<string>()

  /** A recording opened from a file. It replaces the scenario. */
  let opened = $state.raw<{ readonly name: string; readonly recording: Recording } | null>(null)
  let problem = $state('')
  let chooser: HTMLInputElement

  function onhashchange(): void {
    const linked = stepInFragment(location.hash)
    if (linked === null) return
    start = linked
    opened = null
    round++
  }

  function restart(): void {
    start = { scenario, nth: 0 }
    round++
  }

  function changeRules(next: 'paper' | 'ours'): void {
    const before = rules
    chosenRules = next
    if (rules !== before) restart()
  }

  function showInAddress(nth: number): void {
    // `hashchange` comes later than the change, so the address may already name another page.
    if (stepInFragment(location.hash)?.scenario === scenario) {
      history.replaceState(history.state, '', fragmentOf({ scenario, nth }))
    }
  }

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
  {onhashchange}
  onpointerdown={() => (problem = '')}
  ondragover={(event) => event.dataTransfer?.types.includes('Files') && event.preventDefault()}
  {ondrop}
/>
<svelte:head>
  <title>{NARRATION.titles[scenario.id]} · {GUIDE.practice} · Flotilla</title>
</svelte:head>

<Header line="solid">
  {#snippet search()}<span class="slash wide">/</span><b>{GUIDE.practice}</b>{/snippet}
  <div class="shown"><Choice label={VIEWER.shownAs} options={displayModes()} bind:value={shown} /></div>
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
{#key round}
  <PracticeRun
    {scenario}
    {rules}
    from={start.nth}
    {shown}
    {finished}
    away={opened !== null}
    onfinish={() => finished.add(scenario.id)}
    onstep={showInAddress}
    onrules={changeRules}
    onagain={restart}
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
