/**
 * An app built only from the packed tarball: its own server stores the room, and its pages use React, Svelte and plain
 * JavaScript.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { svelte } from '@sveltejs/vite-plugin-svelte'
import type { Page } from 'playwright-core'
import { build } from 'vite'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { launchChromium } from '../support/browser.ts'
import { isPosix } from '../support/platform.ts'
import { Packed } from './packed.ts'

const FILES = {
  // The room's definition, shared by the server and the pages.
  'seats.js': `
    export const seats = {
      start: { seats: {} },
      commands: {
        take(state, seat, { by }) {
          if (state.seats[seat]) return { takenBy: state.seats[seat] }
          state.seats[seat] = by
          return { yours: seat }
        },
      },
    }`,
  'server.js': `
    import { createReadStream } from 'node:fs'
    import { createServer } from 'node:http'
    import { openRoom } from 'flotilla'
    import { attachSignaling } from 'flotilla/server'
    import { seats } from './seats.js'

    const http = createServer((request, response) => {
      const path = new URL(request.url, 'http://localhost').pathname
      response.setHeader('content-type', path.endsWith('.js') ? 'text/javascript' : 'text/html')
      createReadStream('built' + path).on('error', () => response.writeHead(404).end()).pipe(response)
    })
    const server = attachSignaling(http)
    http.listen(Number(process.argv[2]), 'localhost', async () => {
      const link = 'http://localhost:' + http.address().port + '/'
      const room = await openRoom({ ...seats, link, server, folder: 'kept' })
      console.log(room.link)
      process.once('SIGTERM', async () => {
        await room.leave()
        process.exit()
      })
    })`,
  'react.html': '<!doctype html><div id="app"></div><script type="module" src="./react.jsx"></script>',
  'react.jsx': `
    import { useSyncExternalStore } from 'react'
    import { createRoot } from 'react-dom/client'
    import { openRoom } from 'flotilla'
    import { seats } from './seats.js'

    const room = await openRoom(seats)
    function Seats() {
      const state = useSyncExternalStore(room.subscribe, () => room.state)
      return [1, 2, 3].map((seat) => (
        <button key={seat} onClick={() => room.do.take(seat)}>{seat} {state.seats[seat] ? 'taken' : 'free'}</button>
      ))
    }
    createRoot(document.querySelector('#app')).render(<Seats />)`,
  'svelte.html': '<!doctype html><div id="app"></div><script type="module" src="./svelte.js"></script>',
  'svelte.js': `
    import { mount } from 'svelte'
    import { openRoom } from 'flotilla'
    import App from './App.svelte'
    import { seats } from './seats.js'

    mount(App, { target: document.querySelector('#app'), props: { room: await openRoom(seats) } })`,
  'App.svelte': `
    <script>
      const { room } = $props()
    </script>
    {#each [1, 2, 3] as seat}
      <button onclick={() => room.do.take(seat)}>{seat} {$room.state.seats[seat] ? 'taken' : 'free'}</button>
    {/each}`,
  'counter.html': '<!doctype html><script type="module" src="./counter.js"></script>',
  'built/plain.html': `<!doctype html><div id="app"></div><script type="module">
    import { openRoom } from '/flotilla/room.js'
    import { seats } from './seats.js'

    const room = await openRoom(seats)
    room.subscribe(({ state }) => {
      app.replaceChildren(...[1, 2, 3].map((seat) => {
        const button = document.createElement('button')
        button.textContent = seat + (state.seats[seat] ? ' taken' : ' free')
        button.onclick = () => room.do.take(seat)
        return button
      }))
    })
  </script>`,
}

const packed = new Packed()
const { folder } = packed
const browser = launchChromium()
beforeAll(async () => {
  await packed.install('react', 'react-dom', 'svelte')
  const input = ['react.html', 'svelte.html', 'counter.html'].map((file) => join(folder, file))
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }')
  mkdirSync(join(folder, 'built'))
  const copied = { 'built/seats.js': FILES['seats.js'], 'counter.js': exampleIn('docs/embedding.md') }
  for (const [name, text] of Object.entries({ ...FILES, ...copied })) writeFileSync(join(folder, name), text)
  const to = { outDir: 'built', emptyOutDir: false, target: 'es2023', rollupOptions: { input } }
  await build({
    root: folder,
    configFile: false,
    logLevel: 'error',
    plugins: [svelte({ configFile: false })],
    build: to,
  })
}, 300_000)
afterAll(async () => {
  await (await browser).close()
  packed.remove()
})

function exampleIn(page: string): string {
  return /```js\n(.*?)```/s.exec(readFileSync(join(packed.installed, page), 'utf8'))![1]!
}

/** Starts the app's server. Returns its room's link and a function that stops it. */
async function serve(port = 0): Promise<{ readonly link: string; end(this: void): Promise<void> }> {
  const server = spawn(process.execPath, ['server.js', String(port)], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  onTestFinished(() => void server.kill('SIGKILL'))
  const [output] = (await once(server.stdout, 'data')) as [Buffer]
  return {
    link: output.toString().trim(),
    async end() {
      const ended = once(server, 'exit')
      server.kill('SIGTERM')
      expect(await ended).toEqual([0, null])
    },
  }
}

/** Opens the page in a new browser context, so as a new user. */
async function open(file: string, link: string): Promise<Page> {
  const page = await (await (await browser).newContext()).newPage()
  await page.goto(link.replace('/#', `/${file}.html#`))
  return page
}

test.skipIf(!isPosix)(
  "React, Svelte and plain pages share one room with the app's server, and the room survives a restart of all of them",
  async () => {
    const { link, end } = await serve()
    const pages = await Promise.all(['react', 'svelte', 'plain'].map((file) => open(file, link)))
    for (const [k, page] of pages.entries()) await page.getByRole('button', { name: `${k + 1} free` }).click()
    for (const page of pages) await page.getByRole('button', { name: 'taken' }).nth(2).waitFor()
    for (const page of pages) await page.close()
    await end()
    const again = await serve(Number(new URL(link).port))
    expect(again.link).toBe(link)
    await (await open('plain', link)).getByRole('button', { name: 'taken' }).nth(2).waitFor()
    await again.end()
  },
)

test.skipIf(!isPosix)('the counter example of docs/embedding.md runs in a browser', async () => {
  const { link, end } = await serve()
  const page = await (await browser).newPage()
  const output: string[] = []
  page.on('console', (message) => output.push(message.text()))
  await page.goto(link.replace(/#.*/, 'counter.html'))
  await expect.poll(() => output).toEqual(['ben adds 5: 5', 'cleo reads 5', 'without the leader, 2 more: 7'])
  await end()
})
