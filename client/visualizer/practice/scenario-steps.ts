/** The types of scenarios and their steps, and the conditions and buttons that several scenarios share. */
import type { NodeId } from '../../../shared/raft/types.ts'
import { candidateIn, editsSince, leaderIn, nodeIn } from '../playback/queries.ts'
import type { NarrationTexts } from '../playback/narration-en.ts'
import type { NodeNames } from '../playback/node-names.ts'
import type { Script } from './script.ts'
import type { ClusterSetup } from './simulation.ts'
import type {
  UserAction,
  DrawnNode,
  Edit,
  Event,
  ClusterFrame,
  Flight,
  Participant,
} from '../../../shared/trace/types.ts'

/** The input of a step's condition and text. */
export interface ScenarioContext {
  readonly now: ClusterFrame
  /** The frame at the start of the scenario. */
  readonly began: ClusterFrame
  /** The events since the start. Look for messages here: `now.flights` is not kept up to date. */
  readonly events: readonly Event[]
  readonly name: NodeNames
  readonly texts: NarrationTexts
}

/** A button that does what the step asks for. */
export interface StepButton {
  readonly label: string
  readonly actions: readonly UserAction[]
}

/** Asks what happens next. The following step shows the outcome, so this step's text must not give it away. */
export interface Question {
  readonly text: string
  /** Two or three short answers. */
  readonly answers: readonly string[]
  /** The index of the answer that comes true if the user does only what the steps ask for. */
  readonly right: number
}

/** A node, or a message in flight, to show in the inspector. */
export type Inspected = { readonly node: NodeId } | { readonly message: Flight }

/**
 * A step may assume that the user has done only what the steps asked for: anything else ends the scenario. `text`,
 * `offers`, `question` and `inspect` are called once, when the step begins.
 */
export interface ScenarioStep {
  readonly text: (context: ScenarioContext) => string
  readonly offers?: (context: ScenarioContext) => readonly StepButton[]
  /** Whether the text also allows `action` in place of an offered one. An item's text never matters. */
  readonly accepts?: (action: UserAction, offered: UserAction, context: ScenarioContext) => boolean
  /** Not for the last step. */
  readonly question?: (context: ScenarioContext) => Question
  /** What the inspector opens with at this step. */
  readonly inspect?: (context: ScenarioContext) => Inspected | null
  /** For a text that time alone can make false. When this no longer holds, the run has changed. */
  readonly assumes?: (context: ScenarioContext) => boolean
  /** When this holds, the next step begins. The last step has none. A step whose condition already holds is skipped. */
  readonly until?: (context: ScenarioContext) => boolean
}

export interface Scenario {
  readonly id: keyof NarrationTexts['titles']
  readonly nodes: 4 | 5
  /** Makes one node a keeper. The others are then phones. */
  readonly keeper?: Participant
  /** Whether the scenario starts without a leader, or once every node follows one. */
  readonly begins: 'with nobody' | 'with a leader'
  readonly setup?: ClusterSetup
  /** Actions that happen without the user. They start once every node follows a leader. */
  readonly script?: Script
  readonly steps: readonly ScenarioStep[]
  /** Early filter for the seed search: whether the scenario can still happen, judged from the first frame. */
  readonly mayCome?: (beginning: ClusterFrame) => boolean
  /**
   * Whether a seed gave the intended outcome. If the scenario starts with a leader, this is checked some time after its
   * first button is pressed. With a script, it is checked at the last cue.
   */
  readonly isLucky?: (end: ClusterFrame) => boolean
  /** The scenario needs the Raft paper's rules, because it hardly ever happens with pre-vote. */
  readonly isOnlyOnPaper?: boolean
}

/** The node that led when the scenario began, in its current state. */
export function oldLeader({ now, began }: ScenarioContext): DrawnNode | null {
  return nodeIn(now, leaderIn(began)?.id ?? null)
}

/** True if there is a leader with a later term than the initial leader's. */
export function hasSuccessor({ now, began }: ScenarioContext): boolean {
  return isLater(leaderIn(now), leaderIn(began))
}

/** True if there is a candidate with a later term than the initial leader's. */
export function hasChallenger({ now, began }: ScenarioContext): boolean {
  return isLater(candidateIn(now), leaderIn(began))
}

function isLater(one: DrawnNode | null, other: DrawnNode | null): boolean {
  return one !== null && one.term > (other?.term ?? 0)
}

export function isOldFollowing(context: ScenarioContext): boolean {
  const [leader, old] = [leaderIn(context.now), oldLeader(context)]
  return leader !== null && old?.state === 'up' && old.id !== leader.id && old.leader === leader.id
}

/** True if `has` holds for any edit submitted since the scenario began. */
export function someEdit({ now, began }: ScenarioContext, has: (edit: Edit) => boolean): boolean {
  return editsSince(now, began).some(has)
}

export function displayName({ name, texts }: Pick<ScenarioContext, 'name' | 'texts'>, node: DrawnNode | null): string {
  return node === null ? texts.nobody : name(node.id)
}

export function addButton({ texts }: ScenarioContext, text: string, node: DrawnNode | null | undefined): StepButton {
  return { label: texts.offers.add(text), actions: node ? [{ do: 'add', node: node.id, text }] : [] }
}

/** The button that makes the node reachable again: mend, resume or restart. */
export function restoreButtons({ texts, name }: ScenarioContext, node: DrawnNode | null): readonly StepButton[] {
  if (node === null) return []
  if (node.state === 'up') return [{ label: texts.offers.mend, actions: [{ do: 'mend' }] }]
  const act = node.state === 'paused' ? 'resume' : 'open'
  return [{ label: texts.offers[act](name(node.id)), actions: [{ do: act, node: node.id }] }]
}
