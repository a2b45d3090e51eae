/** The commands and the bridge of the packed package, with its server and a real page. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment } from '../support/environment.ts'
import { isPosix } from '../support/platform.ts'
import { secretsOf, serveSearchableSite, type SearchableSite } from '../support/searchable-site.ts'
import { Packed, run } from './packed.ts'

const BRIDGE_TOKEN = 'correct-horse-battery'
const packed = new Packed()
const cli = join(packed.modules, '.bin/flotilla')
let site: SearchableSite
const environment = new TestEnvironment(async () => (site = await serveSearchableSite({ STUN_PORT: 'off' }, cli)))
beforeAll(() => packed.install(), 300_000)
afterAll(() => environment.close().finally(() => packed.remove()))

test.skipIf(!isPosix)(
  'K66a: a page shows the items of a command and of the bridge, and the server can read neither',
  () =>
    environment.play(async (scenario) => {
      const first = await scenario.createList('A', 'first', 'Food')
      const { link } = first
      await enableKeeper(first, 'encrypted')
      await first.close()
      writeFileSync(join(packed.folder, 'food.link'), link)
      const options = { cwd: packed.folder, env: { ...process.env, BRIDGE_TOKEN, HOST: '' } }
      await run(process.execPath, [cli, 'add', 'food.link', 'marshmallows'], options)
      const tab = await scenario.open('A', 'second', link)
      await tab.row('marshmallows').waitFor()

      const bridge = spawn(process.execPath, [cli, 'bridge', 'food.link', '--port', '0'], options)
      onTestFinished(() => void bridge.kill('SIGKILL'))
      const [, port] = /on 127\.0\.0\.1, port (\d+)/.exec(String(await once(bridge.stdout, 'data')))!
      const request = {
        method: 'POST',
        headers: { authorization: `Bearer ${BRIDGE_TOKEN}` },
        body: '{"text":"strawberries"}',
      }
      expect((await fetch(`http://127.0.0.1:${port}/food/add`, request)).status).toBe(200)
      await tab.row('strawberries').waitFor()
      expect(await site.search(...secretsOf(link), 'marshmallows', 'strawberries')).toEqual([])
      bridge.kill()
      expect(await once(bridge, 'exit')).toEqual([0, null])
    }),
)
