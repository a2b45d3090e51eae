/** The page and room.js come with the licence notices of the packages that they bundle. */
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { build, createServer as createViteServer, type Plugin } from 'vite'
import { expect, onTestFinished, test, vi } from 'vitest'
import flotilla from '../../library/vite.ts'
import { attachSignaling } from '../../server/attach.ts'
import { builtPage, serveSite } from '../support/site.ts'
import { ROOT } from './packed.ts'

const OF_PAGE = 'licenses.txt'
const OF_ROOM = 'room.js.licenses.txt'

const built = async (file: string): Promise<string> => readFileSync(join(await builtPage(), file), 'utf8')

/** Builds again in memory, because Vite's own list leaves out the packages that only a worker bundles. */
async function bundledModules(config: string): Promise<readonly string[]> {
  // Under Vitest's NODE_ENV, Socket.IO would resolve to its debug build.
  vi.stubEnv('NODE_ENV', 'production')
  onTestFinished(() => void vi.unstubAllEnvs())
  const modules: string[] = []
  const recorder = (): Plugin => ({
    name: 'recorder',
    renderChunk(_code, { moduleIds }) {
      modules.push(...moduleIds)
    },
  })
  await build({
    configFile: join(ROOT, config),
    logLevel: 'error',
    build: { write: false, minify: false },
    plugins: [recorder()],
    worker: { plugins: () => [recorder()] },
  })
  return modules
}

async function expectServed(url: string, file: string): Promise<void> {
  const response = await fetch(url + file)
  expect([response.status, response.headers.get('content-type')]).toEqual([200, 'text/plain; charset=utf-8'])
  expect(await response.text()).toBe(await built(file))
}

test.each([
  [OF_PAGE, 'vite.config.ts'],
  [OF_ROOM, 'scripts/room.config.ts'],
])('%s has a copyright and permission notice for every bundled package, in workers too', async (list, config) => {
  const modules = await bundledModules(config)
  expect(modules).toContainEqual(expect.stringMatching(/clock-worker\.ts$/))
  const packages = new Set(modules.flatMap((id) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(id)?.[1] ?? []))
  expect(packages).toContain('simple-peer')
  const sections = (await built(list)).split(/^## /m)
  const hasNotice = (name: string): boolean =>
    sections.some((text) => text.startsWith(`${name} `) && /Copyright (?:\(c\)|©|\d{4})[^]*Permission/i.test(text))
  expect(['flotilla', ...packages].filter((name) => !hasNotice(name))).toEqual([])
})

test("the examples' copy of qrcode-generator and the page's licence notices name its author", async () => {
  for (const file of ['examples/qrcode.js', OF_PAGE]) expect(await built(file)).toContain('(c) 2009 Kazuhiko Arase')
})

test('room.js begins with a legal comment that names its licence notices', async () => {
  expect(/^\/\*! .* (\S+) \*\//.exec(await built('room.js'))?.[1]).toBe(OF_ROOM)
})

test('neither the page nor its service worker downloads the licence notices', async () => {
  for (const file of ['index.html', 'service-worker.js']) expect(await built(file)).not.toContain(OF_PAGE)
})

test('the server serves both files of licence notices as text', async () => {
  const site = await serveSite()
  onTestFinished(() => site.close())
  await expectServed(site.url, OF_PAGE)
  await expectServed(`${site.url}flotilla/`, OF_ROOM)
})

test('attachSignaling serves the licence notices beside room.js', async () => {
  await builtPage()
  const http = createServer((_request, response) => response.end('the app'))
  const attached = attachSignaling(http)
  onTestFinished(async () => {
    await attached.close()
    http.close()
  })
  await once(http.listen(0, '127.0.0.1'), 'listening')
  await expectServed(`http://127.0.0.1:${(http.address() as AddressInfo).port}/flotilla/`, OF_ROOM)
})

test('the Vite plug-in serves the licence notices beside room.js', async () => {
  await builtPage()
  const vite = await createViteServer({
    configFile: false,
    logLevel: 'error',
    plugins: [flotilla({ keep: false })],
    optimizeDeps: { noDiscovery: true },
    server: { host: '127.0.0.1', port: 0, watch: null },
  })
  onTestFinished(() => vite.close())
  await vite.listen()
  await expectServed(`${vite.resolvedUrls!.local[0]}flotilla/`, OF_ROOM)
})
