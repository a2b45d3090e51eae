/** The page's queries on an open list. They return plain data, so the page need not know about nodes and peer links. */
import { isBehind as isHostBehind } from '../host/host-context.ts'
import type { RemoteCaret } from '../host/carets.ts'
import { hasKnownLeader } from '../host/hosted-nodes.ts'
import type { NodeId, TabId } from '../host/ports.ts'
import { commandId } from '../list/commands.ts'
import type { CommandId } from '../list/commands.ts'
import type { Person } from '../supervisor/ports.ts'
import { configurationOf } from '../raft/node.ts'
import { isMember, isQuorum, isVoter, membersOf } from '../raft/quorum.ts'
import { matchesOf } from '../raft/replication.ts'
import type { Index, Member, Millis } from '../raft/types.ts'
import type { Caret } from '../wire/caret-frame.ts'
import type { Device } from '../wire/hello.ts'
import type { Voter } from '../wire/state-transfer.ts'
import type { NodeReport } from '../wire/report.ts'

export type { Voter }
import type { ListSupervisor } from './recovery-strategy.ts'

export type ListClientApi = Pick<
  ListSupervisor,
  'replica' | 'proposals' | 'host' | 'status' | 'phase' | 'hadStored' | 'storageError' | 'enqueue'
>
export type Hosting = Pick<ListClientApi, 'host'>

/** The push addresses of all browsers except this one and those that show the list. */
export function addressesToNotify({ host, replica }: Pick<ListClientApi, 'host' | 'replica'>): readonly string[] {
  const showing = host.routes.peers.flatMap(({ hello }) => (hello.seen === true ? hello.machine : []))
  return replica.addresses.flatMap(([machine, address]) =>
    machine === host.options.machine || showing.includes(machine) ? [] : address,
  )
}

interface TabInfo {
  readonly device: Device | null
  /** False for guests, which store nothing. */
  readonly votes: boolean
  /** The nodes that it hosts, the main one first. */
  readonly nodes: readonly NodeId[]
}

interface OwnTab extends TabInfo {
  /** True if one of its nodes is the leader. */
  readonly leads: boolean
}

/** Another tab with an open peer link, as described by its last HELLO. */
interface ConnectedTab extends TabInfo {
  readonly id: TabId
  readonly person: Person
  /** True if it runs in this browser. */
  readonly isHere: boolean
  /** True if its nodes belong to the same cluster as those of this tab. */
  readonly isInCluster: boolean
  /** The tab's last reports about its nodes. Empty until the first one arrives. */
  readonly reports: readonly NodeReport[]
}

export interface ConnectedTabs {
  readonly own: OwnTab
  readonly tabs: readonly ConnectedTab[]
}

/** This tab and the connected ones. */
export function connectedTabsOf({ host }: Hosting): ConnectedTabs {
  const { options, hosted, routes, reports, cluster } = host
  const own = {
    device: options.device ?? null,
    votes: options.votes,
    nodes: hosted.map(({ id }) => id),
    leads: hosted.some(({ role }) => role.name === 'leader'),
  }
  const tabs = routes.peers.map(({ tab: id, hello }) => ({
    id,
    person: hello.person,
    device: hello.device ?? null,
    votes: hello.votes,
    nodes: hello.hosted.map(({ node }) => node),
    isHere: hello.machine === options.machine,
    isInCluster: hello.cluster === cluster,
    reports: reports.of(id),
  }))
  return { own, tabs }
}

/** True if a tab that hosted the node has been connected since this page opened. */
export function hasMet({ host }: Hosting, node: NodeId): boolean {
  return host.routes.personOf(node) !== null || host.routes.startedAs(node) > 0
}

/** A member of the configuration in force. */
export interface ListMember {
  readonly node: NodeId
  /** True if it belongs to this browser. */
  readonly isHere: boolean
  /** A guest or a script stores nothing. */
  readonly isGuest: boolean
  /** The member's person, according to the tab that lent this list. Null if unknown. */
  readonly reported: Person | null
}

/** Empty if this tab has no copy. */
export function membersIn({ host }: Hosting): readonly ListMember[] {
  const { main, options, stateFetcher: borrowing } = host
  if (main === null) return []
  const reportedPerson = (member: NodeId): Person | null =>
    borrowing.voters.find(({ node }) => node === member)?.person ?? null
  return membersOf(configurationOf(main)).map(({ node, machine, votes }) => ({
    node,
    isHere: machine === options.machine,
    isGuest: !votes,
    reported: reportedPerson(node),
  }))
}

/** The members from this log time on. */
export interface Membership {
  readonly members: readonly Member[]
  readonly time: Millis
}

/** How far the log of a node was read. */
export interface LogMark {
  readonly node: NodeId
  readonly index: Index
}

export interface Memberships {
  readonly changes: readonly Membership[]
  /** True if the mark was for another node's log, so `changes` start from the beginning. */
  readonly isAnew: boolean
  readonly mark: LogMark | null
}

/** The committed changes of the members after a mark, and the next mark. */
export function membershipsAfter({ host: { main } }: Hosting, mark: LogMark | null): Memberships {
  if (main === null) return { changes: [], isAnew: false, mark }
  const { id: node, log, snapshot, commitIndex } = main
  const read = mark?.node === node ? mark.index : 0
  const changes: Membership[] = []
  const placed = snapshot?.configuration
  if (placed !== undefined && placed.index > read && placed.index <= log.base.index) {
    changes.push({ members: membersOf(placed.configuration), time: log.base.time })
  }
  for (const { body, time } of log.slice(read + 1, commitIndex)) {
    if (body.type === 'configuration') changes.push({ members: membersOf(body.configuration), time })
  }
  return { changes, isAnew: mark?.node !== node, mark: { node, index: Math.max(read, commitIndex) } }
}

/** This tab's own copy of the list. */
export interface CopyProgress {
  readonly isLed: boolean
  /** False until the others have admitted this tab. */
  readonly isMember: boolean
  /** The highest known commit index of other nodes, in other tabs or in this one. */
  readonly committedElsewhere: Index
}

/** Null if this tab has no copy. */
export function ownCopy({ host }: Hosting): CopyProgress | null {
  const { main, hosted, routes, reports } = host
  if (main === null) return null
  const others = [...routes.peers.flatMap(({ tab }) => reports.of(tab)), ...hosted.filter(({ id }) => id !== main.id)]
  return {
    isLed: hasKnownLeader(main),
    isMember: isMember(configurationOf(main), main.id),
    committedElsewhere: Math.max(0, ...others.map(({ commitIndex }) => commitIndex)),
  }
}

/** True if this browser would keep all that the tab shows as agreed, should the tab leave now. */
export function isSaved({ host }: Hosting): boolean {
  return host.isSaved
}

/** True for the node whose log the page shows. */
export function isMain({ host }: Hosting, node: NodeId): boolean {
  return host.main?.id === node
}

/** True if this tab has a vote and knows no leader now. */
export function isElecting({ host }: Hosting): boolean {
  return !hasKnownLeader(host.main) && host.hosted.some((node) => isVoter(configurationOf(node), node.id))
}

/** True if the cluster is idle because the list is not in use. */
export function isIdle({ host }: Hosting): boolean {
  return host.idle.isIdle
}

export const isBehind = ({ host }: Hosting): boolean => isHostBehind(host)

/** True if the peers have a majority without this tab's stored nodes, and so can give a new node the whole list. */
export function canOthersAgree({ host }: Hosting): boolean {
  const { routes, reports, hosted } = host
  const [here] = hosted
  if (here !== undefined) return isQuorum(configurationOf(here), (voter) => routes.tabOf(voter) !== null)
  return routes.peers.some(({ tab }) => reports.of(tab).some(({ role }) => role === 'leader'))
}

/** Announces this user's new name to the peers. */
export function announcePerson({ host }: Hosting, me: Person): void {
  host.setPerson(me)
}

/** Announces this tab's caret to the peers. Null if the user is not typing. */
export function moveCaret({ host }: Hosting, caret: Caret | null): void {
  host.carets?.move(caret)
}

/** The carets in other tabs. Those in the same item are in order of arrival. */
export function theirCarets({ host }: Hosting): readonly RemoteCaret[] {
  return host.carets?.all ?? []
}

/** The absent voters, according to the last tab that lent its state to this one. */
export function missingVoters({ host }: Hosting): readonly Voter[] {
  return host.stateFetcher.voters.filter(({ node }) => host.routes.tabOf(node) === null)
}

/** True if a tab of an older build was told to reload. */
export function hasRefusedOlder({ host }: Hosting): boolean {
  return host.hasRefusedOlder
}

/** The time of the newest agreed change, by its author's clock, in ms since 1970. Null if unknown. */
export function lastChangeIn({ replica }: Pick<ListClientApi, 'replica'>): number | null {
  const minutes = replica.agreed.past?.lastAt ?? null
  return minutes === null ? null : minutes * 60_000
}

/** The voters' replication progress, as far as this tab knows it. */
export interface StoredIn {
  readonly voters: number
  /** For each voter whose progress is known, the index up to which it has stored the log. Never too high. */
  readonly upTo: readonly Index[]
  /** The log index of each command that is not committed yet. */
  places(this: void): ReadonlyMap<CommandId, Index>
}

/** Null if this tab has no copy. */
export function storedIn({ host }: Hosting): StoredIn | null {
  const { main } = host
  if (main === null) return null
  return {
    voters: configurationOf(main).voters.length,
    upTo: matchesOf(main).map(([, match]) => match),
    places() {
      const places = new Map<CommandId, Index>()
      for (const { index, body } of main.log.slice(main.commitIndex + 1)) {
        if (body.type === 'command') places.set(commandId(body.command.header.session, body.command.header.seq), index)
      }
      return places
    },
  }
}
