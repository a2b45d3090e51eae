/** The autopilot in a running cluster: tabs open, close, reload and fall silent, and the leader changes members. */
import { describe, expect, test } from 'vitest'
import type { TabReport } from '../../shared/autopilot/member-health.ts'
import { autopilot } from '../../shared/autopilot/autopilot.ts'
import { configurationOf } from '../../shared/raft/node.ts'
import type { Millis, NodeId } from '../../shared/raft/types.ts'
import { Cluster, member } from '../support/cluster.ts'

class TabCluster {
  readonly cluster: Cluster
  readonly #tabs = new Map<NodeId, TabReport>()
  readonly #farewells = new Map<NodeId, Millis>()

  constructor(ids: string) {
    const [first, ...others] = ids.split('')
    this.cluster = Cluster.with([first!], { strangers: others })
    for (const id of others) this.cluster.crash(id)
    this.open(first!)
    this.cluster.timeout(first!)
  }

  /** Opens one tab for each letter. */
  open(ids: string): this {
    for (const id of ids.split('')) {
      this.#tabs.set(id, { main: member(id), hosted: [id], since: this.cluster.now, late: false })
      if (this.cluster.isDown(id)) this.cluster.restart(id)
    }
    return this
  }

  close(id: NodeId): this {
    this.cluster.leave(id)
    this.#tabs.delete(id)
    this.#farewells.set(id, this.cluster.now)
    return this
  }

  vanish(id: NodeId): this {
    this.cluster.crash(id)
    this.#tabs.delete(id)
    return this
  }

  pass(ms: Millis): this {
    for (const end = this.cluster.now + ms; this.cluster.now < end;) {
      this.cluster.pass(50)
      const { leader } = this.cluster
      if (leader === null) continue
      const context = {
        now: this.cluster.now,
        tabs: [...this.#tabs.values()],
        farewells: this.#farewells,
        votersMax: 5,
        membersMax: 64,
        level: 1,
      }
      const advice = autopilot(this.cluster.node(leader), context)
      if (advice !== null) this.cluster.act(leader, advice)
    }
    return this
  }

  get members(): string {
    const { voters, learners } = configurationOf(this.cluster.node(this.cluster.leader!))
    const names = (all: typeof voters): string =>
      all
        .map(({ node }) => node)
        .toSorted()
        .join('')
    return `${names(voters)}/${names(learners)}`
  }
}

describe('autopilot in a running cluster', () => {
  test('A2 A3: grows from one to five voters as tabs open, and the sixth tab stays a learner', () => {
    const tabs = new TabCluster('ABCDEF')
    const seen: string[] = []
    for (const id of 'BCDEF') seen.push(tabs.open(id).pass(3_000).members)
    expect(seen).toEqual(['AB/', 'ABC/', 'ABCD/', 'ABCDE/', 'ABCDE/F'])
    tabs.cluster.propose('F', 'milk').pass(100)
    expect(tabs.cluster.applied('F')).toEqual(['milk'])
  })

  test('A5 A3: promotes the sixth tab when one of five voters closes', () => {
    const tabs = new TabCluster('ABCDEF').open('BCDEF').pass(12_000).close('B').pass(8_000)
    expect(tabs.members).toBe('ACDEF/')
  })

  test('A5: a voter whose tab reloads keeps its vote', () => {
    const tabs = new TabCluster('ABCDE').open('BCDE').pass(12_000)
    tabs.close('B').pass(300).open('B').pass(10_000)
    expect(tabs.members).toBe('ABCDE/')
  })

  test("A5 L5: shrinks from three voters to two, then one, as each leader's tab closes", () => {
    const tabs = new TabCluster('ABC').open('BC').pass(8_000)
    tabs.close('A').pass(3_000)
    expect(tabs.members).toBe('BC/')
    const next = tabs.cluster.leader!
    tabs.close(next).pass(3_000)
    const last = next === 'B' ? 'C' : 'B'
    expect(tabs.members).toBe(`${last}/`)
    tabs.cluster.propose(last, 'still here')
    expect(tabs.cluster.applied(last)).toEqual(['still here'])
  })

  test('A6: replaces a silent voter of five with the learner', () => {
    const tabs = new TabCluster('ABCDEF').open('BCDEF').pass(12_000).vanish('C').pass(9_000)
    expect(tabs.members).toBe('ABCDE/F')
    tabs.pass(4_000)
    expect(tabs.members).toBe('ABDEF/')
  })

  test('A6: replaces a silent voter of three with a new tab', () => {
    const tabs = new TabCluster('ABCD').open('BC').pass(8_000).vanish('C').open('D').pass(9_000)
    expect(tabs.members).toBe('ABC/D')
    tabs.pass(4_000)
    expect(tabs.members).toBe('ABD/')
  })

  test('A7: removes a silent voter of three only after five minutes', () => {
    const tabs = new TabCluster('ABC').open('BC').pass(8_000).vanish('C').pass(60_000)
    expect(tabs.members).toBe('ABC/')
    tabs.pass(245_000)
    expect(tabs.members).toBe('AB/')
  })

  test('A10 U1: stays available when one of three voters crashes while another reloads', () => {
    const tabs = new TabCluster('ABC').open('BC').pass(8_000).vanish('C').close('B').pass(300).open('B').pass(3_000)
    expect(tabs.members).toBe('ABC/')
    tabs.cluster.propose('A', 'milk').pass(100)
    expect(tabs.cluster.applied('A')).toEqual(['milk'])
  })
})
