/**
 * The mesh between real pages: the Transport contract, and cases that need real peer links and a real signaling server.
 */
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { startServer } from '../../server/server.ts'
import { transportScenarios } from '../contract/transport.ts'
import { joined } from '../server/fixture.ts'
import {
  bytesOf,
  isMessage,
  isSignaling,
  isUp,
  openMeshSite,
  PageEnvironment,
  until,
  type MeshSite,
} from '../support/mesh-pages.ts'
import type { Probe } from '../support/mesh-page/page.ts'

declare const probe: Probe

let site: MeshSite
beforeAll(async () => void (site = await openMeshSite()))
afterAll(() => site?.close())

let environment: PageEnvironment
afterEach(() => environment.close())

describe('Transport over simple-peer between pages of Chromium', () => {
  for (const { title, play } of transportScenarios) {
    test(title, async () => {
      environment = new PageEnvironment(site)
      await play(environment)
      expect(environment.problems).toEqual([])
    })
  }
})

describe('peer links and the signaling server', () => {
  test('peer links survive a signaling server restart, and a third tab connects through the new server', async () => {
    environment = new PageEnvironment(site)
    const firstServer = await startServer({ port: 0, dist: site.dist })
    const [a, b] = [
      await environment.openWithHello(firstServer.port),
      await environment.openWithHello(firstServer.port),
    ]
    await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
    await firstServer.close()
    await Promise.all([until(a, isSignaling('down')), until(b, isSignaling('down'))])
    await a.call('send', b.id, bytesOf('without it'))
    await until(b, isMessage('without it'))

    const restarted = await startServer({ port: firstServer.port, dist: site.dist })
    try {
      const c = await environment.openWithHello(restarted.port)
      await Promise.all([until(c, isUp(a)), until(c, isUp(b)), until(a, isUp(c)), until(b, isUp(c))])
      // Each pair made exactly one connection attempt.
      const counts = await Promise.all([a.counts(), b.counts(), c.counts()])
      expect(counts.map((count) => count['attempt:made'])).toEqual([2, 2, 2])
    } finally {
      await environment.close()
      await restarted.close()
    }
  })

  test('tabs connect through a signaling server on a different origin than the page', async () => {
    environment = new PageEnvironment(site)
    const signaling = await startServer({ port: 0 })
    const page = await startServer({ port: 0, dist: site.dist, connectTo: [`http://localhost:${signaling.port}`] })
    try {
      const [a, b] = [await environment.openWithHello(page.port), await environment.openWithHello(page.port)]
      await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
      expect([signaling.counts()['joined'], page.counts()['joined']]).toEqual([2, undefined])
      // A Content Security Policy violation would show up here.
      expect(environment.problems).toEqual([])
    } finally {
      await environment.close()
      await Promise.all([signaling.close(), page.close()])
    }
  })

  test('malformed signals are counted as refused and do not disturb an established peer link', async () => {
    environment = new PageEnvironment(site)
    const [a, b] = [await environment.openWithHello(), await environment.openWithHello()]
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
    for (const { id } of [a, b]) {
      for (const text of signals) await hostile.ask('signal', { to: id, bytes: Buffer.from(text, 'latin1') })
    }
    await expect
      .poll(async () => (await a.counts())['refused:signal'], { timeout: 60_000 })
      .toBe((before[0]['refused:signal'] ?? 0) + signals.length)
    hostile.socket.disconnect()
    await a.call('send', b.id, bytesOf('still here'))
    await until(b, isMessage('still here'))
    expect(environment.problems).toEqual([])
  })

  test('a lossy message is sent on a separate data channel that is unordered and never retransmits', async () => {
    environment = new PageEnvironment(site)
    const [a, b] = [await environment.openWithHello(), await environment.openWithHello()]
    await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
    const sent = await a.page.evaluate(
      async ([tab, payload]) => {
        const channels: string[] = []
        const { send } = RTCDataChannel.prototype as { readonly send: (this: RTCDataChannel, data: unknown) => void }
        RTCDataChannel.prototype.send = function (data: unknown) {
          channels.push(
            `${this.label}, ordered: ${this.ordered}, sent again: ${this.maxRetransmits ?? 'until it arrives'}`,
          )
          send.call(this, data)
        }
        // The lossy channel is used only after something has arrived on it.
        while (!channels.some((channel) => channel.startsWith('loose'))) {
          probe.call('send', [tab, payload, true])
          await new Promise((resolve) => setTimeout(resolve, 20))
        }
        return channels
      },
      [b.id, bytesOf('a caret')] as const,
    )
    expect(sent.at(-1)).toBe('loose, ordered: false, sent again: 0')
    await until(b, isMessage('a caret'))
  })

  test('a farewell sent during pagehide reaches the peer when the page closes', async () => {
    environment = new PageEnvironment(site)
    const [a, b] = [await environment.openWithHello(), await environment.openWithHello()]
    await Promise.all([until(a, isUp(b)), until(b, isUp(a))])
    await a.page.evaluate(
      ([tab, payload]) => addEventListener('pagehide', () => probe.call('farewell', [[[tab, payload]]])),
      [b.id, bytesOf('I go')] as const,
    )
    await environment.pages.get(a.id)!.close()
    await until(b, isMessage('I go'))
    await until(b, (event) => event.type === 'down' && event.tab === a.id)
  })
})
