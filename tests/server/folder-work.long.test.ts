/** The work that a folder does for a request or a sweep does not depend on what else it keeps. */
import { setTimeout as delay } from 'node:timers/promises'
import { ClassicLevel } from 'classic-level'
import { expect, onTestFinished, test, vi } from 'vitest'
import { requestDeletion } from '../../server/keeper/folder/delete-requests.ts'
import { FolderLogs } from '../../server/keeper/folder/folder-logs.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { DAY } from '../../server/keeper/limits.ts'
import { startServer } from '../../server/server.ts'
import { ended, start } from './fixture.ts'
import { newFolder, recordsOf } from './folders.ts'
import { filesWith } from './keep-decisions.ts'
import { stopClock } from './stop-clock.ts'
import { holder, OK, part, roomHolder, storeSocket } from './store-socket.ts'

const CIPHERTEXT = 'Zq8vX1mK4tR7'

function restoredAtEnd<T extends { mockRestore(): void }>(spy: T): T {
  onTestFinished(() => spy.mockRestore())
  return spy
}

async function stoppedList(server: { readonly port: number }): Promise<void> {
  const own = await holder(server)
  await own.send(part(CIPHERTEXT))
  expect([await own.send({ type: 'release' }), await own.stop()]).toEqual([OK, OK])
}

test('K11c: encrypted Stops delete their logs at once, and share one purge a day later, across restarts', async () => {
  const [keep, zero] = [newFolder(), stopClock()]
  const purge = restoredAtEnd(vi.spyOn(KeeperStorage.prototype, 'purge'))
  const purgesUntil = async (day: number, act?: typeof stoppedList): Promise<number> => {
    vi.setSystemTime(zero + day * DAY)
    const server = await start({}, { keep })
    await act?.(server)
    await server.close()
    return purge.mock.calls.length
  }
  expect([await purgesUntil(0, stoppedList), await purgesUntil(0.9, stoppedList)]).toEqual([0, 0])
  expect(filesWith(keep, CIPHERTEXT)).not.toEqual([])
  expect(Object.keys(await recordsOf(keep)).filter((key) => /^(?:store|record)\//.test(key))).toEqual([])
  expect([await purgesUntil(1), filesWith(keep, CIPHERTEXT)]).toEqual([1, []])
  expect([await purgesUntil(1.1, stoppedList), await purgesUntil(2), await purgesUntil(2.2)]).toEqual([1, 1, 2])
  expect(await purgesUntil(5)).toBe(2)
})

test("K11c: the operator's deletion of an encrypted list is purged before it is confirmed", async () => {
  const keep = newFolder()
  const own = await holder(await start({}, { keep }))
  await own.send(part(CIPHERTEXT))
  await own.send({ type: 'release' })
  expect([await requestDeletion(keep, own.room, 10_000), filesWith(keep, CIPHERTEXT)]).toEqual([true, []])
})

test('K11c: deletions by the operator that share a purge are all confirmed only after it', async () => {
  const keep = newFolder()
  const server = await start({}, { keep })
  const lists = [await holder(server), await holder(server), await holder(server)]
  for (const own of lists) {
    expect([await own.send(part(CIPHERTEXT)), await own.send({ type: 'release' })]).toEqual([OK, OK])
  }
  const events: string[] = []
  const purge = restoredAtEnd(vi.spyOn(KeeperStorage.prototype, 'purge'))
  // Longer than the interval at which `requestDeletion` looks for the server's answer.
  purge.mockImplementation(() => delay(500).then(() => void events.push('purged')))
  await Promise.all(lists.map(({ room }) => requestDeletion(keep, room, 10_000).then(() => events.push('confirmed'))))
  expect(events[0]).toBe('purged')
})

test("K11c: an encrypted Stop does not wait for another list's purge", async () => {
  const server = await start({}, { keep: newFolder() })
  const readable = await storeSocket(server)
  await readable.ask('keep', { secret: readable.secret, on: true })
  let resume = (): void => {}
  const compact = restoredAtEnd(vi.spyOn(ClassicLevel.prototype, 'compactRange'))
  compact.mockImplementationOnce(() => new Promise((resolve) => (resume = resolve)))
  const stopped = readable.stop()
  await vi.waitFor(() => expect(compact).toHaveBeenCalled(), { timeout: 20_000 })
  await stoppedList(server)
  resume()
  expect(await stopped).toEqual(OK)
})

test('K53a: the server serves its rooms while its first sweep is still deleting', async () => {
  const [keep, zero] = [newFolder(), stopClock()]
  const before = await start({}, { keep, keepRoomsDays: 1 })
  await roomHolder(before)
  await before.close()
  const second = await start({}, { keep, keepRoomsDays: 1 })
  vi.setSystemTime(zero + 0.5 * DAY)
  const { secret } = await roomHolder(second)
  await second.close()
  vi.setSystemTime(zero + 0.95 * DAY)
  await (await start({}, { keep, keepRoomsDays: 1 })).close()
  vi.setSystemTime(zero + 1.05 * DAY)
  let resume = (): void => {}
  const deletion = restoredAtEnd(vi.spyOn(FolderLogs.prototype, 'delete'))
  deletion.mockImplementationOnce(() => new Promise((resolve) => (resume = resolve)))
  const server = await startServer({ port: 0, host: 'localhost', keep, keepRoomsDays: 1 })
  ended.push(server.close)
  await vi.waitFor(() => expect(deletion).toHaveBeenCalledOnce())
  expect(await (await storeSocket(server, secret)).log()).toBe('first move')
  resume()
})
