/** `person` and `readRoom` in an app of its own, with the packed package's server and library, and real browsers. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { startChromium } from '../support/browser.ts'
import { isPosix } from '../support/platform.ts'
import { serveSiteProcess } from '../support/site.ts'
import { startStaticHost } from './app-server.ts'
import { Packed } from './packed.ts'

/** Fewer than the 60 new rooms that one address may create in an hour. */
const GAMES = 20

/** `visitors` has everybody whom this page has ever seen in `people`, and the state all whom `onPeople` has seen. */
const pageFor = (server: string): string => `<link rel="icon" href="data:,"><script type="module">
  import { openRoom, readRoom } from '${server}flotilla/room.js'
  const app = {
    keeper: 'server',
    start: { moves: [], arrived: {} },
    onPeople(state, people) {
      for (const { id } of people) state.arrived[id] = true
    },
    commands: {
      move(state, what, { by }) {
        if (state.moves.at(-1)?.by === by) throw new Error('It is not your turn.')
        state.moves.push({ by, what })
      },
    },
  }
  window.rooms = []
  window.visitors = new Set()
  window.play = async (person, link, what) => {
    const room = rooms.find((one) => one.secret === link) ?? (await openRoom({ ...app, person, link }))
    if (!rooms.includes(room)) rooms.push(room)
    room.subscribe(({ people }) => people.forEach(({ id }) => visitors.add(id)))
    await room.do.move(what)
    return room.secret
  }
  window.read = (link) => readRoom({ ...app, link })
</script>`

const packed = new Packed()
beforeAll(() => packed.install(), 300_000)
afterAll(() => packed.remove())

/** Opens the app with this browser profile, runs `work`, and quits the browser. */
async function visit<T>(profile: string, address: string, work: (page: Page) => Promise<T>): Promise<T> {
  const browser = await startChromium({ profile: join(packed.folder, profile) })
  try {
    const page = await browser.context.newPage()
    const problems: string[] = []
    page.on('pageerror', (error) => problems.push(String(error)))
    await page.goto(address)
    const result = await work(page)
    expect(problems).toEqual([])
    return result
  } finally {
    await browser.close()
  }
}

const play = (page: Page, person: string, link: string, what: string): Promise<string> =>
  page.evaluate(`play('${person}', '${link}', '${what}')`)

test.skipIf(!isPosix)(
  'O30, O31: one player moves from two browser profiles in turn, and a third reads twenty games while their players see nobody arrive',
  async () => {
    const files = join(packed.folder, 'site')
    mkdirSync(files, { recursive: true })
    const host = await startStaticHost(files)
    const settings = { KEEP: join(packed.folder, 'rooms'), KEEP_ROOMS: new URL(host).origin, STUN_PORT: 'off' }
    const server = await serveSiteProcess(settings, undefined, join(packed.modules, '.bin/flotilla'))
    onTestFinished(() => server.close())
    writeFileSync(join(files, 'index.html'), pageFor(server.url))

    await visit('ada', host, async (ada) => {
      const links: string[] = []
      for (let k = 0; k < GAMES; k++) links.push(await play(ada, 'ada', '', `game ${k}`))
      const expected = links.map((_, k) => [{ by: 'ada', what: `game ${k}` }])
      for (const profile of ['messenger', 'browser', 'messenger']) {
        await visit(profile, host, (ben) => play(ben, 'ben', links[0]!, profile))
        await play(ada, 'ada', links[0]!, 'answer')
        expected[0]!.push({ by: 'ben', what: profile }, { by: 'ada', what: 'answer' })
      }

      await visit('reader', host, async (reader) => {
        const states = await reader.evaluate(`Promise.all(${JSON.stringify(links)}.map(read))`)
        expect(states).toMatchObject(expected.map((moves) => ({ moves })))
        expect(await reader.evaluate('indexedDB.databases()')).toEqual([])
        // A round trip in every room, while the reader is still open, lets any arrival reach Ada first.
        await ada.evaluate(`Promise.allSettled(rooms.map((room) => room.do.move('again')))`)
      })
      expect(await ada.evaluate('[...visitors]')).toEqual(['ada', 'ben'])
      expect(await ada.evaluate('rooms.map(({ state }) => Object.keys(state.arrived))')).toEqual(
        links.map((_, k) => (k === 0 ? ['ada', 'ben'] : ['ada'])),
      )
    })
  },
)
