<script lang="ts">
  /**
   * The real tabs of a list: what is happening now, and sentence by sentence what happened before. Includes the table of the cluster
   * panel.
   */
  import { getContext, onDestroy } from 'svelte'
  import type { NodeId } from '../../shared/raft/types.ts'
  import { withoutWords, writeRecording } from './playback/recording-file.ts'
  import { namesOf } from './playback/node-names.ts'
  import type { UserAction, DrawnNode, Participant } from '../../shared/trace/types.ts'
  import type { OpenList } from '../tab/open-list.ts'
  import { OPEN_LIST } from '../tab/context-key.ts'
  import type { ClusterProps } from '../ui/components/lazy-parts.ts'
  import { SvelteMap } from 'svelte/reactivity'
  import { flagOf } from '../flags.ts'
  import { calledBy } from '../i18n/default-names.ts'
  import { saveAsFile } from '../ui/browser/clipboard-and-files.ts'
  import type { BoatLook, Person, Tab } from '../view.ts'
  import { numbered } from '../ui/messages/cluster.ts'
  import { theirs } from '../ui/messages/user-text.ts'
  import Choice from '../ui/components/Choice.svelte'
  import { fleetThen } from './cluster-at-time.ts'
  import { flyFlags } from './flags.ts'
  import { lastElection } from './last-election.ts'
  import LogKey from './LogKey.svelte'
  import LogStrip from './LogStrip.svelte'
  import { Playhead } from './playhead.svelte.ts'
  import { deedsToFree, RealFaults } from './live/faults.ts'
  import RealGuide from './RealGuide.svelte'
  import { RealSource } from './live/source.svelte.ts'
  import Viewer from './Viewer.svelte'
  import { REAL, SAYS, waysToShow, WORDS } from './messages-text.ts'

  let { fleet, ondrawn, table, whole, onaction }: ClusterProps = $props()

  const open = getContext<() => OpenList | null>(OPEN_LIST)()!
  const { clock } = open
  const { host } = open.client
  /** Tabs that are gone keep the name and the flag that they had here. */
  const met = new SvelteMap<string, Person>()
  const personOf = new Map<NodeId, string>()
  flyFlags(
    (people) => new Map(people.map((id) => [id, met.get(id)?.flag ?? flagOf(id)])),
    (crew) => new Map(crew.map(({ node, person }) => [node, boatOf(node, met.get(person))?.hue ?? flagOf(person).hue])),
    (node) => fleet.tabs.some((tab) => tab.device === 'server' && nodeOf(tab) === node),
  )
  const source = new RealSource(host, clock, sailor, follow)
  const playhead = new Playhead(source)
  /** Other lists do not allow faults. */
  const faults = open.faults === null ? null : new RealFaults(open, () => fleet.tabs.find(({ me }) => me)?.person.name ?? '', free)
  onDestroy(() => {
    playhead.pause()
    faults?.end()
    source.close()
  })

  /** As in the table of the tabs that are here. */
  const CODE_LENGTH = 4
  /** Only a page itself can do these. */
  const UNABLE = ['crash', 'open', 'leave', 'plus'] as const

  let shown = $state<'picture' | 'words'>('picture')
  /** The position when the user last went to the end. If it is still there, it follows new events. */
  let end = $state(0)
  let isLive = $derived(playhead.at === end && !playhead.isPlaying)
  let picture = $derived(playhead.picture)
  let own = $derived(picture.nodes.find(({ id }) => id === host.main?.id)?.id ?? null)
  let isElected = $derived(lastElection(source.told) !== null)
  let names = $derived(namesOf(source.film.crew, SAYS))

  goLive()

  function follow(isAnew: boolean): void {
    if (isLive) return goLive()
    playhead.reveal(false)
    if (isAnew) playhead.stay()
  }

  function goLive(): void {
    playhead.reveal(true)
    end = playhead.at
  }

  /** Real time cannot be changed afterwards, so the deeds happen now. */
  function onactions(deeds: readonly UserAction[]): void {
    source.do(deeds)
    goLive()
    faults?.set(source.film.pictureAt(source.film.ends))
  }

  /** The person at that tab has ended its faults. */
  function free(nodes: readonly NodeId[]): void {
    const deeds = deedsToFree(nodes, source.film.pictureAt(source.film.ends))
    if (deeds.length > 0) onactions(deeds)
  }

  function showElection(): void {
    const at = lastElection(source.told)
    if (at === null) return
    playhead.pause()
    playhead.go(at)
  }

  function save(): void {
    const { recording } = source.film
    saveAsFile(REAL.saved, writeRecording(withoutWords(recording)), '.json')
  }

  function nodeOf({ id, me }: Tab): NodeId | null {
    // A tab that is not connected is known by its node.
    return me ? (host.main?.id ?? null) : (host.routes.peer(id)?.hello.hosted[0]?.node ?? id)
  }

  function sailor(node: NodeId): Participant {
    const known = host.routes.personOf(node)
    // The list may know the person of a closed tab from another tab.
    const tab = fleet.tabs.find((one) => nodeOf(one) === node) ?? fleet.tabs.find(({ person }) => person.id === known?.id)
    const id = tab?.person.id ?? known?.id ?? personOf.get(node) ?? node
    personOf.set(node, id)
    if (tab !== undefined && met.get(id) !== tab.person) met.set(id, tab.person)
    const person = met.get(id)
    const name = person === undefined ? theirs(calledBy(known?.name ?? '', flagOf(id))) : numbered(person, boatOf(node, person))
    return { node, person: id, name }
  }

  /** Closed tabs keep their number and colour, too. */
  function boatOf(node: NodeId, person: Person | undefined): BoatLook | undefined {
    return person && (fleet.tabs.find((tab) => nodeOf(tab) === node)?.boat ?? fleet.boatOf?.(node, person))
  }

  /** Several tabs of one person have the same numbers as in the sentences. */
  function nameOf(tab: Tab): string | null {
    const node = nodeOf(tab)
    const own = source.film.crew.filter(({ person }) => person === tab.person.id)
    if (node === null || own.length < 2) return null
    return tab.me ? `${names(node)}, ${REAL.thisTab}` : names(node)
  }

  function drawn(tab: Tab): DrawnNode | undefined {
    const node = nodeOf(tab)
    return picture.nodes.find(({ id }) => id === node)
  }

  /** A tab that has left the list since then is known by its node. */
  function tabOf({ id, state }: DrawnNode): Tab | null {
    const tab = fleet.tabs.find((one) => nodeOf(one) === id)
    const person = met.get(personOf.get(id) ?? '')
    if (tab !== undefined || person === undefined || state === 'gone') return tab ?? null
    const mine = fleet.tabs.some(({ me, person: one }) => me && one.id === person.id)
    const where = { id, code: id.slice(0, CODE_LENGTH), device: null, me: false, mine, lastHere: null, way: 'straight' } as const
    return { ...where, person, role: 'follower', voter: true, reach: 'up', term: null, log: null }
  }

  let then = $derived(fleetThen(picture, fleet, tabOf))
  // svelte-ignore state_referenced_locally: it is always the same function.
  ondrawn(() => then)

  function timeOf(at: number): string {
    const time = new Date(clock.wall() - clock.now() + at)
    return `${time.toLocaleTimeString('en-GB')}.${String(time.getMilliseconds()).padStart(3, '0')}`
  }
</script>

{#snippet log(tab: Tab)}
  {@const node = drawn(tab)}
  {#if node !== undefined}<LogStrip {node} {picture} />{/if}
{/snippet}

{#if !whole}
  <div class="over">
    <Choice label={WORDS.shownAs} options={waysToShow()} bind:value={shown} />
    <span>
      <button type="button" class="button small text" disabled={!isElected} onclick={showElection}>{REAL.election}</button>
      <button type="button" class="button small text" aria-disabled={isLive} onclick={goLive}>{WORDS.now}</button>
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
  without={UNABLE}
/>

{#snippet side()}{@render table({ nameOf, log })}<LogKey />
  <p>{REAL.earlier}</p>{/snippet}
{#snippet guide()}
  <RealGuide
    fleet={then}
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
