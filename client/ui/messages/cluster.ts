/** The page's texts about the cluster and its tabs. */
import type { BoatLook, ClusterView, Millis, Person, Tab, View } from '../../view.ts'
import { isAlone } from '../list/offline-status.ts'
import { textsOf } from '../../i18n/language.svelte.ts'
import { named, sentences, when } from './general.ts'
import { GO_ON, ownedBy } from './recovery.ts'
import { theirs } from './user-text.ts'

export const CLUSTER = textsOf('cluster')

/** The text of the cluster button: the bold part, then the rest. */
export function fleetWords(fleet: ClusterView, says: { readonly sending: boolean; readonly choosing: boolean }): readonly [string, string] {
  const all = fleet.tabs.length
  if (isAlone(fleet)) return CLUSTER.onlyYou
  if (fleet.mood === 'too-few' && fleet.tabs.some(({ voter }) => voter)) return votingWords(fleet)
  if (says.choosing) return [CLUSTER.choosing, '']
  if (says.sending) return [CLUSTER.sending(fleet.sending), '']
  if (all <= 1) return CLUSTER.oneTab
  if (fleet.inTouch < all) return CLUSTER.inTouch(fleet.inTouch, all)
  return fleet.tabs.some(({ device }) => device === 'server') ? CLUSTER.allWithServer(all - 1) : CLUSTER.allInTouch(all)
}

/** Replaces `fleetWords` while this tab has no copy, or when the list is about to go on. Otherwise null. */
export function whoIsInSight({ list, fleet, goingOn }: View): readonly [string, string] | null {
  if (list.at === 'waiting') return list.why === 'networks' || list.why === 'older' ? CLUSTER.somebodyOutOfReach : CLUSTER.nobodyInSight
  if (goingOn?.isUnderWay === true) return [GO_ON.under, '']
  if (list.at !== 'copying' && list.at !== 'reading') return null
  const others = fleet.tabs.filter((tab) => !tab.me && tab.reach === 'up').map((tab) => tab.person)
  const people = new Set(others.map((person) => person.id)).size
  return people === 0 ? ['', ''] : CLUSTER.areHere(named(others), people)
}

/** Only voting tabs count, as in the notice beside it. */
function votingWords({ tabs }: ClusterView): readonly [string, string] {
  const voting = tabs.filter(({ voter }) => voter)
  const there = voting.filter(({ reach }) => reach === 'up').length
  return voting.length < tabs.length ? CLUSTER.votersInTouch(there, voting.length) : CLUSTER.inTouch(there, voting.length)
}

/** Role, term and leader in words, for the description of the cluster button and the first line of the panel. */
export function fleetAtHelm(fleet: ClusterView): string {
  return sentences(helmOf(fleet), fleet.rests === true && fleet.leader !== null ? CLUSTER.rests : '')
}

function helmOf(fleet: ClusterView): string {
  const me = fleet.tabs.find((tab) => tab.me)
  if (me === undefined || me.term === 0) return CLUSTER.notInYet
  const isCutOff = fleet.mood === 'too-few'
  const leader = fleet.tabs.find((tab) => tab.id === fleet.leader)
  const isOver = me.role === 'leader' && leader?.me === false
  const mine = sentences(CLUSTER.thisTab(roleOf(me), me.term, isCutOff), isOver ? CLUSTER.termIsOver : '')
  if (isCutOff || leader?.me === true) return mine
  if (leader === undefined) return sentences(mine, CLUSTER.noLeader)
  if (!leader.mine) return sentences(mine, CLUSTER.leads(ownedBy(leader.person, leader.device)))
  return sentences(mine, leader.boat?.number ? CLUSTER.leads(numbered(leader.person, leader.boat)) : CLUSTER.yoursLeads)
}

/** "Ana 2": the second tab of Ana. */
export function numbered({ name }: Person, boat: BoatLook | undefined): string {
  return boat?.number ? `${theirs(name)} ${boat.number}` : theirs(name)
}

export function roleOf(tab: Tab): 'leader' | 'candidate' | 'follower' | 'learner' {
  return tab.voter ? tab.role : 'learner'
}

/** The state of a tab, for its row. */
export function standingOf(tab: Tab, { leader, tabs }: ClusterView, now: Millis): string {
  if (tab.reach === 'lost') return tab.lastHere === null ? CLUSTER.outOfTouch : CLUSTER.lastHere(when(tab.lastHere, now))
  return withWay(CLUSTER.roles[tab.role === 'leader' && tab.id !== leader ? 'stranded' : roleOf(tab)], tab, tabs)
}

/** "Follower, over Ana’s laptop" */
function withWay(role: string, { way }: Tab, tabs: readonly Tab[]): string {
  if (way === 'straight') return role
  if (way === 'server') return CLUSTER.overServer(role)
  const carrier = tabs.find(({ id }) => id === way.over)
  if (carrier === undefined) return CLUSTER.overTab(role)
  return carrier.mine ? CLUSTER.overYours(role) : CLUSTER.over(role, ownedBy(carrier.person, carrier.device))
}

/** "You, this tab", "Ben’s phone", or "Ben" if the device is unknown. */
export function nameOfTab(tab: Tab): string {
  if (tab.mine) return tab.me ? CLUSTER.youHere : CLUSTER.youElsewhere
  return ownedBy(tab.person, tab.device)
}
