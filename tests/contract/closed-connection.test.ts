import { expect, test } from 'vitest'
import { ended } from '../../client/storage/indexeddb.ts'

test('a transaction that gets no event of its own counts as lost once the browser has closed its connection', async () => {
  const transaction = Object.assign(new EventTarget(), { db: new EventTarget() })
  const end = ended(transaction as unknown as IDBTransaction)
  transaction.db.dispatchEvent(new Event('close'))
  const pending = new Promise((resolve) => setImmediate(resolve, 'pending'))
  expect(await Promise.race([end, pending])).toEqual({ ok: false, error: { type: 'lost' } })
})
