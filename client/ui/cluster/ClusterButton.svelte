<script lang="ts">
  /**
   * The header button that summarizes the cluster as a status text and one boat icon per tab. This tab's boat comes
   * first, and the leader's is always visible. Short-lived states are hidden, so that a normal edit or leadership
   * transfer does not flicker. The button has a fixed size and boats slide in and out, to avoid layout jumps.
   */
  import { isAlone } from '../list/offline-status.ts'
  import Boat from './Boat.svelte'
  import { sustained } from '../components/delayed.svelte.ts'
  import { reducedMotion } from '../browser/clipboard-and-files.ts'
  import UserText from '../components/UserText.svelte'
  import { byNumber, hueOf } from '../../flags.ts'
  import type { ClusterView, Tab } from '../../view.ts'
  import { CLUSTER, leadershipText, clusterStatusText } from '../messages/cluster.ts'

  interface Props {
    clusterView: ClusterView
    /** Overrides the status text while joining, or when no peer is connected. */
    statusOverride?: readonly [string, string] | null
    open: boolean
    onclick: () => void
  }
  let { clusterView, statusOverride = null, open, onclick }: Props = $props()

  interface SmallBoat {
    readonly id: Tab['id']
    readonly is: ReturnType<typeof shape>
    readonly hue: Tab['person']['flag']['hue']
  }

  const ORDER = { up: 0, unknown: 1, lost: 2 } as const
  const WIDE_MAX = 7
  const NARROW_MAX = 5
  /** Well above WIDE_MAX, so that boats still slide when the "+N" counter appears. */
  const SLIDING_MAX = 16
  const sending = sustained(() => clusterView.sending > 0, 400)
  const choosing = sustained(() => clusterView.health === 'electing', 600)

  let status = $derived(
    statusOverride ?? clusterStatusText(clusterView, { sending: sending.on, choosing: choosing.on }),
  )
  let pending = $derived(
    statusOverride === null &&
      !isAlone(clusterView) &&
      (clusterView.health === 'no-majority' || sending.on || choosing.on),
  )
  let count = $derived(clusterView.tabs.length)
  let drawn: readonly SmallBoat[] = []
  /**
   * Returns the same array while the boats are unchanged. A new array would force a layout, to measure the slide
   * animations.
   */
  let boats = $derived.by(() => {
    const next = displayOrder(clusterView)
      .slice(0, SLIDING_MAX)
      .map((tab) => ({ id: tab.id, is: shape(tab), hue: hueOf(tab) }))
    if (next.length !== drawn.length || next.some((boat, at) => !isSame(boat, drawn[at]!))) drawn = next
    return drawn
  })

  const isSame = (a: SmallBoat, b: SmallBoat): boolean => a.id === b.id && a.is === b.is && a.hue === b.hue

  function displayOrder({ tabs, leader }: ClusterView): readonly Tab[] {
    const own = tabs.filter((tab) => tab.me)
    const others = tabs.filter((tab) => !tab.me).sort((a, b) => ORDER[a.reach] - ORDER[b.reach] || byNumber(a, b))
    const line = [...own, ...others]
    const at = line.findIndex((tab) => tab.id === leader)
    if (at >= NARROW_MAX) line.splice(NARROW_MAX - 1, 0, ...line.splice(at, 1))
    return line
  }

  function shape(
    tab: Tab,
  ): 'follower' | 'candidate' | 'leader' | 'learner' | 'unknown' | 'lost' | 'keeper' | 'keeper-leads' {
    if (tab.reach !== 'up') return tab.reach
    if (tab.device === 'server') return tab.id === clusterView.leader ? 'keeper-leads' : 'keeper'
    if (!tab.voter) return 'learner'
    // Only the current leader gets a pennant. A stale leader is drawn as a follower.
    return tab.role === 'leader' && tab.id !== clusterView.leader ? 'follower' : tab.role
  }

  /** No animation in large clusters: while a whole classroom joins, boats would move constantly in every tab. */
  const skipsAnimation = (): boolean => reducedMotion.matches || count > SLIDING_MAX

  function along(node: Element, { nth }: { nth: number }) {
    if (skipsAnimation()) return { duration: 0 }
    const from = getComputedStyle(node).direction === 'rtl' ? -24 : 24
    return {
      duration: 180,
      delay: Math.min(nth * 60, 220),
      css: (t: number) => `translate: ${(1 - t) * from}px 0; opacity: ${t}`,
    }
  }

  /** Animates a boat to its new position. */
  function slide(node: Element, { from, to }: { from: DOMRect; to: DOMRect }) {
    void node
    const by = from.left - to.left
    return {
      duration: skipsAnimation() ? 0 : 180,
      css: (_: number, rest: number) => `transform: translateX(${rest * by}px)`,
    }
  }
</script>

<button
  type="button"
  class={['cluster-status', { pending }]}
  aria-labelledby="cluster-status"
  aria-describedby="helm"
  aria-expanded={open}
  {onclick}
>
  {#key `${status.join('')} ${count}`}
    <span class="status-text">
      <b><UserText text={status[0]} /></b>{status[1]}
    </span>
  {/key}
  {#each boats.slice(0, WIDE_MAX) as { id, is, hue }, nth (id)}
    <span class={['place', { wide: nth >= NARROW_MAX }]} transition:along={{ nth }} animate:slide>
      <Boat {is} {hue} />
    </span>
  {/each}
  {#if count === 0}
    <span class="place"><Boat is="lost" hue="slate" /></span>
  {/if}
  {#if count > WIDE_MAX}<span class="more wide" data-more="+{count - WIDE_MAX}"></span>{/if}
  {#if count > NARROW_MAX}<span class="more narrow" data-more="+{count - NARROW_MAX}"></span>{/if}
</button>
<span id="cluster-status" hidden><UserText text={CLUSTER.label(status.join(''))} /></span>
<span class="hide" id="helm"><UserText text={leadershipText(clusterView)} /></span>

<style>
  .cluster-status {
    align-self: flex-end;
    position: relative;
    z-index: 1;
    flex: 0 1 32rem;
    display: flex;
    align-items: flex-end;
    justify-content: flex-end;
    min-width: 0;
    height: var(--masthead);
    padding: 0 var(--s3) 1px;
    border: 0;
    background: none;
    color: var(--ink-2);
    font: 450 var(--text-s) / 1 var(--sans);
    cursor: pointer;
  }
  .cluster-status:hover {
    color: var(--ink);
    background: linear-gradient(transparent, var(--accent-tint));
  }
  .cluster-status:focus-visible {
    outline-offset: -2px;
  }
  .status-text {
    min-width: 0;
    margin-inline-end: 0.625rem;
    /* Long words take a second line. */
    align-self: center;
    max-height: 3lh;
    overflow: hidden;
    line-height: 1.25;
    text-align: end;
    text-wrap: balance;
  }
  b {
    font-weight: 600;
    color: var(--ink);
  }
  .pending b {
    color: var(--pending);
  }
  /* As wide for a leader's boat, which is larger. */
  .place {
    flex: none;
    display: grid;
    justify-content: center;
    width: 1.6875rem;
  }
  .more {
    padding-block-end: 0.25rem;
    padding-inline-start: 0.25rem;
    font-weight: 600;
  }
  /* The button's name has the number of all tabs. */
  .more::before {
    content: attr(data-more);
    display: inline-block;
    direction: ltr;
  }
  /* Many boats leave no room for words, and show the number themselves. */
  @media (max-width: 50rem) {
    .cluster-status:has(.more) .status-text {
      display: none;
    }
  }
  @media (max-width: 40rem) {
    .cluster-status {
      flex-basis: 168px;
      padding-inline: 8px;
    }
    .status-text {
      display: none;
    }
    .place {
      width: 23px;
    }
    .more {
      font-size: min(1em, 16px);
    }
  }
</style>
