/** ListReplica: applying entries, snapshots, and invalid commands. */
import { expect, test } from 'vitest'
import { ListReplica } from '../../shared/list-client/list-replica.ts'
import type { AppliedCommand } from '../../shared/list-client/applied-reporter.ts'
import { LEVELS, PAST_LEVEL, REPLICA } from '../../shared/limits.ts'
import type { Body, Entry } from '../../shared/raft/types.ts'
import { packCommand } from '../../shared/wire/commands.ts'

const NO_COMMAND = Uint8Array.of(0xc1)
const NONSENSE = packCommand({ type: 'check', id: '', done: true })
const milk = packCommand({ type: 'add', text: 'milk', after: null })
const level = (to: number): Body => ({ type: 'level', level: to })
const command = (seq: number, bytes: Uint8Array): Body => ({
  type: 'command',
  command: { header: { session: 's', seq, settled: 0 }, bytes },
})

class Fixture {
  readonly reported: AppliedCommand[] = []
  readonly replica = new ListReplica(REPLICA, (applied) => this.reported.push(applied))

  apply(...bodies: readonly Body[]) {
    const first = this.replica.lastApplied + 1
    return bodies.map((body, at) => this.replica.apply({ index: first + at, term: 1, time: 0, body } satisfies Entry))
  }

  get texts(): readonly string[] {
    return this.replica.agreed.view().items.map(({ text }) => text)
  }
}

test('C3 C7: a duplicated command is applied and reported once but answered each time, and other entries return null', () => {
  const fixture = new Fixture()
  const answer = { session: 's', seq: 1, result: { ok: true, id: 's.1', revision: 1, overwrote: false } }
  const answers = fixture.apply(level(LEVELS.min), command(1, milk), command(1, milk), { type: 'noop' })
  expect(answers).toMatchObject([null, answer, answer, null])
  expect(fixture.reported).toMatchObject([
    { session: 's', seq: 1, index: 2, command: { type: 'add', text: 'milk' }, result: answer.result },
  ])
  expect(fixture.texts).toEqual(['milk'])
})

test('C21: a command above the current level may wait for it, and a malformed one may not', () => {
  const fixture = new Fixture()
  fixture.apply(level(PAST_LEVEL - 1))
  const timed = packCommand({ type: 'add', text: 'milk', after: null, at: 29_000_000 })
  const take = packCommand({ type: 'take', id: 's.1', taken: true, from: null })
  const commands = [timed, take, NONSENSE, NO_COMMAND]
  expect(commands.filter((bytes) => fixture.replica.isValid(bytes))).toEqual([])
  expect(commands.filter((bytes) => fixture.replica.mayAwaitLevel(bytes))).toEqual([timed, take])
})

test('an invalid command is refused and not reported to the applied callback', () => {
  const fixture = new Fixture()
  fixture.apply(level(LEVELS.min))
  for (const bytes of [NO_COMMAND, NONSENSE]) {
    expect([fixture.replica.isValid(bytes), fixture.replica.read(bytes)]).toEqual([false, null])
    expect(fixture.replica.decide({ session: 's', seq: 1, bytes, since: 0 })).toEqual({
      ok: false,
      reason: 'malformed',
    })
  }
  expect(fixture.apply(command(1, NO_COMMAND))).toMatchObject([{ result: { ok: false } }])
  expect([fixture.reported, fixture.texts]).toEqual([[], []])
  expect(fixture.replica.isValid(milk)).toBe(true)
})

test('I2: restoring a snapshot yields the list without reporting commands, and an invalid snapshot changes nothing', () => {
  const [from, to] = [new Fixture(), new Fixture()]
  from.apply(level(LEVELS.min), command(1, milk))
  expect(to.replica.restore(NO_COMMAND)).toBe(false)
  expect([to.texts, to.replica.lastApplied]).toEqual([[], 0])
  expect(to.replica.restore(from.replica.snapshot()!)).toBe(true)
  expect([to.texts, to.replica.lastApplied, to.reported]).toEqual([['milk'], 2, []])
})

test("C11: takes no snapshot after a batch whose state does not match the leader's checksum", () => {
  const replica = new ListReplica({ ...REPLICA, checksumEvery: 3 })
  const bodies: readonly Body[] = [
    level(LEVELS.min),
    command(1, milk),
    command(2, milk),
    { type: 'checksum', index: 3, hash: new Uint8Array(8) },
    command(3, milk),
  ]
  for (const [at, body] of bodies.entries()) {
    replica.apply({ index: at + 1, term: 1, time: 0, body }, { first: 1, last: bodies.length })
  }
  expect(replica.stop).toBe(null)
  expect(replica.snapshot()).toBe(null)
  expect(replica.stop).toEqual({ type: 'checksum', index: 3 })
})

test('C13: takes no snapshot after stopping at an unsupported level', () => {
  const fixture = new Fixture()
  fixture.apply(level(LEVELS.min))
  expect(fixture.replica.snapshot()).not.toBe(null)
  fixture.apply(level(LEVELS.max + 1))
  expect(fixture.replica.stop).not.toBe(null)
  expect(fixture.replica.snapshot()).toBe(null)
})
