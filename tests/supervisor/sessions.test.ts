import { describe, expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import type { PendingCommand } from '../../shared/host/proposals.ts'
import { sessionLock } from '../../shared/supervisor/held-locks.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { sessionCreatedAt } from '../../shared/replica/session-name.ts'
import type { SessionLimits } from '../../shared/replica/sessions.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from './machine.ts'

const add = (text: string): Command => ({ type: 'add', after: null, text })
const ONE: SessionLimits = { from: 2, count: 1, idle: Infinity }
const GONE = 't0_gone'

/** A tab of a list whose session table holds only one session, unless stated otherwise. */
class Fixture {
  readonly results: (readonly [string, CommandResult])[] = []
  readonly machine: Machine
  readonly supervisor: ListClient
  readonly edits: Edits

  private constructor(machine: Machine, supervisor: ListClient) {
    this.machine = machine
    this.supervisor = supervisor
    this.edits = new Edits(supervisor)
  }

  static async open(sessions: SessionLimits = ONE, opened?: Machine): Promise<Fixture> {
    const machine = opened ?? (await Machine.withList())
    let fixture: Fixture | null = null
    const settled = (command: PendingCommand, result: CommandResult): void => {
      fixture?.results.push([`${command.session}.${command.seq}`, result])
      fixture?.edits.handleResult(command, result)
    }
    const supervisor = await ListClient.open(
      { ...machine.options('t1'), replication: { ...REPLICA, sessions } },
      () => {},
      {
        handleResult: settled,
      },
    )
    fixture = new Fixture(machine, supervisor)
    await machine.clock.pass(3_000)
    return fixture
  }

  get texts(): readonly string[] {
    return this.supervisor.replica.agreed.view().items.map(({ text }) => text)
  }

  async submit(command: Command): Promise<void> {
    void this.supervisor.submit(packCommand(command))
    await this.machine.clock.pass(500)
  }

  /**
   * Leaves these commands in the outbox, as a tab that closed before learning their results, and waits for the
   * takeover.
   */
  async leave(session: string, ...commands: readonly Command[]): Promise<void> {
    const { outbox } = this.machine.options('t2')
    for (const [at, command] of commands.entries()) await outbox.put(ROOM, session, at + 1, packCommand(command))
    await this.machine.clock.pass(10_000)
  }
}

describe('commands that a closed tab left in an expired session', () => {
  test('C16: an add from an expired session is not applied, is shown as refused with its text, and can be retried', async () => {
    const fixture = await Fixture.open()
    await fixture.submit(add('milk'))
    await fixture.leave(GONE, add('bread'))
    expect(fixture.results.at(-1)).toEqual([`${GONE}.1`, { ok: false, reason: 'unknown' }])
    expect([fixture.texts, fixture.supervisor.proposals.count]).toEqual([['milk'], 0])
    expect((await fixture.machine.options('t3').outbox.sessions(ROOM)).map(({ session }) => session)).not.toContain(
      GONE,
    )
    expect(fixture.edits.shownVersions.refused.map(({ item }) => [item.text, item.status])).toEqual([
      ['bread', { is: 'refused', why: 'unknown', by: null }],
    ])
    fixture.edits.resubmit(`${GONE}.1`)
    await fixture.machine.clock.pass(500)
    expect([fixture.texts, fixture.edits.shownVersions.refused]).toEqual([['bread', 'milk'], []])
  })

  test('C16: a refused add from an expired session can be dismissed', async () => {
    const fixture = await Fixture.open()
    await fixture.submit(add('milk'))
    await fixture.leave(GONE, add('bread'))
    fixture.edits.dismiss(`${GONE}.1`)
    await fixture.machine.clock.pass(5_000)
    expect([fixture.texts, fixture.edits.shownVersions.refused]).toEqual([['milk'], []])
  })

  test('C16: a text edit with an unknown outcome is retried on its item, and other such changes are retried together from one toast', async () => {
    const fixture = await Fixture.open()
    await fixture.submit(add('milk'))
    const id = fixture.supervisor.replica.agreed.view().items[0]!.id
    await fixture.leave(
      GONE,
      { type: 'edit', id, revision: 1, text: 'oat milk' },
      { type: 'check', id, done: true },
      { type: 'rename', name: 'Alps' },
    )
    expect(fixture.edits.toasts).toMatchObject([{ is: 'outcome-unknown', count: 2 }])
    fixture.edits.resubmit(id)
    fixture.edits.sendAgain(fixture.edits.toasts[0]!.id)
    await fixture.machine.clock.pass(500)
    expect(fixture.supervisor.replica.agreed.view()).toMatchObject({
      name: 'Alps',
      items: [{ id, text: 'oat milk', done: true }],
    })
    expect(fixture.edits.toasts).toEqual([])
  })

  test('C16: an add from an expired session counts as agreed if its item is in the list', async () => {
    const before = await Fixture.open()
    const { session } = before.supervisor.proposals
    await before.submit(add('bread'))
    await before.machine.clock.pass(1_000)
    before.supervisor.leave()
    await before.machine.options('t2').outbox.drop(ROOM, session)
    const fixture = await Fixture.open(ONE, before.machine)
    await fixture.submit(add('milk'))
    expect([fixture.texts, fixture.supervisor.replica.lastSeq(session)]).toEqual([['milk', 'bread'], 0])
    await fixture.leave(session, add('bread'))
    expect(fixture.results.at(-1)).toEqual([
      `${session}.1`,
      { ok: true, id: `${session}.1`, revision: 1, overwrote: false },
    ])
    expect([fixture.texts, fixture.edits.shownVersions.refused]).toEqual([['milk', 'bread'], []])
  })
})

test('C5: takes over both sessions of a closed page that had started a second one', async () => {
  const fixture = await Fixture.open()
  const { outbox } = fixture.machine.options('t2')
  await outbox.put(ROOM, 't0_gone', 1, packCommand(add('bread')))
  await outbox.put(ROOM, 't1_gone', 1, packCommand(add('butter')))
  await fixture.machine.clock.pass(10_000)
  expect(fixture.texts.toSorted()).toEqual(['bread', 'butter'])
})

test("C17: a page starts a new session when the log time has moved far past its session's creation", async () => {
  const fixture = await Fixture.open({ from: 2, count: Infinity, idle: 8_000 })
  const { proposals, replica } = fixture.supervisor
  expect(sessionCreatedAt(proposals.session)).toBe(0)
  await fixture.leave(GONE, add('bread'))
  expect(sessionCreatedAt(proposals.session)).toBe(replica.time)
  expect(replica.time).toBeGreaterThan(4_000)
  await fixture.submit(add('milk'))
  expect(fixture.texts).toEqual(['milk', 'bread'])
})

test.each([
  ['that was completed in the meantime', () => Promise.resolve([])],
  ['that cannot be read', () => Promise.reject(new Error('the database is gone'))],
])('C5: releases the lock of an abandoned session %s', async (_, secondRead) => {
  const machine = await Machine.withList()
  const options = machine.options('t1')
  const [left] = [{ session: 't0_gone', settled: 0, last: 1, commands: [] }]
  const reads = [() => Promise.resolve([left]), secondRead]
  options.outbox.sessions = () => (reads.shift() ?? (() => Promise.resolve([])))()
  const { proposals } = await ListClient.open(options, () => {})
  expect(reads).toEqual([])
  expect([...machine.locks.held()].toSorted()).toEqual(['node:founder', sessionLock(proposals.session), 'tab:t1'])
})

test('C5: takes over commands that a closing page wrote just before releasing its lock', async () => {
  const machine = await Machine.withList()
  const options = machine.options('t1')
  const { outbox } = options
  await outbox.put(ROOM, 't0_gone', 1, packCommand(add('bread')))
  const sessions = outbox.sessions.bind(outbox)
  let reads = 0
  outbox.sessions = async (room) => {
    const seen = await sessions(room)
    if (++reads === 1) await outbox.put(ROOM, 't0_gone', 2, packCommand(add('butter')))
    return seen
  }
  const supervisor = await ListClient.open(options, () => {})
  await machine.clock.pass(3_000)
  expect(supervisor.replica.agreed.view().items.map(({ text }) => text)).toEqual(['butter', 'bread'])
})
