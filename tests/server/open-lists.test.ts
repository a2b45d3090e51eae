/** K21: the limits of open lists, with real storage and simulated time. */
import { expect, onTestFinished, test, vi } from 'vitest'
import { createList } from '../../client/tab/create-list.ts'
import { OPEN_LIST_LIMITS, type OpenListLimits } from '../../server/keeper/open-list-limits.ts'
import { ListQuota } from '../../server/keeper/readable/list-quota.ts'
import { OpenLists } from '../../server/keeper/readable/open-lists.ts'
import { portsOn } from '../../shared/keeper/ports.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { MEGABYTE } from '../../server/signaling/limits.ts'
import type { ServerToClient } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { createSecret, type EditSecret } from '../../shared/wire/share-link.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { newFolder } from './folders.ts'

class Fixture {
  readonly clock = Object.assign(new MemoryClock(), { close() {} })
  readonly storage = new KeeperStorage(newFolder())
  readonly counted: string[] = []
  /** The rooms that the keeper has joined. Each also contains one silent socket. */
  readonly joined = new Set<string>()
  readonly handlers = new Map<string, ServerToClient>()
  readonly quota: ListQuota
  readonly lists: OpenLists
  readonly #secrets = new Map<string, EditSecret>()

  constructor(limits: Partial<OpenListLimits> = {}) {
    this.quota = new ListQuota(this.storage, { ...OPEN_LIST_LIMITS, ...limits }, () => this.clock.now())
    this.lists = new OpenLists(
      {
        storage: this.storage,
        limits: { ...OPEN_LIST_LIMITS, ...limits },
        quota: this.quota,
        secretOf: (room) => this.#secrets.get(room),
        takeSeat: ({ room }, handlers) => {
          this.handlers.set(room, handlers)
          this.joined.add(room)
          return { joined: { tabs: ['socket'], ice: [] }, signal() {}, leave: () => void this.joined.delete(room) }
        },
        log() {},
        count: (event) => void this.counted.push(event),
      },
      this.clock,
    )
    onTestFinished(() => this.lists.closeAll().then(() => this.storage.close()))
  }

  /** Stores a list of about this many kilobytes, and returns its room id. */
  async stored(kilobytes = 1): Promise<string> {
    const items = Array.from({ length: kilobytes }, () => ({ text: 'x'.repeat(1_000), done: false }))
    const opening = portsOn(this.storage, this.clock)()
    const created = await createList(opening.ports, 'Camping', false, items)
    if (!created.ok) throw new Error(created.error.type)
    return this.keep(created.value)
  }

  /** Marks a list as kept, by default an invented one without data. Returns its room id. */
  keep(secret = createSecret(crypto.getRandomValues(new Uint8Array(16)))): string {
    const { room } = keysOf(secret)
    this.#secrets.set(room, secret)
    return room
  }
}

test('K21: a list beyond the limit of open lists is refused and counted, and opens by itself when a slot is free', async () => {
  const fixture = new Fixture({ openLists: 1 })
  const { lists, clock, counted } = fixture
  const [first, second] = [await fixture.stored(), await fixture.stored()]
  expect(await lists.open(first, 'a')).not.toBeNull()
  expect(fixture.quota.hasSlot('a')).toBe(false)
  expect(await lists.open(second, 'a')).toBeNull()
  expect(counted).toEqual(['refused:too-many-open-lists'])
  await lists.close(first, 0)
  await clock.pass(2_000)
  expect(lists.size).toBe(1)
})

test('K21: open lists without data are evicted to make space for a real one', async () => {
  const fixture = new Fixture({ openLists: 2 })
  const real = await fixture.stored()
  for (const address of ['a', 'b']) expect(await fixture.lists.open(fixture.keep(), address)).not.toBeNull()
  expect(await fixture.lists.open(real, 'c')).not.toBeNull()
  expect([fixture.lists.size, fixture.joined.size]).toEqual([2, 2])
})

test('K21: an oversized list is not loaded, and a second attempt to open it does not read it again', async () => {
  const fixture = new Fixture({ listBytes: 10_000 })
  const { lists, storage, counted, joined } = fixture
  const large = await fixture.stored(20)
  expect(await lists.open(large, 'a')).toBeNull()
  const read = vi.spyOn(storage, 'under')
  expect(await lists.open(large, 'a')).toBeNull()
  expect(read).not.toHaveBeenCalled()
  expect([counted, joined.size]).toEqual([['refused:list-too-large', 'refused:list-too-large'], 0])
})

test('K21: when open lists are too large together, a list of the address that uses the most is closed', async () => {
  const fixture = new Fixture({ openBytes: 60_000 })
  const [small, medium, large] = [await fixture.stored(15), await fixture.stored(20), await fixture.stored(25)]
  for (const room of [small, medium]) await fixture.lists.open(room, 'greedy')
  expect(await fixture.lists.open(large, 'modest')).not.toBeNull()
  expect([fixture.joined, fixture.counted]).toEqual([new Set([small, large]), ['refused:open-lists-too-large']])
})

test('K21: when the process exceeds its buffer limit, only the list that received the most bytes is closed', async () => {
  const fixture = new Fixture({ bufferBytes: 100 * MEGABYTE })
  const { lists, clock, handlers } = fixture
  const [quiet, flooded] = [await fixture.stored(2), await fixture.stored(1)]
  for (const room of [quiet, flooded]) await lists.open(room, room)
  const signal = { from: 'socket', bytes: new Uint8Array(16_000) }
  handlers.get(flooded)!.signal(signal)
  const usage = { ...process.memoryUsage(), arrayBuffers: 100 * MEGABYTE + 1_000 }
  const measured = vi.spyOn(process, 'memoryUsage').mockReturnValue(usage)
  onTestFinished(() => measured.mockRestore())
  // The second time, the closed list has not been garbage-collected yet.
  for (let time = 0; time < 2; time++) {
    clock.jump(1_000)
    handlers.get(quiet)!.signal({ ...signal, bytes: new Uint8Array(1) })
  }
  expect([lists.size, fixture.counted]).toEqual([1, ['refused:open-lists-too-large']])
  expect(await lists.open(quiet)).not.toBeNull()
})

test('K21: while the folder is full, only small lists are opened', async () => {
  const fixture = new Fixture({ fullFolderBytes: 0, smallListBytes: 10_000 })
  expect(await fixture.lists.open(await fixture.stored(1), 'a')).not.toBeNull()
  expect(await fixture.lists.open(await fixture.stored(20), 'a')).toBeNull()
})

test('K21: repeated failures to open a list share one retry schedule, which ends when the list is closed', async () => {
  const fixture = new Fixture()
  const { lists, clock, storage } = fixture
  const room = await fixture.stored()
  const attempts = vi.spyOn(storage, 'hasSpace').mockResolvedValue(false)
  for (let k = 0; k < 10; k++) expect(await lists.open(room, 'a')).toBeNull()
  attempts.mockClear()
  // After 2, 6, 14, 30, 62 and 122 seconds.
  await clock.pass(125_000)
  expect(attempts).toHaveBeenCalledTimes(6)
  await lists.close(room, 0)
  await clock.pass(600_000)
  expect(attempts).toHaveBeenCalledTimes(6)
})

test('K56: an address that has spent its daily allowance opens no readable list, and another address does', async () => {
  const fixture = new Fixture({ bytes: 0 } as Partial<OpenListLimits>)
  const room = await fixture.stored(1)
  fixture.quota.growth.add('greedy', 4 * MEGABYTE)
  expect([await fixture.lists.open(room, 'greedy'), fixture.counted]).toEqual([null, ['refused:daily-growth']])
  expect(await fixture.lists.open(room, 'modest')).not.toBeNull()
})
