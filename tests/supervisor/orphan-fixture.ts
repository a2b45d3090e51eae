/** Test fixture: a machine with stored nodes that no tab hosts. */
import { HeldLocks } from '../../shared/supervisor/held-locks.ts'
import { Orphans } from '../../shared/supervisor/orphans.ts'
import type { OpenedOrphans } from '../../shared/supervisor/orphans.ts'
import { splitRecords } from '../../shared/supervisor/records.ts'
import type { Configuration, Entry, Member } from '../../shared/raft/types.ts'
import { encodeRecord } from '../../shared/wire/journal-record.ts'
import { Machine, ROOM } from './machine.ts'

export const HERE = 'here'
const member = (node: string): Member => ({
  node,
  machine: node.startsWith('far') ? 'far' : HERE,
  levels: { min: 1, max: 1 },
  votes: true,
})
export const voting = (...nodes: readonly string[]): Configuration => ({ voters: nodes.map(member), learners: [] })

export class OrphanFixture {
  readonly machine = new Machine()
  readonly options = this.machine.options('t1')
  readonly held = new HeldLocks(this.options.locks)
  readonly orphans = new Orphans(this.options, this.held)

  /** Stores a node whose log has these configurations, padded with no-ops up to `lastIndex`. */
  async store(node: string, lastIndex: number, ...configurations: readonly Configuration[]): Promise<this> {
    const bodies = [
      ...configurations.map((configuration) => ({ type: 'configuration', configuration }) as const),
      ...Array.from({ length: lastIndex - configurations.length }, () => ({ type: 'noop' }) as const),
    ]
    const entries = bodies.map((body, at): Entry => ({ index: at + 1, term: 1, time: 0, body }))
    const creation = {
      node,
      machine: HERE,
      cluster: '0'.repeat(32),
      nonce: 'n',
      createdAt: 0,
      term: 1,
      votedFor: null,
      commitIndex: 0,
    }
    await this.machine.disk.create(node, encodeRecord(1, { kind: 'birth', incarnation: 1, ...creation, entries }))
    await this.remember(node, lastIndex)
    return this
  }

  async remember(node: string, lastIndex: number): Promise<void> {
    await this.machine.registry.putNode({ node, room: ROOM, lastTerm: 1, lastIndex, incarnation: 1, retired: false })
  }

  /** Makes another tab of this machine host the node. */
  async hostElsewhere(node: string): Promise<this> {
    const document = this.machine.locks.open()
    await document.take(`node:${node}`, 0)
    document.answerFor([node])
    return this
  }

  damage(node: string): void {
    this.machine.storage.journals.get(node)!.get(1)![20]! ^= 1
  }

  /** Fills the node's journal as another host would, so that its next write collides. */
  async collide(node: string): Promise<void> {
    const journal = this.machine.storage.journals.get(node)!
    for (let number = 1; number < 100; number++) if (!journal.has(number)) journal.set(number, Uint8Array.of(1))
    await this.machine.clock.pass(3_000)
  }

  async stored(): Promise<readonly string[]> {
    const records = splitRecords(await this.machine.registry.nodes(ROOM)).nodes
    return records.map(({ node, retired }) => (retired ? `${node} retired` : node)).toSorted()
  }

  async open(): Promise<string> {
    const { first, more } = await this.orphans.openAtStart(
      HERE,
      splitRecords(await this.machine.registry.nodes(ROOM)).nodes,
    )
    return more === null ? describeOpened(first) : `${describeOpened(first)}, then ${describeOpened(await more())}`
  }
}

export function describeOpened({ nodes: alive, failure }: OpenedOrphans): string {
  const nodes = alive.map(({ saved }) => saved.node).join(' ')
  return failure === null ? nodes : `${nodes} | ${failure.why}`
}

export const grown = [voting('a'), voting('a', 'b'), voting('a', 'b', 'c')]

/** Three stored voters of this machine. This tab hosted `a` before. */
export async function threeVoters(): Promise<OrphanFixture> {
  const fixture = new OrphanFixture()
  await fixture.store('a', 4, ...grown)
  await fixture.store('b', 5, ...grown)
  await fixture.store('c', 6, ...grown)
  fixture.machine.remembered = 'a'
  return fixture
}
