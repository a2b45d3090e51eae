/** Which connections may have a new room kept, by their headers and the server's settings. */
import type { IncomingHttpHeaders } from 'node:http'
import { expect, test } from 'vitest'
import { parseOrigins, roomAccess, type RoomAccess, type RoomConsent } from '../../server/signaling/room-consent.ts'

type Case = readonly [who: string, access: RoomAccess, headers: IncomingHttpHeaders, consent?: Partial<RoomConsent>]

const [OWN, GAME] = ['https://signals.example', 'https://game.example']
const SHELL = 'capacitor://localhost'
const host = 'signals.example'

test.each<[...Case]>([
  ['a page of its own origin', 'limited', { host, origin: OWN }],
  ['a page of its own origin, with the default port in Host', 'limited', { host: `${host}:443`, origin: OWN }],
  ['a page of its own origin over HTTP/2', 'limited', { ':authority': host, origin: OWN }],
  ['a page of PUBLIC_URL', 'limited', { host: 'inner:3000', origin: OWN }, { publicUrl: `${OWN}/lists/` }],
  ['a page of a trusted X-Forwarded-Host', 'limited', { 'x-forwarded-host': host, origin: OWN }, { trustProxy: 1 }],
  ['a page of an untrusted X-Forwarded-Host', 'refused', { host, 'x-forwarded-host': 'game.example', origin: GAME }],
  ['a member in Node', 'limited', { host }],
  ['a page of another origin', 'refused', { host, origin: GAME }],
  ['a page on another port', 'refused', { host, origin: `${OWN}:8443` }],
  ['a sandboxed page', 'refused', { host, origin: 'null' }],
  ['a client that claims to be local', 'refused', { host: 'localhost:3000', origin: 'http://localhost:5173' }],
  ['a page of a listed origin', 'limited', { host, origin: GAME }, { keepRooms: [GAME] }],
  ['a page of its own origin, which is not listed', 'refused', { host, origin: OWN }, { keepRooms: [GAME] }],
  ['a member in Node, if any origin is listed', 'limited', { host }, { keepRooms: [GAME] }],
  ['a polling page behind a proxy that replaces Host', 'limited', { host: 'inner:3000' }, { keepRooms: [OWN] }],
  ['a listed app shell', 'limited', { host, origin: SHELL }, { keepRooms: [SHELL] }],
  ['a listed app shell with capitals', 'limited', { host, origin: 'app://Game' }, { keepRooms: ['app://game'] }],
  ['an app shell that is not listed', 'refused', { host, origin: SHELL }],
  ['a page on disk', 'refused', { host, origin: 'file://' }],
  ['a page on disk, if file:// is listed', 'limited', { host, origin: 'file://' }, { keepRooms: ['file://'] }],
  ['a page with a hidden origin, if others are listed', 'refused', { host, origin: 'null' }, { keepRooms: [GAME] }],
  [
    'a page with a hidden origin, if file:// is listed',
    'limited',
    { host, origin: 'null' },
    { keepRooms: ['file://'] },
  ],
  ['any page, with *', 'limited', { host, origin: GAME }, { keepRooms: '*' }],
  ['a member in Node, if rooms are off', 'refused', { host }, { keepRooms: [] }],
])("K51a: a server's access for %s on another computer is %s", (...[, access, headers, consent]: Case) => {
  expect(roomAccess({ trustProxy: 0, ...consent }, headers, '192.0.2.1')).toBe(access)
})

const DEV = { host: 'localhost:3000', origin: 'http://localhost:5173', connection: 'Upgrade' }

test.each<[...Case]>([
  ['a page on another port', 'unlimited', DEV],
  ['a page in Firefox', 'unlimited', { ...DEV, origin: 'http://[::1]:5173', connection: 'keep-alive, Upgrade' }],
  ['a member in Node', 'unlimited', { host: '127.0.0.1:3000', connection: 'Upgrade' }],
  ['a listed page', 'unlimited', DEV, { keepRooms: [DEV.origin] }],
  ['a page, if rooms are off', 'refused', DEV, { keepRooms: [] }],
  ['a page on disk', 'unlimited', { ...DEV, origin: 'file://' }],
  ['a page on disk, if rooms are off', 'refused', { ...DEV, origin: 'file://' }, { keepRooms: [] }],
  ['a page on disk behind a proxy', 'refused', { ...DEV, origin: 'file://', 'x-forwarded-for': '192.0.2.1' }],
  ['a sandboxed page', 'refused', { ...DEV, origin: 'null' }],
  ['a sandboxed page, if file:// is listed', 'limited', { ...DEV, origin: 'null' }, { keepRooms: ['file://'] }],
  ['a page of a public site', 'refused', { ...DEV, origin: GAME }],
  ['a page of a site whose name begins like loopback', 'refused', { ...DEV, origin: 'http://127.0.0.1.example' }],
  ['a proxy that adds X-Forwarded-For', 'refused', { ...DEV, 'x-forwarded-for': '127.0.0.1' }],
  ['a proxy that adds Forwarded', 'refused', { ...DEV, forwarded: 'for=192.0.2.1' }],
  ['a proxy that passes a public Host', 'limited', { ...DEV, host, origin: OWN }],
  ['a bare nginx', 'limited', { host: '127.0.0.1:3000', connection: 'upgrade' }],
  ['any client, with TRUST_PROXY', 'refused', DEV, { trustProxy: 1 }],
  ['any client, with a public PUBLIC_URL', 'limited', DEV, { publicUrl: `${OWN}/`, keepRooms: '*' }],
])("K51b: a server's access for %s over loopback is %s", (...[, access, headers, consent]: Case) => {
  expect(roomAccess({ trustProxy: 0, ...consent }, headers, '::ffff:127.0.0.1')).toBe(access)
})

test.each([
  ['HTTPS://Game.Example:443/', GAME],
  ['capacitor://localhost', SHELL],
  ['Capacitor://LocalHost/', SHELL],
  ['app://.', 'app://.'],
  ['tauri://localhost:1420', 'tauri://localhost:1420'],
  ['file://', 'file://'],
  ['file:///', 'file://'],
])('K51a: the allowed origin %s is read as %s', (word, origin) => {
  expect(parseOrigins([word])).toEqual([origin])
})

test.each([
  'null',
  'localhost:3000',
  'https:game.example',
  'app://',
  'app://*',
  'app://game/play',
  'app://game?play',
  'app://ann@game',
  'file:///home/ann/words.html',
])('K51a: %s is not accepted as an allowed origin', (word) => {
  expect(parseOrigins([GAME, word])).toBeNull()
})
