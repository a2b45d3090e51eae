/** Commands of a closing page, which IndexedDB may drop, are there for the next page. */
import { IDBFactory } from 'fake-indexeddb'
import 'fake-indexeddb/auto'
import { expect, test } from 'vitest'
import { UnloadOutbox } from '../../client/storage/unload-outbox.ts'
import { OriginDatabase } from '../../client/storage/origin-database.ts'
import { DatabaseOutbox } from '../../client/storage/outbox.ts'
import { DatabaseRegistry } from '../../client/storage/registry.ts'

/** Like localStorage: the keys are enumerable properties, and nothing else is. */
function storage(): Storage {
  const methods = {
    getItem: (key: string) => Reflect.get(webStorage, key) ?? null,
    setItem: (key: string, value: string) => void Reflect.set(webStorage, key, value),
    removeItem: (key: string) => void Reflect.deleteProperty(webStorage, key),
  }
  const webStorage = Object.create(methods) as Storage
  return webStorage
}

/** Pages of one browser. Its database stores nothing that is requested after `dies`. */
function browser() {
  const [factory, webStorage] = [new IDBFactory(), storage()]
  const open = () => {
    const page = new EventTarget()
    const database = new OriginDatabase(factory, undefined, new UnloadOutbox(page, webStorage))
    return { page, outbox: new DatabaseOutbox(database), registry: new DatabaseRegistry(database), database }
  }
  return { open, kept: webStorage }
}

/** The page closes. Requests to its database never end from now on. */
function unload({ page, database }: ReturnType<ReturnType<typeof browser>['open']>): void {
  database.write = () => new Promise(() => {})
  page.dispatchEvent(new Event('pagehide'))
}

const bytes = Uint8Array.of(0, 7, 128, 255)

test('commands submitted while a page unloads are merged with the stored ones until they are settled', async () => {
  const { open, kept: webStorage } = browser()
  const first = open()
  await first.outbox.put('room', 'a', 1, Uint8Array.of(1))
  first.database.write = () => new Promise(() => {})
  void first.outbox.put('room', 'a', 2, bytes)
  Reflect.deleteProperty(first.database, 'write')
  unload(first)
  void first.outbox.put('room', 'a', 3, bytes)
  void first.outbox.put('other', 'a', 1, bytes)

  const next = open()
  const commands = [
    { seq: 1, command: Uint8Array.of(1) },
    { seq: 2, command: bytes },
    { seq: 3, command: bytes },
  ]
  expect(await next.outbox.sessions('room')).toEqual([{ session: 'a', settled: 0, last: 3, commands }])
  await next.outbox.settle('room', 'a', 2)
  expect(await next.outbox.sessions('room')).toEqual([
    { session: 'a', settled: 2, last: 3, commands: commands.slice(2) },
  ])
  await next.outbox.drop('room', 'a')
  expect(await next.outbox.sessions('room')).toEqual([])
  await next.registry.forgetList('other')
  expect(Object.keys(webStorage)).toEqual([])
})

test('a page that is restored from the back-forward cache leaves no commands in localStorage', async () => {
  const { open, kept: webStorage } = browser()
  const { page, outbox } = open()
  await outbox.put('room', 'a', 1, bytes)
  page.dispatchEvent(new Event('pagehide'))
  const put = outbox.put('room', 'a', 2, bytes)
  expect(Object.keys(webStorage)).toHaveLength(1)
  page.dispatchEvent(new Event('pageshow'))
  await put
  expect(Object.keys(webStorage)).toEqual([])
})

test('the outbox has a command that a closing page moves from localStorage to the database during the read', async () => {
  const { open, kept: webStorage } = browser()
  const page = new EventTarget()
  const closing = new UnloadOutbox(page, webStorage)
  closing.track('room', 'a', 1, bytes)
  page.dispatchEvent(new Event('pagehide'))
  const read = open().outbox.sessions('room')
  // The closing page does this once its write is confirmed, which the read above is too early to see.
  closing.untrack('room', 'a', 1)
  expect(await read).toMatchObject([{ session: 'a', commands: [{ seq: 1, command: bytes }] }])
})
