/** UI texts about the cluster and its tabs. */
import type { TabBadge, ClusterView, Millis, Person, Tab, View } from '../../view.ts'
import { isAlone, isKnown } from '../list/offline-status.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { listUsers, sentences, when } from './general.ts'
import { RECOVERY } from './recovery.ts'
import { isolate } from './user-text.ts'

export const CLUSTER = textsOf('cluster')

/** The text of the cluster button: the bold part, then the rest. */
export function clusterStatusText(
  cluster: ClusterView,
  shows: { readonly sending: boolean; readonly choosing: boolean },
): readonly [string, string] {
  const all = cluster.tabs.length
  if (cluster.isConnecting === true && cluster.health === 'no-majority') return CLUSTER.connecting(all)
  if (isAlone(cluster)) return CLUSTER.onlyYou
  if (cluster.health === 'no-majority' && cluster.tabs.some(({ voter }) => voter)) return voterCountText(cluster)
  if (shows.choosing) return [CLUSTER.electing, '']
  if (shows.sending) return [CLUSTER.sending(cluster.sending), '']
  if (all <= 1) return CLUSTER.oneTab
  if (cluster.isConnecting === true) return CLUSTER.connecting(all)
  if (cluster.inTouch < all) return CLUSTER.connected(cluster.inTouch, all)
  return cluster.tabs.some(({ device }) => device === 'server')
    ? CLUSTER.allWithServer(all - 1)
    : CLUSTER.allConnected(all)
}

/**
 * Replaces `clusterStatusText` while this tab has no copy of the list, or while a new cluster is being forced.
 * Otherwise null.
 */
export function joinStatusText({ list, clusterView: cluster, recovery }: View): readonly [string, string] | null {
  if (list.at === 'waiting') {
    if (list.why === 'room') return ['', '']
    return list.why === 'networks' || list.why === 'older' ? CLUSTER.somebodyUnreachable : CLUSTER.nobodyElse
  }
  if (recovery?.isUnderWay === true) return [RECOVERY.resuming, '']
  if (list.at !== 'copying') return null
  const others = cluster.tabs.filter((tab) => !tab.me && tab.reach === 'up').map((tab) => tab.person)
  const people = new Set(others.map((person) => person.id)).size
  return people === 0 ? ['', ''] : CLUSTER.areHere(listUsers(others), people)
}

/** Counts only voters, to match the notice shown at the same time. */
function voterCountText({ tabs }: ClusterView): readonly [string, string] {
  const voting = tabs.filter(({ voter }) => voter)
  const connected = voting.filter(({ reach }) => reach === 'up').length
  return voting.length < tabs.length
    ? CLUSTER.votersConnected(connected, voting.length)
    : CLUSTER.connected(connected, voting.length)
}

/**
 * Describes this tab's role and term and the leader, for the cluster button's description and the panel's first line.
 */
export function leadershipText(cluster: ClusterView): string {
  return sentences(roleAndLeaderText(cluster), cluster.rests === true && cluster.leader !== null ? CLUSTER.idle : '')
}

function roleAndLeaderText(cluster: ClusterView): string {
  const me = cluster.tabs.find((tab) => tab.me)
  if (me === undefined || me.term === 0) return CLUSTER.notInYet
  const isCutOff = cluster.health === 'no-majority'
  const leader = cluster.tabs.find((tab) => tab.id === cluster.leader)
  const isOver = me.role === 'leader' && leader?.me === false
  const mine = sentences(CLUSTER.thisTab(roleOf(me), me.term, isCutOff), isOver ? CLUSTER.termIsOver : '')
  if (isCutOff || leader?.me === true) return mine
  return sentences(mine, leader === undefined ? CLUSTER.noLeader : CLUSTER.leads(nameOfTab(leader)))
}

/** A user's name with the tab's number, if it has one: "Ana 2" is Ana's second tab. */
export function numbered({ name }: Person, boat: TabBadge | undefined): string {
  return boat?.number ? `${isolate(name)} ${boat.number}` : isolate(name)
}

export function roleOf(tab: Tab): 'leader' | 'candidate' | 'follower' | 'learner' {
  return tab.voter ? tab.role : 'learner'
}

/** A tab's role and connection state, for its row in the cluster table. */
export function tabStatusText(tab: Tab, { leader, tabs }: ClusterView, now: Millis): string {
  if (tab.reach === 'unknown') return CLUSTER.notYetConnected
  if (tab.reach === 'lost') {
    return tab.lastHere === null ? CLUSTER.disconnected : CLUSTER.lastSeen(when(tab.lastHere, now))
  }
  return withRelay(CLUSTER.roles[tab.role === 'leader' && tab.id !== leader ? 'stranded' : roleOf(tab)], tab, tabs)
}

/** Appends the relay, if there is one: "Follower, via Ana". */
function withRelay(role: string, { way }: Tab, tabs: readonly Tab[]): string {
  if (way === 'straight') return role
  if (way === 'server') return CLUSTER.viaServer(role)
  const relayPeer = tabs.find(({ id }) => id === way.over)
  return relayPeer === undefined ? CLUSTER.viaTab(role) : CLUSTER.via(role, nameOfTab(relayPeer))
}

/** The name of a tab in all texts about the cluster: "Ben", or "Ben 2" if Ben has several tabs. */
export function nameOfTab(tab: Tab): string {
  return isKnown(tab) ? numbered(tab.person, tab.boat) : CLUSTER.unknownTab
}

/** A tab's label in the diagram and the table: its name, and a mark if it is this tab. */
export function labelOfTab(name: string, isThisTab: boolean): string {
  return isThisTab ? CLUSTER.thisTabNamed(name) : name
}

/** The kind of device of another browser's tab. Null for a server, whose name says so, and if it is unknown. */
export function deviceOfTab({ mine, device }: Tab): string | null {
  return !mine && (device === 'phone' || device === 'tablet' || device === 'computer') ? CLUSTER.devices[device] : null
}

/** Elections alone rarely lead this far. A sole voter skips terms (G11). */
export const isLargeTerm = (term: number): boolean => term >= 100
