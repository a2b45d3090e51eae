/** Tests a list that two servers on one Redis both keep. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { NodeBrowser } from '../support/node-tab.ts'
import { hasRedis, startRedis } from '../support/redis.ts'
import { ended, start } from './fixture.ts'

describe.runIf(hasRedis)('Keepers on servers that share a Redis', () => {
  let redis: Awaited<ReturnType<typeof startRedis>>
  beforeAll(async () => {
    redis = await startRedis()
  })
  afterAll(() => redis.stop())

  const server = (options: object) => start({}, { redis: redis.url, ...options })

  test('a list kept by two servers loses no edit when one server and its disk are gone', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
    ended.push(() => rmSync(folder, { recursive: true }))
    const [one, two] = [await server({ keep: join(folder, 'one') }), await server({ keep: join(folder, 'two') })]
    const browser = new NodeBrowser(one.port)
    const secret = await browser.createList('Tent')
    const tab = await browser.open(secret)
    expect(await tab.keep(true)).toBeNull()
    await tab.until(({ client }) => client.status.peers.filter(({ tab: id }) => id.startsWith('00000000')).length === 2)
    await tab.until(({ client: { status } }) => status.members.length === 3 && status.leader !== status.id)
    expect(await tab.add('Lamp')).toMatchObject({ ok: true })
    tab.close()
    await one.close()
    const next = await new NodeBrowser(two.port).open(secret)
    await next.until(({ items }) => items.length === 2)
    next.close()
  })

  test('an empty server replaces a lost second keeper, and deletes the list if it was stopped while that server was down', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'keeper-'))
    ended.push(() => rmSync(folder, { recursive: true }))
    const [one, lost] = [await server({ keep: join(folder, 'one') }), await server({ keep: join(folder, 'lost') })]
    const browser = new NodeBrowser(one.port)
    const tab = await browser.open(await browser.createList('Tent'))
    const keepers = (count: number) =>
      tab.until(({ client }) => client.status.peers.filter(({ tab: id }) => id.startsWith('00000000')).length === count)
    const keptCount = async ({ port }: { readonly port: number }): Promise<string | undefined> =>
      /^flotilla_kept_lists (\d+)$/m.exec(await (await fetch(`http://localhost:${port}/metrics`)).text())?.[1]
    expect(await tab.keep(true)).toBeNull()
    await keepers(2)
    await lost.close()
    await keepers(1)
    const next = await server({ keep: join(folder, 'next') })
    await keepers(2)
    expect(await keptCount(next)).toBe('1')
    await next.close()
    expect(await tab.keep(false)).toBeNull()
    const again = await server({ keep: join(folder, 'next') })
    await expect.poll(() => keptCount(again)).toBe('0')
    tab.close()
  })
})
