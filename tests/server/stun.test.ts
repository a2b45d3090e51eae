import { createSocket, type RemoteInfo } from 'node:dgram'
import { once } from 'node:events'
import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { answerTo } from '../../server/stun.ts'
import { joined, start, using } from './fixture.ts'

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(/\s/g, ''), 'hex')
/** The magic cookie and transaction id of the test vectors in RFC 5769. */
const TRANSACTION = '2112a442 b7e7a701 bc34d686 fa87dfae'
const REQUEST = hex(`0001 0000 ${TRANSACTION}`)

describe('STUN responses', () => {
  test.each([
    ['192.0.2.1', '0008 0001 a147 e112a643'],
    ['::ffff:192.0.2.1', '0008 0001 a147 e112a643'],
    ['2001:db8:1234:5678:11:2233:4455:6677', '0014 0002 a147 0113a9faa5d3f179bc25f4b5bed2b9d9'],
  ])('the STUN response encodes %s as in RFC 5769, with no other attributes', (address, value) => {
    const length = value.startsWith('0008') ? '000c' : '0018'
    expect(answerTo(REQUEST, { address, port: 32_853 })).toEqual(hex(`0101 ${length} ${TRANSACTION} 0020 ${value}`))
  })

  test('a STUN binding request with ICE attributes is answered', () => {
    const attributes = '0024 0004 6e0001ff 0006 0009 6576746a3a683676 59202020 8022 0000'
    expect(answerTo(hex(`0001 001c ${TRANSACTION} ${attributes}`), { address: '192.0.2.1', port: 1 })).not.toBeNull()
  })

  test.each([
    ['an empty packet', ''],
    ['a truncated header', `0001 0000 ${TRANSACTION}`.slice(0, -4)],
    ['an indication', `0011 0000 ${TRANSACTION}`],
    ['a response', `0101 0000 ${TRANSACTION}`],
    ['an Allocate request', `0003 0000 ${TRANSACTION}`],
    ['a wrong magic cookie', `0001 0000 ${TRANSACTION.replace('2112', '2113')}`],
    ['a wrong length', `0001 0004 ${TRANSACTION}`],
    ['an attribute beyond the end', `0001 0004 ${TRANSACTION} 8022 0004`],
    ['an unknown comprehension-required attribute', `0001 0008 ${TRANSACTION} 0003 0004 00000006`],
  ])('the STUN server does not answer %s', (_, packet) =>
    expect(answerTo(hex(packet), { address: '192.0.2.1', port: 1 })).toBeNull(),
  )

  test('the STUN parser does not throw on random bytes', async () => {
    const packets = fc
      .uint8Array({ maxLength: 60 })
      .map((rest) => Buffer.concat([REQUEST.subarray(0, 3), Buffer.from(rest)]))
    await fc.assert(fc.property(packets, (packet) => void answerTo(packet, { address: '::1', port: 1 })))
  })
})

describe('STUN in the signaling server', () => {
  test("the join reply contains the STUN port, which answers a binding request with the sender's address", async () => {
    const { port } = await start({}, { stun: 0, host: '127.0.0.1' })
    const { answer } = using(await joined(port, 'a'))
    const { stun } = answer as { readonly stun: number }
    const socket = createSocket('udp4')
    try {
      socket.bind(0, '127.0.0.1')
      await once(socket, 'listening')
      // The server must ignore this non-STUN packet.
      socket.send('GET / HTTP/1.1', stun, '127.0.0.1')
      socket.send(REQUEST, stun, '127.0.0.1')
      const [response] = (await once(socket, 'message')) as [Buffer, RemoteInfo]
      expect(response).toEqual(answerTo(REQUEST, socket.address()))
    } finally {
      socket.close()
    }
  })

  test('the server starts without STUN if the UDP port is in use, and omits it from the join reply', async () => {
    const taken = createSocket('udp4').bind(0, '127.0.0.1')
    await once(taken, 'listening')
    const { port } = await start({}, { stun: taken.address().port, host: '127.0.0.1' })
    expect(using(await joined(port, 'a')).answer).not.toHaveProperty('stun')
    taken.close()
  })
})
