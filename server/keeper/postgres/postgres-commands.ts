/** The operator's commands for a database. They work while servers use it. */
import { logNothing } from '../../log.ts'
import { Problems } from '../../problems.ts'
import { writeBackupFile } from '../backup.ts'
import { counted, deleteWithoutServer, type StoreCommands } from '../store-commands.ts'
import type { InventoryEntry } from '../store.ts'
import type { Query } from './connections.ts'
import { Postgres } from './database.ts'
import { contentsOf, recordsOf, replaceContents } from './postgres-backup.ts'

const INVENTORY = `SELECT id, CASE kind WHEN 'room' THEN used_at ELSE kept_at END AS since, bytes, kind
  FROM flotilla_logs WHERE kind IS NOT NULL ORDER BY since`

export const postgresCommands = (address: string): StoreCommands => ({
  async inventory() {
    type Row = Pick<InventoryEntry, 'id' | 'since' | 'bytes'> & { readonly kind: string }
    const rows = await inTransaction(address, 'read', (query) => query<Row>(INVENTORY))
    const lists = rows.map(({ kind, ...row }): InventoryEntry => ({
      ...row,
      entries: null,
      isDamaged: false,
      ...(kind === 'room' && { isRoom: true }),
    }))
    return { lists, damage: [] }
  },
  delete: (id) => deleteWithoutServer(address, id),
  backUp: (file) => inTransaction(address, 'read', (query) => writeBackupFile(file, recordsOf(query))).then(() => []),
  restore: (file, isPartial) => restore(address, file, isPartial),
  repair: () => Promise.reject(new Error("that command is for folders. For a database, use PostgreSQL's own tools")),
})

async function restore(address: string, file: string, isPartial: boolean): Promise<readonly string[]> {
  const contents = await contentsOf(file)
  const omitted = [
    ...(contents.readable > 0 ? [counted(contents.readable, 'readable list')] : []),
    ...(contents.damaged > 0 ? [counted(contents.damaged, 'damaged log')] : []),
  ].join(' and ')
  if (omitted !== '' && !isPartial) {
    throw new Error(
      `${file} has ${omitted}, which a database cannot keep. Nothing was changed. --partial restores the rest`,
    )
  }
  const previous = `${file}.before-restore-${new Date().toISOString().replaceAll(/[-:.]/g, '')}.backup`
  const hadContents = await inTransaction(address, 'write', async (query) => {
    // Before the first query, which takes the snapshot.
    await query('LOCK TABLE flotilla_logs, flotilla_meta IN EXCLUSIVE MODE')
    const isEmpty = (await query('SELECT FROM flotilla_logs LIMIT 1')).length === 0
    if (!isEmpty) await writeBackupFile(previous, recordsOf(query))
    await replaceContents(query, file, contents)
    return !isEmpty
  })
  return [
    ...(omitted === '' ? [] : [`Left out: ${omitted}.`]),
    ...(hadContents ? [`The previous contents are in ${previous}. Remove that file when you no longer need it.`] : []),
  ]
}

async function inTransaction<T>(
  address: string,
  purpose: 'read' | 'write',
  use: (query: Query) => Promise<T>,
): Promise<T> {
  const database = new Postgres(address, new Problems(logNothing), { connections: 2, timeout: 0 })
  database.mayFallAsleep()
  try {
    await database.verify(purpose)
    return await database.transaction(purpose === 'read' ? 'READ ONLY' : 'READ WRITE', use)
  } finally {
    await database.close()
  }
}
