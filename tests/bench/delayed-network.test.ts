import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { connect, createServer, type AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { DelayedNetwork, LOOPBACK, RELAY_ADDRESS } from './delayed-network.ts'

const ROUND_TRIP_MS = 40
/** Node's timers may fire slightly early by `performance.now()`. */
const EARLY = 0.9

function startNetwork(): DelayedNetwork {
  const network = new DelayedNetwork(ROUND_TRIP_MS)
  onTestFinished(() => network.close())
  return network
}

async function bindUdp(): Promise<Socket> {
  const socket = createSocket('udp4')
  onTestFinished(() => void socket.close())
  await once(socket.bind(0, LOOPBACK), 'listening')
  return socket
}

test('a request through the delay proxy takes three round trips on a new connection, and one after that', async () => {
  const echo = createServer((socket) => socket.on('error', () => {}).pipe(socket))
  onTestFinished(() => void echo.close())
  await once(echo.listen(0, LOOPBACK), 'listening')
  const client = connect(await startNetwork().proxy((echo.address() as AddressInfo).port), LOOPBACK)
  onTestFinished(() => void client.destroy())
  for (const trips of [3, 1]) {
    const sentAt = performance.now()
    client.write('ping')
    expect(String(await once(client, 'data'))).toBe('ping')
    expect(performance.now() - sentAt).toBeGreaterThan(EARLY * trips * ROUND_TRIP_MS)
  }
})

// Only Linux has the relay's address by default.
test.runIf(process.platform === 'linux')(
  'the UDP relay delays datagrams between added ports, and drops those of other ports',
  async () => {
    const network = startNetwork()
    const [sender, receiver, stranger] = [await bindUdp(), await bindUdp(), await bindUdp()]
    for (const socket of [sender, receiver]) await network.addUdpPort(socket.address().port)
    const received = once(receiver, 'message')
    await new Promise((resolve) => stranger.send('dropped', receiver.address().port, RELAY_ADDRESS, resolve))
    const sentAt = performance.now()
    sender.send('relayed', receiver.address().port, RELAY_ADDRESS)
    const [datagram, from] = await received
    expect(String(datagram)).toBe('relayed')
    expect(from).toMatchObject({ address: RELAY_ADDRESS, port: sender.address().port })
    expect(performance.now() - sentAt).toBeGreaterThan((EARLY * ROUND_TRIP_MS) / 2)
  },
)
