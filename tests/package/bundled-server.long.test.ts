/** A server whose bundle contains Flotilla, deployed without `node_modules`. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { build } from 'vite'
import { expect, onTestFinished, test } from 'vitest'
import { ROOT, run } from './packed.ts'

const SERVER = `
  import { createServer } from 'node:http'
  import { openRoom } from 'flotilla'
  import { attachSignaling } from 'flotilla/server'

  const http = createServer()
  const server = attachSignaling(http)
  await new Promise((resolve) => http.listen(0, 'localhost', resolve))
  const link = 'http://localhost:' + http.address().port + '/'
  const app = { start: { count: 0 }, commands: { add: (state) => ++state.count } }
  const first = await openRoom({ ...app, link, server })
  const second = await openRoom({ ...app, link: first.link })
  const count = await second.do.add()
  const library = await (await fetch(link + 'flotilla/room.js')).text()
  const folder = await openRoom({ ...app, link, server, folder: 'room' }).then(() => 'opened', (error) => error.message)
  console.log(JSON.stringify({ count, library, folder }))
  process.exit()`

test('in a bundled server signaling works, and room.js and a folder fail with the setting that they need', async () => {
  const root = mkdtempSync(join(tmpdir(), 'bundled-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  writeFileSync(join(root, 'server.js'), SERVER)
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }')
  const alias = {
    'flotilla/server': join(ROOT, 'library/server.ts'),
    flotilla: join(ROOT, 'library/room/open-in-node.ts'),
  }
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    resolve: { alias },
    ssr: { noExternal: true },
    build: { ssr: 'server.js' },
  })
  // Without NODE_PATH, through which the bundle could find this checkout's packages.
  const { stdout } = await run(process.execPath, ['dist/server.js'], { cwd: root, env: {} })
  const setting = expect.stringMatching(/serverExternalPackages.*ssr\.external/)
  expect(JSON.parse(stdout)).toEqual({ count: 1, library: setting, folder: setting })
})
