/** The mesh between real pages: the contract of the Transport, and cases that need real links and a real signaling server. */
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { startServer } from '../../server/server.ts'
import { transportScenes } from '../contract/transport.ts'
import { joined } from '../server/fixture.ts'
import { bytesOf, hears, isSignaling, isUp, openMeshSite, PageEnvironment, until, type MeshSite } from '../support/mesh-pages.ts'
import type { Probe } from '../support/mesh-page/page.ts'

declare const probe: Probe

let site: MeshSite
beforeAll(async () => void (site = await openMeshSite()))
afterAll(() => site?.close())

let environment: PageEnvironment
afterEach(() => environment.close())

describe('Transport over simple-peer between pages of Chromium', () => {
  for (const { title, play } of transportScenes) {
    test(title, async () => {
      environment = new PageEnvironment(site)
      await play(environment)
      expect(environment.problems).toEqual([])
    })
  }
})

describe('Links and the signaling server', () => {
  test('links outlive the signaling server, and a new one on its port introduces a third tab', async () => {
    environment = new PageEnvironment(site)
    const mortal = await startServer({ port: 0, dist: site.dist })
    const [a, b] = [await environment.greeting(mortal.port), await environment.greeting(mortal.port)]
    await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
    await mortal.close()
    await Promise.all([until(a, isSignaling('down')), until(b, isSignaling('down'))])
    await a.call('send', b.id, bytesOf('without it'))
    await until(b, hears('without it'))

    const risen = await startServer({ port: mortal.port, dist: site.dist })
    try {
      const c = await environment.greeting(risen.port)
      await Promise.all([until(c, isUp(a)), until(c, isUp(b)), until(a, isUp(c)), until(b, isUp(c))])
      // There is one connection for each pair, and none was made twice.
      const counts = await Promise.all([a.counts(), b.counts(), c.counts()])
      expect(counts.map((count) => count['attempt:made'])).toEqual([2, 2, 2])
    } finally {
      await environment.close()
      await risen.close()
    }
  })

  test('if page and signaling have different origins, the page is introduced at the other one', async () => {
    environment = new PageEnvironment(site)
    const signaling = await startServer({ port: 0 })
    const page = await startServer({ port: 0, dist: site.dist, connectTo: [`http://localhost:${signaling.port}`] })
    try {
      const [a, b] = [await environment.greeting(page.port), await environment.greeting(page.port)]
      await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
      expect([signaling.counts()['joined'], page.counts()['joined']]).toEqual([2, undefined])
      // If a policy forbade it, the browser would have reported that here.
      expect(environment.problems).toEqual([])
    } finally {
      await environment.close()
      await Promise.all([signaling.close(), page.close()])
    }
  })

  test('junk from a hostile signaling server ends in counts, and the link that is up does not notice', async () => {
    environment = new PageEnvironment(site)
    const [a, b] = [await environment.greeting(), await environment.greeting()]
    await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
    // A third socket in the room can send anything to both.
    const hostile = await joined(site.server.port, '0hostile', environment.keys.room)
    const before = await Promise.all([a.counts(), b.counts()])
    const signals = [
      '{}',
      'null',
      '{"type":"offer"}',
      '{"type":"offer","epoch":1,"sdp":"v=0\\r\\n"}',
      '{"type":"answer","epoch":1,"sdp":"x"}',
      '{"type":"candidates","epoch":1,"candidates":[{}]}',
      '\0\xff',
    ]
    for (const { id } of [a, b]) for (const text of signals) await hostile.ask('signal', { to: id, bytes: Buffer.from(text, 'latin1') })
    await expect
      .poll(async () => (await a.counts())['refused:signal'], { timeout: 60_000 })
      .toBe((before[0]['refused:signal'] ?? 0) + signals.length)
    hostile.socket.disconnect()
    await a.call('send', b.id, bytesOf('still here'))
    await until(b, hears('still here'))
    expect(environment.problems).toEqual([])
  })

  test('a message that may be lost has a channel of its own, where nothing waits for it', async () => {
    environment = new PageEnvironment(site)
    const [a, b] = [await environment.greeting(), await environment.greeting()]
    await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
    const sent = await a.page.evaluate(
      async ([tab, words]) => {
        const channels: string[] = []
        const { send } = RTCDataChannel.prototype as { readonly send: (this: RTCDataChannel, data: unknown) => void }
        RTCDataChannel.prototype.send = function (data: unknown) {
          channels.push(`${this.label}, ordered: ${this.ordered}, sent again: ${this.maxRetransmits ?? 'until it arrives'}`)
          send.call(this, data)
        }
        // The channel is used once something has come over it.
        while (!channels.some((channel) => channel.startsWith('loose'))) {
          probe.call('send', [tab, words, true])
          await new Promise((resolve) => setTimeout(resolve, 20))
        }
        return channels
      },
      [b.id, bytesOf('a caret')] as const,
    )
    expect(sent.at(-1)).toBe('loose, ordered: false, sent again: 0')
    await until(b, hears('a caret'))
  })

  test('a page that is closed says goodbye in pagehide', async () => {
    environment = new PageEnvironment(site)
    const [a, b] = [await environment.greeting(), await environment.greeting()]
    await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
    await a.page.evaluate(([tab, words]) => addEventListener('pagehide', () => probe.call('farewell', [[[tab, words]]])), [
      b.id,
      bytesOf('I go'),
    ] as const)
    await environment.pages.get(a.id)!.close()
    await until(b, hears('I go'))
    await until(b, (event) => event.type === 'down' && event.tab === a.id)
  })
})
