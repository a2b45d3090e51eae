/** The operator's commands for kept lists and rooms: `lists`, `delete`, `backup`, `restore` and `repair`. */
import { constants } from 'node:os'
import { keysOf } from '../../shared/wire/keys.ts'
import { isSecret } from '../../shared/wire/share-link.ts'
import { isLink, readLink } from '../../shared/wire/share-link-parser.ts'
import { maskMissingPath, reasonOf } from '../log.ts'
import { readSettings } from '../settings.ts'
import { folderCommands } from './folder/folder-commands.ts'
import { FolderInUse } from './leveldb/database.ts'
import { isDatabase, nameOf } from './location.ts'
import { postgresCommands } from './postgres/postgres-commands.ts'
import { counted, type StoreCommands } from './store-commands.ts'
import type { InventoryEntry } from './store.ts'

interface Target {
  readonly store: StoreCommands
  /** The folder, or the database's address without its password. */
  readonly name: string
}

interface OperatorCommand {
  /** The start of the error message if the command fails. The store's name follows it. */
  readonly failure: string
  readonly run: (target: Target, argument: string, flags: readonly string[]) => Promise<void>
}

const COMMANDS: Readonly<Record<string, OperatorCommand>> = {
  lists: { failure: 'Cannot read', run: showLists },
  delete: { failure: 'Cannot delete the list from', run: deleteList },
  backup: { failure: 'Cannot back up', run: backUp },
  restore: { failure: 'Cannot restore', run: restore },
  repair: { failure: 'Cannot repair', run: async ({ store }) => print(`${await store.repair()}.`) },
}

async function showLists({ store, name }: Target): Promise<void> {
  const { lists, damage } = await store.inventory()
  const row = (id: string, since: string, entries: string, size: string, state: string): string =>
    `${id.padEnd(22)}  ${since.padEnd(16)} ${entries.padStart(9)}  ${size.padStart(9)}  ${state}`
  if (lists.length > 0) print(row('ID', 'SINCE (UTC)', 'ENTRIES', 'SIZE', 'STATE'))
  for (const { id, since, entries, bytes, isDamaged, isRoom } of lists) {
    const time = since === null ? '?' : new Date(since).toISOString().slice(0, 16).replace('T', ' ')
    const kind = isRoom ? 'room' : 'encrypted'
    print(row(id, time, String(entries ?? kind), `${Math.ceil(bytes / 1024)} KB`, isDamaged ? 'damaged' : 'ok'))
  }
  print(`${countOf(lists)} in ${name}.`)
  if (damage.length > 0) {
    throw new Error(`it is damaged (${damage.join('; ')}). The server's next start or \`flotilla repair\` rebuilds it`)
  }
}

async function deleteList({ store, name }: Target, idOrLink: string): Promise<void> {
  const read = readLink(idOrLink, { host: '' })
  // The secret in a room's link may be any part of a route.
  const secrets = [...(isLink(read) ? [read.link.secret] : []), ...idOrLink.split(/[#/?]/).filter(isSecret)]
  const ids = [idOrLink, ...secrets.map((secret) => keysOf(secret).room)]
  const found = (await store.inventory()).lists.find((list) => ids.includes(list.id))
  if (found === undefined) throw new Error('it has no list with this id or link. `flotilla lists` shows the ids')
  const { id, isRoom } = found
  await store.delete(id)
  // Read as the caller: a server that runs as root writes files which the folder's owner cannot read.
  if ((await store.inventory()).lists.some((list) => list.id === id)) {
    throw new Error('the server could not delete it. Its log says why')
  }
  print(`Deleted the ${isRoom ? 'room' : 'list'} ${id} from ${name}. Browsers and backups keep their copies.`)
}

async function backUp({ store, name }: Target, file: string): Promise<void> {
  const { lists } = await store.inventory()
  for (const damage of await store.backUp(file)) warn(`${damage}. The backup has the corrected records.`)
  for (const { id } of lists.filter(({ isDamaged }) => isDamaged)) {
    warn(`The list ${id} is damaged, and is so in the backup.`)
  }
  const readable = lists.some(({ entries }) => entries === null) ? 'any that are not encrypted' : 'them'
  print(
    `Backed up ${countOf(lists)} from ${name} to ${file}, and verified it. Whoever has this file can open ${readable}.`,
  )
}

async function restore({ store, name }: Target, file: string, flags: readonly string[]): Promise<void> {
  const notes = await store.restore(file, flags.includes('--partial'))
  print(`Restored ${countOf((await store.inventory()).lists)} from ${file} to ${name}, and verified them.`)
  for (const note of notes) print(note)
}

function countOf(entries: readonly InventoryEntry[]): string {
  const rooms = entries.filter(({ isRoom }) => isRoom).length
  return counted(entries.length - rooms, 'list') + (rooms === 0 ? '' : ` and ${counted(rooms, 'room')}`)
}

const print = (line: string): void => void process.stdout.write(`${line}\n`)
const warn = (line: string): void => void process.stderr.write(`${line}\n`)

async function main([word = '', argument = '', ...flags]: readonly string[]): Promise<number> {
  const command = COMMANDS[word]
  const settings = readSettings({ KEEP: process.env['KEEP'] }, '')
  if (command === undefined || 'wrong' in settings || settings.keep === undefined) {
    const [wrong = 'KEEP is off. --keep can name the folder.'] = 'wrong' in settings ? settings.wrong : []
    warn(command === undefined ? `Unexpected: ${word}` : wrong)
    return 2
  }
  const { keep } = settings
  const name = nameOf(keep)
  try {
    await command.run(
      { store: isDatabase(keep) ? postgresCommands(keep) : folderCommands(keep), name },
      argument,
      flags,
    )
    return 0
  } catch (error) {
    const reason = maskMissingPath(reasonOf(error), argument)
    warn(
      `${command.failure} ${name}: ${reason}.${error instanceof FolderInUse ? ' Stop it first. Nothing was changed.' : ''}`,
    )
    return 1
  }
}

// By default a signal skips the `exit` listener that removes a partial backup.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
  process.on(signal, () => process.exit(128 + constants.signals[signal]))
}
process.umask(0o077)
// Ignore a closed pipe, as in `flotilla lists | head`.
process.stdout.on('error', () => {})
process.exitCode = await main(process.argv.slice(2))
