/** A list's server for `flotilla keep` and scripts: pins its certificate, and explains connection failures. */
import type { X509Certificate } from 'node:crypto'
import { get as getHttp, type IncomingMessage } from 'node:http'
import { Agent, get as getHttps } from 'node:https'
import { isIP } from 'node:net'
import { connect } from 'node:tls'
import { ROOMS } from '../../../shared/signaling.ts'
import { reasonOf } from '../../log.ts'

const TIMEOUT_MS = 5_000

/** A signaling server refuses a handshake without a transport with this status. */
const NO_TRANSPORT = 400
const FOR_ROOMS = "`flotilla keep` keeps only lists. To keep a room, its app gives openRoom `keeper: 'server'`."

const REASONS: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'nothing listens at that port',
  ENOTFOUND: 'its name is not known',
  EAI_AGAIN: 'its name cannot be looked up now',
  ENETUNREACH: 'there is no network that leads there',
  EHOSTUNREACH: 'there is no network that leads there',
  ABORT_ERR: 'it does not answer',
  EPROTO: 'that port does not speak https',
  ECONNRESET: 'it closes the connection, as an https port does for http',
}

export interface ConnectFailure {
  readonly why: string
  /** True if retrying cannot help. */
  readonly isFinal: boolean
}

export class RemoteServer {
  /** The server's URL, with a trailing slash. */
  readonly url: string
  /** The HTTPS agent for all connections to the server. Undefined for http. */
  readonly agent: Agent | undefined
  readonly #trusted: readonly string[]
  readonly #forRooms: string

  /**
   * `trusted`: SHA-256 fingerprints of self-signed certificates, with or without colons. `forRooms`: the advice if the
   * link seems to be a room's.
   */
  constructor(url: string, trusted: readonly string[], forRooms = FOR_ROOMS) {
    this.#forRooms = forRooms
    this.url = url
    this.agent = url.startsWith('https:') ? new Agent() : undefined
    this.#trusted = trusted.map(normalized)
  }

  /**
   * Returns null if a signaling server answers. If it presents a trusted certificate, `agent` accepts that certificate
   * from now on.
   */
  async probe(): Promise<ConnectFailure | null> {
    const certificate = this.agent === undefined ? undefined : await this.#certificate()
    if (this.agent !== undefined && certificate !== undefined && this.#isTrusted(certificate.fingerprint256)) {
      this.agent.options.ca = certificate.toString()
      // Check the fingerprint instead of the host name, because a home server's certificate does not list its IP
      // address.
      this.agent.options.checkServerIdentity = (_, { fingerprint256 }) =>
        this.#isTrusted(fingerprint256) ? undefined : new Error('its certificate has changed')
    }
    try {
      const { statusCode = 0 } = await this.#request(this.url)
      return statusCode === NO_TRANSPORT ? null : await this.#explain(statusCode)
    } catch (error) {
      const { code = '', message } = error as NodeJS.ErrnoException
      if (certificate === undefined || !/CERT|SIGNATURE/.test(code)) {
        return { why: REASONS[code] ?? (message || code), isFinal: false }
      }
      const advice = `If that is the fingerprint in the server's log, add: --trust ${certificate.fingerprint256}`
      return { why: `its certificate is not trusted (${reasonOf(error)}).\n${advice}`, isFinal: true }
    }
  }

  /** The links of rooms and lists have the same form. But a room's leads to an app's page, which has no signaling. */
  async #explain(status: number): Promise<ConnectFailure> {
    const { statusCode } = await this.#request(new URL(ROOMS, this.url).href)
    if (statusCode === NO_TRANSPORT) {
      return { why: `this looks like the link of a room, not of a list.\n${this.#forRooms}`, isFinal: true }
    }
    // A static host has no signaling anywhere.
    const hint = status === 200 || status === 404 ? `.\nIs this the link of a room? ${this.#forRooms}` : ''
    return { why: `it answers with status ${status}, and not as a Flotilla server${hint}`, isFinal: false }
  }

  #isTrusted(fingerprint: string): boolean {
    return this.#trusted.includes(normalized(fingerprint))
  }

  #request(folder: string): Promise<IncomingMessage> {
    const get = this.agent === undefined ? getHttp : getHttps
    return new Promise((resolve, reject) => {
      const options = { agent: this.agent ?? false, signal: AbortSignal.timeout(TIMEOUT_MS) }
      get(`${folder}socket.io/`, options, (response) => resolve(response.resume())).on('error', reject)
    })
  }

  /** Fetches the server's certificate. Sends nothing over the unverified connection. */
  #certificate(): Promise<X509Certificate | undefined> {
    const { hostname, port } = new URL(this.url)
    const host = hostname.replace(/^\[(.*)\]$/, '$1')
    return new Promise((resolve) => {
      const socket = connect({
        host,
        port: Number(port || 443),
        rejectUnauthorized: false,
        ...(isIP(host) === 0 && { servername: host }),
      })
      const end = (certificate?: X509Certificate): void => {
        resolve(certificate)
        socket.destroy()
      }
      socket.setTimeout(TIMEOUT_MS, () => end())
      socket.on('error', () => end()).on('secureConnect', () => end(socket.getPeerX509Certificate()))
    })
  }
}

const normalized = (fingerprint: string): string => fingerprint.replaceAll(/[:\s]/g, '').toLowerCase()
