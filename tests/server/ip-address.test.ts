/** Tests that an IP address is recognised in every notation that proxies use. */
import { describe, expect, test } from 'vitest'
import { addressKey, forwardedAddress } from '../../server/ip-address.ts'
import { connect, start, using } from './fixture.ts'

test.each([
  ['192.0.2.7', '192.0.2.7'],
  ['::ffff:192.0.2.7', '192.0.2.7'],
  ['::FFFF:c000:207', '192.0.2.7'],
  ['2001:db8:1:2:3:4:5:6', '2001:db8:1:2'],
  ['2001:0DB8:0001:2::9', '2001:db8:1:2'],
  ['2001:db8::9', '2001:db8:0:0'],
  ['fe80::1%eth0', 'fe80:0:0:0'],
  ['::1', '0:0:0:0'],
])('the address %s has the rate-limit key %s', (address, key) => expect(addressKey(address)).toBe(key))

test.each([
  ['192.0.2.7', '192.0.2.7'],
  ['192.0.2.7:51034', '192.0.2.7'],
  [' "192.0.2.7:51034" ', '192.0.2.7'],
  ['2001:db8::9', '2001:db8::9'],
  ['[2001:db8::9]', '2001:db8::9'],
  ['"[2001:db8::9]:443"', '2001:db8::9'],
  ['198.51.100.1, 192.0.2.7:80', '192.0.2.7'],
  [['198.51.100.1', '192.0.2.7'], '192.0.2.7'],
  ['192.0.2.7, ', '192.0.2.7'],
  ['192.0.2.7, unknown', null],
  ['_hidden:80', null],
  ['999.1.1.1', null],
  ['', null],
  [undefined, null],
])('X-Forwarded-For %j yields the address %j', (header, address) => expect(forwardedAddress(header)).toBe(address))

test.each([
  ['203.0.113.9, 192.0.2.7, 198.51.100.1', 2, '192.0.2.7'],
  ['203.0.113.9, 192.0.2.7, 198.51.100.1', 3, '203.0.113.9'],
  ['192.0.2.7', 2, '192.0.2.7'],
  ['unknown, 198.51.100.1', 2, null],
])('X-Forwarded-For %j behind %i proxies yields the address %j', (header, proxies, address) => {
  expect(forwardedAddress(header, proxies)).toBe(address)
})

describe('behind a proxy', () => {
  test("behind two proxies, rate limits count each client, and ignore the client's own entries", async () => {
    const { port } = await start({ connects: { perSecond: 0.001, burst: 1 } }, { trustProxy: 2 })
    const from = (entries: string) => connect(port, ['websocket'], { 'x-forwarded-for': `${entries}, 198.51.100.1` })
    using(await from('192.0.2.7'))
    using(await from('192.0.2.8'))
    await expect(from('203.0.113.9, 192.0.2.7')).rejects.toThrow('too-fast')
  })

  test("behind a proxy, rate limits ignore the client's port, and an unknown client counts as the proxy's address", async () => {
    const { port } = await start({ connects: { perSecond: 0.001, burst: 1 } }, { trustProxy: true })
    const from = (address: string) => connect(port, ['websocket'], { 'x-forwarded-for': address })
    using(await from('192.0.2.7:1111'))
    await expect(from('"192.0.2.7:2222"')).rejects.toThrow('too-fast')
    using(await from('[2001:db8::9]:1111'))
    await expect(from('2001:db8::a')).rejects.toThrow('too-fast')
    using(await from('unknown'))
    await expect(from('_secret')).rejects.toThrow('too-fast')
  })
})
