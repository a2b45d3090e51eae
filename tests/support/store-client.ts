/**
 * Many clients of a server process, for tests and benchmarks under load. They send `store` requests without encryption or
 * Raft, and each has an address of its own, as behind a proxy.
 */
import type { ChildProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { rmSync } from 'node:fs'
import { readGrant, readPart, type StoreRequest } from '../../shared/keeper/encrypted/protocol.ts'
import { BareSocket, type Fields } from './bare-socket.ts'
import { emptyPage, spawnServer } from './site.ts'

/** The token of every log. */
export const STORE_TOKEN = 't'.repeat(22)
export const newId = (): string => randomBytes(16).toString('base64url')

export interface StoreServer {
  readonly child: ChildProcess
  readonly port: number
  output(): string
  /** Sends SIGKILL at once, and resolves when the process has ended. */
  kill(): Promise<void>
}

/** `keep` is the setting KEEP. `serverArgs` tell Node to run another server than this checkout's. */
export async function spawnStoreServer(
  keep: string,
  settings: Readonly<Record<string, string>> = {},
  serverArgs?: readonly string[],
): Promise<StoreServer> {
  const all = { KEEP: keep, KEEP_ROOMS: '*', TRUST_PROXY: '1', STUN_PORT: 'off', ...settings }
  const page = emptyPage()
  const server = await spawnServer(page, 0, '127.0.0.1', [], all, serverArgs)
  const exited = once(server.child, 'exit')
  return {
    ...server,
    async kill() {
      server.child.kill('SIGKILL')
      await exited
      rmSync(page, { recursive: true, force: true })
    },
  }
}

let clients = 0

/** Its methods reject if the server refuses or disconnects. */
export class StoreClient {
  readonly #socket: BareSocket

  private constructor(socket: BareSocket) {
    this.#socket = socket
  }

  /** Joins the signaling room of the log `id`. */
  static async connect({ port }: Pick<StoreServer, 'port'>, id = newId()): Promise<StoreClient> {
    const nth = ++clients
    const socket = new BareSocket(port, { 'x-forwarded-for': `10.${nth >> 16}.${(nth >> 8) & 255}.${nth & 255}` })
    await socket.connected
    accepted('join', await socket.ask('join', { room: id, tab: newId(), token: newId() }))
    return new StoreClient(socket)
  }

  async keep(kind: 'room' | 'list', checkpoint: Uint8Array): Promise<void> {
    const request = { type: 'keep', token: STORE_TOKEN, markerId: newId(), checkpoint } as const
    await this.#send(kind === 'room' ? { ...request, isRoom: true } : request)
  }

  async stop(): Promise<void> {
    await this.#send({ type: 'stop', token: STORE_TOKEN })
  }

  /** Becomes the holder, and downloads the whole log. */
  async acquire(): Promise<Buffer> {
    const keeper = `00000000ffff${randomBytes(8).toString('hex')}`
    const { size, bytes } = readGrant(await this.#send({ type: 'acquire', token: STORE_TOKEN, keeper }))!
    let log = Buffer.from(bytes)
    while (log.length < size) {
      const answer = await this.#send({ type: 'read', offset: log.length })
      log = Buffer.concat([log, readPart(answer['bytes'])!])
    }
    return log
  }

  async append(bytes: Uint8Array, { more = false, isCheckpoint = false } = {}): Promise<void> {
    await this.#send({ type: 'append', bytes, more, isCheckpoint })
  }

  close(): void {
    this.#socket.close()
  }

  async #send(request: StoreRequest): Promise<Fields> {
    return accepted(request.type, await this.#socket.ask('store', request))
  }
}

function accepted(request: string, answer: Fields): Fields {
  if (answer['ok'] !== true) throw new Refusal(`the server refused ${request}: ${JSON.stringify(answer)}`)
  return answer
}

export class Refusal extends Error {}
