/** Backs up and restores a keeper's folder. */
import { realpath } from 'node:fs/promises'
import { dirname, join, sep } from 'node:path'
import { readBackup, writeBackupFile } from '../backup.ts'
import { EXPIRY_KEY } from '../expiry-clock.ts'
import { replaceDatabase } from '../leveldb/folder-files.ts'
import { asFolderOwner, giveBackupToOwner } from './folder-owner.ts'
import { readFolder } from './inventory.ts'
import type { StoredRecord } from '../leveldb/snapshot.ts'

/**
 * Writes a backup, even while another process uses the folder. Returns descriptions of the correctable damage in the
 * folder, and rejects if any damage is uncorrectable.
 */
export function writeBackup(folder: string, file: string): Promise<readonly string[]> {
  return readFolder(folder, async (snapshot) => {
    const isInside = join(await realpath(dirname(file)), sep).startsWith(join(await realpath(folder), sep))
    if (isInside) throw new Error(`${file} is inside that folder`)
    await writeBackupFile(file, snapshot.records(), {
      prepare: (draft) => giveBackupToOwner(folder, draft, file),
      check() {
        if (!snapshot.hasLoss) return
        throw new Error(`it is damaged (${snapshot.damage.join('; ')}). \`flotilla repair\` saves what can be read`)
      },
    })
    return snapshot.damage
  })
}

/**
 * Returns the folder to which the previous files were moved, or null if there were none. A bad backup changes nothing.
 */
export function restoreBackup(folder: string, file: string): Promise<string | null> {
  return readBackup(file, (records) =>
    asFolderOwner(folder, (path) => replaceDatabase(path, withoutExpiry(records), 'before-restore')),
  )
}

/** Rooms may have been used since the backup, so their period starts again (K53b). */
async function* withoutExpiry(records: AsyncIterable<StoredRecord>): AsyncGenerator<StoredRecord> {
  for await (const record of records) if (record[0] !== EXPIRY_KEY) yield record
}
