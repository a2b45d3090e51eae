/** A TCP proxy in front of a test's PostgreSQL, which counts statements, and can sleep like a serverless database. */
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'

interface ProxyOptions {
  /** The error with which a connection's first message is refused, if any. */
  readonly refuses?: (startup: Buffer) => string | null
}

/** It ends with the test. `address` is the given one, through the proxy. */
export async function proxyPostgres(target: string, { refuses }: ProxyOptions = {}) {
  const url = new URL(target)
  const port = Number(url.port)
  const clients = new Set<Socket>()
  let awake: Promise<unknown> = Promise.resolve()
  let onConnection = (): void => {}
  /** The text of each statement that clients have sent. */
  const statements: string[] = []
  let received = 0

  const server = createServer({ noDelay: true }, (client) => {
    clients.add(client.on('close', () => clients.delete(client)).on('error', () => {}))
    onConnection()
    client.once('data', (startup: Buffer) => {
      const refusal = refuses?.(startup) ?? null
      if (refusal !== null) return void client.end(errorResponse(refusal))
      client.pause()
      void awake.then(() => forward(client, startup))
    })
  })

  function forward(client: Socket, startup: Buffer): void {
    const database = connect({ port, host: '127.0.0.1', noDelay: true }).on('error', () => client.destroy())
    database.write(startup)
    database.on('data', (chunk: Buffer) => (received += chunk.length))
    client.on('close', () => database.destroy())
    client.on('data', (chunk: Buffer) => /^[PQ]/.test(String(chunk)) && statements.push(String(chunk)))
    client.pipe(database).pipe(client)
  }

  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => {
    server.close()
    for (const client of clients) client.destroy()
  })
  url.port = String((server.address() as AddressInfo).port)
  return {
    address: url.href,
    statements,
    connections: () => clients.size,
    /** The bytes that the database has sent. */
    received: () => received,
    /** Drops all connections. The next one, and all that follow it, wait until `wakeTime` ms have passed. */
    suspend(wakeTime: number): void {
      for (const client of clients) client.destroy()
      awake = new Promise((resolve) => {
        onConnection = () => void setTimeout(resolve, wakeTime)
      })
    },
  }
}

function errorResponse(message: string): Buffer {
  const response = Buffer.from(`E\0\0\0\0SFATAL\0C0A000\0M${message}\0\0`)
  response.writeInt32BE(response.length - 1, 1)
  return response
}
