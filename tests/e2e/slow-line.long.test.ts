/** A real browser behind a proxy that limits its bandwidth. tests/sim/slow-line has the variants in virtual time. */
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { DelayedNetwork, LOOPBACK } from '../bench/delayed-network.ts'
import { blockSignaling } from '../support/block-signaling.ts'
import { relaysOnly } from '../support/broken-webrtc.ts'
import { enableKeeper } from '../support/enable-keeper.ts'
import { TestEnvironment } from '../support/environment.ts'
import { serveKeeper } from '../support/site.ts'

const environment = new TestEnvironment(serveKeeper)
afterAll(() => environment.close())

const EDITS = 200

test('C1b N3d: a phone at 64 kbit/s gets 200 offline edits agreed', () =>
  environment.play(async (scenario) => {
    // The phone may reconnect by polling. If that session times out on this line, its last requests get a 400.
    scenario.allowErrors(/502|WebSocket|400 \(Bad Request\)/)
    const computer = await scenario.createList('computer', 'computer', 'Groceries')
    await computer.add('Milk')
    await enableKeeper(computer, 'encrypted')
    const network = new DelayedNetwork(0)
    onTestFinished(() => network.close())
    const link = new URL(computer.link)
    link.host = `${LOOPBACK}:${await network.proxy(Number(link.port))}`
    // A direct link would bypass the proxy.
    await relaysOnly((await environment.machine('phone')).context)
    const phone = await scenario.open('phone', 'phone', link.href)
    await phone.add('Tea')
    await phone.row('Tea').waitFor()
    expect(await scenario.agree()).toHaveLength(2)

    const reconnect = await blockSignaling(phone.page)
    await phone.reload()
    await phone.row('Tea').waitFor()
    await phone.page.evaluate((count) => {
      for (let k = 0; k < count; k++) void window.flotilla.add(`item ${k} `.padEnd(36, 'x'))
    }, EDITS)
    await expect.poll(() => phone.pendingCount()).toBe(EDITS)
    Object.assign(network, { roundTrip: 100, bandwidth: 64 })
    await reconnect()
    await scenario.until('all is agreed', async () => (await phone.pendingCount()) === 0, 90_000)
    expect(await scenario.agree()).toHaveLength(2 + EDITS)
  }))
