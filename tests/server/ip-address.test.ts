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

describe('behind a proxy', () => {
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
