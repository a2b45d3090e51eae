/** Builds a leader and its view of the members from a compact description, and runs the autopilot on it. */
import type { AutopilotAction, AutopilotContext, TabReport } from '../../shared/autopilot/member-health.ts'
import { autopilot, handOver } from '../../shared/autopilot/autopilot.ts'
import { newProgress } from '../../shared/raft/election.ts'
import type { Progress, RaftNode } from '../../shared/raft/node.ts'
import type { Member, NodeId } from '../../shared/raft/types.ts'
import { SETTINGS, draw, member } from '../support/cluster.ts'

export const NOW = 1_000_000
export const LONG_AGO = 100_000

interface Known extends Partial<Progress> {
  /** How many milliseconds ago the member last replied. */
  readonly ago?: number
}

export interface Situation {
  readonly voters: readonly NodeId[]
  readonly learners?: readonly NodeId[]
  readonly guests?: readonly NodeId[]
  /** Overrides per member. By default a member has just replied and is caught up. */
  readonly known?: Readonly<Record<NodeId, Known>>
  /** Which nodes share a tab. By default, each has its own. */
  readonly tabs?: readonly (readonly [main: NodeId, hosted?: readonly NodeId[], since?: number])[]
  /** How many milliseconds ago each node sent its farewell. */
  readonly farewells?: Readonly<Record<NodeId, number>>
  /** The nodes whose tabs have late timers. */
  readonly late?: readonly NodeId[]
  readonly max?: number
  readonly votesAlone?: boolean
  readonly leader?: string
  /** Ids with the same letter are tabs of one machine, such as A1 and A2. */
  readonly shares?: boolean
  /** How many milliseconds ago the leader woke from a suspension. */
  readonly awake?: number
  readonly cannotStore?: boolean
  /** The nodes that run on servers. */
  readonly keepers?: readonly NodeId[]
  /** The nodes of keepers that are about to leave. */
  readonly leaving?: readonly NodeId[]
  /** The nodes whose tabs are visible (`seen`) and in use (`used`). */
  readonly seen?: readonly NodeId[]
  readonly used?: readonly NodeId[]
  /** How many milliseconds ago A's tab reported that it is hidden or, for a keeper, stopping. */
  readonly leaves?: number
  /** If set, the latest configuration is uncommitted, and these were the voters before it. */
  readonly before?: readonly NodeId[]
  readonly isRoom?: boolean
  /** The nodes that support a higher level than the others. */
  readonly newer?: readonly NodeId[]
}

const machineOf = (id: NodeId, { shares = false }: Situation): { readonly machine?: string } =>
  shares ? { machine: id[0]! } : {}

const levelsOf = (id: NodeId, { newer }: Situation): Partial<Member> =>
  newer === undefined ? {} : { levels: { min: 1, max: newer.includes(id) ? 2 : 1 } }

/** Builds the node A, which is the leader by default. */
export function situation(of: Situation): RaftNode {
  const { voters, learners = [], guests = [], known = {}, leader = 'A leader t2  1 2 |', awake, before } = of
  const node = draw(leader, voters)
  const members = [...voters, ...learners]
  const records = (ids: readonly NodeId[]): Member[] =>
    ids.map((id) => member(id, { votes: !guests.includes(id), ...machineOf(id, of), ...levelsOf(id, of) }))
  const progress = new Map(
    members
      .filter((id) => id !== node.id)
      .map((id): [NodeId, Progress] => {
        const { ago = 10, ...more } = known[id] ?? {}
        const caughtUp = { matchIndex: 2, nextIndex: 3, state: 'stream', since: NOW - LONG_AGO } as const
        return [id, { ...newProgress(SETTINGS, 3, NOW - LONG_AGO), ...caughtUp, ackedSentAt: NOW - ago, ...more }]
      }),
  )
  const asksSince = awake === undefined ? 0 : NOW - awake
  const role = node.role.name === 'leader' ? { ...node.role, progress, asksSince } : node.role
  const inForce = {
    index: before === undefined ? 1 : node.log.lastIndex,
    configuration: { voters: records(voters), learners: records(learners) },
  }
  const older = before === undefined ? [] : [{ index: 1, configuration: { voters: records(before), learners: [] } }]
  return { ...node, configurations: [...older, inForce], role }
}

/** The leadership transfer that the autopilot picks, given which voters are visible. */
export function askWhoLeads(
  of: Situation,
  seen: Readonly<Record<NodeId, boolean>>,
  editedBy: NodeId | null = null,
): string {
  const context = contextOf(of)
  const tabs = context.tabs.map((tab) => ({ ...tab, seen: seen[tab.main.node] }))
  return formatAction(handOver(situation(of), { ...context, tabs, editedBy }))
}

export function askForTransfer(of: Situation): string {
  return formatAction(handOver(situation(of), contextOf(of)))
}

export function ask(of: Situation, more: (node: RaftNode) => RaftNode = (node) => node): string {
  return formatAction(autopilot(more(situation(of)), contextOf(of)))
}

function contextOf(of: Situation): AutopilotContext {
  const {
    voters,
    learners = [],
    guests = [],
    tabs,
    farewells = {},
    late = [],
    max = 5,
    cannotStore,
    keepers = [],
    used = [],
    seen: visible = used,
    leaves,
    leaving = [],
  } = of
  const seen = (tabs ?? [...voters, ...learners].map((id) => [id] as const)).map(
    ([main, hosted = [main], since = LONG_AGO]): TabReport => {
      return {
        main: member(main, { votes: !guests.includes(main), ...machineOf(main, of), ...levelsOf(main, of) }),
        hosted,
        since: NOW - since,
        late: late.includes(main),
        isLeaving: leaving.includes(main),
        ...(keepers.length + leaving.length === 0
          ? {}
          : { isKeeper: keepers.includes(main), seen: visible.includes(main), isUsed: used.includes(main) }),
        ...(main === 'A' && leaves !== undefined ? { seen: false, saidAt: NOW - leaves } : {}),
      }
    },
  )
  const farewellTimes = new Map(Object.entries(farewells).map(([id, ago]) => [id, NOW - ago]))
  return {
    now: NOW,
    tabs: seen,
    farewells: farewellTimes,
    votersMax: max,
    votesAlone: of.votesAlone,
    raisesLevelAtOnce: of.isRoom === true,
    membersMax: 64,
    level: 1,
    ...(cannotStore === undefined ? {} : { cannotStore }),
  }
}

/** `A B C / L`: the voters and learners after the change. */
function formatAction(advice: AutopilotAction | null): string {
  if (advice === null) return 'nothing'
  if (advice.type === 'transfer') return `transfer to ${advice.to}`
  const { voters, learners } = advice.configuration
  const names = (members: readonly Member[]): string => members.map(({ node }) => node).join(' ')
  return learners.length === 0 ? names(voters) : `${names(voters)} / ${names(learners)}`
}
