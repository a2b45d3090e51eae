/**
 * `openRoom` and the other functions of rooms in Node, for an app's own always-on server, a bot or a test. The member
 * reaches its peers through the signaling server.
 */
import { resolve } from 'node:path'
import { forgetList } from '../../client/tab/delete-list.ts'
import { portsInMemory } from '../../shared/adapters/memory-storage.ts'
import { signalingAt } from '../../shared/adapters/signaling-client.ts'
import type { RoomInFolder } from '../../server/keeper/folder/member-folder.ts'
import { deferred, localSignaling } from '../../server/keeper/readable/local-signaling.ts'
import type { SignalingHere } from '../../server/signaling/virtual-peers.ts'
import { ServerMember } from '../../shared/keeper/server-member.ts'
import { ROOMS, type JoinRequest } from '../../shared/signaling.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { maskSecrets } from '../../shared/wire/mask-secrets.ts'
import { formatRoomLink, linkError, linkText, parseLink, requireSecret, type RoomLink } from './link.ts'
import { NodeMember, type StartMember } from './node-member.ts'
import { openRoomIn } from './open.ts'
import type { RoomEnvironment } from './room-environment.ts'
import { checkLocation, type UntypedRoomOptions } from './options.ts'
import type { UntypedRoom } from './room-handle.ts'
import { countStoredCommands } from './own-commands.ts'
import { deleteAt, peekAt } from '../../client/network/peek-connection.ts'
import { deleteKeptRoom, type SendDelete } from './delete-room.ts'
import { readKeptRoom, type Peek } from './read-room.ts'
import { serverFolder } from './server-address.ts'
import type { CountPending, DeleteRoom, ForgetRoom, OpenRoom, ReadRoom } from './types.ts'

export { defineRoom } from './define-room.ts'

/** The members of this process that have a folder. Node locks do not show one that has yet to find its room. */
const openInFolders = new Set<{ readonly folder: string; readonly secret: string }>()

export const openRoom: OpenRoom = (options) => open(options as unknown as UntypedRoomOptions) as Promise<never>

export const readRoom: ReadRoom = async (given) => {
  const options = given as unknown as UntypedRoomOptions
  checkLocation(options, 'readRoom')
  const [{ link = '' }, server] = [options, serverIn(options)]
  const { page, secret } = readAddress(link, 'readRoom')
  const url = typeof server === 'string' ? serverFolder(server, page) : page
  const peek: Peek = async (request) =>
    typeof server === 'string' ? peekAt(url, request) : (server.peek?.(request) ?? null)
  return readKeptRoom(peek, secret, options) as Promise<never>
}

export const deleteRoom: DeleteRoom = async (options) => {
  checkLocation(options, 'deleteRoom')
  const [{ page, secret }, server] = [readAddress(options.link ?? '', 'deleteRoom'), serverIn(options)]
  const send: SendDelete = async (request) =>
    typeof server === 'string' ? deleteAt(serverFolder(server, page), request) : (server.deleteRoom?.(request) ?? null)
  return deleteKeptRoom(send, secret)
}

export const countPending: CountPending = async (options) => {
  checkLocation(options, 'countPending')
  const { secret } = readAddress(options.link ?? '', 'countPending')
  if (options.folder === undefined) return countStoredCommands(null, secret, options)
  const { opening, close } = await inFolder(options.folder)
  return countStoredCommands(opening.ports.outbox, secret, options).finally(() => {
    opening.release()
    return close()
  })
}

export const forgetRoom: ForgetRoom = async (options) => {
  checkLocation(options, 'forgetRoom')
  const secret = requireSecret(readAddress(options.link ?? '', 'forgetRoom').secret, 'forgetRoom')
  const { folder } = options
  if (folder === undefined) return true
  if ([...openInFolders].some((one) => one.folder === resolve(folder) && one.secret === secret)) return false
  const { opening, close } = await inFolder(folder)
  return forgetList(opening.ports, keysOf(secret).room).finally(() => {
    opening.release()
    return close()
  })
}

/** The public type of an attached server is opaque, so that a browser's project needs no types of Node. */
const serverIn = ({ server = ROOMS }: Pick<UntypedRoomOptions, 'server'>): string | SignalingHere =>
  server instanceof URL ? server.href : (server as string | SignalingHere)

async function open(options: UntypedRoomOptions): Promise<UntypedRoom> {
  checkLocation(options, 'openRoom')
  const [{ link = '', folder }, server] = [options, serverIn(options)]
  // Without a folder, every call is another person anyway.
  if (folder !== undefined && (options.as ?? null) !== null) {
    throw new Error('In Node, the `folder` is the person. Give each its own, without `as`.')
  }
  const address = readAddress(link)
  const { page, secret } = address
  const url = typeof server === 'string' ? serverFolder(server, page) : page
  const { opening, latest, note, close } = folder === undefined ? inMemory(secret === null) : await inFolder(folder)
  const { ports } = opening
  const place: RoomEnvironment = {
    ports,
    notes: new Map(),
    server: url,
    secret: secret ?? latest,
    linkTo: (named) => formatRoomLink(address, named),
    async open(about, begin) {
      const signalingOptions =
        typeof server === 'string'
          ? { signalingFor: signalingAt(url, ports.clock), hasUnlimitedSignals: false }
          : {
              signalingFor: (request: JoinRequest) =>
                localSignaling(deferred(server.takeSeat), request, ports.clock, () => {}),
              hasUnlimitedSignals: true,
            }
      const start: StartMember = (storage, onFailure) =>
        ServerMember.open(
          { ...about, ...signalingOptions, keeps: folder !== undefined, onFailure, opening: storage },
          begin,
        )
      const member = await NodeMember.open(start, opening, folder === undefined ? null : () => inFolder(folder))
      await note(member.room, about.secret)
      const opened = { folder: resolve(folder ?? ''), secret: about.secret }
      if (folder !== undefined) openInFolders.add(opened)
      return {
        room: member.room,
        get client() {
          return member.client
        },
        leave: () =>
          member
            .close()
            .then(close)
            .finally(() => openInFolders.delete(opened)),
      }
    },
  }
  return openRoomIn(place, options).catch(async (error: unknown) => {
    opening.release()
    await close()
    throw error
  })
}

/** A member that creates a room must vote. One that only joins does not, because its state is lost with its process. */
function inMemory(votes: boolean): RoomInFolder {
  const clock = systemClock()
  const locks = votes ? new MemoryMachine(clock).open() : null
  const opening = { ports: { ...portsInMemory(clock), locks }, release() {} }
  return { opening, latest: null, note: async () => {}, close: async () => clock.close() }
}

/** Imported lazily, so that only members with a folder load the database. */
async function inFolder(folder: string): Promise<RoomInFolder> {
  const { useFolder } = await import('../../server/keeper/folder/member-folder.ts')
  return useFolder(folder)
}

function readAddress(given: string, caller = 'openRoom'): RoomLink {
  const link = linkText(given)
  const [page = ''] = link.split('#')
  if (!URL.canParse(page)) {
    throw new Error(
      `In Node, ${caller} needs the address of a page as its \`link\`, for example http://localhost:3000/. It has "${maskSecrets(link)}".`,
    )
  }
  const parsed = parseLink(link.includes('#') ? link : `${link}#`)
  if (parsed === null) {
    throw linkError(
      `"${maskSecrets(link)}" is no link of a room. Copy the whole link, or give only what is before the # for a new room.`,
    )
  }
  return parsed
}
