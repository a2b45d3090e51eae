/** The parts of scenarios: texts that wait for something, and conditions that several of them use. */
import type { NodeId } from '../../../shared/raft/types.ts'
import { candidateIn, editsSince, leaderIn, nodeIn, sideOf } from '../playback/queries.ts'
import type { Says } from '../playback/narration-en.ts'
import type { NodeNames } from '../playback/node-names.ts'
import type { UserAction, DrawnNode, Edit, ClusterFrame, Participant } from '../../../shared/trace/types.ts'

/** What conditions and texts can look at. */
export interface Scene {
  readonly now: ClusterFrame
  /** The picture when the scenario began. */
  readonly began: ClusterFrame
  /** What people have done since. */
  readonly deeds: readonly UserAction[]
  readonly name: NodeNames
  readonly says: Says
}

/** A button that does what the text asks for. The condition also counts if it is met in another way. */
export interface LessonButton {
  readonly label: string
  readonly deeds: readonly UserAction[]
}

export interface ScenarioStep {
  readonly text: (scene: Scene) => string
  readonly offers?: (scene: Scene) => readonly LessonButton[]
  /** When this holds, the next text begins. The last step has none. A text whose condition already holds is skipped. */
  readonly until?: (scene: Scene) => boolean
}

export interface Scenario {
  readonly id: 'election' | 'one-edit' | 'leader-gone' | 'split-vote' | 'cut-in-two' | 'kept-list'
  readonly nodes: 4 | 5
  /** One of the nodes: a server that keeps the list. The others are phones. */
  readonly keeper?: Participant
  /** Whether it begins without a leader, or once every node follows one. */
  readonly begins: 'with nobody' | 'with a leader'
  readonly steps: readonly ScenarioStep[]
  /** For scenarios that run by themselves: whether the texts can still come true, judged from the first picture. */
  readonly mayCome?: (beginning: ClusterFrame) => boolean
  /** Whether they did come true. Where it begins with a leader: some time after the first offer was taken. */
  readonly isLucky?: (end: ClusterFrame) => boolean
  /** Hardly ever happens with pre-vote. */
  readonly isOnlyOnPaper?: boolean
}

/** The node that led when the scenario began, in its current state. */
export function oldLeader({ now, began }: Scene): DrawnNode | null {
  return nodeIn(now, leaderIn(began)?.id ?? null)
}

/** True if another leader has a later term than the first one had. */
export function hasSuccessor({ now, began }: Scene): boolean {
  return isLater(leaderIn(now), leaderIn(began))
}

/** True if a candidate has a later term than the first leader had. */
export function hasChallenger({ now, began }: Scene): boolean {
  return isLater(candidateIn(now), leaderIn(began))
}

function isLater(one: DrawnNode | null, other: DrawnNode | null): boolean {
  return one !== null && one.term > (other?.term ?? 0)
}

/** True if no other leader has followed the first. */
export function doesOldLead(scene: Scene): boolean {
  const leader = leaderIn(scene.now)
  return leader !== null && leader.id === oldLeader(scene)?.id
}

/** True if the first leader is not running, or no majority can hear it. */
export function isOldAway(scene: Scene): boolean {
  const old = oldLeader(scene)
  return old?.state !== 'up' || !isMajority(scene.now, sideOf(scene.now, old.id))
}

export function isOldFollowing(scene: Scene): boolean {
  const [leader, old] = [leaderIn(scene.now), oldLeader(scene)]
  return leader !== null && old?.state === 'up' && old.id !== leader.id && old.leader === leader.id
}

export function isMajority({ nodes }: ClusterFrame, some: readonly NodeId[]): boolean {
  return 2 * some.length > nodes.length
}

/** True if it happened to any edit submitted since the scenario began. */
export function isSeen({ now, began }: Scene, has: (edit: Edit) => boolean): boolean {
  return editsSince(now, began).some(has)
}

export function called({ name, says }: Pick<Scene, 'name' | 'says'>, node: DrawnNode | null): string {
  return node === null ? says.nobody : name(node.id)
}

export function add({ says }: Scene, text: string, node: DrawnNode | null | undefined): LessonButton {
  return { label: says.offers.add(text), deeds: node ? [{ do: 'add', node: node.id, text }] : [] }
}

/** Buttons that end whatever keeps the node away. */
export function bringBack({ says, name }: Scene, node: DrawnNode | null): readonly LessonButton[] {
  if (node === null) return []
  if (node.state === 'up') return [{ label: says.offers.mend, deeds: [{ do: 'mend' }] }]
  const act = node.state === 'paused' ? 'resume' : 'open'
  return [{ label: says.offers[act](name(node.id)), deeds: [{ do: act, node: node.id }] }]
}
