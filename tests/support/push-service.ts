/**
 * A push service on loopback: RFC 8030 and 8292 towards senders, and Mozilla's WebSocket protocol towards Firefox. It
 * checks signatures and decrypts with `node:crypto`, independently of the sender's code.
 */
import {
  createDecipheriv,
  createECDH,
  createPublicKey,
  hkdfSync,
  randomBytes,
  randomUUID,
  verify,
  type ECDH,
} from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import type { IncomingHttpHeaders, ServerResponse } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { WebSocketServer, type WebSocket } from 'ws'
import { ownCertificate, type Certificate } from '../../server/http/certificate.ts'

export interface ReceivedPush {
  readonly channel: string
  readonly headers: IncomingHttpHeaders
  readonly body: Buffer
}

let certificate: Promise<Certificate> | undefined

export class PushService {
  /** Every request, whatever its answer. */
  readonly received: ReceivedPush[] = []
  /** The VAPID key of each subscription, by channel. */
  readonly subscriptions = new Map<string, Buffer>()
  /** Replaces the service's own answers while it is set. */
  respond: ((response: ServerResponse) => unknown) | null = null
  /** The number of TCP connections that it has accepted. */
  connections = 0
  /** The number of messages that a browser has handled. */
  acknowledged = 0
  readonly pem: string
  readonly #folder = mkdtempSync(join(tmpdir(), 'push-'))
  readonly #https: ReturnType<typeof createServer>
  readonly #sockets = new WebSocketServer({ host: '127.0.0.1', port: 0 })
  readonly #browsers = new Map<string, WebSocket>()
  readonly #keys = new Map<string, { readonly ecdh: ECDH; readonly auth: Buffer }>()

  private constructor(own: Certificate) {
    this.pem = own.cert
    writeFileSync(join(this.#folder, 'ca.pem'), this.pem)
    this.#https = createServer(own, async (request, response) => {
      const push = { channel: request.url!.slice(1), headers: request.headers, body: await buffer(request) }
      this.received.push(push)
      if (this.respond === null) response.writeHead(this.#deliver(push)).end()
      else this.respond(response)
    })
    this.#https.on('connection', () => this.connections++)
    this.#sockets.on('connection', (socket) =>
      socket.on('message', (data) => this.#answer(socket, JSON.parse((data as Buffer).toString()))),
    )
  }

  static async start(): Promise<PushService> {
    const service = new PushService(await (certificate ??= ownCertificate(null, ['localhost'])))
    await Promise.all([once(service.#https.listen(0, 'localhost'), 'listening'), once(service.#sockets, 'listening')])
    return service
  }

  get host(): string {
    return `localhost:${(this.#https.address() as AddressInfo).port}`
  }

  /** The environment of a server process that forwards only to this service. */
  get serverSettings(): Record<string, string> {
    return { PUSH_HOSTS: this.host, NODE_EXTRA_CA_CERTS: join(this.#folder, 'ca.pem') }
  }

  /** The preferences of a Firefox that subscribes here, and may notify. */
  get firefoxPreferences(): Record<string, boolean | number | string> {
    return {
      'dom.push.connection.enabled': true,
      'dom.push.serverURL': `ws://127.0.0.1:${(this.#sockets.address() as AddressInfo).port}/`,
      'dom.push.testing.allowInsecureServerURL': true,
      'permissions.default.desktop-notification': 1,
      'alerts.useSystemBackend': false,
      'network.manage-offline-status': false,
    }
  }

  /** Stands in for `PushManager.subscribe`. `read` decrypts the messages of such a subscription. */
  readonly subscribe = async (key: ArrayBuffer): Promise<PushSubscription> => {
    const [channel, ecdh, auth] = [randomUUID(), createECDH('prime256v1'), randomBytes(16)]
    const keys = { p256dh: Uint8Array.from(ecdh.generateKeys()).buffer, auth: Uint8Array.from(auth).buffer }
    this.#keys.set(channel, { ecdh, auth })
    this.subscriptions.set(channel, Buffer.from(key))
    return { endpoint: `https://${this.host}/${channel}`, getKey: (name: 'auth') => keys[name] } as PushSubscription
  }

  /** RFC 8291 and 8188. */
  read({ channel, body }: Pick<ReceivedPush, 'channel' | 'body'>): unknown {
    const { ecdh, auth } = this.#keys.get(channel)!
    const [salt, sender, record] = [body.subarray(0, 16), body.subarray(21, 86), body.subarray(86)]
    const info = Buffer.concat([Buffer.from('WebPush: info\0'), ecdh.getPublicKey(), sender])
    const material = Buffer.from(hkdfSync('sha256', ecdh.computeSecret(sender), auth, info, 32))
    const derive = (name: string, length: number) =>
      Buffer.from(hkdfSync('sha256', material, salt, `Content-Encoding: ${name}\0`, length))
    const decipher = createDecipheriv('aes-128-gcm', derive('aes128gcm', 16), derive('nonce', 12))
    decipher.setAuthTag(record.subarray(-16))
    const plaintext = Buffer.concat([decipher.update(record.subarray(0, -16)), decipher.final()])
    if (plaintext.at(-1) !== 2) throw new Error('the message has no final record')
    return JSON.parse(String(plaintext.subarray(0, -1)))
  }

  async close(): Promise<void> {
    for (const socket of this.#sockets.clients) socket.terminate()
    this.#sockets.close()
    this.#https.closeAllConnections()
    await once(this.#https.close(), 'close')
    rmSync(this.#folder, { recursive: true })
  }

  #deliver({ channel, headers, body }: ReceivedPush): number {
    const key = this.subscriptions.get(channel)
    if (key === undefined) return 410
    if (!isSignedBy(key, headers.authorization) || claimsOf(headers.authorization).aud !== `https://${this.host}`) {
      return 403
    }
    const message = { channelID: channel, version: randomUUID(), data: body.toString('base64url') }
    const encoding = headers['content-encoding']
    this.#browsers
      .get(channel)
      ?.send(JSON.stringify({ messageType: 'notification', ...message, headers: { encoding } }))
    return 201
  }

  #answer(socket: WebSocket, { messageType, channelID = '', key = '' }: Partial<Record<string, string>>): void {
    const answer = (fields: object): void => socket.send(JSON.stringify({ messageType, status: 200, ...fields }))
    if (messageType === 'hello') answer({ uaid: randomUUID().replaceAll('-', ''), use_webpush: true })
    else if (messageType === 'ack') this.acknowledged++
    else if (messageType === 'register') {
      this.subscriptions.set(channelID, Buffer.from(key, 'base64url'))
      this.#browsers.set(channelID, socket)
      answer({ channelID, pushEndpoint: `https://${this.host}/${channelID}` })
    } else if (messageType === 'unregister') {
      this.subscriptions.delete(channelID)
      answer({ channelID })
    }
  }
}

const partsOf = (authorization = '') => /^vapid t=([^.]+)\.([^.]+)\.(\S+), k=(\S+)$/.exec(authorization)?.slice(1) ?? []

export const claimsOf = (authorization: string | undefined): { aud: string; sub: string; exp: number } =>
  JSON.parse(String(Buffer.from(partsOf(authorization)[1]!, 'base64url')))

function isSignedBy(key: Buffer, authorization: string | undefined): boolean {
  const [header, claims, signature = '', claimed] = partsOf(authorization)
  if (claimed !== key.toString('base64url')) return false
  const [x, y] = [key.subarray(1, 33).toString('base64url'), key.subarray(33).toString('base64url')]
  const publicKey = createPublicKey({ format: 'jwk', key: { kty: 'EC', crv: 'P-256', x, y } })
  const options = { key: publicKey, dsaEncoding: 'ieee-p1363' } as const
  return verify('sha256', Buffer.from(`${header}.${claims}`), options, Buffer.from(signature, 'base64url'))
}
