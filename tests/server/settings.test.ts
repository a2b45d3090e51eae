/** Tests reading settings from the environment. An invalid setting is reported by name, with what is expected. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { ownCertificate } from '../../server/http/certificate.ts'
import { limitsFrom } from '../../server/keeper/limits.ts'
import { nameOf } from '../../server/keeper/location.ts'
import { readSettings, type ServerSettings } from '../../server/settings.ts'

const folder = mkdtempSync(join(tmpdir(), 'flotilla-settings-'))
afterAll(() => rmSync(folder, { recursive: true }))
const file = (name: string, text: string): string => {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}
const TURN = { TURN_USERNAME: 'fleet', TURN_CREDENTIAL: 'secret' }
const wrong = (env: Readonly<Record<string, string>>): readonly string[] => {
  const read = readSettings(env, folder)
  return 'wrong' in read ? read.wrong : []
}

test('unset and empty environment variables give the default settings', () => {
  const defaults = readSettings({}, folder)
  expect(defaults).toMatchObject({
    port: 3_000,
    httpsPort: 3_443,
    stunPort: 3_000,
    host: undefined,
    dist: folder,
    ice: [],
    frameAncestors: [],
    trustProxy: 0,
  })
  const names = [
    'PORT',
    'HOST',
    'HTTPS_PORT',
    'STUN_PORT',
    'TLS_CERT',
    'TLS_KEY',
    'PUBLIC_URL',
    'STUN_URLS',
    'TURN_URLS',
    'FRAME_ANCESTORS',
    'TRUST_PROXY',
    'DIST',
  ]
  expect(readSettings(Object.fromEntries(names.map((name) => [name, ''])), folder)).toEqual(defaults)
})

test.each([
  [
    { KEEP_ROOMS: ' HTTPS://Game.Example:443/ , "http://b.example:8080"' },
    ['https://game.example', 'http://b.example:8080'],
  ],
  [{ KEEP_ROOMS: '"*"' }, '*'],
  [{ KEEP_ROOMS: 'OFF' }, []],
])('K51a: %j allows the origins %j', (env, keepRooms) => {
  expect(readSettings(env, folder)).toMatchObject({ keepRooms })
})

test.each([
  ["'none'", []],
  ['Off', []],
  ['self', ["'self'"]],
  ["'self'", ["'self'"]],
  [`"'self' https://a.example"`, ["'self'", 'https://a.example']],
  ["'self', 'https://a.example'", ["'self'", 'https://a.example']],
  ['HTTPS://A.example/,http://192.168.1.5:8123/ ,', ['https://a.example', 'http://192.168.1.5:8123']],
  ['https://*.example.org http://localhost:*', ['https://*.example.org', 'http://localhost:*']],
  ['https://küche.example capacitor://localhost', ['https://xn--kche-0ra.example', 'capacitor://localhost']],
  ['*', ['*']],
])('FRAME_ANCESTORS=%s allows the ancestors %j', (FRAME_ANCESTORS, frameAncestors) => {
  expect(readSettings({ FRAME_ANCESTORS }, folder)).toMatchObject({ frameAncestors })
})

test.each([
  ['365', 365],
  ['Forever', Infinity],
])('K53a: KEEP_ROOMS_DAYS=%s keeps an unused room for %d days', (KEEP_ROOMS_DAYS, keepRoomsDays) => {
  expect(readSettings({ KEEP_ROOMS_DAYS }, folder)).toMatchObject({ keepRoomsDays })
})

test("K52: KEEP_MAX_LISTS, KEEP_MAX_ROOMS, KEEP_MAX_MB and KEEP_CONNECTIONS become the keeper's limits", () => {
  const settings = readSettings(
    { KEEP_MAX_LISTS: '20000', KEEP_MAX_ROOMS: ' "7" ', KEEP_MAX_MB: '1', KEEP_CONNECTIONS: '8' },
    folder,
  )
  expect(limitsFrom(settings as ServerSettings)).toMatchObject({
    lists: 20_000,
    rooms: 7,
    connections: 8,
    bytes: 2 ** 20,
    allRoomBytes: 2 ** 20,
    fullFolderBytes: 2 ** 21,
  })
})

test.each([
  ['PORT', ['http', '70000', '-1', '3000.5', '1e3', '0x50', '3000 4000']],
  ['HOST', ['localhost:3000', 'http://localhost', '*', 'my computer']],
  ['HTTPS_PORT', ['none', '99999']],
  ['STUN_PORT', ['no', '3478/udp']],
  ['PUBLIC_URL', ['example.org', 'ftp://example.org/', 'https://example.org/?list', 'https://example.org/#list']],
  [
    'SIGNALING_ORIGINS',
    ['signals.example.org', 'https://signals.example.org nothing', "https://a.example; script-src 'unsafe-inline'"],
  ],
  ['KEEP_ROOMS', ['game.example', 'https://game.example/play', 'https://*.example', 'https://a@b.example', 'on', ',']],
  [
    'FRAME_ANCESTORS',
    [
      'home.example:8123',
      'https://home.example/dashboard',
      'https://home.example:99999',
      'https://user@home.example',
      'https://home.*.example',
      'http://[::1]:8123',
      'file://',
      'none https://home.example',
      'on',
      ',',
      "'unsafe-inline'",
      "https://home.example; script-src 'unsafe-inline'",
      'https://home.example;sandbox',
      'https://home.example%3Bsandbox',
      'https://home.example\uFF1Bsandbox',
      'https://home.example, script-src *',
      'https://home.example\r\nset-cookie: a=b',
    ],
  ],
  ['KEEP_MAX_LISTS', ['0', '-1', '1.5', '10,000', '1e4', 'off']],
  ['KEEP_MAX_ROOMS', ['0', '50k', '9999999999']],
  ['KEEP_MAX_MB', ['0', '2GB', '0.5']],
  ['KEEP_CONNECTIONS', ['0', '1', '1000', 'many']],
  ['KEEP_ROOMS_DAYS', ['0', '-1', '90d', 'off']],
  ['TRUST_PROXY', ['-1', '1.5', '10', '10.0.0.1']],
  ['REDIS_TLS_VERIFY', ['maybe']],
  ['DIST', ['/nowhere']],
  [
    'STUN_URLS',
    [
      'stun:stun.example.org?transport=udp',
      'stun://stun.example.org',
      'stun.example.org:3478',
      'turn:turn.example.org',
      'stun:stun.example.org:99999',
      'stun:stun.example.org:0',
      'stun:2001:db8::1',
      'stun:stun.example.org,https://example.org',
      'stun:a '.repeat(9),
    ],
  ],
  [
    'TURN_URLS',
    [
      'turn://turn.example.org',
      'turn:turn.example.org?transport=tls',
      'turn:turn.example.org?transport=TCP',
      'turn:user@turn.example.org',
      'stun:stun.example.org',
    ],
  ],
])('an invalid %s is reported with its name and the expected format', (name, texts) => {
  for (const text of texts) {
    expect(wrong({ ...TURN, [name]: text }), text).toEqual([expect.stringMatching(`^${name}=[^]*: expected `)])
  }
})

test('a TURN server without user or password is refused, because browsers open no connection with it', () => {
  const TURN_URLS = 'turn:turn.example.org'
  expect(wrong({ TURN_URLS })).toEqual([expect.stringContaining('expected TURN_USERNAME and TURN_CREDENTIAL')])
  expect(wrong({ TURN_URLS, TURN_USERNAME: 'fleet' })).toHaveLength(1)
})

test('TLS_CERT and TLS_KEY must both be set, readable and matching', async () => {
  const [one, other] = await Promise.all([ownCertificate(null, ['a.example']), ownCertificate(null, ['b.example'])])
  const [TLS_CERT, TLS_KEY] = [
    file('one.pem', one.cert.replace(/-----BEGIN PRIV[^]*/, '')),
    file('other.pem', other.key.replace(/^[^]*?(?=-----BEGIN PRIV)/, '')),
  ]
  expect(wrong({ TLS_CERT })).toEqual([expect.stringContaining('expected both or neither')])
  for (const key of [TLS_KEY, join(folder, 'missing.pem'), file('text.pem', 'no key')]) {
    expect(wrong({ TLS_CERT, TLS_KEY: key })).toEqual([
      expect.stringMatching(/^TLS_CERT=.*TLS_KEY=.*: expected a certificate and its key/),
    ])
  }
})

test('equal http and https ports are refused, and all invalid settings are reported together', () => {
  expect(wrong({ PORT: '3443' })).toEqual([expect.stringContaining('expected two different ports')])
  expect(wrong({ PORT: 'x', HOST: '*', PUBLIC_URL: 'y' })).toHaveLength(3)
})

test('valid ICE, host, URL and proxy settings are parsed', () => {
  const STUN_URLS = 'stun:stun.example.org, stuns:[2001:db8::1]:5349'
  const TURN_URLS = 'turn:turn.example.org:3478?transport=udp\nturns:192.0.2.1?transport=tcp'
  const env = {
    ...TURN,
    STUN_URLS,
    TURN_URLS,
    HOST: '[::1]',
    HTTPS_PORT: 'off',
    PUBLIC_URL: 'https://example.org/lists',
    TRUST_PROXY: 'true',
  }
  expect(readSettings({ ...env, SIGNALING_ORIGINS: 'wss://signals.example.org' }, folder)).toMatchObject({
    host: '::1',
    httpsPort: 'off',
    publicUrl: 'https://example.org/lists/',
    connectTo: ['wss://signals.example.org'],
    trustProxy: 1,
    ice: [
      { urls: ['stun:stun.example.org', 'stuns:[2001:db8::1]:5349'] },
      {
        urls: ['turn:turn.example.org:3478?transport=udp', 'turns:192.0.2.1?transport=tcp'],
        username: 'fleet',
        credential: 'secret',
      },
    ],
  })
})

test('settings tolerate spaces, quotes, trailing slashes and ~ for the home folder', () => {
  const typed = {
    PORT: ' "8080" ',
    HTTPS_PORT: "'OFF'",
    STUN_PORT: 'Off ',
    HOST: '"127.0.0.1"',
    PUBLIC_URL: ' https://Example.org/lists ',
    TRUST_PROXY: '"1"',
    KEEP: '"~/my lists/"',
    CERTIFICATES: '~',
    REDIS_URL: '"redis://localhost:6379/"',
    SIGNALING_ORIGINS: 'https://signals.example.org/,',
    TURN_URLS: '"turn:turn.example.org"',
    TURN_USERNAME: '"fleet"',
    TURN_CREDENTIAL: ' secret\n',
  }
  expect(readSettings(typed, folder)).toMatchObject({
    port: 8_080,
    httpsPort: 'off',
    stunPort: 'off',
    host: '127.0.0.1',
    publicUrl: 'https://example.org/lists/',
    trustProxy: 1,
    keep: `${homedir()}/my lists/`,
    certificates: homedir(),
    redis: 'redis://localhost:6379/',
    connectTo: ['https://signals.example.org/'],
    ice: [{ urls: ['turn:turn.example.org'], username: 'fleet', credential: 'secret' }],
  })
})

test('TRUST_PROXY is a number of proxies', () => {
  expect(readSettings({ TRUST_PROXY: '2' }, folder)).toMatchObject({ trustProxy: 2 })
  expect(readSettings({ TRUST_PROXY: 'off' }, folder)).toMatchObject({ trustProxy: 0 })
})

test.each([
  ['localhost:6379', '…'],
  ['redis://', 'redis://…'],
  ['redis://local host', 'redis://…'],
  ['http://fleet:secret@localhost', 'http://…@localhost'],
  ['redis://:sec/ret@localhost:6379', 'redis://…@localhost:6379'],
  ['redis://fleet:1234/secret@localhost/1', 'redis://…@localhost'],
  ['redis://fleet:1234?secret@localhost', 'redis://…'],
  ['redis://fleet:1234#secret@localhost', 'redis://…@localhost'],
  ['redis://:100%secret@localhost', 'redis://…@localhost'],
  ['redis://:sec ret@a@localhost', 'redis://…@localhost'],
  ['redis://fleet:secret', 'redis://…'],
  ['cache.example.org:6380,password=secret,ssl=True', '…'],
  ['redis-cli -u redis://default:secret@localhost', '…'],
])('the invalid REDIS_URL %s is shown as %s, with advice on percent-encoding', (REDIS_URL, shown) => {
  const [message = ''] = wrong({ REDIS_URL })
  expect(message.split(': expected')[0]).toBe(`REDIS_URL=${shown}`)
  expect(message).toContain('percent-encode')
})

test.each([
  'redis://:sec%2Fret@localhost',
  'rediss://fleet:p@ss=+@[::1]:6380/2',
  'redis://localhost?family=6&keyPrefix=shop:',
])('the REDIS_URL %s is accepted', (REDIS_URL) =>
  expect(readSettings({ REDIS_URL }, folder)).toMatchObject({ redis: REDIS_URL }),
)

test.each([
  { TURN_URLS: 'turn:fleet:hun/ter2@turn.example.org' },
  { TURN_URLS: 'turn:turn.example.org?credential=hunter2' },
  { PUBLIC_URL: 'https://fleet:hun/ter2@example.org' },
  { PUBLIC_URL: 'https://fleet:hunter2@example.org' },
  { SIGNALING_ORIGINS: 'fleet:hunter2@example.org' },
  { TLS_CERT: 'cert.pem', TLS_KEY: '-----BEGIN PRIVATE KEY-----\nhunter2' },
])('the secret in %j reaches neither a message nor the printed address', (env) => {
  expect(JSON.stringify(readSettings(env, folder))).not.toMatch(/hun|ter2/)
})

test.each([
  ['postgres://app:hunter2@db.example:5432/app?sslmode=require', 'postgres://db.example:5432/app'],
  [' "postgresql://app:hun%2Fter2@[::1]/app" ', 'postgresql://[::1]/app'],
  ['postgres://app:hun@ter2@db.example/app', 'postgres://db.example/app'],
  ['postgres://app@/app?host=/run/postgresql&password=hunter2', 'postgres:///app'],
])('K63: KEEP=%s is accepted, and is called %s in messages', (KEEP, name) => {
  expect(nameOf((readSettings({ KEEP }, folder) as ServerSettings).keep!)).toBe(name)
})

test.each([
  'postgres://app:12/hunter2@db.example/app',
  'postgres://app:?hunter2@db.example/app',
  'postgres://app:#hunter2@db.example/app',
  'postgres://app:100%hunter2@db.example/app',
  'postgres://app:hunter2/app',
  'postgres:/app:hunter2@db.example/app',
  'jdbc:postgresql://db.example/app?password=hunter2',
  "psql 'postgresql://app:hunter2@db.example/app'",
  'mysql://app:hunter2@db.example/app',
  'host=db.example user=app password=hunter2',
  'password=hunter2 host=db.example',
  'sslmode=require password = hunter2',
  'host=db.example dbname=app',
  'Host=db.example;Username=app;Password=hunter2',
  'app:hunter2@db.example/app',
  'postgres//app:hunter2@db.example/app',
  'postgress:/app:hunter2@db.example/app',
  'postgre://db.example/app',
  'jdbc:postgresql:app?password=hunter2',
  'postgres://db.example/app&password=hunter2',
  'postgres://db.example/app?user=app;password=hunter2',
])('K63: KEEP=%s is refused, without its password, and is not taken for a folder', (KEEP) => {
  const { wrong } = readSettings({ KEEP }, folder) as { wrong: string[] }
  expect(wrong).toEqual([expect.stringMatching(/^KEEP=.*percent-encode/)])
  expect(wrong.join()).not.toContain('hunter2')
})

test.each(['postgres', 'postgres/lists', '/srv/app:1@2/lists', 'lists@home', String.raw`C:\Users\ann@home\lists`])(
  'KEEP=%s is a folder',
  (KEEP) => expect(readSettings({ KEEP }, folder)).toMatchObject({ keep: KEEP }),
)
