/** Tests access over https and through a proxy, and the URLs that the server offers to other devices. */
import { spawn } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { request, type IncomingMessage } from 'node:http'
import { get } from 'node:https'
import { tmpdir, type NetworkInterfaceInfo } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { TLSSocket } from 'node:tls'
import { io } from 'socket.io-client'
import { describe, expect, test } from 'vitest'
import { publicUrls, isLocalRequest, localName, reachable } from '../../server/http/public-urls.ts'
import { ownCertificate, type Certificate } from '../../server/http/certificate.ts'
import { ended, randomToken, ROOM, start } from './fixture.ts'
import { isPosix } from '../support/platform.ts'
import { bundledProgram } from '../support/server-bundle.ts'

async function folder(): Promise<string> {
  const made = await mkdtemp(join(tmpdir(), 'flotilla-'))
  ended.push(() => rm(made, { recursive: true }))
  return made
}

async function site(): Promise<string> {
  const dist = await folder()
  await writeFile(join(dist, 'index.html'), '<!doctype html><head></head>')
  return dist
}

const DAY = 24 * 60 * 60 * 1_000

describe('Self-signed certificate', () => {
  test.skipIf(!isPosix)(
    "the self-signed certificate lists the host names, stays within Apple's validity limit, and has mode 600",
    async () => {
      const place = join(await folder(), 'new')
      const { cert } = await ownCertificate(place, ['localhost', 'anas-laptop.local'])
      const read = new X509Certificate(cert)
      expect(read.subjectAltName).toBe('DNS:localhost, DNS:anas-laptop.local')
      expect((Date.parse(read.validTo) - Date.parse(read.validFrom)) / DAY).toBe(800)
      expect((await stat(join(place, 'https.pem'))).mode & 0o777).toBe(0o600)
    },
  )

  test('the stored certificate is reused until it expires, and a corrupt file is replaced', async () => {
    const place = await folder()
    const first = await ownCertificate(place, ['localhost'])
    expect(await ownCertificate(place, ['localhost', 'renamed.local'], Date.now() + 798 * DAY)).toEqual(first)
    expect(await ownCertificate(place, ['localhost'], Date.now() + 800 * DAY)).not.toEqual(first)
    await writeFile(join(place, 'https.pem'), 'torn')
    const { cert } = await ownCertificate(place, ['localhost'])
    expect(await readFile(join(place, 'https.pem'), 'utf8')).toBe(cert)
  })
})

/** Sends an https GET that accepts any certificate. */
const getHttps = (url: string): Promise<IncomingMessage> =>
  new Promise(
    (resolve, reject) => void get(url, { rejectUnauthorized: false, agent: false }, resolve).on('error', reject),
  )

describe('https', () => {
  const certificate = async (): Promise<Certificate> => ownCertificate(await folder(), ['localhost'])

  test('https serves the same page and signaling as http, and the page gets the https port', async () => {
    const server = await start({}, { dist: await site(), https: { port: 0, ...(await certificate()) } })
    const page = await (await fetch(`http://localhost:${server.port}/`)).text()
    const port = Number(/<meta name="secure" content="(\d+)" \/>/.exec(page)![1])
    expect(await text(await getHttps(`https://localhost:${port}/`))).toBe(page)
    for (const transport of ['websocket', 'polling']) {
      const socket = io(`https://localhost:${port}`, {
        transports: [transport],
        rejectUnauthorized: false,
        forceNew: true,
      })
      ended.push(() => socket.disconnect())
      expect(await socket.emitWithAck('join', { room: ROOM, tab: transport, token: randomToken() })).toMatchObject({
        ok: true,
      })
    }
    await server.close()
    await expect(getHttps(`https://localhost:${port}/`)).rejects.toMatchObject({ code: 'ECONNREFUSED' })
  })

  test('the server starts without https if the https port is in use', async () => {
    const https = { port: 0, ...(await certificate()) }
    const first = await start({}, { dist: await site(), https, host: '127.0.0.1' })
    const page = await (await fetch(`http://127.0.0.1:${first.port}/`)).text()
    const port = Number(/content="(\d+)"/.exec(page)![1])
    const second = await start({}, { dist: await site(), https: { ...https, port }, host: '127.0.0.1' })
    expect(await (await fetch(`http://127.0.0.1:${second.port}/`)).text()).not.toContain('secure')
  })
})

test('the server process uses the certificate from TLS_CERT and TLS_KEY, and the address from PUBLIC_URL', async () => {
  const place = await folder()
  const [TLS_CERT, TLS_KEY] = [join(place, 'chain.pem'), join(place, 'key.pem')]
  const { cert, key } = await ownCertificate(null, ['lists.example.org'])
  await Promise.all([writeFile(TLS_CERT, cert), writeFile(TLS_KEY, key)])
  const settings = {
    PORT: '0',
    HOST: 'localhost',
    HTTPS_PORT: '0',
    STUN_PORT: 'off',
    TLS_CERT,
    TLS_KEY,
    PUBLIC_URL: 'https://lists.example.org/ours',
  }
  const child = spawn(process.execPath, [await bundledProgram('main')], {
    cwd: join(import.meta.dirname, '../..'),
    env: { ...process.env, ...settings },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  ended.push(() => child.kill('SIGKILL'))
  let output = ''
  for await (const chunk of child.stdout) {
    output += String(chunk)
    if (output.includes('Flotilla is at https://lists.example.org/ours/\n')) break
  }
  const port = Number(/"https":(\d+)/.exec(output)![1])
  const { socket, statusCode } = await getHttps(`https://localhost:${port}/ours/healthz`)
  expect([statusCode, socket instanceof TLSSocket && socket.getPeerCertificate().subjectaltname]).toEqual([
    200,
    'DNS:lists.example.org',
  ])
}, 60_000)

describe('Behind a proxy with a path prefix', () => {
  test.each(['/lists/', '/'])(
    'with a prefix in the public URL, the server serves the page, health check and signaling under %s',
    async (prefix) => {
      const { port } = await start({}, { dist: await site(), publicUrl: 'https://example.net/lists/' })
      const url = `http://localhost:${port}${prefix}`
      expect(await (await fetch(url)).text()).toContain('<meta name="secure" content="https://example.net/lists/" />')
      expect((await fetch(`${url}healthz`)).status).toBe(200)
      for (const transport of ['websocket', 'polling']) {
        const socket = io(`http://localhost:${port}`, {
          path: `${prefix}socket.io/`,
          transports: [transport],
          forceNew: true,
        })
        ended.push(() => socket.disconnect())
        expect(await socket.emitWithAck('join', { room: ROOM, tab: transport, token: randomToken() })).toMatchObject({
          ok: true,
        })
      }
    },
  )

  test.each([
    ['/%23AAECAwQFBgcICQoLDA0ODw', './#AAECAwQFBgcICQoLDA0ODw'],
    ['/%2523AAECAwQFBgcICQoLDA0ODw/cluster', './#AAECAwQFBgcICQoLDA0ODw/cluster'],
    ['/lists/%23AAECAwQFBgcICQoLDA0ODw?utm_source=mail', './#AAECAwQFBgcICQoLDA0ODw?utm_source=mail'],
    ['/lists%23AAECAwQFBgcICQoLDA0ODw', '/lists/#AAECAwQFBgcICQoLDA0ODw'],
    ['/?%23AAECAwQFBgcICQoLDA0ODw', './#AAECAwQFBgcICQoLDA0ODw'],
    ['/index.html%23AAECAwQFBgcICQoLDA0ODw', './#AAECAwQFBgcICQoLDA0ODw'],
    ['/?ref=%23shopping', null],
  ])('only a share link with a percent-encoded # is redirected to the list: %s', async (path, location) => {
    const { port } = await start({}, { dist: await site(), publicUrl: 'https://example.net/lists/' })
    const answer = await fetch(`http://localhost:${port}${path}`, { redirect: 'manual' })
    expect([answer.status, answer.headers.get('location')]).toEqual([location === null ? 200 : 308, location])
    if (location !== null) expect(answer.headers.get('cache-control')).toBe('no-store')
  })

  test('the path prefix without a trailing slash redirects to the one with it', async () => {
    const { port } = await start({}, { dist: await site(), publicUrl: 'https://example.net/lists/' })
    const answer = await fetch(`http://localhost:${port}/lists`, { redirect: 'manual' })
    expect([answer.status, answer.headers.get('location')]).toEqual([308, '/lists/'])
  })
})

describe('Addresses for other devices', () => {
  const here = { host: undefined, publicUrl: undefined, port: 3000, httpsPort: 3443 }

  test('the URLs for other devices start with the mDNS name, or consist only of the configured public URL or host', () => {
    const name = localName()
    if (name !== null) expect(publicUrls(here)[0]).toBe(`https://${name}:3443/`)
    expect(publicUrls({ ...here, publicUrl: 'https://example.net/lists/' })).toEqual(['https://example.net/lists/'])
    expect(publicUrls({ ...here, host: '192.0.2.7', httpsPort: null })).toEqual(['http://192.0.2.7:3000/'])
    expect(publicUrls({ ...here, host: 'localhost' })).toEqual([])
  })

  test.each([
    ['Anas-Laptop.fritz.box', 'anas-laptop.local'],
    ['localhost', null],
    ['ana_s', null],
    ['-', null],
  ])('the host name %s gives the mDNS name %s', (computer, name) => expect(localName(computer)).toBe(name))

  const network = (address: string, mac = '3c:22:fb:00:00:01', family = 'IPv4') =>
    ({ address, mac, family, internal: address.startsWith('127.') }) as NetworkInterfaceInfo

  test.each([
    [
      'Windows',
      {
        'vEthernet (WSL)': '172.20.0.1',
        'VirtualBox Host-Only Network': '192.168.56.1',
        'VMware Network Adapter VMnet8': '192.168.8.1',
      },
    ],
    [
      'containers',
      {
        podman0: '10.88.0.1',
        docker0: '172.17.0.1',
        'br-1f2e': '172.18.0.1',
        'cni-podman0': '10.89.0.1',
        lxdbr0: '10.1.1.1',
      },
    ],
    ['tunnels', { tun0: '10.8.0.2', wg0: '10.9.0.2', tailscale0: '100.64.0.3', utun4: '10.7.0.2' }],
  ])('virtual interfaces are omitted from the addresses for other devices: %s', (_, others) => {
    const virtual = Object.fromEntries(Object.entries(others).map(([name, address]) => [name, [network(address)]]))
    expect(
      reachable({
        lo: [network('127.0.0.1')],
        ...virtual,
        'Wi-Fi': [network('fe80::1', '', 'IPv6'), network('192.168.1.7')],
      }),
    ).toEqual(['192.168.1.7'])
  })

  test('renamed virtual adapters and link-local addresses rank last among the addresses for other devices', () => {
    const networks = {
      'Ethernet 2': [network('192.168.56.1', '0a:00:27:00:00:0b')],
      Ethernet: [network('169.254.3.4')],
      WLAN: [network('192.168.1.7')],
    }
    expect(reachable(networks)).toEqual(['192.168.1.7', '192.168.56.1', '169.254.3.4'])
  })

  /** Requests /addresses with exactly these headers. Resolves to null unless the status is 200. */
  const getAddresses = async (port: number, headers: Readonly<Record<string, string>>): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const options = { host: 'localhost', port, path: '/addresses', headers, agent: false }
      const answer = (response: IncomingMessage) =>
        void text(response).then((read) => resolve(response.statusCode === 200 ? JSON.parse(read) : null))
      request(options, answer).on('error', reject).end()
    })

  test('/addresses answers only direct requests from this computer, not proxied or DNS-rebound ones', async () => {
    const { port } = await start({}, { publicUrl: 'https://example.net/' })
    const expected = { addresses: ['https://example.net/'] }
    const browser = { host: `localhost:${port}`, connection: 'keep-alive' }
    expect(await (await fetch(`http://localhost:${port}/addresses`)).json()).toEqual(expected)
    expect(await getAddresses(port, browser)).toEqual(expected)
    const proxies = [
      // nginx without any forwarding header
      { host: `localhost:${port}`, connection: 'close' },
      { ...browser, 'x-forwarded-for': '192.0.2.1' },
      { ...browser, 'x-real-ip': '192.0.2.1' },
      { ...browser, 'x-forwarded-proto': 'https' },
      { ...browser, via: '1.1 proxy' },
      { ...browser, host: 'localhost:1' },
      { ...browser, host: 'localhost' },
      // DNS rebinding
      { ...browser, host: `evil.example:${port}` },
    ]
    for (const headers of proxies) expect(await getAddresses(port, headers), JSON.stringify(headers)).toBeNull()
    const from = (remoteAddress: string) =>
      isLocalRequest({
        socket: { remoteAddress, localPort: 3000 },
        headers: { host: 'localhost:3000', connection: 'keep-alive' },
      } as unknown as IncomingMessage)
    expect(['127.0.0.1', '::1', '::ffff:127.0.0.1', '192.0.2.1', '::ffff:192.0.2.1'].map(from)).toEqual([
      true,
      true,
      true,
      false,
      false,
    ])
  })

  test('/addresses includes the localhost URL for a local page opened under another host name', async () => {
    const { port } = await start({}, { host: undefined })
    const name = localName()
    const names = ['127.0.0.1', ...(name === null ? [] : [name])]
    for (const host of names) {
      const answer = await getAddresses(port, { host: `${host}:${port}`, connection: 'keep-alive' })
      expect(answer).toEqual({ addresses: expect.arrayContaining([`http://localhost:${port}/`]) })
    }
  })
})
