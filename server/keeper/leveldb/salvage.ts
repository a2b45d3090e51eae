/** Rebuilds a damaged folder from the records that can still be read. */
import { replaceDatabase } from './folder-files.ts'
import { withSnapshot, type DatabaseSnapshot, type StoredRecord } from './snapshot.ts'

/**
 * Returns a description of the damage and the repair, or null if nothing is damaged. The damaged files are moved aside,
 * never deleted. The scope `logs` skips verifying the tables, which takes most of the time.
 */
export function repairFolder(folder: string, scope: 'all' | 'logs'): Promise<string | null> {
  return withSnapshot(folder, async (snapshot) => {
    if (scope === 'all') await snapshot.verifyTables()
    if (snapshot.damage.length === 0) return null
    const aside = await replaceDatabase(folder, salvaged(snapshot), 'damaged')
    const outcome = snapshot.hasLoss
      ? 'was rebuilt from what could be read, and records may be lost'
      : 'was rebuilt, and nothing is lost'
    return `${snapshot.damage.join('; ')}. The folder ${outcome}. The damaged files are in ${aside}`
  })
}

/**
 * The readable records, with the references between them restored (docs/formats.md). An empty value stands for a lost
 * record, and its reader treats it as damaged.
 */
async function* salvaged(snapshot: DatabaseSnapshot): AsyncGenerator<StoredRecord> {
  const keys = await snapshot.keys()
  if (!snapshot.hasLoss) return yield* snapshot.records()
  const roomOfNode = new Map<string, string>()
  const expected = new Set<string>()
  for await (const [key, value] of snapshot.records()) {
    const [table, first = '', second = ''] = key.split('/')
    const [, room] = table === 'room-of' ? (/^"([\w-]+)"$/.exec(Buffer.from(value).toString()) ?? []) : []
    if (table === 'node') roomOfNode.set(second, first)
    else if (table === 'record') expected.add(`store/${first}`)
    else if (room !== undefined) roomOfNode.set(first, room)
  }
  for await (const record of snapshot.records()) {
    const [table, node = ''] = record[0].split('/')
    // Drop journals that belong to no list: nothing would ever open or delete them.
    if (table !== 'journal' || roomOfNode.has(node)) yield record
  }
  for (const [node, room] of roomOfNode) expected.add(`list/${room}`).add(`node/${room}/${node}`).add(`room-of/${node}`)
  for (const key of expected) if (!keys.has(key)) yield [key, new Uint8Array()]
}
