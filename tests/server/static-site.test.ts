import { createHash } from 'node:crypto'
import { connect as connectTcp } from 'node:net'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import { describe, expect, test, vi } from 'vitest'
import { ended, joined, ROOM, said, start, using } from './fixture.ts'

vi.setConfig({ testTimeout: 60_000 })

describe('Static files and monitoring endpoints', () => {
  async function dist(): Promise<string> {
    const folder = await mkdtemp(join(tmpdir(), 'flotilla-dist-'))
    ended.push(() => rm(folder, { recursive: true }))
    await mkdir(join(folder, 'assets'))
    await writeFile(join(folder, 'index.html'), '<!doctype html><title>Flotilla</title>')
    await writeFile(join(folder, 'assets', 'index-Ab12Cd34.js'), 'export const x = 1\n'.repeat(100))
    await writeFile(join(folder, 'assets', 'boat-portrait.svg'), '<svg/>')
    return folder
  }

  test('the page must be revalidated, while assets with hashed names are cached as immutable', async () => {
    const { port } = await start({}, { dist: await dist() })
    const url = `http://localhost:${port}`
    const page = await fetch(`${url}/?x=1`)
    expect([page.status, await page.text()]).toEqual([200, '<!doctype html><title>Flotilla</title>'])
    expect(page.headers.get('cache-control')).toBe('no-cache')
    expect(page.headers.get('content-type')).toBe('text/html; charset=utf-8')
    const script = await fetch(`${url}/assets/index-Ab12Cd34.js`)
    expect([script.headers.get('cache-control'), script.headers.get('content-encoding')]).toEqual([
      'public, max-age=31536000, immutable',
      'gzip',
    ])
    expect(await script.text()).toHaveLength(1_900)
    const again = await fetch(`${url}/`, { headers: { 'if-none-match': page.headers.get('etag')! } })
    expect(again.status).toBe(304)
  })

  test("a folder's URL serves its index.html", async () => {
    const folder = await dist()
    await mkdir(join(folder, 'examples'))
    await writeFile(join(folder, 'examples', 'index.html'), 'Examples')
    const { port } = await start({}, { dist: folder })
    expect(await (await fetch(`http://localhost:${port}/examples/`)).text()).toBe('Examples')
  })

  test('the keep-alive timeout exceeds the ten minutes that load balancers use', async () => {
    const { port } = await start({}, { dist: await dist() })
    const { headers } = await fetch(`http://localhost:${port}/`)
    expect(Number(/timeout=(\d+)/.exec(headers.get('keep-alive') ?? '')?.[1])).toBeGreaterThan(600)
  })

  test('each encoding has its own ETag, which matches in a list and when a proxy has marked it as weak', async () => {
    const { port } = await start({}, { dist: await dist() })
    const ask = (accept: string, tag = '') =>
      fetch(`http://localhost:${port}/`, { headers: { 'accept-encoding': accept, 'if-none-match': tag } })
    const tags = await Promise.all(
      ['br', 'gzip', 'identity'].map(async (accept) => (await ask(accept)).headers.get('etag')!),
    )
    expect(new Set(tags).size).toBe(3)
    for (const tag of [tags[1]!, `W/${tags[1]}`, `"other", W/${tags[1]}`, '*']) {
      expect((await ask('gzip', tag)).status).toBe(304)
    }
    for (const tag of [tags[0]!, '"other"']) expect((await ask('gzip', tag)).status).toBe(200)
  })

  test('a file is sent in the smallest encoding that the client accepts', async () => {
    const folder = await dist()
    const script = join(folder, 'assets', 'index-Ab12Cd34.js')
    await writeFile(`${script}.br`, brotliCompressSync(await readFile(script)))
    const { port } = await start({}, { dist: folder })
    const sent = async (path: string, accept: string) => {
      const answer = await fetch(`http://localhost:${port}${path}`, { headers: { 'accept-encoding': accept } })
      return [answer.headers.get('content-encoding'), (await answer.text()).length]
    }
    const path = '/assets/index-Ab12Cd34.js'
    expect(await sent(path, 'gzip, deflate, br, zstd')).toEqual(['br', 1_900])
    expect(await sent(path, 'gzip, br;q=0')).toEqual(['gzip', 1_900])
    expect(await sent(path, 'identity')).toEqual([null, 1_900])
    expect(await sent('/', 'br')).toEqual(['br', 38])
    expect((await fetch(`http://localhost:${port}${path}.br`)).status).toBe(404)
  })

  test('N6: the default Content-Security-Policy allows no other origin and no unsafe scripts', async () => {
    const { port } = await start({}, { dist: await dist() })
    const policy = (await fetch(`http://localhost:${port}/`)).headers.get('content-security-policy')!
    expect(policy).toContain(`default-src 'self'`)
    expect(policy).not.toMatch(/https?:|wss?:|\*|unsafe-eval/)
    expect(policy).not.toMatch(/script-src[^;]*unsafe/)
  })

  test.each([
    [`'none'`, {}],
    [`'self' https://home.example`, { frameAncestors: [`'self'`, 'https://home.example'] }],
  ])('the CSP has frame-ancestors %s with the options %j, also in a 304 response', async (sources, options) => {
    const { port } = await start({}, { dist: await dist(), ...options })
    const page = await fetch(`http://localhost:${port}/`)
    const again = await fetch(page.url, { headers: { 'if-none-match': page.headers.get('etag')! } })
    expect(again.status).toBe(304)
    for (const { headers } of [page, again]) {
      expect(headers.get('content-security-policy')!.split('; ')).toContain(`frame-ancestors ${sources}`)
    }
  })

  test.each([
    ['LF', '\n'],
    ['CRLF', '\r\n'],
    ['CR', '\r'],
  ])(
    'the CSP allows an inline script with %s line ends by the hash of its text with LF, as browsers compute it',
    async (_, lineEnd) => {
      const folder = await dist()
      const script = '\nconst a = 1\n\nconst b = 2\n'
      await writeFile(
        join(folder, 'index.html'),
        `<!doctype html><script type="module">${script.replaceAll('\n', lineEnd)}</script>`,
      )
      const { port } = await start({}, { dist: folder })
      const policy = (await fetch(`http://localhost:${port}/`)).headers.get('content-security-policy')!
      expect(policy).toContain(`script-src 'self' 'sha256-${createHash('sha256').update(script).digest('base64')}'`)
    },
  )

  test("a configured signaling origin appears in the page's meta tag and in the CSP, for both https and WebSockets", async () => {
    const folder = await dist()
    await writeFile(join(folder, 'index.html'), '<!doctype html><head></head>')
    const connectTo = ['https://signals.example/', 'wss://more.example:81', 'no-origin']
    const { port } = await start({}, { dist: folder, connectTo })
    const page = await fetch(`http://localhost:${port}/`)
    expect(await page.text()).toContain('<meta name="signaling" content="https://signals.example" />')
    const allowed = /connect-src ([^;]*)/.exec(page.headers.get('content-security-policy')!)![1]!.split(' ')
    expect(allowed).toEqual(
      expect.arrayContaining([
        ...connectTo,
        'https://signals.example',
        'wss://signals.example',
        'https://more.example:81',
      ]),
    )
  })

  test.each([
    '/..%2f..%2fpackage.json',
    '/../package.json',
    '//etc/passwd',
    '/assets',
    '/assets/',
    '/%00',
    '/index.html/',
    '/socket.io',
  ])('a request for %s gets a 404', async (path) => {
    const { port } = await start({}, { dist: await dist() })
    const socket = connectTcp(port, 'localhost')
    socket.end(`GET ${path} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n`)
    let text = ''
    for await (const chunk of socket) text += String(chunk)
    expect(text).toMatch(/^HTTP\/1.1 404 /)
  })

  test('a POST gets a 405, and a request for a page that is not built gets a 503 that says so', async () => {
    const { port } = await start({}, { dist: '/nowhere' })
    expect((await fetch(`http://localhost:${port}/`, { method: 'POST' })).status).toBe(405)
    const missing = await fetch(`http://localhost:${port}/`)
    expect([missing.status, await missing.text()]).toEqual([503, 'The page is not built yet: npm run build\n'])
  })

  test.each([
    ['/', undefined],
    ['/', 'https://example.test/lists/'],
    ['/lists/', 'https://example.test/lists/'],
  ])("OPTIONS %s, as in HAProxy's health check, succeeds if the public URL is %s", async (path, publicUrl) => {
    const { port } = await start({}, { dist: await dist(), publicUrl })
    const { status, headers } = await fetch(`http://localhost:${port}${path}`, { method: 'OPTIONS' })
    expect([status, headers.get('allow')]).toEqual([204, 'GET, HEAD, OPTIONS'])
  })

  test('OPTIONS fails like GET for a missing file, and for a page that is not built', async () => {
    const [built, unbuilt] = [await start({}, { dist: await dist() }), await start({}, { dist: '/nowhere' })]
    expect((await fetch(`http://localhost:${built.port}/missing`, { method: 'OPTIONS' })).status).toBe(404)
    expect((await fetch(`http://localhost:${unbuilt.port}/`, { method: 'OPTIONS' })).status).toBe(503)
  })

  test('a 405 names the allowed methods', async () => {
    const { port } = await start({}, { dist: await dist() })
    const { status, headers } = await fetch(`http://localhost:${port}/`, { method: 'PUT' })
    expect([status, headers.get('allow')]).toEqual([405, 'GET, HEAD, OPTIONS'])
  })

  test('/healthz reports the number of rooms and tabs, and the refusal counts', async () => {
    const { port } = await start()
    using(await joined(port, 'a'))
    using(await joined(port, 'a'))
    const response = await fetch(`http://localhost:${port}/healthz`)
    expect(await response.json()).toMatchObject({
      ok: true,
      rooms: 1,
      tabs: 1,
      counts: { joined: 1, 'refused:tab-taken': 1 },
    })
  })

  test('/metrics reports rooms, tabs and refusals for Prometheus, and /readyz reports ready', async () => {
    const server = await start({}, { keep: '/nonexistent/lists' })
    const at = (path: string): Promise<Response> => fetch(`http://localhost:${server.port}${path}`)
    using(await joined(server.port, 'a'))
    using(await joined(server.port, 'a'))
    const text = await (await at('/metrics')).text()
    const lines = [
      'flotilla_rooms 1',
      'flotilla_tabs 1',
      'flotilla_kept_lists 0',
      'flotilla_refusals_total{kind="tab-taken"} 1',
    ]
    for (const line of [...lines, 'flotilla_events_total{kind="joined"} 1']) expect(text.split('\n')).toContain(line)
    expect((await at('/readyz')).status).toBe(200)
  })

  test('log events contain no room id, tab id or IP address', async () => {
    const lines: string[] = []
    const { port } = await start(
      { malformed: 1 },
      { log: (event, fields) => lines.push(JSON.stringify({ event, ...fields })) },
    )
    const a = using(await joined(port, 'tabtabtab'))
    a.socket.emit('junk')
    await a.until(said('disconnect'))
    const text = lines.join('\n')
    expect(lines.map((line) => (JSON.parse(line) as { readonly event: string }).event)).toEqual([
      'listening',
      'joined',
      'hung-up',
      'left',
    ])
    for (const secret of [ROOM, 'tabtabtab', '127.0.0.1', '::1']) expect(text).not.toContain(secret)
  })
})
