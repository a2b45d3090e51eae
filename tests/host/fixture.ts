/** Test fixture: a `Host` with a stub replica, a fake clock, and a transport that the test controls. */
import { Host } from '../../shared/host/host.ts'
import type { HostedReplica } from '../../shared/host/hosted-replica.ts'
import type { Journal, NodeId, TabId, Transport, TransportListener } from '../../shared/host/ports.ts'
import { Proposals } from '../../shared/host/proposals.ts'
import type { Transition } from '../../shared/host/transition.ts'
import { DEFAULT_POLICY } from '../../shared/host/cluster-policy.ts'
import { LIST_PARTS } from '../../shared/list-client/host-parts.ts'
import type { Message } from '../../shared/raft/messages.ts'
import type { Entry } from '../../shared/raft/types.ts'
import { expandFrame, isCompactFrame, type Address } from '../../shared/wire/compact-frame.ts'
import { decodeFrame, encodeFrame } from '../../shared/wire/envelope.ts'
import { encodeHello } from '../../shared/wire/hello.ts'
import type { Hello, HostedNode } from '../../shared/wire/hello.ts'
import { encodeRecord } from '../../shared/wire/journal-record.ts'
import type { RecordContent } from '../../shared/wire/journal-record.ts'
import { replay } from '../../shared/wire/journal-replay.ts'
import type { Replayed } from '../../shared/wire/journal-replay.ts'
import { PROTOCOL } from '../../shared/wire/protocol.ts'
import { NOTHING_AGREED } from './agreed.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { ROOMY } from '../support/settings.ts'

export const CLUSTER = '0'.repeat(32)
export const OTHER = '1'.repeat(32)
const VOTERS = ['n1', 'n2', 'n3']
const LEVELS = { min: 1, max: 1 }
const SETTINGS = { ...ROOMY, logTail: 0 }
const OK = { ok: true, value: null } as const
export const JOURNAL: Journal = {
  append: () => Promise.resolve(OK),
  compact: () => Promise.resolve(OK),
  close: () => {},
}

/** The initial state of a node that has not been admitted yet. */
export function newcomer(node: NodeId): Replayed {
  return createdWith(node, { term: 0, votedFor: null, commitIndex: 0, entries: [] })
}

/** The initial state of a node that is one of three voters. */
export function voter(node: NodeId): Replayed {
  const voters = VOTERS.map((id) => ({ node: id, machine: id, levels: LEVELS, votes: true }))
  const first: Entry = {
    index: 1,
    term: 1,
    time: 0,
    body: { type: 'configuration', configuration: { voters, learners: [] } },
  }
  return createdWith(node, { term: 1, votedFor: 'n1', commitIndex: 1, entries: [first] })
}

function createdWith(
  node: NodeId,
  has: Pick<Extract<RecordContent, { kind: 'birth' }>, 'term' | 'votedFor' | 'commitIndex' | 'entries'>,
): Replayed {
  const identity = { node, machine: 'm', cluster: CLUSTER, nonce: 'mine', createdAt: 0 }
  const bytes = encodeRecord(1, { kind: 'birth', incarnation: 1, ...identity, ...has })
  const read = replay([{ number: 1, bytes }])
  if (!read.ok) throw new Error('the creation record cannot be replayed')
  return read.value
}

/** The Raft messages in a frame between the three voters. Empty for other kinds of frame. */
export function messagesOf(frame: Uint8Array): readonly Message[] {
  const addresses = VOTERS.flatMap((from) => VOTERS.map((to): Address => [CLUSTER, from, to]))
  const expanded = isCompactFrame(frame) ? expandFrame(frame, addresses) : null
  const read = decodeFrame(expanded?.ok === true ? expanded.value : frame)
  return read.ok ? read.value.messages : []
}

export class HostFixture {
  readonly clock = new MemoryClock()
  readonly applied: number[] = []
  readonly refused: string[] = []
  readonly stopped: string[] = []
  /** All frames that the host has sent. */
  readonly sent: Uint8Array[] = []
  readonly transitions: Transition[] = []
  /** What `Transport.fragmentsFrom` returns. */
  fragments = 0
  /** The snapshot that the stub replica returns. */
  snapshot: Uint8Array | null = null
  readonly replica = {
    needsCheck: () => false,
    ...NOTHING_AGREED,
    lastApplied: 0,
    level: 1,
    levels: LEVELS,
    offeredLevels: LEVELS,
    oldestLevel: 1,
    checksum: null,
    policy: DEFAULT_POLICY,
    stop: null as HostedReplica<unknown>['stop'],
    isValid: () => true,
    isEarly: () => false,
    wasCommitted: () => false,
    reproposed: (commands: unknown) => commands,
    snapshot: () => this.snapshot,
    restore: () => false,
    apply: ({ index }: Entry) => {
      this.applied.push(index)
      this.replica.lastApplied = index
      return null
    },
  }
  readonly host: Host
  listener!: TransportListener

  constructor(...nodes: readonly NodeId[]) {
    const transport: Transport = {
      setHello: () => {},
      send: (_, frame) => this.sent.push(frame),
      farewell: () => {},
      refuse: (tab, reason) => this.refused.push(`${tab}: ${reason}`),
      listen: (listener) => {
        this.listener = listener
      },
      fragmentsFrom: () => this.fragments,
      cut: () => {},
      heal: () => {},
      close: () => {},
    }
    const proposals = new Proposals<unknown>('s', { put: () => {}, settle: () => {}, drop: () => {} }, Uint8Array.of(0))
    const replica = this.replica as unknown as HostedReplica<unknown> // The stub has every member that a host uses.
    const who = { tab: 't1', machine: 'm', person: { id: 'p', name: 'Ada' }, build: 'test', votes: true }
    this.host = new Host(
      null,
      { ...who, settings: SETTINGS, clock: this.clock, transport, replica, proposals, snapshotAfter: 1 },
      {
        changed: () => {},
        clusterDiscovered: () => {},
        removed: () => {},
        stopped: (node, { why }) => this.stopped.push(`${node}: ${why}`),
        transition: (transition) => this.transitions.push(transition),
      },
      LIST_PARTS,
    )
    for (const node of nodes) this.host.add(voter(node), JOURNAL)
  }

  connect(tab: TabId, cluster: string | null, ...hosted: readonly HostedNode[]): void {
    this.sendHello(tab, { cluster, hosted })
  }

  sendHello(tab: TabId, fields: Pick<Hello, 'cluster' | 'hosted' | 'led'> & Partial<Pick<Hello, 'protocol'>>): void {
    const who = { tab, machine: tab, person: { id: tab, name: tab }, build: 'test', votes: true }
    this.listener.up(tab, encodeHello({ protocol: PROTOCOL, levels: LEVELS, late: false, ...who, ...fields }))
  }

  async receive(tab: TabId, message: Message, cluster = CLUSTER): Promise<void> {
    this.listener.message(tab, encodeFrame(cluster, [message]))
    await this.pass(0)
  }

  async pass(ms: number): Promise<void> {
    for (let k = 0; k < 20; k++) await new Promise((resolve) => setImmediate(resolve))
    await this.clock.pass(ms)
    for (let k = 0; k < 20; k++) await new Promise((resolve) => setImmediate(resolve))
  }

  get term(): number | undefined {
    return this.host.main?.currentTerm
  }
}

export const first = (node: NodeId, more: Partial<HostedNode> = {}): HostedNode => ({
  node,
  incarnation: 1,
  nonce: 'theirs',
  ...more,
})
