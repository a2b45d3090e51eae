/**
 * The first app and the deployment recipes of docs/rooms.md, taken from that page's code blocks. They run on this
 * checkout's Vite. With NPM_INSTALL=1, npm downloads each major version of Vite that the package supports.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { version } from 'vite'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../support/browser.ts'
import { isPosix } from '../support/platform.ts'
import { startApp, startStaticHost, userEnv } from './app-server.ts'
import { block, MANUAL, OTHER_ORIGIN } from './manual.ts'
import { Packed, packedTarball, ROOT, run } from './packed.ts'

const FILES = ['vite.config.js', 'seat.js', 'index.html', 'seat.test.js', 'server.js']

const usesRegistry = process.env['NPM_INSTALL'] === '1'
const newest = Number.parseInt(version)
const supported: string = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).peerDependencies.vite
const oldest = usesRegistry ? Number(supported.replace('>=', '')) : newest
const majors = Array.from({ length: newest - oldest + 1 }, (_, k) => oldest + k)

const browser = launchChromium()
afterAll(async () => (await browser).close())

async function expectSharedSeat(address: string): Promise<void> {
  const [ada, ben] = [await (await browser).newPage(), await (await browser).newPage()]
  const problems: string[] = []
  for (const page of [ada, ben]) {
    onTestFinished(() => page.close())
    page.on('pageerror', (error) => problems.push(String(error)))
    await page.goto(page === ada ? address : ada.url())
    await page.getByText('Free').waitFor()
  }
  await ben.getByRole('button').click()
  await ben.getByText('Yours').waitFor()
  await ada.getByText('Taken').waitFor()
  expect(problems).toEqual([])
}

describe.skipIf(!isPosix).each(majors)('the first app of the manual on Vite %i', (major) => {
  const packed = new Packed()
  const { folder } = packed
  const sh = (command: string) => run('sh', ['-c', command], { cwd: folder, env: userEnv })
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text)

  const staticHost = (files: string) => startStaticHost(join(folder, files))
  const flotillaServer = () =>
    startApp(folder, 'HOST=127.0.0.1 HTTPS_PORT=off STUN_PORT=off KEEP=off npx --no -- flotilla')

  beforeAll(async () => {
    write('package.json', '{}')
    if (usesRegistry) await sh(`npm install --no-audit "${await packedTarball()}" vite@${major} sirv`)
    else await packed.install('vite', 'sirv')
    for (const [command] of MANUAL.matchAll(/npm pkg set [^`]+/g)) await sh(command)
    for (const name of FILES) write(name, block(name))
  }, 300_000)
  afterAll(() => packed.remove())

  test('passes its own test without a warning', async () => {
    expect((await sh('node seat.test.js')).stderr).toBe('')
  })

  test('shares the seat on the players page of the development server', async () => {
    const page = await (await browser).newPage()
    onTestFinished(() => page.close())
    await page.goto(`${await startApp(folder, 'npx --no -- vite --port $PORT')}flotilla/players`)
    const ben = page.frameLocator('[title=Ben]')
    await ben.getByText('Free').waitFor()
    await Promise.all([
      page.waitForEvent('console', (line) => line.text().includes('Ben: take(')),
      ben.getByRole('button').click(),
    ])
    await page.frameLocator('[title=Dee]').getByText('Taken').waitFor()
  })

  test('builds without a warning, and shares the seat when server.js serves the build', async () => {
    expect((await sh('node_modules/.bin/vite build')).stderr).toBe('')
    await expectSharedSeat(await startApp(folder, 'node server.js'))
  })

  test.runIf(major === newest)('shares the seat from a static host when `server` names another origin', async () => {
    const opening = block(OTHER_ORIGIN).replace(OTHER_ORIGIN, await flotillaServer())
    await sh('mkdir bundled && cp seat.js vite.config.js bundled')
    write('bundled/index.html', block('index.html').replace(/const room = .*/, opening))
    await sh('npx --no -- vite build bundled')
    await expectSharedSeat(await staticHost('bundled/dist'))
  })

  test.runIf(major === newest)(
    'shares the seat from a static host when it imports room.js from another origin',
    async () => {
      const library = `'${await flotillaServer()}flotilla/room.js'`
      await sh('mkdir plain')
      for (const name of ['index.html', 'seat.js']) write(`plain/${name}`, block(name).replace("'flotilla'", library))
      await expectSharedSeat(await staticHost('plain'))
    },
  )
})
