/** Reference-counted storage folders for rooms, shared by all members in this process that open the same path. */
import { resolve } from 'node:path'
import { systemClock } from '../../../shared/adapters/clock.ts'
import { isSecret } from '../../../shared/wire/share-link.ts'
import { IF_BUNDLED, reasonOf } from '../../log.ts'
import { Problems } from '../../problems.ts'
import { loadLevelDb } from '../leveldb/database.ts'
import { portsOn, type OpenPorts } from '../../../shared/keeper/ports.ts'
import { maskSecrets } from '../../../shared/wire/mask-secrets.ts'
import { KeeperStorage } from '../leveldb/storage.ts'

interface Folder {
  readonly openPorts: () => OpenPorts
  /** The number of members that use the folder. */
  users: number
  close(): Promise<void>
}

export interface RoomInFolder {
  readonly opening: OpenPorts
  /** The secret of the room that was last opened in this folder. Null if there is none. */
  readonly latest: string | null
  /** Records a room as the most recently opened. */
  note(this: void, room: string, secret: string): Promise<void>
  /** Resolves once another process may use the folder. */
  close(this: void): Promise<void>
}

const open = new Map<string, Folder>()
const closing = new Map<string, Promise<void>>()

export async function useFolder(given: string): Promise<RoomInFolder> {
  const path = resolve(given)
  try {
    loadLevelDb()
  } catch (error) {
    throw folderError(path, `${reasonOf(error)}. ${IF_BUNDLED}`, error)
  }
  await closing.get(path)
  const folder = open.get(path) ?? openFolder(path)
  open.set(path, folder)
  folder.users++
  const opening = folder.openPorts()
  const { registry } = opening.ports
  const close = async (): Promise<void> => {
    if (--folder.users > 0) return
    open.delete(path)
    closing.set(path, folder.close())
    await closing.get(path)
    closing.delete(path)
  }
  const lists = await registry.lists().catch(async (error: unknown) => {
    await close()
    throw folderError(path, `${reasonOf(error)}.`, error)
  })
  return {
    opening,
    latest: lists[0]?.secret ?? null,
    note: (room, secret) =>
      registry.putList({ room, secret, name: '', visitedAt: Date.now(), items: 0, pending: 0, agreedAt: null }),
    close,
  }
}

/** The cause is left out if the path has a secret, because it quotes the path too. */
function folderError(path: string, reason: string, cause: unknown): Error {
  const message = `The folder ${path} cannot be used: ${reason}`
  const masked = maskSecretsOf(path, message)
  return new Error(masked, masked === message ? { cause } : {})
}

/** An app may name a room's folder after its secret. */
function maskSecretsOf(path: string, message: string): string {
  const secrets = path.split(/[^\w-]+/).filter(isSecret)
  return secrets.reduce((text, secret) => text.replaceAll(secret, maskSecrets), message)
}

function openFolder(path: string): Folder {
  const problems = new Problems((event, { why } = {}) => {
    if (why === undefined) return
    process.emitWarning(maskSecretsOf(path, `${path}: ${why}`), { type: 'FlotillaWarning', code: event })
  })
  const [storage, clock] = [new KeeperStorage(path, problems), systemClock()]
  const close = async (): Promise<void> => {
    await storage.close()
    clock.close()
  }
  return { openPorts: portsOn(storage, clock), users: 0, close }
}
