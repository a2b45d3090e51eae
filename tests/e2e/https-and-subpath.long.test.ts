/** One list reached by http on localhost and by https under another host name, with the page served from a subpath. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { ownCertificate } from '../../server/http/certificate.ts'
import { startServer } from '../../server/server.ts'
import { startChromium } from '../support/browser.ts'
import { forceNewCluster } from '../support/force-new-cluster.ts'
import { builtPage, type Site } from '../support/site.ts'
import { TestEnvironment } from '../support/environment.ts'
import type { Scenario } from '../support/environment.ts'

async function serve(): Promise<Site> {
  const folder = await mkdtemp(join(tmpdir(), 'flotilla-'))
  const https = { port: 0, ...(await ownCertificate(folder, ['localhost'])) }
  const server = await startServer({
    port: 0,
    https,
    stun: 0,
    dist: await builtPage(),
    publicUrl: 'http://localhost/lists/',
  })
  const close = async (): Promise<void> => {
    await server.close()
    await rm(folder, { recursive: true })
  }
  return { url: `http://localhost:${server.port}/lists/`, close }
}

/** Under this host name, the http server is not a secure context. */
const ELSEWHERE = 'flotilla.test'
const args = ['--ignore-certificate-errors', `--host-resolver-rules=MAP ${ELSEWHERE} 127.0.0.1`]
const environment = new TestEnvironment(serve, () => startChromium({ args }))
afterAll(() => environment.close())

async function allowHttpsOrigin(scenario: Scenario): Promise<void> {
  const port = /<meta name="secure" content="(\d+)"/.exec(await (await fetch(scenario.url)).text())![1]
  scenario.allowHost(`https://${ELSEWHERE}:${port}`)
}

test('a page under a subpath requests nothing outside it, and a guest that switches to https becomes a voter', () =>
  environment.play(async (scenario) => {
    const first = await scenario.createList('A', 'A1', 'Ways in')
    const guest = await scenario.open('B', 'B2', first.link.replace('localhost', ELSEWHERE))
    await scenario.until('the guest has joined', async () => {
      const { id, members } = (await first.status())!
      return members.some(({ node }) => node !== id)
    })
    await allowHttpsOrigin(scenario)
    const slip = guest.notice('This page forgets the list when you close it')
    await slip.getByRole('button', { name: 'Open with HTTPS' }).click()
    await slip.waitFor({ state: 'detached' })
    await scenario.untilJoined([first, guest])
    await guest.add('By https')
    expect(await scenario.agree()).toEqual(['By https'])
    const paths = first.requests.filter((url) => !/^(?:data|blob):/.test(url)).map((url) => new URL(url).pathname)
    expect(paths.filter((path) => !path.startsWith('/lists/'))).toEqual([])
  }))

test('G4: a guest with the only copy of a list opens an https tab, which forces a new cluster and stores the list', () =>
  environment.play(async (scenario) => {
    const first = await scenario.createList('A', 'A1', 'Last copy')
    const guest = await scenario.open('B', 'B2', first.link.replace('localhost', ELSEWHERE))
    await first.add('Tent')
    await scenario.agree()
    await first.close()
    await allowHttpsOrigin(scenario)
    const opened = guest.context.waitForEvent('page')
    await guest.notice('Waiting for').getByRole('button', { name: 'Open with HTTPS' }).click()
    const beside = scenario.adopt(await opened, 'by https')
    await forceNewCluster(beside)
    await scenario.until('both may edit', async () =>
      (await scenario.statuses([guest, beside])).every(({ leader }) => leader !== null),
    )
    await guest.add('Stove')
    await beside.add('Rope')
    expect((await scenario.agree()).toSorted()).toEqual(['Rope', 'Stove', 'Tent'])
    await guest.close()
    await beside.reload()
    await scenario.until('the list is stored there', async () => (await beside.items()).length === 3)
  }))
