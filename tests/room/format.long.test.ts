/** Room format 2: when a leader switches to it, and commands and upgrades that exceed one log entry. */
import { expect, test } from 'vitest'
import { LIMITS, REPLICA } from '../../shared/limits.ts'
import type { Entry } from '../../shared/raft/types.ts'
import { baseLevel, formatOf, reaches, withFormat } from '../../shared/replica/levels.ts'
import { applyAlone } from '../../shared/room/apply-alone.ts'
import type { Rules } from '../../shared/room/command-runner.ts'
import { plain } from '../../shared/room/draft.ts'
import { packCall, packCompleted, type RoomAnswer } from '../../shared/room/payload.ts'
import { replicationOf, RoomReplica } from '../../shared/room/room-replica.ts'
import { Machine } from '../supervisor/machine.ts'
import { Rooms, type RoomTab } from './rooms.ts'

interface List {
  n: number
  todos: { readonly id: number; note?: string }[]
}

const listOf = (length: number): List => ({ n: 0, todos: Array.from({ length }, (_, id) => ({ id })) })
const commands = {
  add: (state: List) => ++state.n,
  mark: (state: List, note: string) => state.todos.forEach((todo) => (todo.note = note)),
  reverse: (state: List) => void (state.todos = state.todos.toReversed()),
}
const upgrade = (state: List): void => commands.mark(state, 'upgraded'.repeat(10))
const notesOf = ({ leaderExecution }: RoomReplica): readonly unknown[] => [
  ...new Set((leaderExecution.applied().value[0] as List).todos.map(({ note }) => note)),
]

function replicaOf(rules: Partial<Rules> = {}, from?: RoomReplica, length = 1_000): RoomReplica {
  const replica = new RoomReplica(replicationOf(rules.version ?? 1, REPLICA), {
    version: 1,
    commands,
    wall: () => 0,
    ...rules,
  })
  if (from === undefined) replica.begin(plain(listOf(length), 'start'), 0)
  else expect(replica.restore(from.snapshot()!)).toBe(true)
  return replica
}

function run(
  replica: RoomReplica,
  name: string,
  argument: unknown = null,
): { entries: readonly Entry[]; answer: RoomAnswer | null } {
  const seq = replica.lastSeq('t0_ada') + 1
  const bytes = packCall({ name, argument, by: 'ada', version: 1 })
  const entries = applyAlone(replica, { header: { session: 't0_ada', seq, settled: seq - 1 }, bytes })
  return { entries, answer: replica.resultOf('t0_ada', seq) }
}

function append(replica: RoomReplica, ...entries: readonly Pick<Entry, 'body'>[]): void {
  for (const { body } of entries) replica.apply({ index: replica.lastApplied + 1, term: 1, time: 0, body })
}

test('O11: a room stays at format 1 while its commands fit into one entry or are refused', () => {
  const room = replicaOf()
  expect([run(room, 'add').answer, run(room, 'mark', 'x'.repeat(2_000)).answer?.[0]]).toEqual([[0, 1], 1])
  expect(room.level).toBe(3)
})

test.each(['command', 'upgrade'])(
  'O11: a follower at format 1 applies a large %s that rewrites the whole state',
  (kind) => {
    const rewrite = (state: object): void => void Object.assign(state, { n: 1, todos: 'x'.repeat(10_000) })
    const stamp = (state: object, _: unknown, { now }: { now: number }) => (rewrite(state), now)
    const rules: Partial<Rules> =
      kind === 'command'
        ? { commands: { add: stamp }, wall: () => Date.UTC(2030, 0) }
        : { version: 2, upgrade: rewrite, commands: {} }
    const old = replicaOf({}, undefined, 0)
    const [leader, follower] = [replicaOf(rules, old), replicaOf(rules, old)]
    append(follower, ...run(leader, 'add').entries)
    expect([formatOf(follower.level), (follower.leaderExecution.applied().value[0] as List).n]).toEqual([1, 1])
    expect(follower.stateHash()).toEqual(leader.stateHash())
  },
)

test('O11: a build that only knows format 1 stops at the level entry, and at a snapshot of format 2', () => {
  const settings = { ...replicationOf(1, REPLICA), levels: { min: 1, max: 3 } }
  const [following, joining] = [0, 1].map(() => new RoomReplica(settings, { version: 1, commands, wall: () => 0 }))
  const leader = replicaOf()
  following!.restore(leader.snapshot()!)
  append(following!, ...run(leader, 'mark', 'done').entries)
  expect(joining!.restore(leader.snapshot()!)).toBe(true)
  expect([following!.stop?.type, joining!.stop?.type, notesOf(following!)]).toEqual(['level', 'level', [undefined]])
})

test('O11: the format and the app version of a room rise independently, and neither falls', () => {
  const room = replicaOf({ version: 3 }, replicaOf())
  append(room, { body: { type: 'level', level: 5 } }, { body: { type: 'level', level: withFormat(3, 2) } })
  expect([formatOf(room.level), baseLevel(room.level)]).toEqual([2, 5])
  expect([2, 3].map((version) => reaches(replicationOf(version, REPLICA, 2).levels, room.level))).toEqual([false, true])
})

test.each([1, 2])(
  'O11: a patch of the bookkeeping applies only in format 2, and survives a snapshot (format %i)',
  (format) => {
    const room = replicaOf()
    const bytes = packCompleted({
      name: '',
      argument: null,
      by: '',
      version: 1,
      patch: [[[3], { fired: 7 }]],
      answer: [0],
    })
    const command = { header: { session: 't0_ben', seq: 1, settled: 0 }, bytes }
    append(room, { body: { type: 'level', level: withFormat(3, format) } }, { body: { type: 'command', command } })
    expect(replicaOf({}, room).leaderExecution.applied().value[3]).toEqual(format === 2 ? { fired: 7 } : null)
  },
)

test('O12: a follower applies a large command with its last entry, also if it restores a snapshot between the parts', () => {
  const [leader, follower] = [replicaOf(), replicaOf()]
  const { entries } = run(leader, 'mark', 'x'.repeat(50))
  append(follower, ...entries.slice(0, 3))
  const restored = replicaOf({}, follower)
  append(restored, ...entries.slice(3, -1))
  expect(notesOf(restored)).toEqual([undefined])
  append(restored, entries.at(-1)!)
  expect(restored.stateHash()).toEqual(leader.stateHash())
  expect(notesOf(restored)).toEqual(['x'.repeat(50)])
})

test('O12: reversing and marking 10,000 items are accepted', () => {
  const room = replicaOf({}, undefined, 10_000)
  expect([run(room, 'reverse').answer, run(room, 'mark', 'done').answer]).toEqual([[0], [0]])
  expect((room.agreed as List).todos[0]).toEqual({ id: 9_999, note: 'done' })
})

test('O12: an upgrade may exceed the limit of a command, and a leader runs it once', () => {
  let runs = 0
  const note = 'x'.repeat(2_000)
  const old = replicaOf()
  const counted = (state: List): void => {
    runs++
    commands.mark(state, note)
  }
  const leader = replicaOf({ version: 2, upgrade: counted }, old)
  const follower = replicaOf({ version: 2 }, old)
  const { entries, answer } = run(leader, 'add')
  append(follower, ...entries)
  expect(entries.length * LIMITS.entryBytes).toBeGreaterThan(LIMITS.roomChangeBytes)
  expect([answer, runs, notesOf(follower), follower.isOutdated]).toEqual([[0, 1], 1, [note], false])
})

test('O4: if upgrade throws, commands are refused with its message, and a corrected upgrade succeeds', () => {
  const throwing = (): never => {
    throw new Error('No tags')
  }
  const broken = replicaOf({ version: 2, upgrade: throwing }, replicaOf())
  expect(broken.agreed).toEqual(listOf(1_000))
  expect(run(broken, 'add').answer).toEqual([1, '`upgrade` from version 1 to 2 failed: No tags'])
  expect(run(replicaOf({ version: 2, upgrade }, broken), 'add').answer).toEqual([0, 1])
})

const formatsOf = (...tabs: readonly RoomTab[]): readonly number[] => tabs.map(({ replica }) => formatOf(replica.level))

test('O4 O11: at format 2 a newcomer becomes a voter, and a newer version leads and upgrades the stored room', async () => {
  const rooms = await Rooms.begin(listOf(300), { commands, upgrade })
  const first = await rooms.tab(rooms.first, 'first')
  await rooms.submitAndWait(first, 'mark', 'x'.repeat(100))
  first.leave()
  const old = await rooms.tab(rooms.first, 'old')
  const young = await rooms.tab(new Machine(), 'young', { version: 2 })
  expect(await rooms.submitAndWait(young, 'add', null, 2)).toEqual([0, 1])
  expect([notesOf(young.replica), old.replica.stop?.type]).toEqual([['upgraded'.repeat(10)], 'level'])
  expect(formatsOf(old, young)).toEqual([2, 2])
})

test.each([0, 1])('O5 O11: a large command of a split room survives the reunion, run on side %i', async (side) => {
  const rooms = await Rooms.begin(listOf(300), { commands })
  const tabs = [
    await rooms.tab(rooms.first, 'ada'),
    await rooms.tab(new Machine(), 'ben'),
    await rooms.tab(new Machine(), 'cy'),
  ]
  await rooms.until(() => tabs.every(({ status }) => status.voters.length === 3 && status.leader !== null))
  const alone = tabs.find(({ status }) => status.role !== 'leader')!
  const others = tabs.filter((tab) => tab !== alone)
  alone.host.options.transport.cut(others.map(({ host }) => host.options.tab))
  await rooms.until(() => alone.canForceNewCluster)
  void alone.forceNewCluster()
  await rooms.until(() => alone.status.role === 'leader')
  const [large, small] = side === 0 ? [alone, others[0]!] : [others[0]!, alone]
  await rooms.submitAndWait(large, 'mark', 'x'.repeat(100))
  await rooms.submitAndWait(small, 'add')
  expect(formatsOf(large, small)).toEqual([2, 1])
  alone.host.options.transport.heal()
  await rooms.until(() =>
    tabs.every(
      ({ replica }) => replica.lastApplied > 0 && notesOf(replica)[0] !== undefined && (replica.agreed as List).n === 1,
    ),
  )
  expect(formatsOf(...tabs)).toEqual([2, 2, 2])
})

test('O12: the log of a room does not keep the parts of many large commands', async () => {
  const rooms = await Rooms.begin(listOf(100), { commands })
  const tab = await rooms.tab(rooms.first, 'ada')
  for (const letter of 'abcdefghijkl') await rooms.submitAndWait(tab, 'mark', letter.repeat(10_000))
  const { log } = tab.host.main!
  expect(log.lastIndex).toBeGreaterThan(700)
  expect(log.lastIndex - log.base.index).toBeLessThan(400)
})

test('O12: a follower gets the same state if a small upgrade comes with a command that moves values', () => {
  const old = replicaOf()
  run(old, 'mark', 'x'.repeat(50))
  const archive = (state: List & { archive?: unknown }): void => {
    state.archive = { todos: state.todos }
    state.todos = []
  }
  const leader = replicaOf({ version: 2, commands: { archive }, upgrade: (state: List) => void (state.n = 5) }, old)
  const follower = replicaOf({ version: 2 }, old)
  append(follower, ...run(leader, 'archive').entries)
  expect(follower.agreed).toEqual(leader.agreed)
})
