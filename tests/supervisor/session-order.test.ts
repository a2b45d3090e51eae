/** The pages of one browser edit a list without a leader, one after the other. */
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { pendingCommands } from '../../shared/list-client/pending-commands.ts'
import { inSessionOrder, ownerFor, rankOf, sessionName } from '../../shared/replica/session-name.ts'
import { nodeLock, sessionLock } from '../../shared/supervisor/held-locks.ts'
import type { SupervisorOptions } from '../../shared/supervisor/options.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine, ROOM } from './machine.ts'

const add = (text: string): Uint8Array => packCommand({ type: 'add', after: null, text })
const shown = (page: ListClient): unknown[] =>
  pendingCommands(page).map(({ command }) => 'text' in command && command.text)

/** Later pages get names that sort earlier. */
let ids = 1_000
const open = (machine: Machine, more: Partial<SupervisorOptions> = {}): Promise<ListClient> =>
  ListClient.open({ ...machine.options(`t${--ids}`), randomId: () => String(--ids), ...more }, () => {})

async function edit(machine: Machine, page: ListClient, text: string): Promise<void> {
  void page.submit(add(text))
  await machine.clock.pass(200)
}

async function visit(machine: Machine, text: string): Promise<void> {
  const page = await open(machine)
  await edit(machine, page, text)
  page.leave()
}

test('C5b: a page shows the waiting edits of earlier pages in the order in which they were made', async () => {
  const machine = new Machine()
  for (const text of ['eggs', 'jam', 'tea', 'rice']) await visit(machine, text)
  expect(shown(await open(machine))).toEqual(['eggs', 'jam', 'tea', 'rice'])
})

test("C5b: a running tab's edits follow those that it has taken over, also after a reload", async () => {
  const machine = await Machine.withList()
  await machine.registry.removeNode('founder')
  await machine.newcomer('learner')
  const first = await open(machine)
  await edit(machine, first, 'eggs')
  await visit(machine, 'jam')
  await machine.clock.pass(10_000)
  await edit(machine, first, 'tea')
  expect(shown(first)).toEqual(['eggs', 'jam', 'tea'])
  first.leave()
  expect(shown(await open(machine))).toEqual(['eggs', 'jam', 'tea'])
})

test('C5a: two tabs that open together do not share the waiting sessions out between them', async () => {
  const machine = new Machine()
  for (const text of ['eggs', 'jam']) await visit(machine, text)
  const sessions = await machine.options('reader').outbox.sessions(ROOM)
  // Each tab's request for one of the two locks is slow.
  const opening = sessions.map(({ session }) => {
    const locks = machine.locks.open()
    const take = locks.take.bind(locks)
    const delay = () => new Promise<void>((end) => machine.clock.wake(machine.clock.now() + 10, end))
    locks.take = (name, timeout) =>
      name === sessionLock(session) ? delay().then(() => take(name, timeout)) : take(name, timeout)
    return open(machine, { locks })
  })
  await setImmediate()
  await machine.clock.pass(1_000)
  expect((await Promise.all(opening)).map(shown)).toContainEqual(['eggs', 'jam'])
})

test("C5a: a reloaded page completes a crashed page's edits first, although its locks are released late", async () => {
  const machine = await Machine.withList()
  await machine.options('crashed').outbox.put(ROOM, 't0_crashed', 1, add('eggs'))
  const crashed = machine.locks.open()
  const held = await Promise.all([nodeLock('founder'), sessionLock('t0_crashed')].map((name) => crashed.take(name, 0)))
  machine.remembered = 'founder'
  const edited = open(machine).then((page) => page.submit(add('jam')).then(() => page))
  await setImmediate()
  await machine.clock.pass(500)
  for (const lock of held.toReversed()) lock!.release()
  await machine.clock.pass(10_000)
  expect((await edited).replica.agreed.view().items.map(({ text }) => text)).toEqual(['jam', 'eggs'])
})

test("C5b: older builds' sessions come first, a partly agreed one before the others, and then by log time", () => {
  const stored = (time: number, digits: string, settled = 0, rank = 0) => ({
    session: sessionName(time, ownerFor('0123abcd', digits.repeat(32), rank)),
    settled,
  })
  const ordered = [stored(90, 'f', 2), stored(35, 'f'), stored(36, '0'), stored(0, '9', 0, 35), stored(0, '0', 1, 36)]
  expect(inSessionOrder(ordered.toReversed())).toEqual(ordered)
  expect(ordered.map(({ session }) => rankOf(session))).toEqual([0, 0, 0, 35, 36])
})
