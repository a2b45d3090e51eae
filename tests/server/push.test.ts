/** A tab's code for Web Push, a real server, and a push service on loopback. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { globalAgent } from 'node:https'
import type { AddressInfo } from 'node:net'
import { io } from 'socket.io-client'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { buildPush, createAddress, refusedHost, reportRefusedHost, sendPush } from '../../client/network/web-push.ts'
import { attachSignaling, type SignalingOptions } from '../../server/attach.ts'
import { startServer, type ServerOptions } from '../../server/server.ts'
import { readSettings } from '../../server/settings.ts'
import { SERVER_LIMITS, type PushLimits } from '../../server/signaling/limits.ts'
import { allowedEndpoint, PUSH_HOSTS } from '../../server/signaling/push-hosts.ts'
import { systemClock } from '../../shared/adapters/clock.ts'
import { connectSignaling } from '../../shared/adapters/signaling-client.ts'
import type { PushChannel } from '../../shared/mesh/types.ts'
import { claimsOf, PushService } from '../support/push-service.ts'

const MESSAGE = { title: 'Groceries 🛒', body: '<b>marmalade</b>' }
const ID = 'A'.repeat(22)

let service: PushService
let address: string
beforeEach(async () => {
  vi.stubGlobal('location', new URL('https://lists.example.org/'))
  service = await PushService.start()
  globalAgent.options.ca = service.pem
  address = await createAddress(service.subscribe)
})
afterEach(() => service.close())

async function join(url: string): Promise<PushChannel> {
  const clock = systemClock()
  const ignore = (): void => {}
  const events = { up: ignore, down: ignore, full: ignore, joined: ignore, left: ignore, signal: ignore, count: ignore }
  const client = connectSignaling({ url, request: { room: ID, tab: ID, token: ID }, clock }, events)
  onTestFinished(() => [client.close(), clock.close()].forEach(ignore))
  await expect.poll(() => client.push!.offer()).not.toBeUndefined()
  return client.push!
}

async function serve(options: Partial<ServerOptions> = {}, limits: Partial<PushLimits> = {}) {
  const logged: unknown[] = []
  const server = await startServer({
    port: 0,
    push: { hosts: [service.host] },
    limits: { push: { ...SERVER_LIMITS.push, ...limits } },
    log: (...line) => void logged.push(line),
    ...options,
  })
  onTestFinished(() => server.close())
  const channel = await join(server.here)
  /** Resolves to the outcome, or to the error's code and cause. */
  const notify = async (to = address) =>
    sendPush(channel, await buildPush(to, MESSAGE, channel.offer()?.contact)).catch(({ code, cause }) => [code, cause])
  return { server, channel, notify, logged }
}

test('N19a: a message reaches the push service signed and encrypted, and the server logs nothing of it', async () => {
  const { server, notify, logged } = await serve()
  const before = logged.length
  expect(await notify()).toBe('sent')
  const [push] = service.received
  expect(service.read(push!)).toEqual({ version: 1, ...MESSAGE })
  expect(push!.body.includes('marmalade')).toBe(false)
  expect(Object.keys(push!.headers).toSorted().join(' ')).toBe(
    'authorization connection content-encoding content-length content-type host ttl urgency',
  )
  const { sub, exp } = claimsOf(push!.headers.authorization)
  expect([sub, Math.round((exp - Date.now() / 1_000) / 3_600)]).toEqual(['https://lists.example.org', 12])
  expect([logged.length, server.counts()['push:sent']]).toEqual([before, 1])
})

test('N19a: a sender names the contact that the operator has set', async () => {
  const { notify } = await serve({ push: { hosts: [service.host], contact: 'mailto:ann@example.org' } })
  await notify()
  expect(claimsOf(service.received[0]!.headers.authorization).sub).toBe('mailto:ann@example.org')
})

test.each([
  ['https://example.org/lists/', 'https://example.org'],
  ['http://example.org/', undefined],
  ['https://pi.local:3443/', undefined],
])('N19a: with the public address %s, the default contact is %s', async (publicUrl, contact) => {
  expect((await serve({ publicUrl })).channel.offer()?.contact).toBe(contact)
})

test('N19d: the log names an unlisted host and a refusing service once each, and no endpoint', async () => {
  const unlisted = await PushService.start()
  onTestFinished(() => unlisted.close())
  const { notify, logged } = await serve()
  logged.length = 0
  service.respond = (response) => response.writeHead(403).end()
  const other = await createAddress(unlisted.subscribe)
  for (const to of [other, address, other, address]) await notify(to)
  expect(logged).toEqual([
    ['push-refused', { host: unlisted.host, why: 'unknown-host' }],
    ['push-refused', { host: service.host, why: 403 }],
  ])
})

test('N19d: a tab learns from the offer that its push service is unlisted, and has the server log that', async () => {
  const { channel, logged } = await serve({ push: { hosts: ['push.invalid'] } })
  expect(refusedHost(channel, address)).toBe(service.host)
  reportRefusedHost(channel, service.host)
  await expect.poll(() => logged).toContainEqual(['push-refused', { host: service.host, why: 'unknown-host' }])
})

test('O37b: every push message has the same size, and an overlong text or a malformed address is refused', async () => {
  const sizeOf = async (body: string) => (await buildPush(address, { title: '', body })).body.length
  expect(await sizeOf('é'.repeat(1_000))).toBe(await sizeOf(''))
  await expect(sizeOf('é'.repeat(1_025))).rejects.toMatchObject({ code: 'too-long' })
  const notOnCurve = address.replace(/\.[\w-]{87}/, `.B${'A'.repeat(86)}`)
  for (const malformed of [undefined, '', {}, address.slice(1), address.replace('https', 'http'), notOnCurve]) {
    await expect(buildPush(malformed, MESSAGE)).rejects.toMatchObject({ code: 'address' })
  }
})

test('O37b: an ended subscription is gone, and a message with the key of another one is refused', async () => {
  const { notify } = await serve()
  const other = (await createAddress(service.subscribe)).split('.')
  expect(await notify(address.split('.').with(3, other[3]!).with(4, other[4]!).join('.'))).toEqual(['refused', 403])
  service.subscriptions.clear()
  expect(await notify()).toBe('gone')
})

test('N19b: the server neither requests an unlisted host nor follows a redirect to it', async () => {
  const unlisted = await PushService.start()
  onTestFinished(() => unlisted.close())
  const { notify } = await serve()
  const [listed, other] = [service.host, unlisted.host]
  for (const host of [
    other,
    `${listed}@${other}`,
    `${other}#@${listed}`,
    `${other}\\@${listed}`,
    `${other}/${listed}`,
  ]) {
    expect(await notify(address.replace(listed, host))).toEqual(['refused', 'unknown-host'])
  }
  service.respond = (response) => response.writeHead(307, { location: `https://${other}/` }).end()
  expect(await notify()).toEqual(['refused', 307])
  expect(unlisted.connections).toBe(0)
})

test.each([
  ['https://fcm.googleapis.com/fcm/send/a', true],
  ['https://jmt17.google.com/fcm/send/a', true],
  ['https://WEB.push.apple.com:443/a', true],
  ['https://wns2-am3p.notify.windows.com/w/?token=a', true],
  ['https://updates.push.services.mozilla.com/wpush/v2/a', true],
  ['http://fcm.googleapis.com/a', false],
  ['https://fcm.googleapis.com:8443/a', false],
  ['https://web.push.apple.com:8443/a', false],
  ['https://user@fcm.googleapis.com/a', false],
  ['https://fcm.googleapis.com.example.org/a', false],
  ['https://notpush.apple.com/a', false],
  ['https://example.org/.push.apple.com', false],
  ['fcm.googleapis.com', false],
])('N19b: the default list of push services allows %s: %s', (endpoint, isAllowed) => {
  expect(allowedEndpoint(endpoint, PUSH_HOSTS) !== null).toBe(isAllowed)
})

test('N19c: a push service that hangs takes only the allowed number of requests, until they time out', async () => {
  const { channel, notify } = await serve({}, { inFlight: { address: 2, total: 9 }, timeout: 3_000 })
  service.respond = () => {}
  const request = await buildPush(address, MESSAGE)
  const answers = await Promise.all([1, 2, 3].map(() => channel.send(request)))
  expect(answers.map((answer) => (answer as { refusal: string }).refusal)).toEqual([
    'no-answer',
    'no-answer',
    'too-fast',
  ])
  service.respond = (response) => response.destroy()
  expect(await notify()).toEqual(['unreachable', undefined])
  service.respond = null
  expect(await notify()).toBe('sent')
})

test('N19c: the server refuses push messages beyond the rate of an address', async () => {
  const { notify } = await serve({}, { rate: { burst: 2, perSecond: 0 } })
  expect([await notify(), await notify(), await notify()]).toEqual(['sent', 'sent', ['refused', 'too-fast']])
})

test('N19c: the server forwards nothing for a socket that has not joined, nor a large body or a malformed header', async () => {
  const { server, channel } = await serve()
  const request = await buildPush(address, MESSAGE)
  const stranger = io(server.here, { transports: ['websocket'], forceNew: true })
  onTestFinished(() => void stranger.disconnect())
  expect(await stranger.emitWithAck('push', request)).toMatchObject({ refusal: 'not-joined' })
  expect(await channel.send({ ...request, body: new Uint8Array(4_097) })).toMatchObject({ refusal: 'too-large' })
  const authorization = `${request.authorization}\r\nhost: example.org`
  expect(await channel.send({ ...request, authorization })).toMatchObject({ refusal: 'malformed' })
  expect(service.connections).toBe(0)
})

test('N19a: a tab sends no push message to a server that offers none', async () => {
  const { server, notify } = await serve({ push: undefined })
  expect(await notify()).toEqual(['off', undefined])
  expect(Object.keys(server.counts()).filter((name) => name.startsWith('refused'))).toEqual([])
})

test('N19a: attachSignaling offers push and takes the route of the worker only if asked', async () => {
  const attach = async (options: SignalingOptions) => {
    const http = createServer((_, response) => response.end('the app'))
    const attached = attachSignaling(http, options)
    onTestFinished(() => attached.close().then(() => void http.close()))
    await once(http.listen(0), 'listening')
    const url = `http://localhost:${(http.address() as AddressInfo).port}/flotilla/`
    const worker = await (await fetch(`${url}push-worker.js`)).text()
    return [(await join(url)).offer(), worker === 'the app']
  }
  expect(await attach({})).toEqual([null, true])
  const push = { hosts: [service.host], contact: 'ann@example.org' }
  expect(await attach({ push })).toEqual([{ contact: 'mailto:ann@example.org', hosts: [service.host] }, false])
  for (const wrong of ['yes', [service.host], { hosts: [] }, { hosts: ['a/b'] }, { contact: 'Ann <a@b.c>' }]) {
    expect(() => attachSignaling(createServer(), { push: wrong as never })).toThrow('`push` must be true')
  }
})

test('PUSH_HOSTS replaces the push services or turns them off, as people write it', () => {
  const pushOf = (PUSH: string) => {
    const settings = readSettings({ PUSH_HOSTS: PUSH }, '')
    return 'wrong' in settings ? settings.wrong[0] : settings.push?.hosts
  }
  expect([pushOf(''), pushOf('OFF')]).toEqual([PUSH_HOSTS, undefined])
  expect(pushOf('"https://Push.example.org/, *.example.net:8443 a.example:443"')).toEqual([
    'push.example.org',
    '*.example.net:8443',
    'a.example',
  ])
  for (const wrong of ['*', '*.org', 'http://a.example', 'a.example/push', 'a.example:99999']) {
    expect(pushOf(wrong)).toContain(`PUSH_HOSTS=${wrong}: expected hosts like`)
  }
})
