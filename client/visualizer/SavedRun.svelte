<script lang="ts">
  /** Plays a saved recording: a practice run, a failing simulation run, or a list's real tabs. */
  import { onDestroy } from 'svelte'
  import type { Recording } from '../../shared/trace/types.ts'
  import { Playhead } from './playhead.svelte.ts'
  import { SavedSource } from './saved.ts'
  import Viewer from './Viewer.svelte'
  import { FILES, seconds } from './descriptions.ts'

  interface Props {
    name: string
    recording: Recording
    shown: 'picture' | 'text'
    onclose: () => void
  }
  let { name, recording, shown, onclose }: Props = $props()

  // svelte-ignore state_referenced_locally: another recording is another component.
  const source = new SavedSource(recording)
  const playhead = new Playhead(source)
  playhead.reveal(false)
  onDestroy(() => playhead.pause())

  const clock = (at: number): string => seconds(at - source.timeline.begins)
</script>

<Viewer {source} {playhead} place="window" {shown} {clock} over={!playhead.hasEventsAhead}>
  {#snippet guide()}
    <section aria-label={FILES.recording}>
      <h1 dir="auto" translate="no">{name}</h1>
      <p>{FILES.about(source.timeline.participants.length, seconds(source.timeline.ends - source.timeline.begins))}</p>
      <button type="button" class="button line small" onclick={onclose}>{FILES.back}</button>
    </section>
  {/snippet}
</Viewer>

<style>
  section {
    grid-area: 1 / 1;
    padding: var(--s5);
    overflow: auto;
  }
  h1 {
    font-size: var(--text-m);
    font-weight: 640;
    overflow-wrap: anywhere;
  }
  p {
    margin: var(--s3) 0 var(--s4);
    font-size: 1.125rem;
    line-height: 1.5;
  }
  @media (max-width: 63.99rem) {
    section {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      justify-content: space-between;
      gap: var(--s2);
      padding: var(--s3) 1.125rem;
    }
    p {
      flex: 1 0 100%;
      order: 1;
      margin: 0;
      font-size: var(--text-row);
    }
  }
</style>
