/** K21: a server's limits admit the largest valid list. */
import { expect, test } from 'vitest'
import { createList } from '../../client/tab/create-list.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { portsOn } from '../../shared/keeper/ports.ts'
import { KeeperStorage } from '../../server/keeper/leveldb/storage.ts'
import { LIMITS } from '../../shared/limits.ts'
import { encodeStoreRecord } from '../../server/keeper/store-record.ts'
import { pageWrites } from '../../server/keeper/encrypted/paged-log.ts'
import { hashToken } from '../../server/keeper/token-hash.ts'
import { storeKeyOf, storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import { encodeLogRecord } from '../../shared/keeper/encrypted/records.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { markerId } from '../../shared/wire/link-marker.ts'
import { KEEP_KINDS, NodeBrowser } from '../support/node-tab.ts'
import { newFolder, put } from './folders.ts'
import { start } from './fixture.ts'

/** Turns the folder's only list into an encrypted one. */
async function encrypt(storage: KeeperStorage, secret: string): Promise<void> {
  const { room } = keysOf(secret)
  const records = await storage.under('')
  const record = { tokenHash: hashToken(storeTokenOf(secret)), markerId: markerId(secret), keptAt: 1, initialBytes: 0 }
  await storage.write([
    ...records.map(([key]) => ({ type: 'del' as const, key })),
    put(`store/${room}`, encodeStoreRecord(record)),
    ...pageWrites(room, 0, encodeLogRecord(storeKeyOf(secret), null, records)),
  ])
}

test.each(KEEP_KINDS)(
  'K21: a new tab gets the largest valid list from the keeper and edits it without hitting any limit (%s)',
  async (kind) => {
    const keep = newFolder()
    const [storage, clock] = [new KeeperStorage(keep), systemClock()]
    // Each character takes three bytes.
    const items = Array.from({ length: LIMITS.items - 1 }, () => ({ text: '帆'.repeat(LIMITS.itemText), done: false }))
    const created = await createList(portsOn(storage, clock)().ports, 'Camping', false, items)
    if (!created.ok) throw new Error(created.error.type)
    if (kind === 'encrypted') await encrypt(storage, created.value)
    await storage.close()
    clock.close()

    const { port, counts } = await start({}, { keep })
    const tab = await new NodeBrowser(port).open(created.value)
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    await tab.until(({ client }) => client.replica.agreed.size === LIMITS.items)
    tab.close()
    expect(Object.keys(counts()).filter((event) => /^hung-up|^refused:(?!not-here)/.test(event))).toEqual([])
  },
)
