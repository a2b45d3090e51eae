<script lang="ts">
  /** Live view of a list's real tabs, with a narrated history to step through. Includes the cluster panel's table. */
  import { getContext, onDestroy } from 'svelte'
  import type { NodeId } from '../../shared/raft/types.ts'
  import { anonymizeRecording, writeRecording } from './playback/recording-file.ts'
  import { namesOf } from './playback/node-names.ts'
  import type { UserAction, DrawnNode, Participant } from '../../shared/trace/types.ts'
  import type { OpenList } from '../tab/open-list.ts'
  import { OPEN_LIST } from '../tab/context-key.ts'
  import type { ClusterProps } from '../ui/components/lazy-parts.ts'
  import { SvelteMap } from 'svelte/reactivity'
  import { flagOf } from '../flags.ts'
  import { displayName } from '../i18n/default-names.ts'
  import { saveAsFile } from '../ui/browser/download.ts'
  import type { TabBadge, Person, Tab } from '../view.ts'
  import { CLUSTER, nameOfTab, numbered } from '../ui/messages/cluster.ts'
  import { isolate } from '../ui/messages/user-text.ts'
  import Choice from '../ui/components/Choice.svelte'
  import { clusterViewAt } from './cluster-at-time.ts'
  import { setAppearanceContext } from './flags.ts'
  import { lastElection } from './last-election.ts'
  import LogKey from './LogKey.svelte'
  import LogStrip from './LogStrip.svelte'
  import { Playhead } from './playhead.svelte.ts'
  import { actionsToClearFaults, LiveFaults } from './live/faults.ts'
  import LiveGuide from './LiveGuide.svelte'
  import { LiveSource } from './live/source.svelte.ts'
  import Viewer from './Viewer.svelte'
  import { REAL, NARRATION, displayModes, VIEWER } from './descriptions.ts'

  let { clusterView, ondrawn, table, whole, onaction }: ClusterProps = $props()

  const open = getContext<() => OpenList | null>(OPEN_LIST)()!
  const { clock } = open
  const { host } = open.client
  /** Every person seen so far, so that closed tabs keep their name and flag. */
  const knownPeople = new SvelteMap<string, Person>()
  const personOf = new Map<NodeId, string>()
  setAppearanceContext(
    (people) => new Map(people.map((id) => [id, knownPeople.get(id)?.flag ?? flagOf(id)])),
    (participants) =>
      new Map(
        participants.map(({ node, person }) => [
          node,
          boatOf(node, knownPeople.get(person))?.hue ?? flagOf(person).hue,
        ]),
      ),
    (node) => clusterView.tabs.some((tab) => tab.device === 'server' && nodeOf(tab) === node),
  )
  const source = new LiveSource(host, clock, { participantOf, awaitsTabs: () => open.mesh.awaitsTabs }, follow)
  const playhead = new Playhead(source)
  /** Null unless this is a practice list: other lists do not allow fault injection. */
  const faults =
    open.faults === null
      ? null
      : new LiveFaults(open, () => clusterView.tabs.find(({ me }) => me)?.person.name ?? '', clearFaults)
  onDestroy(() => {
    playhead.pause()
    faults?.end()
    source.close()
  })

  /** Length of a tab's short code, as in the table of connected tabs. */
  const CODE_LENGTH = 4
  /** Tools that are hidden here, because they cannot be applied to a real tab remotely. */
  const UNSUPPORTED_TOOLS = ['crash', 'open', 'leave', 'plus'] as const

  let shown = $state<'picture' | 'text'>('picture')
  /**
   * The playhead's position when the user last jumped to the end. While it stays there, playback follows new events.
   */
  let end = $state<number | null>(0)
  let isLive = $derived(playhead.at === end && !playhead.isPlaying)
  let frame = $derived(playhead.frame)
  let own = $derived(frame.nodes.find(({ id }) => id === host.main?.id)?.id ?? null)
  let isElected = $derived(lastElection(source.sentences) !== null)
  let names = $derived(namesOf(source.timeline.participants, NARRATION))

  goLive()

  function follow(isRebuilt: boolean): void {
    if (isLive) return goLive()
    playhead.reveal(false)
    if (isRebuilt) playhead.stay()
  }

  function goLive(): void {
    playhead.reveal(true)
    end = playhead.at
  }

  /** A live run cannot be rewound, so actions apply now, not at the playhead. */
  function onactions(actions: readonly UserAction[]): void {
    source.do(actions)
    goLive()
    faults?.set(source.timeline.frameAt(source.timeline.ends))
  }

  /** Called when the users of these nodes have cleared the faults injected into their tabs. */
  function clearFaults(nodes: readonly NodeId[]): void {
    const actions = actionsToClearFaults(nodes, source.timeline.frameAt(source.timeline.ends))
    if (actions.length > 0) onactions(actions)
  }

  function showElection(): void {
    const at = lastElection(source.sentences)
    if (at === null) return
    playhead.pause()
    playhead.go(at)
  }

  function save(): void {
    const { recording } = source.timeline
    saveAsFile(REAL.saved, writeRecording(anonymizeRecording(recording)), '.json')
  }

  function nodeOf({ id, me }: Tab): NodeId | null {
    // A disconnected tab's id is its node id.
    return me ? (host.main?.id ?? null) : (host.routes.peer(id)?.hello.hosted[0]?.node ?? id)
  }

  function participantOf(node: NodeId): Participant {
    const known = host.routes.personOf(node)
    // The person behind a closed tab may still be known from another of their tabs.
    const tab =
      clusterView.tabs.find((one) => nodeOf(one) === node) ??
      clusterView.tabs.find(({ person }) => person.id === known?.id)
    const id = tab?.person.id ?? known?.id ?? personOf.get(node) ?? node
    // All nodes of unknown people share one name, so that `namesOf` numbers them.
    if (id === node) return { node, person: 'unknown', name: CLUSTER.unknownTab }
    personOf.set(node, id)
    if (tab !== undefined && knownPeople.get(id) !== tab.person) knownPeople.set(id, tab.person)
    const person = knownPeople.get(id)
    const name =
      person === undefined
        ? isolate(displayName(known?.name ?? '', flagOf(id)))
        : numbered(person, boatOf(node, person))
    return { node, person: id, name }
  }

  /** Closed tabs keep their number and colour, too. */
  function boatOf(node: NodeId, person: Person | undefined): TabBadge | undefined {
    return person && (clusterView.tabs.find((tab) => nodeOf(tab) === node)?.boat ?? clusterView.boatOf?.(node, person))
  }

  function nameOf(tab: Tab): string | null {
    const node = drawn(tab)
    return node === undefined ? null : names(node.id)
  }

  /** A node that another tab has adopted (K2) is running, so its closed tab would otherwise seem to be open. */
  function noteOf(tab: Tab): string | null {
    const node = nodeOf(tab)
    if (node === null || !isLive) return null
    const hosts = ({ id, me }: Tab): boolean =>
      me ? host.hosted.some((one) => one.id === node) : host.routes.tabOf(node) === id
    const adopter = clusterView.tabs.find((one) => nodeOf(one) !== node && hosts(one))
    return adopter === undefined ? null : REAL.adopted(nameOf(adopter) ?? nameOfTab(adopter))
  }

  function drawn(tab: Tab): DrawnNode | undefined {
    const node = nodeOf(tab)
    return frame.nodes.find(({ id }) => id === node)
  }

  /** The tab of a node. Builds a stand-in for a tab that has left the list since the displayed frame. */
  function tabOf({ id, state }: DrawnNode): Tab | null {
    const tab = clusterView.tabs.find((one) => nodeOf(one) === id)
    const person = knownPeople.get(personOf.get(id) ?? '')
    if (tab !== undefined || person === undefined || state === 'gone') return tab ?? null
    const mine = clusterView.tabs.some(({ me, person: one }) => me && one.id === person.id)
    const where = {
      id,
      code: id.slice(0, CODE_LENGTH),
      device: null,
      me: false,
      mine,
      lastHere: null,
      way: 'straight',
    } as const
    const boat = boatOf(id, person)
    return {
      ...where,
      ...(boat && { boat }),
      person,
      role: 'follower',
      voter: true,
      reach: 'up',
      term: null,
      log: null,
    }
  }

  let then = $derived(clusterViewAt(frame, clusterView, tabOf))
  // svelte-ignore state_referenced_locally: it is always the same function.
  ondrawn(() => then)

  function timeOf(at: number): string {
    const time = new Date(clock.wall() - clock.now() + at)
    return `${time.toLocaleTimeString('en-GB')}.${String(time.getMilliseconds()).padStart(3, '0')}`
  }
</script>

{#snippet log(tab: Tab)}
  {const node = $derived(drawn(tab))}
  {#if node !== undefined}<LogStrip {node} {frame} />{/if}
{/snippet}

{#if !whole}
  <div class="over">
    <Choice label={VIEWER.shownAs} options={displayModes()} bind:value={shown} />
    <span>
      <button type="button" class="button small text" disabled={!isElected} onclick={showElection}>
        {REAL.election}
      </button>
      <button type="button" class="button small text" aria-disabled={isLive} onclick={goLive}>{VIEWER.now}</button>
    </span>
  </div>
{/if}
<Viewer
  {source}
  {playhead}
  place={whole ? 'window' : 'panel'}
  {shown}
  {own}
  clock={timeOf}
  side={whole ? undefined : side}
  guide={whole ? guide : undefined}
  onactions={whole && faults !== null ? onactions : undefined}
  onpause={() => (end = null)}
  without={UNSUPPORTED_TOOLS}
/>

{#snippet side()}
  {@render table({ nameOf, noteOf, log })}<LogKey />
  <p>{REAL.earlier}</p>
{/snippet}
{#snippet guide()}
  <LiveGuide
    clusterView={then}
    bind:shown
    {isLive}
    isPractice={faults !== null}
    {isElected}
    onelection={showElection}
    onlive={goLive}
    onsave={save}
    {onaction}
  />
{/snippet}

<style>
  .button:is(:disabled, [aria-disabled='true']) {
    color: var(--ink-3);
    cursor: default;
  }
  p {
    margin-top: var(--s2);
    color: var(--ink-2);
    font-size: var(--text-xs);
  }
  .over {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
  }
</style>
