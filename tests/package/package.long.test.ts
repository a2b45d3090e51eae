/**
 * The package from `npm pack` works in an empty folder, with its declared dependencies and nothing else of this
 * checkout.
 */
import { spawn } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkPackage, createPackageFromTarballData } from '@arethetypeswrong/core'
import { publint } from 'publint'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { launchChromium } from '../support/browser.ts'
import { isPosix } from '../support/platform.ts'
import { Packed, ROOT, run, shell } from './packed.ts'

const packed = new Packed()
const { folder, installed, modules } = packed
beforeAll(() => packed.install('@types/node', 'vite'), 300_000)
afterAll(() => packed.remove())

test('publint and attw report no problems in the packed package', async () => {
  expect((await publint({ pkgDir: installed, strict: true })).messages).toEqual([])
  const found = await checkPackage(createPackageFromTarballData(readFileSync(packed.file)))
  // Like attw's `esm-only` profile: the package supports only `import`, and TypeScript versions that know `exports`.
  const isForOthers = (one: object): boolean =>
    'resolutionKind' in one && /^node(?:10|16-cjs)$/.test(String(one.resolutionKind))
  expect('problems' in found && found.problems.filter((one) => !isForOthers(one))).toEqual([])
})

test.each(['licenses.txt', 'room.js.licenses.txt'])('the packed package has the licence notices in dist/%s', (list) => {
  expect(readFileSync(join(installed, 'dist', list), 'utf8')).toMatch(/^## simple-peer [^#]*Copyright/m)
})

test('the example in docs/embedding.md prints the documented output', async () => {
  const page = readFileSync(join(installed, 'docs/embedding.md'), 'utf8')
  const [, example] = /```js\n(.*?)```/s.exec(page)!
  const [, output] = /It prints:\n\n```\n(.*?)```/s.exec(page)!
  writeFileSync(join(folder, 'counter.mjs'), example!)
  const { stdout } = await run(process.execPath, ['counter.mjs'], { cwd: folder })
  expect(stdout).toBe(output)
})

test('K51e: `flotilla/server` and `flotilla/vite` load the database, keep a room, and let the process end', async () => {
  const program = `
    import { once } from 'node:events'
    import { createServer } from 'node:http'
    import { attachSignaling } from 'flotilla/server'
    import flotilla from 'flotilla/vite'
    import { io } from 'socket.io-client'
    import * as vite from 'vite'

    async function keepAt(http) {
      const [id, url] = ['a'.repeat(22), 'http://localhost:' + http.address().port]
      const socket = io(url, { path: '/flotilla/socket.io/', transports: ['websocket'] })
      await socket.emitWithAck('join', { room: id, tab: 'a', token: id })
      const keep = { type: 'keep', isRoom: true, token: id, markerId: id, checkpoint: Buffer.from('first') }
      console.log(JSON.stringify(await socket.emitWithAck('store', keep)))
      socket.close()
    }

    const http = createServer()
    const attached = attachSignaling(http, { keep: 'rooms' })
    await once(http.listen(0, 'localhost'), 'listening')
    await keepAt(http)
    await attached.close()
    http.close()
    const dev = await vite.createServer({ plugins: [flotilla()], server: { port: 0, watch: null }, logLevel: 'error' })
    await keepAt((await dev.listen()).httpServer)
    await dev.close()`
  writeFileSync(join(folder, 'keeps.mjs'), program)
  const output = await run(process.execPath, ['keeps.mjs'], { cwd: folder })
  expect(output).toEqual({ stdout: '{"ok":true}\n'.repeat(2), stderr: '' })
})

test('TypeScript resolves the types of host, raft and replica, and rejects a wrong call', async () => {
  const lines = [
    "import { createNode, type Machine } from 'flotilla/host'",
    "import { founding, SETTINGS, start, step } from 'flotilla/raft'",
    "import { replicate } from 'flotilla/replica'",
    "export const { node } = step(start('a', founding(['a']), SETTINGS, { now: 0, random: 0 }), [], { now: 1, random: 0 })",
    'export const lastApplied = (machine: Machine<number>): number => replicate(machine).lastApplied',
    "export const wrong: string = createNode({ id: 'a' })",
  ]
  writeFileSync(join(folder, 'typed.mts'), lines.join('\n'))
  const options = ['--noEmit', '--strict', '--module', 'nodenext', '--lib', 'es2023,dom', 'typed.mts']
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
  const { stdout } = await run(process.execPath, [compiler, ...options], { cwd: folder }).catch(
    (error: { stdout: string }) => error,
  )
  expect(stdout.match(/^\S+: error/gm)).toEqual(['typed.mts(6,14): error', 'typed.mts(6,41): error'])
})

test("TypeScript infers a room's types from its options, and rejects five wrong uses", async () => {
  const lines = [
    "import { openRoom } from 'flotilla'",
    "import { attachSignaling } from 'flotilla/server'",
    "import type { Server } from 'node:http'",
    'export const attached = (http: Server): Promise<void> => attachSignaling(http).close()',
    'const seats: Record<number, string> = {}',
    'const room = await openRoom({',
    '  start: { seats, ends: 0 },',
    "  me: { name: 'Ada' },",
    '  commands: {',
    '    take(state, seat: number, { by }) {',
    '      const taken = state.seats[seat]',
    '      if (taken !== undefined) return { takenBy: taken }',
    '      state.seats[seat] = by',
    '      return { yours: seat }',
    '    },',
    '    begin(state, _: void, { now }) {',
    '      state.ends = now + 10_000',
    '    },',
    '    free: (state) => Object.keys(state.seats).length,',
    '  },',
    '})',
    'const answer = await room.do.take(12)',
    "export const first: string | undefined = 'takenBy' in answer ? answer.takenBy : room.people[0]?.name",
    'export const count: number = await room.do.free()',
    'await room.do.begin()',
    "await room.do.take('12')",
    'await room.do.tkae(12)',
    'room.state.ends = 1',
    'export const wrong: string = room.state.ends',
    "room.show({ nmae: 'Ben' })",
  ]
  writeFileSync(join(folder, 'room.mts'), lines.join('\n'))
  const options = [
    '--noEmit',
    '--strict',
    '--skipLibCheck',
    '--target',
    'es2023',
    '--module',
    'nodenext',
    '--types',
    'node',
    'room.mts',
  ]
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
  const { stdout } = await run(process.execPath, [compiler, ...options], { cwd: folder }).catch(
    (error: { stdout: string }) => error,
  )
  expect(stdout.match(/^\S+: error/gm)).toEqual(
    [26, 27, 28, 29, 30].map((line) => expect.stringContaining(`room.mts(${line},`)),
  )
})

test("a browser's project compiles without the types of Node, and with exactOptionalPropertyTypes", async () => {
  const lines = [
    "import { countPending, deleteRoom, forgetRoom, openRoom, type RoomErrorCode } from 'flotilla'",
    'declare const link: string | undefined',
    "const room = await openRoom({ start: {}, commands: {}, link, server: link, keeper: 'server', create: true })",
    'export const found: [string, number, RoomErrorCode] = [room.browserId, await countPending(room), "link"]',
    'export const isDeleted: boolean = (await deleteRoom(room)) && (await forgetRoom(room))',
  ]
  writeFileSync(join(folder, 'browser.mts'), lines.join('\n'))
  const compilerOptions = {
    noEmit: true,
    strict: true,
    exactOptionalPropertyTypes: true,
    module: 'nodenext',
    target: 'es2023',
    types: [],
  }
  writeFileSync(join(folder, 'browser.json'), JSON.stringify({ compilerOptions, files: ['browser.mts'] }))
  const compiler = join(ROOT, 'node_modules/@typescript/native/bin/tsc')
  const { stdout } = await run(process.execPath, [compiler, '-p', 'browser.json', '--listFiles'], { cwd: folder })
  expect(stdout).toContain('room/types.d.ts')
  expect(stdout).not.toMatch(/@types.node|lib.server/)
})

test.each(['typescript', '@typescript/native'])(
  'the compiler of %s accepts room-types.ts and finds each mistake in it',
  async (name) => {
    const source = readFileSync(join(import.meta.dirname, 'room-types.ts'), 'utf8')
    writeFileSync(join(folder, 'room-types.mts'), source.replace('../../library/room/types.ts', 'flotilla'))
    const options = [
      '--noEmit',
      '--strict',
      '--skipLibCheck',
      '--target',
      'es2023',
      '--module',
      'nodenext',
      'room-types.mts',
    ]
    const compiler = join(ROOT, 'node_modules', name, 'bin/tsc')
    await expect(run(process.execPath, [compiler, ...options], { cwd: folder })).resolves.toMatchObject({ stdout: '' })
  },
)

test('flotilla/test runs a timer in plain Node, and its types reject a wrong argument', async () => {
  const lines = [
    "import { testRoom } from 'flotilla/test'",
    'const room = testRoom({ start: { n: 0 }, commands: { add: (state) => ++state.n }, timers: { add: ({ n }) => n * 10 + 10 } }, { now: 0 })',
    'room.advance(35)',
    "console.log(room.as('ada').add().toFixed(1))",
  ]
  writeFileSync(join(folder, 'tested.mjs'), lines.join('\n'))
  expect((await run(process.execPath, ['tested.mjs'], { cwd: folder })).stdout).toBe('4.0\n')
  writeFileSync(join(folder, 'tested.mts'), [...lines, "room.as('ada').add(1)"].join('\n'))
  const options = ['--noEmit', '--strict', '--skipLibCheck', '--target', 'es2023', '--module', 'nodenext', 'tested.mts']
  const compiler = join(ROOT, 'node_modules/typescript/bin/tsc')
  const { stdout } = await run(process.execPath, [compiler, ...options], { cwd: folder }).catch(
    (error: { stdout: string }) => error,
  )
  expect(stdout.match(/^\S+: error/gm)).toEqual([expect.stringContaining('tested.mts(5,')])
})

test('the flotilla command prints its version through npx, and its help', async () => {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
  const npx = await run('npx', ['--offline', '--no', '--', 'flotilla', '--version'], { cwd: folder, shell })
  expect(npx.stdout).toBe(`${version}\n`)
  const help = await run(process.execPath, [join(modules, '.bin/flotilla'), '--help'])
  expect(help.stdout).toContain('--port')
})

async function takeSeat(address: string): Promise<void> {
  const browser = await launchChromium()
  try {
    const tab = await browser.newPage()
    await tab.goto(address)
    await tab.waitForURL(/#[\w-]{22}$/)
    await tab.getByRole('button', { name: 'Seat 7, free' }).click()
    await tab.getByText('Seat 7 is yours.').waitFor()
  } finally {
    await browser.close()
  }
}

test.skipIf(!isPosix)(
  'the flotilla command serves the built page and the examples without writing any file',
  async () => {
    const home = join(folder, 'home')
    mkdirSync(home)
    const before = readdirSync(folder, { recursive: true })
    const env = { PATH: process.env['PATH'], HOME: home, USERPROFILE: home, STUN_PORT: 'off', HTTPS_PORT: '0' }
    const server = spawn(process.execPath, [join(modules, '.bin/flotilla'), '--port', '0', '--host', '127.0.0.1'], {
      cwd: folder,
      env,
    })
    const ended = new Promise((resolve) => server.once('exit', resolve))
    try {
      const address = await new Promise<string>((resolve, reject) => {
        let output = ''
        server.stdout.on('data', (chunk) => {
          output += String(chunk)
          const [, found] = /Flotilla is at (http:\S+)/.exec(output) ?? []
          if (found !== undefined) resolve(found)
        })
        void ended.then(() => reject(new Error(`it ended: ${output}`)))
      })
      const page = await (await fetch(address)).text()
      const [, script] = /src="\.\/(assets\/[^"]+\.js)"/.exec(page)!
      expect((await fetch(address + script!)).status).toBe(200)
      await takeSeat(`${address}examples/seats.html`)
    } finally {
      server.kill()
    }
    expect(await ended).toBe(0)
    expect(readdirSync(folder, { recursive: true })).toEqual(before)
  },
)
