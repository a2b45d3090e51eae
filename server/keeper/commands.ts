/** The operator's commands for a folder of kept lists or rooms: `lists`, `delete`, `backup`, `restore` and `repair`. */
import { constants } from 'node:os'
import { keysOf } from '../../shared/wire/keys.ts'
import { isSecret } from '../../shared/wire/share-link.ts'
import { isLink, readLink } from '../../shared/wire/share-link-parser.ts'
import { logNothing, reasonOf } from '../log.ts'
import { Problems } from '../problems.ts'
import { readSettings } from '../settings.ts'
import { restoreBackup, writeBackup } from './backup.ts'
import { requestDeletion } from './folder/delete-requests.ts'
import { inspectFolder } from './folder/folder-files.ts'
import { asFolderOwner } from './folder/folder-owner.ts'
import { inventoryOf, type InventoryEntry } from './folder/inventory.ts'
import { Keeper } from './keeper.ts'
import { KEEPER_LIMITS } from './limits.ts'
import { FolderStore } from './folder/folder-store.ts'
import { FolderInUse, isInUse } from './folder/leveldb/database.ts'
import { repairFolder } from './folder/salvage.ts'

/** A running server polls for delete requests every second. */
const REQUEST_TIMEOUT_MS = 5_000

interface OperatorCommand {
  /** The start of the error message if the command fails. The folder's path follows it. */
  readonly failure: string
  readonly run: (folder: string, argument: string) => Promise<void>
}

const COMMANDS: Readonly<Record<string, OperatorCommand>> = {
  lists: { failure: 'Cannot read', run: showLists },
  delete: { failure: 'Cannot delete the list from', run: deleteList },
  backup: { failure: 'Cannot back up', run: backUp },
  restore: { failure: 'Cannot restore', run: restore },
  repair: { failure: 'Cannot repair', run: repair },
}

async function showLists(folder: string): Promise<void> {
  const { lists, damage } = await inventoryOf(folder)
  const row = (id: string, since: string, entries: string, size: string, state: string): string =>
    `${id.padEnd(22)}  ${since.padEnd(16)} ${entries.padStart(9)}  ${size.padStart(9)}  ${state}`
  if (lists.length > 0) print(row('ID', 'SINCE (UTC)', 'ENTRIES', 'SIZE', 'STATE'))
  for (const { id, since, entries, bytes, isDamaged, isRoom } of lists) {
    const time = since === null ? '?' : new Date(since).toISOString().slice(0, 16).replace('T', ' ')
    const kind = isRoom ? 'room' : 'encrypted'
    print(row(id, time, String(entries ?? kind), `${Math.ceil(bytes / 1024)} KB`, isDamaged ? 'damaged' : 'ok'))
  }
  print(`${countOf(lists)} in ${folder}.`)
  if (damage.length > 0) {
    throw new Error(`it is damaged (${damage.join('; ')}). The server's next start or \`flotilla repair\` rebuilds it`)
  }
}

async function deleteList(folder: string, idOrLink: string): Promise<void> {
  const read = readLink(idOrLink, { host: '' })
  // The secret in a room's link may be any part of a route.
  const secrets = [...(isLink(read) ? [read.link.secret] : []), ...idOrLink.split(/[#/?]/).filter(isSecret)]
  const ids = [idOrLink, ...secrets.map((secret) => keysOf(secret).room)]
  const found = (await inventoryOf(folder)).lists.find((list) => ids.includes(list.id))
  if (found === undefined) throw new Error('it has no list with this id or link. `flotilla lists` shows the ids')
  const { id, isRoom } = found
  await asFolderOwner(folder, async (path) =>
    (await isInUse(path)) ? deleteOnline(path, id) : deleteOffline(path, id),
  )
  // Read as the caller: a server that runs as root writes files which the folder's owner cannot read.
  if ((await inventoryOf(folder)).lists.some((list) => list.id === id)) {
    throw new Error('the server could not delete it. Its log says why')
  }
  print(`Deleted the ${isRoom ? 'room' : 'list'} ${id} from ${folder}. Browsers and backups keep their copies.`)
}

async function deleteOnline(folder: string, id: string): Promise<void> {
  const isTaken = await requestDeletion(folder, id, REQUEST_TIMEOUT_MS)
  if (!isTaken) {
    throw new Error('a process that takes no requests is using it, such as an app or `flotilla keep`. Stop that first')
  }
}

async function deleteOffline(folder: string, id: string): Promise<void> {
  const log: typeof logNothing = (event, { why } = {}) => void (why === undefined || warn(`${event}: ${why}`))
  const takeSeat = (): never => {
    throw new Error('no list is opened without a server')
  }
  const options = {
    name: '',
    limits: KEEPER_LIMITS,
    redis: null,
    takeSeat,
    log,
    problems: new Problems(log),
    count() {},
  }
  const keeper = await Keeper.open(new FolderStore(folder, options), options)
  const refusal = await keeper.delete(id).finally(() => keeper.close())
  if (refusal !== null) throw new Error('the change could not be stored')
}

async function backUp(folder: string, file: string): Promise<void> {
  // By default a signal skips the `exit` listener that removes the partial file.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => process.exit(128 + constants.signals[signal]))
  }
  const { lists } = await inventoryOf(folder)
  for (const damage of await writeBackup(folder, file)) warn(`${damage}. The backup has the corrected records.`)
  for (const { id } of lists.filter(({ isDamaged }) => isDamaged)) {
    warn(`The list ${id} is damaged, and is so in the backup.`)
  }
  const readable = lists.some(({ entries }) => entries === null) ? 'any that are not encrypted' : 'them'
  print(
    `Backed up ${countOf(lists)} from ${folder} to ${file}, and verified it. Whoever has this file can open ${readable}.`,
  )
}

async function restore(folder: string, file: string): Promise<void> {
  const previous = await restoreBackup(folder, file)
  print(`Restored ${countOf((await inventoryOf(folder)).lists)} from ${file} to ${folder}, and verified them.`)
  if (previous !== null) {
    print(`The previous contents are in ${previous}. Remove that folder when you no longer need it.`)
  }
  // A running server that has never kept a list holds no lock on its folder, so the restore could not detect it.
  else print('Start the server now, or restart it if it is running.')
}

async function repair(folder: string): Promise<void> {
  if ((await inspectFolder(folder)).database === 'none') {
    throw new Error('nothing was ever kept there. --keep can name another folder')
  }
  print(
    `${(await asFolderOwner(folder, (path) => repairFolder(path, 'all'))) ?? `The files in ${folder} are not damaged`}.`,
  )
}

function countOf(entries: readonly InventoryEntry[]): string {
  const rooms = entries.filter(({ isRoom }) => isRoom).length
  const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`
  return counted(entries.length - rooms, 'list') + (rooms === 0 ? '' : ` and ${counted(rooms, 'room')}`)
}

const print = (line: string): void => void process.stdout.write(`${line}\n`)
const warn = (line: string): void => void process.stderr.write(`${line}\n`)

async function main([name = '', argument = '']: readonly string[]): Promise<number> {
  const command = COMMANDS[name]
  const settings = readSettings({ KEEP: process.env['KEEP'] }, '')
  const folder = 'wrong' in settings ? undefined : settings.keep
  if (command === undefined || folder === undefined) {
    warn(command === undefined ? `Unexpected: ${name}` : 'KEEP is off. --keep can name the folder.')
    return 2
  }
  try {
    await command.run(folder, argument)
    return 0
  } catch (error) {
    warn(
      `${command.failure} ${folder}: ${reasonOf(error)}.${error instanceof FolderInUse ? ' Stop it first. Nothing was changed.' : ''}`,
    )
    return 1
  }
}

process.umask(0o077)
// Ignore a closed pipe, as in `flotilla lists | head`.
process.stdout.on('error', () => {})
process.exitCode = await main(process.argv.slice(2))
