import { describe, expect, test } from 'vitest'
import type { HostedReplica } from '../../shared/host/hosted-replica.ts'
import { LogMarks } from '../../shared/host/applier.ts'
import { DEFAULT_POLICY } from '../../shared/host/cluster-policy.ts'
import type { RaftNode } from '../../shared/raft/node.ts'
import type { Input } from '../../shared/raft/step.ts'
import { Cluster, member } from '../support/cluster.ts'

const hash = Uint8Array.of(7)
const NOTHING = {
  level: 1,
  levels: { min: 1, max: 1 },
  oldestLevel: 1,
  checksum: null,
  stop: null,
  policy: DEFAULT_POLICY,
}

/** The mark that is due for a replica with these properties. */
function due(marks: LogMarks, node: RaftNode, machine: Partial<HostedReplica<unknown>>, isMain = true): Input | null {
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- `due` reads only these fields
  return marks.due(node, isMain, { ...NOTHING, ...machine } as HostedReplica<unknown>)
}

const electedCluster = (): Cluster => Cluster.of('A', 'B', 'C').timeout('A').settle().heartbeat('A').settle()

describe('checksum marks', () => {
  const at = (marks: LogMarks, node: RaftNode, index: number | null): number | null => {
    const input = due(marks, node, { checksum: index === null ? null : { index, hash } })
    return input?.type === 'mark' && input.mark.type === 'checksum' ? input.mark.index : null
  }

  test('C10: a leader appends each checksum once per term, and again in a new term if it is still pending', () => {
    const marks = new LogMarks()
    const cluster = electedCluster()
    expect(at(marks, cluster.node('B'), 1_000), 'it follows').toBe(null)
    const leader = cluster.node('A')
    expect(due(marks, leader, { checksum: { index: 1_000, hash } }, false), 'of this node nothing is applied').toBe(
      null,
    )
    expect([null, 1_000, 1_000, 2_000, 1_000].map((index) => at(marks, leader, index))).toEqual([
      null,
      1_000,
      null,
      2_000,
      null,
    ])
    expect(at(marks, { ...leader, currentTerm: 2 }, 2_000)).toBe(2_000)
  })

  test('C10: a checksum is not appended during a leadership transfer, but stays due', () => {
    const marks = new LogMarks()
    const cluster = electedCluster()
    const before = cluster.node('A')
    expect(at(marks, cluster.transfer('A', 'B').node('A'), 1_000)).toBe(null)
    expect(at(marks, before, 1_000)).toBe(1_000)
  })
})

describe('level marks', () => {
  /** Leader A, in a cluster whose members support levels up to `max`. */
  function leader(max: Readonly<Record<string, number>>, learners: readonly string[] = []): RaftNode {
    const node = electedCluster().node('A')
    const members = Object.entries(max).map(([id, level]) => member(id, { levels: { min: 1, max: level } }))
    const [voters, others] = [
      members.filter(({ node: id }) => !learners.includes(id)),
      members.filter(({ node: id }) => learners.includes(id)),
    ]
    return { ...node, configurations: [{ index: 1, configuration: { voters, learners: others } }] }
  }
  const raised = (node: RaftNode, level = 1, marks = new LogMarks(), own = 9): number | null => {
    const input = due(marks, node, { level, levels: { min: 1, max: own } })
    return input?.type === 'mark' && input.mark.type === 'level' ? input.mark.level : null
  }

  test.each([
    [{ A: 1, B: 1, C: 1 }, null],
    [{ A: 3, B: 2, C: 4 }, 2],
    [{ A: 3, B: 1, C: 4 }, null],
  ])('C12: if the members can apply %o, the leader raises the level to %o', (max, level) => {
    expect(raised(leader(max))).toBe(level)
  })

  test("C12: the level is limited by learners too, and by the leader's own build whatever its member record says", () => {
    expect(raised(leader({ A: 2, B: 2, L: 1 }, ['L']))).toBe(null)
    expect(raised(leader({ A: 3, B: 3, L: 3 }, ['L']), 1, new LogMarks(), 2)).toBe(2)
  })

  test('C12: a member whose record is below the oldest admitted level counts as that level', () => {
    const replica = { levels: { min: 1, max: 8 }, oldestLevel: 7 }
    expect(due(new LogMarks(), leader({ A: 8, B: 2 }), replica)).toEqual({
      type: 'mark',
      mark: { type: 'level', level: 7 },
    })
  })

  test('C12: a level is appended once per term, and not when it is already in force', () => {
    const marks = new LogMarks()
    const node = leader({ A: 2, B: 2 })
    expect([raised(node, 1, marks), raised(node, 1, marks), raised(node, 2, marks)]).toEqual([2, null, null])
    expect(raised({ ...node, currentTerm: 2 }, 1, marks)).toBe(2)
  })

  test('C12: the level is not raised while a membership change is in flight', () => {
    const node = leader({ A: 2, B: 2 })
    const placed = { index: node.commitIndex + 1, configuration: node.configurations[0]!.configuration }
    expect(raised({ ...node, configurations: [...node.configurations, placed] })).toBe(null)
  })

  test('C13: when the replica stops at a newer level or unknown command, every node of the tab is told once to abstain', () => {
    const node = electedCluster().node('B')
    for (const isMain of [true, false]) {
      for (const stop of [{ type: 'level', level: 9 }, { type: 'unknown-command' }] as const) {
        expect(due(new LogMarks(), node, { stop }, isMain)).toEqual({ type: 'abstain' })
        expect(due(new LogMarks(), { ...node, abstains: true }, { stop }, isMain)).toBe(null)
      }
    }
  })
})
