<script lang="ts">
  /** One run of a scenario. */
  import { onDestroy, untrack } from 'svelte'
  import { prefersReducedMotion } from 'svelte/motion'
  import { writeRecording } from './playback/recording-file.ts'
  import { isSettledCluster } from './playback/queries.ts'
  import type { Scenario } from './practice/scenario-steps.ts'
  import { saveAsFile } from '../ui/browser/download.ts'
  import { getFlagsContext, setAppearanceContext, getHuesContext } from './flags.ts'
  import Guide from './Guide.svelte'
  import { Run } from './practice/run.svelte.ts'
  import Viewer from './Viewer.svelte'
  import { FILES, GUIDE, seconds } from './descriptions.ts'

  interface Props {
    scenario: Scenario
    rules: 'paper' | 'ours'
    /** The index of the step to open at. */
    from: number
    shown: 'picture' | 'text'
    finished: ReadonlySet<string>
    /** Another recording is shown, so this run is paused. */
    away: boolean
    /** Called with the index of each step that is shown. */
    onstep: (nth: number) => void
    onfinish: () => void
    onrules: (rules: 'paper' | 'ours') => void
    onagain: () => void
    onopen: () => void
    onowntabs: () => void
  }
  let { scenario, rules, from, shown, finished, away, onstep, onfinish, onrules, onagain, onopen, onowntabs }: Props =
    $props()

  // svelte-ignore state_referenced_locally: another scenario, or other rules, is another component.
  const run = new Run(scenario, rules, () => prefersReducedMotion.current, from)
  const { source, playhead } = run
  // svelte-ignore state_referenced_locally
  setAppearanceContext(getFlagsContext(), getHuesContext(), (node) => node === scenario.keeper?.node)
  onDestroy(() => run.close())

  let { chapter, offers } = $derived(run)
  let over = $derived(chapter.isLast && !playhead.hasEventsAhead && isSettledCluster(playhead.frame))
  $effect(() => {
    if (run.isReady && chapter.isLast) untrack(onfinish)
  })
  $effect(() => {
    if (!run.isReady) return
    const { nth } = chapter
    untrack(() => onstep(nth))
  })
  $effect(() => {
    if (away) untrack(() => playhead.pause())
  })
</script>

{#if away}{:else if run.isReady}
  <Viewer
    {source}
    {playhead}
    place="window"
    {shown}
    onactions={(actions) => run.do(actions)}
    onnext={() => run.next()}
    inspect={chapter.inspect}
    isAsking={run.question !== null}
    quiet={chapter.isLast || chapter.kind === 'changed' || offers.some(({ done }) => !done)}
    {over}
    clock={(at) => seconds(at - source.timeline.begins)}
  >
    {#snippet guide()}
      <Guide
        {scenario}
        nth={chapter.nth}
        text={chapter.text}
        isChanged={chapter.kind === 'changed'}
        {offers}
        question={run.question}
        prediction={run.prediction}
        verdict={run.verdict}
        onpredict={(answer) => run.predict(answer)}
        {over}
        time={seconds(playhead.at - source.timeline.begins)}
        isPlaying={playhead.runs !== 'no'}
        speed={{ isFull: playhead.isFast, toggle: () => (playhead.isFast = !playhead.isFast) }}
        {finished}
        {rules}
        onactions={(actions) => run.do(actions)}
        {onrules}
        {onagain}
        {onopen}
        {onowntabs}
        onsave={() => saveAsFile(FILES.saved, writeRecording(source.timeline.recording))}
      />
    {/snippet}
  </Viewer>
{:else}
  <p>{GUIDE.soon}</p>
{/if}

<style>
  /* Fades in late, because the run usually loads before the message could be read. */
  p {
    padding: var(--s5);
    color: var(--ink-2);
    animation: appear 0s 600ms backwards;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
