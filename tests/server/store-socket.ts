/** Sockets that send `store` requests directly. To the server, any bytes are a log. */
import { randomBytes } from 'node:crypto'
import { expect } from 'vitest'
import { storeTokenOf } from '../../shared/keeper/encrypted/keys.ts'
import type { AppendRequest } from '../../shared/keeper/encrypted/protocol.ts'
import { readKeepStatus, type SignalingRefusal } from '../../shared/signaling.ts'
import { keysOf } from '../../shared/wire/keys.ts'
import { markerId } from '../../shared/wire/link-marker.ts'
import { connect, randomToken, said, using } from './fixture.ts'

export const OK = { ok: true }
export const refused = (refusal: SignalingRefusal) => ({ ok: false, refusal })
export const newKeeper = (): string => `00000000ffff${randomBytes(8).toString('hex')}`

export function part(bytes: string | Uint8Array, flags: Partial<AppendRequest> = {}): AppendRequest {
  return { type: 'append', bytes: Buffer.from(bytes), more: false, isCheckpoint: false, ...flags }
}

interface SocketOptions {
  readonly tab?: string
  readonly transport?: string
  readonly address?: string
  /** Replaces the header X-Forwarded-For, which has `address`. */
  readonly headers?: Readonly<Record<string, string>>
  readonly path?: string
  /** Asks for a marker in its join, as a list's page does. */
  readonly isList?: boolean
}

export async function storeSocket(
  { port }: { readonly port: number },
  secret = randomToken(),
  { tab = randomToken(), transport = 'websocket', address = '192.0.2.1', headers, path, isList }: SocketOptions = {},
) {
  const [{ room }, token] = [keysOf(secret), storeTokenOf(secret)]
  const socket = using(await connect(port, [transport], headers ?? { 'x-forwarded-for': address }, {}, path))
  const joined = await socket.ask('join', {
    room,
    tab,
    token: randomToken(),
    ...(isList && { markerId: markerId(secret) }),
  })
  const send = (request: unknown): Promise<unknown> => socket.socket.emitWithAck('store', request)
  const acquire = (fields = {}) => send({ type: 'acquire', token, keeper: newKeeper(), ...fields })
  const keep = (fields = {}) =>
    send({ type: 'keep', token, checkpoint: Buffer.from('first'), markerId: markerId(secret), ...fields })
  return {
    ...socket,
    secret,
    room,
    tab,
    joined,
    send,
    acquire,
    status: () => readKeepStatus((socket.received as unknown[][]).findLast(said('kept'))?.[1] ?? joined),
    keep,
    keepRoom: (fields = {}) => keep({ isRoom: true, ...fields }),
    stop: (fields = {}) => send({ type: 'stop', token, ...fields }),
    /** Acquires the log, and returns its beginning. */
    log: async () => String(((await acquire()) as { readonly bytes?: Buffer }).bytes),
  }
}

/** A socket that holds the log of a new list. The log is `first`. */
export async function holder(...args: Parameters<typeof storeSocket>) {
  const socket = await storeSocket(...args)
  await socket.keep()
  if ((await socket.log()) !== 'first') throw new Error('the log was not granted')
  return socket
}

/** A socket that holds the log of a new room. The log is `first move`. */
export async function roomHolder(...args: Parameters<typeof storeSocket>) {
  const socket = await storeSocket(...args)
  const answers = [await socket.keepRoom(), await socket.log(), await socket.send(part(' move'))]
  expect(answers).toEqual([OK, 'first', OK])
  return socket
}

/** A socket that joins no room. */
export async function peekSocket({ port }: { readonly port: number }, secret: string, headers = {}) {
  const socket = using(await connect(port, undefined, headers))
  const request = { room: keysOf(secret).room, token: storeTokenOf(secret), offset: 0, length: 100 }
  const ask =
    (event: string) =>
    (fields = {}) =>
      socket.ask(event, { ...request, ...fields })
  return { ...socket, peek: ask('peek'), delete: ask('delete') }
}
