import { describe, expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import type { PendingCommand } from '../../shared/host/proposals.ts'
import { sessionLock } from '../../shared/supervisor/held-locks.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { REPLICA } from '../../shared/limits.ts'
import type { Command, CommandResult } from '../../shared/list/commands.ts'
import { birthOf } from '../../shared/replica/session-name.ts'
import type { SessionLimits } from '../../shared/replica/sessions.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from './machine.ts'

const add = (text: string): Command => ({ type: 'add', after: null, text })
const ONE: SessionLimits = { from: 2, count: 1, idle: Infinity }
const GONE = 't0_gone'

/** A tab of a list that remembers only one session, unless stated otherwise. */
class Scene {
  readonly told: (readonly [string, CommandResult])[] = []
  readonly machine: Machine
  readonly supervisor: ListClient
  readonly edits: Edits

  private constructor(machine: Machine, supervisor: ListClient) {
    this.machine = machine
    this.supervisor = supervisor
    this.edits = new Edits(supervisor)
  }

  static async open(sessions: SessionLimits = ONE, opened?: Machine): Promise<Scene> {
    const machine = opened ?? (await Machine.withList())
    let fixture: Scene | null = null
    const settled = (command: PendingCommand, result: CommandResult): void => {
      fixture?.told.push([`${command.session}.${command.seq}`, result])
      fixture?.edits.settled(command, result)
    }
    const supervisor = await ListClient.open({ ...machine.options('t1'), replication: { ...REPLICA, sessions } }, () => {}, { settled })
    fixture = new Scene(machine, supervisor)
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

  /** A tab with an expired session closes before it learns the results of these commands. */
  async leave(session: string, ...commands: readonly Command[]): Promise<void> {
    const { outbox } = this.machine.options('t2')
    for (const [at, command] of commands.entries()) await outbox.put(ROOM, session, at + 1, packCommand(command))
    await this.machine.clock.pass(10_000)
  }
}

describe('commands that a tab left behind in a session that expired meanwhile', () => {
  test('C16: is applied by nobody, stays with its words, and is added again once its writer wants it', async () => {
    const fixture = await Scene.open()
    await fixture.submit(add('milk'))
    await fixture.leave(GONE, add('bread'))
    expect(fixture.told.at(-1)).toEqual([`${GONE}.1`, { ok: false, reason: 'unknown' }])
    expect([fixture.texts, fixture.supervisor.proposals.count]).toEqual([['milk'], 0])
    expect((await fixture.machine.options('t3').outbox.sessions(ROOM)).map(({ session }) => session)).not.toContain(GONE)
    expect(fixture.edits.refused.map(({ item }) => [item.text, item.standing])).toEqual([
      ['bread', { is: 'refused', why: 'unknown', by: null }],
    ])
    fixture.edits.again(`${GONE}.1`)
    await fixture.machine.clock.pass(500)
    expect([fixture.texts, fixture.edits.refused]).toEqual([['bread', 'milk'], []])
  })

  test('C16: or dropped', async () => {
    const fixture = await Scene.open()
    await fixture.submit(add('milk'))
    await fixture.leave(GONE, add('bread'))
    fixture.edits.dismiss(`${GONE}.1`)
    await fixture.machine.clock.pass(5_000)
    expect([fixture.texts, fixture.edits.refused]).toEqual([['milk'], []])
  })

  test('C16: an edit that nobody knows of is made again on the item itself; other changes are asked about together', async () => {
    const fixture = await Scene.open()
    await fixture.submit(add('milk'))
    const id = fixture.supervisor.replica.agreed.view().items[0]!.id
    await fixture.leave(
      GONE,
      { type: 'edit', id, revision: 1, text: 'oat milk' },
      { type: 'check', id, done: true },
      { type: 'rename', name: 'Alps' },
    )
    expect(fixture.edits.toasts).toMatchObject([{ is: 'unsure', count: 2 }])
    fixture.edits.again(id)
    fixture.edits.sendAgain(fixture.edits.toasts[0]!.id)
    await fixture.machine.clock.pass(500)
    expect(fixture.supervisor.replica.agreed.view()).toMatchObject({ name: 'Alps', items: [{ id, text: 'oat milk', done: true }] })
    expect(fixture.edits.toasts).toEqual([])
  })

  test('C16: is seen in the list where it was applied, and then it is agreed', async () => {
    const before = await Scene.open()
    const { session } = before.supervisor.proposals
    await before.submit(add('bread'))
    await before.machine.clock.pass(1_000)
    before.supervisor.leave()
    await before.machine.options('t2').outbox.drop(ROOM, session)
    const fixture = await Scene.open(ONE, before.machine)
    await fixture.submit(add('milk'))
    expect([fixture.texts, fixture.supervisor.replica.lastSeq(session)]).toEqual([['milk', 'bread'], 0])
    await fixture.leave(session, add('bread'))
    expect(fixture.told.at(-1)).toEqual([`${session}.1`, { ok: true, id: `${session}.1`, revision: 1, overwrote: false }])
    expect([fixture.texts, fixture.edits.refused]).toEqual([['milk', 'bread'], []])
  })
})

test('C5: if a page had begun another session, both are settled', async () => {
  const fixture = await Scene.open()
  const { outbox } = fixture.machine.options('t2')
  await outbox.put(ROOM, 't0_gone', 1, packCommand(add('bread')))
  await outbox.put(ROOM, 't1_gone', 1, packCommand(add('butter')))
  await fixture.machine.clock.pass(10_000)
  expect(fixture.texts.toSorted()).toEqual(['bread', 'butter'])
})

test('C17: a page begins another session when the log has moved on from the birth of its own', async () => {
  const fixture = await Scene.open({ from: 2, count: Infinity, idle: 8_000 })
  const { proposals, replica } = fixture.supervisor
  expect(birthOf(proposals.session)).toBe(0)
  await fixture.leave(GONE, add('bread'))
  expect(birthOf(proposals.session)).toBe(replica.time)
  expect(replica.time).toBeGreaterThan(4_000)
  await fixture.submit(add('milk'))
  expect(fixture.texts).toEqual(['milk', 'bread'])
})

test.each([
  ['that came to an end meanwhile', () => Promise.resolve([])],
  ['of which nothing can be read', () => Promise.reject(new Error('the database is gone'))],
])('C5: for a session %s the lock is released', async (_, secondLook) => {
  const machine = await Machine.withList()
  const options = machine.options('t1')
  const [left] = [{ session: 't0_gone', settled: 0, last: 1, commands: [] }]
  const looks = [() => Promise.resolve([left]), secondLook]
  options.outbox.sessions = () => (looks.shift() ?? (() => Promise.resolve([])))()
  const { proposals } = await ListClient.open(options, () => {})
  expect(looks).toEqual([])
  expect([...machine.locks.held()].toSorted()).toEqual(['node:founder', sessionLock(proposals.session), 'tab:t1'])
})

test('C5: commands that a page wrote until its lock was free are settled as well', async () => {
  const machine = await Machine.withList()
  const options = machine.options('t1')
  const { outbox } = options
  await outbox.put(ROOM, 't0_gone', 1, packCommand(add('bread')))
  const sessions = outbox.sessions.bind(outbox)
  let looks = 0
  outbox.sessions = async (room) => {
    const seen = await sessions(room)
    if (++looks === 1) await outbox.put(ROOM, 't0_gone', 2, packCommand(add('butter')))
    return seen
  }
  const supervisor = await ListClient.open(options, () => {})
  await machine.clock.pass(3_000)
  expect(supervisor.replica.agreed.view().items.map(({ text }) => text)).toEqual(['butter', 'bread'])
})
