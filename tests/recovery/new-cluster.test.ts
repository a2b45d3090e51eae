import { describe, expect, test } from 'vitest'
import { createEmptyNode } from '../../shared/host/node-start.ts'
import type { NodeIdentity } from '../../shared/host/node-start.ts'
import type { Disk } from '../../shared/host/ports.ts'
import type { ReplicaSettings } from '../../shared/host/hosted-replica.ts'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import { replayLog, logOf, storedLog } from '../../shared/supervisor/stored-log.ts'
import type { StoredLog } from '../../shared/supervisor/stored-log.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { createSeededNode } from '../../shared/supervisor/create-node.ts'
import { LEVELS, LIMITS, SESSIONS } from '../../shared/limits.ts'
import type { Body, Entry } from '../../shared/raft/types.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { replay } from '../../shared/wire/journal-replay.ts'
import { Machine, ROOM } from '../supervisor/machine.ts'
import { add } from '../supervisor/replicas.ts'

const SETTINGS = { levels: LEVELS, checksumEvery: LIMITS.checksumEvery, sessions: SESSIONS }
const IDENTITY: NodeIdentity = { node: 'new', machine: 'laptop', cluster: 'f'.repeat(32), nonce: 'n', at: 5 }

function command(session: string, seq: number, text: string): Body {
  return { type: 'command', command: { header: { session, seq, settled: 0 }, bytes: packCommand(add(text)) } }
}

/** The log of a follower, which may not know that its entries are committed. */
function drawnLog(...bodies: readonly Body[]): StoredLog {
  return {
    snapshot: null,
    entries: bodies.map((body, at): Entry => ({ index: at + 1, term: 7, time: 1_000 + at, body })),
  }
}

const replayList = (log: StoredLog, settings: ReplicaSettings): ListReplica | null =>
  replayLog(new ListReplica(settings), log)

async function seedFrom(
  disk: Disk,
  identity: NodeIdentity,
  log: StoredLog,
  settings: ReplicaSettings,
): ReturnType<typeof createSeededNode> {
  const replica = replayList(log, settings)
  return replica === null ? null : createSeededNode(disk, identity, replica)
}

describe('G3: seeding a new cluster', () => {
  test('G2: a new cluster starts with one voter and the whole old log applied, in a journal that can be replayed', async () => {
    const machine = new Machine()
    const created = await seedFrom(
      machine.disk,
      IDENTITY,
      drawnLog(command('t0_ada', 1, 'milk'), command('t0_ada', 2, 'bread')),
      SETTINGS,
    )
    if (created?.ok !== true) throw new Error('the node was not created')
    const { saved } = created.value
    expect([saved.cluster, saved.votedFor, saved.commitIndex]).toEqual([IDENTITY.cluster, 'new', 3])
    expect(saved.compaction?.snapshot.configuration.configuration).toMatchObject({
      voters: [{ node: 'new', machine: 'laptop' }],
      learners: [],
    })
    const stored = [...machine.storage.journals.get('new')!].map(([number, bytes]) => ({ number, bytes }))
    expect(replay(stored)).toEqual({ ok: true, value: saved })
    const replica = replayList(storedLog(saved), SETTINGS)!
    expect(replica.agreed.view().items.map(({ text }) => text)).toEqual(['bread', 'milk'])
    expect([replica.level, replica.lastSeq('t0_ada')]).toEqual([LEVELS.max, 2])
  })

  test('a page that opens a newly seeded cluster becomes its leader and commits edits', async () => {
    const machine = new Machine()
    const identity = { ...IDENTITY, machine: await machine.registry.machine() }
    const log = drawnLog(command('t0_ada', 1, 'milk'))
    const created = await seedFrom(machine.disk, identity, log, { ...SETTINGS, levels: { min: 1, max: 2 } })
    if (created?.ok === true) created.value.journal.close()
    await machine.registry.putNode({
      node: 'new',
      room: ROOM,
      lastTerm: 1,
      lastIndex: 2,
      incarnation: 1,
      retired: false,
    })
    const client = await ListClient.open(machine.options('t1'), () => {})
    await machine.clock.pass(2_000)
    void client.submit(packCommand(add('bread')))
    await machine.clock.pass(500)
    expect([client.status.role, client.host.cluster, client.proposals.count]).toEqual(['leader', IDENTITY.cluster, 0])
    expect(client.replica.agreed.view().items.map(({ text }) => text)).toEqual(['bread', 'milk'])
    expect(replayList(logOf(client.host.main!), SETTINGS)?.agreed.view()).toEqual(client.replica.agreed.view())
  })

  test('a large seed state is stored atomically in several records', async () => {
    const machine = new Machine()
    const items = Array.from({ length: 500 }, (_, at) => command('t0_ada', at + 1, 'x'.repeat(LIMITS.itemText)))
    machine.storage.capacity = 700_000
    expect(await seedFrom(machine.disk, IDENTITY, drawnLog(...items), SETTINGS)).toEqual({
      ok: false,
      error: { type: 'full' },
    })
    expect(machine.storage.journals.size).toBe(0)
    machine.storage.capacity = Infinity
    expect(await seedFrom(machine.disk, IDENTITY, drawnLog(...items), SETTINGS)).toMatchObject({ ok: true })
    expect(machine.storage.journals.get('new')!.size).toBeGreaterThan(2)
  })

  test('no cluster is created from an empty log, or from one that this build cannot apply', async () => {
    const { disk, storage } = new Machine()
    const emptyNode = await createEmptyNode(disk, { ...IDENTITY, node: 'newborn' })
    if (!emptyNode.ok) throw new Error('the empty node was not created')
    expect(await seedFrom(disk, IDENTITY, storedLog(emptyNode.value.saved), SETTINGS)).toBe(null)
    expect(await seedFrom(disk, IDENTITY, drawnLog({ type: 'level', level: LEVELS.max + 1 }), SETTINGS)).toBe(null)
    expect([...storage.journals.keys()]).toEqual(['newborn'])
  })
})
