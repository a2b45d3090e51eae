<script lang="ts">
  /** The link to the practice tutorial, shown to users who have no list yet. */
  import Boat from '../cluster/Boat.svelte'
  import { GENERAL } from '../messages/general.ts'

  const BOATS = ['cobalt', 'ochre', 'viridian', 'vermilion', 'plum'] as const
  const LEADER = 'viridian'
</script>

<a href="#practice">
  <b>{GENERAL.seeHowTabsAgree}</b>
  <p>{GENERAL.whatPracticeShows}</p>
  <span class="boats" aria-hidden="true">
    {#each BOATS as hue (hue)}
      <Boat is={hue === LEADER ? 'leader' : 'follower'} {hue} size={hue === LEADER ? 60 : 48} />
    {/each}
  </span>
</a>

<style>
  a {
    position: relative;
    display: block;
    margin-top: var(--s7);
    padding: var(--s5) var(--s5) 8.25rem;
    border-radius: var(--r3);
    background: var(--water);
    text-decoration: none;
    overflow: hidden;
  }
  a:hover b {
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
  b {
    color: var(--accent);
    font-size: 1.125rem;
    font-weight: 640;
  }
  p {
    color: var(--ink-2);
  }
  .boats {
    position: absolute;
    inset: auto 0 0;
    display: flex;
    align-items: flex-end;
    justify-content: space-around;
    padding: 0 6% 2.25rem;
  }
  .boats::after {
    content: '';
    position: absolute;
    inset: auto 0 0;
    height: 2.25rem;
    border-top: 1.5px solid var(--accent);
    background: var(--water-deep);
  }
  @media (forced-colors: active) {
    a {
      border: 1px solid CanvasText;
    }
  }
</style>
