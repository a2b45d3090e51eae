/** `flotilla/vite` with Vite's real development and preview servers. */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Frame, Page } from 'playwright-core'
import { build, createLogger, createServer, preview, type InlineConfig } from 'vite'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import flotilla from '../../library/vite.ts'
import { launchChromium } from '../support/browser.ts'
import type { SomeRoom } from '../support/room-tab.ts'
import { builtPage } from '../support/site.ts'

declare const room: SomeRoom
declare const rooms: readonly SomeRoom[]

const MAIN = `
  import { openRoom } from './room.js'
  import { app } from './app.js'
  window.room = await openRoom({ ...app, me: { name: location.search.includes('Ada') ? 'Ada' : '' } })
  ;(window.rooms ??= []).push(room)
  room.subscribe(({ state, people }) => (document.body.textContent = people.length + ' here, count ' + state.count))
  import.meta.hot?.accept()`
const appWith = (commands: string, more = ''): string =>
  `export const app = { start: { count: 0 }, commands: { ${commands} }, ${more} }`

const browser = launchChromium()
afterAll(async () => (await browser).close())

async function project(): Promise<{ config: InlineConfig; printed: string[]; save(this: void, app: string): void }> {
  const root = mkdtempSync(join(tmpdir(), 'vite-app-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const save = (app: string): void => writeFileSync(join(root, 'app.js'), app)
  copyFileSync(join(await builtPage(), 'room.js'), join(root, 'room.js'))
  writeFileSync(
    join(root, 'index.html'),
    '<!doctype html><link rel="icon" href="data:," /><script type="module" src="/main.js"></script>',
  )
  writeFileSync(join(root, 'main.js'), MAIN)
  save(appWith('add: (state, k) => (state.count += k)'))
  const printed: string[] = []
  const customLogger = { ...createLogger('error'), info: (text: string) => void printed.push(text) }
  const plugins = [flotilla({ players: ['Ada', 'Ben', '<Cy>'], ice: [{ urls: 'stun:localhost:3478' }] })]
  return { config: { root, base: '/game/', configFile: false, customLogger, plugins }, printed, save }
}

/** Opens a page in a new browser context, and collects its console messages and uncaught errors. */
async function visit(url: string): Promise<{ page: Page; messages: string[] }> {
  const page = await (await browser).newPage()
  onTestFinished(() => page.close())
  const messages: string[] = []
  page.on('console', (message) => messages.push(`${message.type()} ${message.text()}`))
  page.on('pageerror', (error) => messages.push(`uncaught ${error.message}`))
  await page.goto(url)
  return { page, messages }
}

const shows = (where: Page | Frame, text: string): Promise<void> => where.getByText(text).waitFor()
const playersUrlIn = (printed: readonly string[]): string => /Players: (\S+)/.exec(printed.join('\n'))![1]!

async function framesOf(page: Page, text: string): Promise<readonly Frame[]> {
  for (const name of ['Ada', 'Ben', '<Cy>']) await page.frameLocator(`[title="${name}"]`).getByText(text).waitFor()
  return page.mainFrame().childFrames()
}

test('O17: under vite, the players page holds separate persons, each command is logged once, and a saved file replaces the rules in every frame', async () => {
  const { config, printed, save } = await project()
  const server = await (await createServer({ ...config, server: { port: 0 } })).listen()
  onTestFinished(() => server.close())
  server.printUrls()
  const { page, messages } = await visit(playersUrlIn(printed))
  const frames = await framesOf(page, '3 here, count 0')
  const ben = frames[1]!
  expect(await ben.evaluate(() => room.link)).toBe(server.resolvedUrls!.local[0] + new URL(page.url()).hash)
  await ben.evaluate(() => room.do['add']!(2))
  await framesOf(page, 'count 2')
  await expect
    .poll(() => messages.filter((text) => text.includes('add(')))
    .toEqual([expect.stringMatching(/Ben: add\(2\) \| state.count: 0 → 2 \| leader: (Ada|Ben|<Cy>)/)])

  const opened = (): Promise<number[]> => Promise.all(frames.map((frame) => frame.evaluate(() => rooms.length)))
  save(appWith('times: (state, k) => (state.count *= k)'))
  await expect.poll(opened).toEqual([2, 2, 2])
  expect(await ben.evaluate(() => room.do['times']!(5))).toBe(10)
  await expect(ben.evaluate(() => room.do['add']!(1))).rejects.toThrow('no command add')

  save(appWith('times: (state, k) => (state.count *= k)', 'version: 2, upgrade(state) { state.count += 1 }'))
  await expect.poll(opened).toEqual([3, 3, 3])
  expect(await ben.evaluate(() => rooms[1]!.do['times']!(2))).toBe(22)
  await framesOf(page, '3 here, count 22')
  // The handles of replaced code do not keep a person in the room.
  await frames[2]!.evaluate(() => room.leave())
  await shows(ben, '2 here')
  expect(messages.filter((text) => /^(warning|uncaught)/.test(text))).toEqual([])

  const id = await ben.evaluate(() => room.people[0]!.id)
  await page.reload()
  expect(await (await framesOf(page, '3 here, count 22'))[1]!.evaluate(() => room.people[0]!.id)).toBe(id)
  await page.getByRole('region', { name: 'Ada' }).getByRole('button', { name: 'Close' }).click()
  await page.frameLocator('[title="Ben"]').getByText('2 here').waitFor()
  await page.getByRole('link', { name: 'New room' }).click()
  await framesOf(page, '3 here, count 0')
})

/** Browser contexts share no BroadcastChannel, so they can only meet through signaling. */
async function expectSignalingAt(url: string): Promise<void> {
  const { page: first } = await visit(url)
  await shows(first, '1 here')
  const { page: second } = await visit(first.url())
  await shows(second, '2 here')
  await Promise.all([first.close(), second.close()])
}

test('two browsers meet through a restarted vite server with a base', async () => {
  const server = await (await createServer({ ...(await project()).config, server: { port: 0 } })).listen()
  onTestFinished(() => server.close())
  await expectSignalingAt(server.resolvedUrls!.local[0]!)
  await server.restart()
  await expectSignalingAt(server.resolvedUrls!.local[0]!)
})

test('vite preview has signaling and the players page, and the build logs nothing', async () => {
  const { config, printed } = await project()
  await build(config)
  const server = await preview({ ...config, preview: { port: 0 } })
  onTestFinished(() => server.close())
  server.printUrls()
  await expectSignalingAt(server.resolvedUrls!.local[0]!)
  const { page, messages } = await visit(playersUrlIn(printed))
  await (await framesOf(page, '3 here'))[0]!.evaluate(() => room.do['add']!(1))
  expect(messages).toEqual([])
})

test('O21: a hash-routed app with its own HTML shares its route, fills the players page, and logs commands and keys missing from the state', async () => {
  const { config, printed, save } = await project()
  writeFileSync(
    join(config.root!, 'main.js'),
    `${MAIN.replace('...app,', '...app, link: location.hash,')}; location.hash = '/board/' + room.secret`,
  )
  // Like a framework's pages, files in `public` do not pass through `transformIndexHtml`.
  mkdirSync(join(config.root!, 'public'))
  writeFileSync(
    join(config.root!, 'public/own.html'),
    '<!doctype html><script type="module" src="/game/main.js"></script>',
  )
  const server = await (
    await createServer({ ...config, optimizeDeps: { noDiscovery: true }, server: { port: 0 } })
  ).listen()
  onTestFinished(() => server.close())
  server.printUrls()
  const { page, messages } = await visit(`${playersUrlIn(printed)}?page=own.html#/board/`)
  const ben = (await framesOf(page, '3 here, count 0'))[1]!
  await ben.evaluate(() => room.do['add']!(2))
  await expect.poll(() => messages.join()).toContain('Ben: add(2)')
  const link = await ben.evaluate(() => room.link)
  expect(link).toMatch(/own\.html#\/board\/[\w-]{22}$/)
  await shows((await visit(link)).page, '4 here, count 2')

  save(appWith('add() {}').replace('count: 0', 'count: 0, scores: {}'))
  await expect.poll(() => messages.join()).toMatch(/lacks scores\. .*New room.*`version`/)
  await page.getByRole('link', { name: 'New room' }).click()
  await framesOf(page, '3 here, count 0')
  expect(page.url()).toContain('#/board/')
})
