/** An encrypted log as the server stores it, in memory. */
import { decodeLog } from '../../shared/keeper/encrypted/records.ts'
import { EncryptedStore } from '../../shared/keeper/encrypted/store.ts'
import type { KeyChange } from '../../shared/keeper/key-value.ts'

export const KEY = new Uint8Array(32).fill(7)

export const joined = (parts: readonly Uint8Array[]) => new Uint8Array(Buffer.concat(parts))

export class MemoryLog {
  records: Uint8Array[] = []

  open(maxSize?: number) {
    const log = this.records.length === 0 ? null : decodeLog(KEY, joined(this.records))
    if (typeof log === 'string') throw new Error(log)
    return new EncryptedStore(KEY, log, async () => {}, maxSize)
  }

  write(store: EncryptedStore, changes: readonly KeyChange[]) {
    void store.write(changes)
    const record = store.takeRecord()
    if (record !== null) this.records = [...(record.isCheckpoint ? [] : this.records), record.bytes]
  }
}
