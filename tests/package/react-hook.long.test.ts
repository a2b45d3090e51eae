/** The guide's React hook, with the packed package, in a development build under strict mode. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { startChromium } from '../support/browser.ts'
import { isPosix } from '../support/platform.ts'
import { startApp } from './app-server.ts'
import { block } from './manual.ts'
import { Packed } from './packed.ts'

const packed = new Packed()
const PAGE = `<main></main><script type="module">
  import { createElement as h, StrictMode, useState } from 'react'
  import { createRoot } from 'react-dom/client'
  import { openRoom } from 'flotilla'
  import { useRoom } from './use-room.js'

  const app = { keeper: 'server', start: { count: 0 }, commands: { add: (state) => ++state.count } }
  function Counter({ link }) {
    const room = useRoom(app, link)
    return room && h('button', { onClick: () => room.do.add() }, room.state.count + ' by ' + room.people.length)
  }
  function App() {
    const [link, setLink] = useState(location.hash)
    async function create() {
      const room = await openRoom({ ...app, link: '' })
      await room.leave()
      setLink((location.hash = room.secret))
    }
    return [h('button', { key: 'new', onClick: create }, 'New'), link && h(Counter, { key: 'room', link })]
  }
  createRoot(document.querySelector('main')).render(h(StrictMode, null, h(App)))
</script>`

beforeAll(async () => {
  await packed.install('vite', 'react', 'react-dom')
  const files = { 'index.html': PAGE, 'use-room.js': block('use-room.js'), 'vite.config.js': block('vite.config.js') }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(packed.folder, name), text)
}, 300_000)
afterAll(() => packed.remove())

async function visit(link: string) {
  const machine = await startChromium()
  onTestFinished(() => machine.discard())
  const page = await machine.context.newPage()
  page.setDefaultTimeout(60_000)
  await page.goto(link)
  return { page, button: (name: string) => page.getByRole('button', { name, exact: true }) }
}

test.skipIf(!isPosix)(
  "the guide's React hook opens a room, and leaves it when the link changes",
  { timeout: 180_000 },
  async () => {
    const ada = await visit(await startApp(packed.folder, 'node node_modules/vite/bin/vite.js --port $PORT'))
    await ada.button('New').click()
    await ada.button('0 by 1').click()
    const ben = await visit(ada.page.url())
    await ben.button('1 by 2').click()
    await ada.button('2 by 2').waitFor()
    await ada.button('New').click()
    await Promise.all([ada.button('0 by 1').waitFor(), ben.button('2 by 1').waitFor()])
    expect(ada.page.url()).not.toBe(ben.page.url())
  },
)
