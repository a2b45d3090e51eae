/** The operator's commands for a folder. */
import { deleteWithoutServer, type StoreCommands } from '../store-commands.ts'
import { requestDeletion } from './delete-requests.ts'
import { restoreBackup, writeBackup } from './folder-backup.ts'
import { inspectFolder } from '../leveldb/folder-files.ts'
import { asFolderOwner } from './folder-owner.ts'
import { inventoryOf } from './inventory.ts'
import { isInUse } from '../leveldb/database.ts'
import { repairFolder } from '../leveldb/salvage.ts'

/** A running server polls for delete requests every second. */
const REQUEST_TIMEOUT_MS = 5_000

export const folderCommands = (folder: string): StoreCommands => ({
  inventory: () => inventoryOf(folder),
  delete: (id) =>
    asFolderOwner(folder, async (path) =>
      (await isInUse(path)) ? askServer(path, id) : deleteWithoutServer(path, id),
    ),
  backUp: (file) => writeBackup(folder, file),
  async restore(file) {
    const previous = await restoreBackup(folder, file)
    // A running server that has never kept a list holds no lock on its folder, so the restore could not detect it.
    if (previous === null) return ['Start the server now, or restart it if it is running.']
    return [`The previous contents are in ${previous}. Remove that folder when you no longer need it.`]
  },
  async repair() {
    if ((await inspectFolder(folder)).database === 'none') {
      throw new Error('nothing was ever kept there. --keep can name another folder')
    }
    return (
      (await asFolderOwner(folder, (path) => repairFolder(path, 'all'))) ?? `The files in ${folder} are not damaged`
    )
  },
})

async function askServer(folder: string, id: string): Promise<void> {
  const isTaken = await requestDeletion(folder, id, REQUEST_TIMEOUT_MS)
  if (!isTaken) {
    throw new Error('a process that takes no requests is using it, such as an app or `flotilla keep`. Stop that first')
  }
}
