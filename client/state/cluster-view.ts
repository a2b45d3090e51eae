/** The state of the cluster as the page shows it. */
import { connectedTabsOf, hasMet, isIdle, membershipsAfter, type Voter } from '../../shared/list-client/queries.ts'
import type { Status } from '../../shared/host/status.ts'
import type { OpenList } from '../tab/open-list.ts'
import type { Person as Known } from '../../shared/supervisor/ports.ts'
import type { NodeReport } from '../../shared/wire/report.ts'
import type { ClusterView, Tab } from '../view.ts'
import type { People } from './people.ts'

const CODE_LENGTH = 4

type Open = Pick<OpenList, 'client' | 'mesh' | 'pathTo' | 'iceProblem' | 'faults'>

/**
 * The client's status with injected faults applied: on a practice list, a tab that is cut off counts as disconnected
 * although its peer link is up. The start of an encrypted keeper is shown as an election, not as a lost majority.
 */
export function statusIn({
  client: { status },
  faults,
  onServer,
}: Pick<OpenList, 'client' | 'faults' | 'onServer'>): Status {
  if (!status.majority && status.id !== null && onServer.logState === 'starting') {
    return { ...status, majority: true, leader: null }
  }
  const cut = faults?.cut ?? []
  if (cut.length === 0) return status
  const peers = status.peers.filter(({ tab }) => !cut.includes(tab))
  const reachable = new Set([...status.hosted, ...peers.flatMap(({ nodes }) => nodes)])
  return {
    ...status,
    peers,
    majority: 2 * status.voters.filter((node) => reachable.has(node)).length > status.voters.length,
  }
}

export function clusterViewOf(open: Open, status: Status, people: People, me: Known): ClusterView {
  const { tab, voters, learners, leader, hosted } = status
  const connected = connectedTabsOf(open.client)
  const { boats } = people
  const inCluster = connected.tabs.filter(({ isInCluster, nodes }) => isInCluster && nodes.length > 0)
  const absent = absentMembers(open, status, [...hosted, ...connected.tabs.flatMap(({ nodes }) => nodes)])
  boats.follow((mark) => membershipsAfter(open.client, mark))
  for (const { id, nodes, person } of inCluster) boats.note(nodes[0] ?? id, person.id)
  for (const { node } of absent) boats.note(node, people.ofNode(node).id)
  const isVoter = (nodes: readonly string[]): boolean => nodes.some((node) => voters.includes(node))
  const own: Tab = {
    id: tab,
    code: codeOf(status.id ?? tab),
    person: people.person(me),
    ...(status.id === null ? {} : { boat: boats.of(status.id, people.person(me)) }),
    device: connected.own.device,
    me: true,
    mine: true,
    lastHere: null,
    role: connected.own.leads ? 'leader' : status.role,
    voter: isVoter(hosted),
    reach: 'up',
    way: 'straight',
    term: status.term,
    log: status.id === null ? null : { lastIndex: status.lastIndex, commitIndex: status.commitIndex },
  }
  const peers = inCluster.map(({ id, person, device, nodes, reports }): Tab => {
    const report = reports.find(({ role }) => role === 'leader') ?? reports.find(({ node }) => node === nodes[0])
    return {
      id,
      code: codeOf(nodes[0] ?? id),
      person: people.person(person),
      boat: boats.of(nodes[0] ?? id, people.person(person)),
      device,
      me: false,
      mine: person.id === me.id,
      lastHere: null,
      role: leader !== null && nodes.includes(leader) ? 'leader' : roleOf(report),
      voter: isVoter(nodes),
      reach: open.faults?.cut.includes(id) === true ? 'lost' : 'up',
      way: open.pathTo(id),
      term: report?.term ?? null,
      log: report === undefined ? null : { lastIndex: report.logLength, commitIndex: report.commitIndex },
    }
  })
  const away = absent.map(({ node, reach }) => ({ ...lostTab(node, people, me), reach, voter: isVoter([node]) }))
  const tabs = [own, ...peers.toSorted((a, b) => (a.id < b.id ? -1 : 1)), ...away]
  return {
    tabs,
    boatOf: (node, person) => boats.of(node, person),
    inTouch: tabs.filter(({ reach }) => reach === 'up').length,
    isConnecting: absent.some(({ reach }) => reach === 'unknown') && open.mesh.reach !== 'apart',
    // Without a majority, an old leader may still believe that it leads. The page then shows no leader.
    leader: (status.majority ? tabs.find(({ role }) => role === 'leader')?.id : null) ?? null,
    iceProblem: open.iceProblem(),
    sending: status.pending,
    rests: isIdle(open.client),
    health: healthOf(status, voters.length + learners.length === 1 && peers.length === 0),
  }
}

interface AbsentMember {
  readonly node: string
  readonly reach: 'unknown' | 'lost'
}

/** The members that no connected tab hosts. Nothing waits for a lost learner, so those are omitted. */
function absentMembers(
  { client, mesh }: Open,
  { voters, learners }: Status,
  linked: readonly string[],
): readonly AbsentMember[] {
  const { awaitsTabs } = mesh
  return [...voters, ...learners]
    .filter((node) => !linked.includes(node))
    .map((node): AbsentMember => ({ node, reach: awaitsTabs && !hasMet(client, node) ? 'unknown' : 'lost' }))
    .filter(({ node, reach }) => reach === 'unknown' || voters.includes(node))
}

function codeOf(id: string): string {
  return id.slice(0, CODE_LENGTH)
}

function healthOf({ majority, leader }: Status, isOnly: boolean): ClusterView['health'] {
  if (!majority) return 'no-majority'
  if (leader === null) return 'electing'
  return isOnly ? 'alone' : 'healthy'
}

/** A leader that this tab does not follow has an older term, so it is shown as a follower. */
function roleOf(report: NodeReport | undefined): Tab['role'] {
  return report?.role === 'candidate' ? 'candidate' : 'follower'
}

/**
 * The missing voters, as reported by a peer that has the list. Voters whose person is unknown here are omitted, because
 * any name would be wrong.
 */
export function missingTabs(nodes: readonly Voter[], people: People, me: Known): readonly Tab[] {
  return nodes.flatMap(({ node, person }) => {
    if (person === null && people.memberOf(node) === null) return []
    const tab = lostTab(node, people, me)
    return { ...tab, person: person === null ? tab.person : people.person(person) }
  })
}

/** Each absent member counts as a tab, even if one tab hosted several of them: they may come back in different tabs. */
function lostTab(node: string, people: People, me: Known): Tab {
  const known = people.memberOf(node)
  return {
    id: node,
    code: codeOf(node),
    person: people.ofNode(node),
    boat: people.boats.of(node, people.ofNode(node)),
    device: known?.device ?? null,
    me: false,
    mine: known?.person.id === me.id,
    lastHere: known?.at ?? null,
    role: 'follower',
    voter: true,
    reach: 'lost',
    way: 'straight',
    term: null,
    log: null,
  }
}
