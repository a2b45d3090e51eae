/** Test sockets for the signaling server. They can send arbitrary events, valid or not. */
import { randomBytes } from 'node:crypto'
import { io, type Socket } from 'socket.io-client'
import { afterEach } from 'vitest'
import type { ServerLimits } from '../../server/signaling/limits.ts'
import { startServer, type RunningServer, type ServerOptions } from '../../server/server.ts'

export const ROOM = 'r'.repeat(22)
export const randomToken = (): string => randomBytes(16).toString('base64url')

export interface TestSocket {
  readonly socket: Socket
  /** Everything that the server has sent, in order. */
  readonly received: readonly unknown[]
  /** Emits an event and resolves to the server's acknowledgement. */
  ask(this: void, event: string, ...args: readonly unknown[]): Promise<unknown>
  /** Resolves to the first matching event, whether already received or still to come. */
  until(matches: (said: readonly unknown[]) => boolean): Promise<unknown>
}

/** Resolves once connected. Rejects with the server's reason if it refuses. */
export async function connect(
  port: number,
  transports: readonly string[] = ['websocket'],
  extraHeaders: { readonly [name: string]: string } = {},
  auth: object = {},
  path = '/socket.io/',
): Promise<TestSocket> {
  const socket = io(`http://localhost:${port}`, {
    transports: [...transports],
    extraHeaders,
    auth,
    path,
    forceNew: true,
    reconnection: false,
  })
  const heard: (readonly unknown[])[] = []
  let waiting: (() => void)[] = []
  const record = (...said: readonly unknown[]) => {
    heard.push(said)
    for (const resolve of waiting.splice(0)) resolve()
  }
  socket.onAny(record)
  socket.on('disconnect', (reason) => record('disconnect', reason))
  await new Promise<void>((resolve, reject) => {
    socket.once('connect', resolve)
    socket.once('connect_error', reject)
  })
  return {
    socket,
    received: heard,
    ask: (event, ...args) => new Promise((resolve) => socket.emit(event, ...args, resolve)),
    async until(matches) {
      for (;;) {
        const found = heard.find(matches)
        if (found !== undefined) return found
        await new Promise<void>((resolve) => (waiting = [...waiting, resolve]))
      }
    },
  }
}

export async function joined(
  port: number,
  tab: string,
  room = ROOM,
  token = randomToken(),
): Promise<TestSocket & { readonly answer: unknown }> {
  const socket = await connect(port)
  return { ...socket, answer: await socket.ask('join', { room, tab, token }) }
}

/** Cleanup functions, called in reverse order after each test. */
export const ended: (() => unknown)[] = []
afterEach(async () => {
  for (const end of ended.splice(0).toReversed()) await end()
})

export async function start(
  limits: Partial<ServerLimits> = {},
  options: Partial<ServerOptions> = {},
): Promise<RunningServer> {
  const server = await startServer({ port: 0, host: 'localhost', limits, ...options })
  ended.push(() => server.close())
  await server.swept
  return server
}

export function using<T extends TestSocket>(socket: T): T {
  ended.push(() => socket.socket.disconnect())
  return socket
}

export const said =
  (event: string) =>
  ([first]: readonly unknown[]): boolean =>
    first === event
