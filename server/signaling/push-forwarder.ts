/**
 * Forwards the Web Push messages of tabs, because push services take no cross-origin requests (N19). A client chooses
 * the endpoint, so only listed hosts are requested, and only the status comes back. Endpoints are secrets: never log one.
 */
import { request as httpsRequest } from 'node:https'
import { LIMITS } from '../../shared/limits.ts'
import {
  isRecord,
  pushOutcome,
  readBytes,
  type Answer,
  type PushOffer,
  type PushRequest,
} from '../../shared/signaling.ts'
import type { Logger } from '../log.ts'
import { AddressRate, type PushLimits } from './limits.ts'
import { allowedEndpoint, type PushSettings } from './push-hosts.ts'

const AUTHORIZATION = /^vapid t=[\w.-]{1,1024}, k=[\w-]{87}$/
const HEADERS = {
  'content-encoding': 'aes128gcm',
  'content-type': 'application/octet-stream',
  // How long the service retains the message for a browser that is off.
  ttl: String(7 * 24 * 60 * 60),
  // Otherwise a sleeping phone gets it minutes later.
  urgency: 'high',
}
/** Clients choose the hosts, so the number of log lines and their length are limited. */
const LOGGED_MAX = 100
const HOST_LENGTH_MAX = 260

export class PushForwarder {
  readonly offer: PushOffer
  readonly #hosts: readonly string[]
  readonly #limits: PushLimits
  readonly #rate: AddressRate
  readonly #log: Logger
  readonly #logged = new Set<string>()
  /** The open requests, each with the IP address of its sender. */
  readonly #inFlight = new Map<AbortController, string>()

  /** `redis` is as for `AddressRate`. */
  constructor({ hosts, contact }: PushSettings, limits: PushLimits, redis: object | null, log: Logger) {
    this.offer = contact === undefined ? { hosts } : { contact, hosts }
    this.#log = log
    this.#hosts = hosts
    this.#limits = limits
    this.#rate = new AddressRate('pushes', limits.rate, redis)
  }

  /** `address` is the sender's IP address. Never rejects. */
  async forward(value: unknown, address: string): Promise<Answer<{ readonly status: number }>> {
    const request = readPushRequest(value)
    if (request === null) return { ok: false, refusal: 'malformed' }
    if (request.body.byteLength > LIMITS.pushBytes) return { ok: false, refusal: 'too-large' }
    if (!(await this.#rate.take(address)) || this.#isFull(address)) return { ok: false, refusal: 'too-fast' }
    const url = allowedEndpoint(request.endpoint, this.#hosts)
    const status = url === null ? undefined : await this.#post(url, request, address).catch(() => undefined)
    if (status === undefined) {
      const refusal = url === null ? 'unknown-host' : 'no-answer'
      this.#logOnce(request, refusal)
      return { ok: false, refusal }
    }
    if (pushOutcome(status) === 'refused') this.#logOnce(request, status)
    return { ok: true, status }
  }

  close(): void {
    for (const request of this.#inFlight.keys()) request.abort()
  }

  #logOnce({ endpoint }: PushRequest, why: string | number): void {
    const host = URL.canParse(endpoint) ? new URL(endpoint).host.slice(0, HOST_LENGTH_MAX) : ''
    const key = `${host} ${why}`
    if (host === '' || this.#logged.has(key) || this.#logged.size >= LOGGED_MAX) return
    this.#logged.add(key)
    this.#log('push-refused', { host, why })
  }

  #isFull(address: string): boolean {
    const { inFlight } = this.#limits
    const senders = [...this.#inFlight.values()]
    return senders.length >= inFlight.total || senders.filter((sender) => sender === address).length >= inFlight.address
  }

  /** `node:https` follows no redirect. A request is in flight until its response has ended or timed out. */
  #post(url: URL, { authorization, body }: PushRequest, address: string): Promise<number | undefined> {
    return new Promise((resolve) => {
      const controller = new AbortController()
      const options = { method: 'POST', headers: { ...HEADERS, authorization }, signal: controller.signal }
      const request = httpsRequest(url, options, (response) => resolve(response.resume().statusCode))
      const timeout = setTimeout(() => controller.abort(), this.#limits.timeout)
      this.#inFlight.set(controller, address)
      request.on('error', () => {}) // `close` follows.
      request.on('close', () => {
        clearTimeout(timeout)
        this.#inFlight.delete(controller)
        resolve(undefined)
      })
      request.end(body)
    })
  }
}

function readPushRequest(value: unknown): PushRequest | null {
  if (!isRecord(value)) return null
  const { endpoint, authorization } = value
  const body = readBytes(value['body'])
  if (typeof endpoint !== 'string' || endpoint.length > LIMITS.pushAddress || body === null) return null
  return typeof authorization === 'string' && AUTHORIZATION.test(authorization)
    ? { endpoint, authorization, body }
    : null
}
