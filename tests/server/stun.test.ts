import { createSocket, type RemoteInfo } from 'node:dgram'
import { once } from 'node:events'
import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { answerTo } from '../../server/stun.ts'
import { joined, start, using } from './fixture.ts'

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(/\s/g, ''), 'hex')
/** The transaction of the test vectors in RFC 5769. */
const TRANSACTION = '2112a442 b7e7a701 bc34d686 fa87dfae'
const REQUEST = hex(`0001 0000 ${TRANSACTION}`)

describe('An answer of STUN', () => {
  test.each([
    ['192.0.2.1', '0008 0001 a147 e112a643'],
    ['::ffff:192.0.2.1', '0008 0001 a147 e112a643'],
    ['2001:db8:1234:5678:11:2233:4455:6677', '0014 0002 a147 0113a9faa5d3f179bc25f4b5bed2b9d9'],
  ])('holds %s as RFC 5769 writes it, and nothing more', (address, value) => {
    const length = value.startsWith('0008') ? '000c' : '0018'
    expect(answerTo(REQUEST, { address, port: 32_853 })).toEqual(hex(`0101 ${length} ${TRANSACTION} 0020 ${value}`))
  })

  test('is given to a request of ICE, too', () => {
    const attributes = '0024 0004 6e0001ff 0006 0009 6576746a3a683676 59202020 8022 0000'
    expect(answerTo(hex(`0001 001c ${TRANSACTION} ${attributes}`), { address: '192.0.2.1', port: 1 })).not.toBeNull()
  })

  test.each([
    ['nothing', ''],
    ['a header cut short', `0001 0000 ${TRANSACTION}`.slice(0, -4)],
    ['an indication', `0011 0000 ${TRANSACTION}`],
    ['an answer', `0101 0000 ${TRANSACTION}`],
    ['a request to allocate', `0003 0000 ${TRANSACTION}`],
    ['another cookie', `0001 0000 ${TRANSACTION.replace('2112', '2113')}`],
    ['a wrong length', `0001 0004 ${TRANSACTION}`],
    ['an attribute beyond the end', `0001 0004 ${TRANSACTION} 8022 0004`],
    ['an attribute that must be understood and is not', `0001 0008 ${TRANSACTION} 0003 0004 00000006`],
  ])('is not given to %s', (_, packet) => expect(answerTo(hex(packet), { address: '192.0.2.1', port: 1 })).toBeNull())

  test('any bytes end in an answer or in none', () => {
    const packets = fc.uint8Array({ maxLength: 60 }).map((rest) => Buffer.concat([REQUEST.subarray(0, 3), Buffer.from(rest)]))
    fc.assert(fc.property(packets, (packet) => void answerTo(packet, { address: '::1', port: 1 })))
  })
})

describe('The server', () => {
  test('names its port to whoever joins, and tells there which address asked', async () => {
    const { port } = await start({}, { stun: 0, host: '127.0.0.1' })
    const { answer } = using(await joined(port, 'a'))
    const { stun } = answer as { readonly stun: number }
    const socket = createSocket('udp4')
    try {
      socket.bind(0, '127.0.0.1')
      await once(socket, 'listening')
      // It ignores what it does not understand.
      socket.send('GET / HTTP/1.1', stun, '127.0.0.1')
      socket.send(REQUEST, stun, '127.0.0.1')
      const [told] = (await once(socket, 'message')) as [Buffer, RemoteInfo]
      expect(told).toEqual(answerTo(REQUEST, socket.address()))
    } finally {
      socket.close()
    }
  })

  test('goes on where the port is taken, and names none', async () => {
    const taken = createSocket('udp4').bind(0, '127.0.0.1')
    await once(taken, 'listening')
    const { port } = await start({}, { stun: taken.address().port, host: '127.0.0.1' })
    expect(using(await joined(port, 'a')).answer).not.toHaveProperty('stun')
    taken.close()
  })
})
