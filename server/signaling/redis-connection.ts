/**
 * A server's connections to Redis: one for commands, and one subscribed to the installation's channel. An outage is tolerated, but a
 * refusal is permanent until the operator acts, so it is reported as a problem. Only this file uses ioredis.
 */
import { EventEmitter, once } from 'node:events'
import { isIP } from 'node:net'
import { Redis, type RedisOptions } from 'ioredis'
import type { Logger } from '../log.ts'
import type { Problems } from '../problems.ts'

export interface RedisSettings {
  readonly url: string
  /** False accepts any certificate of a `rediss://` address. */
  readonly verifiesCertificate: boolean
  /** Also use the channel of 0.3.0, during a rolling upgrade. */
  readonly usesLegacyChannel: boolean
}

const CONNECTION = { lazyConnect: true, connectTimeout: 5_000 } as const
const COMMANDS = {
  ...CONNECTION,
  // Nothing is queued while Redis is unreachable. Other servers detect the gap from the heartbeat and request the full state.
  enableOfflineQueue: false,
  commandTimeout: 2_000,
  socketTimeout: 2_000,
  // After a failover, the address leads to the new primary.
  reconnectOnError: ({ message }: Error) => message.startsWith('READONLY'),
} as const

/** 0.3.0 sent its messages as `serverSideEmit` of socket.io's Redis adapter, on a channel that all socket.io apps and databases share. */
const LEGACY = { channel: 'socket.io-request#/#', type: 6, event: 'neighbour' } as const

/** ioredis handles refusals of these commands itself, or emits them as `error`. */
const HANDSHAKE_COMMANDS: ReadonlySet<string> = new Set(['hello', 'auth', 'client', 'info', 'select'])
/** Replies that pass without the operator's help. */
const TRANSIENT = /^(?:NOSCRIPT|LOADING|BUSY|MASTERDOWN)\b/
const CLUSTER_MODE = /^(?:CROSSSLOT|MOVED|CLUSTERDOWN)\b|in cluster mode/
const PROBE_KEYS = ['flotilla-probe-1', 'flotilla-probe-2'] as const
const PROBE_SCRIPT = `redis.call('set', KEYS[1], '', 'PX', 1000) return redis.call('del', KEYS[1], KEYS[2])`
const PROBE_TIMEOUT_MS = 2_000
const PROBE_EVERY_MS = 1_000

/** Passes every rejected command to `onRejected`, because callers fall back silently and ioredis does not await its own resubscription. */
class Client extends Redis {
  onRejected: (command: string, error: unknown) => void = () => {}

  override sendCommand(...sent: Parameters<Redis['sendCommand']>): unknown {
    const answer = super.sendCommand(...sent)
    Promise.resolve(answer).catch((error: unknown) => this.onRejected(sent[0].name, error))
    return answer
  }
}

export class RedisConnection {
  readonly #commands: Client
  readonly #subscriber: Client
  readonly #channel: string
  readonly #usesLegacyChannel: boolean
  readonly #log: Logger
  readonly #problems: Problems
  /** Emits the id of each probe that comes back. */
  readonly #probes = new EventEmitter()
  /** The kinds of refusal that were logged since the last successful probe. */
  readonly #refusals = new Set<string>()
  #listener: (message: object) => void = () => {}
  #probeTimer: NodeJS.Timeout | undefined
  #isEnded = false

  private constructor(settings: RedisSettings, log: Logger, problems: Problems) {
    const tls = tlsOptions(settings)
    this.#commands = new Client(settings.url, { ...COMMANDS, ...tls })
    this.#subscriber = new Client(settings.url, { ...CONNECTION, ...tls })
    // Redis scopes keys by database, but not channels.
    const { db = 0, keyPrefix = '' } = this.#commands.options
    this.#channel = `${keyPrefix}flotilla-db${db}`
    this.#usesLegacyChannel = settings.usesLegacyChannel
    this.#log = log
    this.#problems = problems
    this.#subscriber.on('message', (channel: string, text: string) => this.#receive(channel, text))
  }

  /** Rejects, with the cause in its message, if Redis is unreachable, refuses the login or the database, or runs in cluster mode. */
  static async open(settings: RedisSettings, log: Logger, problems: Problems): Promise<RedisConnection> {
    const connection = new RedisConnection(settings, log, problems)
    const failure = await connection.#connect()
    if (failure === null) return connection
    connection.end()
    throw new Error(`Redis at ${new URL(settings.url).host} ${explain(failure)}`)
  }

  /** The connection for keys and scripts. Its commands reject at once during an outage. */
  get commands(): Redis {
    return this.#commands
  }

  /** Sets the listener for all messages of the installation, including this server's own. */
  onMessage(listener: (message: object) => void): void {
    this.#listener = listener
  }

  onReconnect(listener: () => void): void {
    for (const client of [this.#commands, this.#subscriber]) client.on('ready', listener)
  }

  /** The message is lost if Redis is unreachable. */
  publish(message: object): void {
    void this.#commands.publish(this.#channel, JSON.stringify(message))
    if (!this.#usesLegacyChannel) return
    void this.#commands.publish(LEGACY.channel, JSON.stringify({ uid: '', type: LEGACY.type, data: [LEGACY.event, message] }))
  }

  /** Disconnects without waiting for anything, because Redis may be unreachable. */
  end(): void {
    this.#isEnded = true
    clearTimeout(this.#probeTimer)
    for (const client of [this.#commands, this.#subscriber]) client.disconnect()
  }

  /** Resolves to the error that makes this Redis unusable, or to null. */
  async #connect(): Promise<unknown> {
    const clients = [this.#commands, this.#subscriber]
    // `connect` rejects only with "Connection is closed", and not at all if SELECT is refused.
    const errors: unknown[] = []
    for (const client of clients) client.on('error', (error) => errors.push(error))
    // In turn, because ioredis leaves a TLS error uncaught if a client is disconnected during its handshake.
    for (const client of clients) {
      await client.connect().catch((error: unknown) => errors.push(error))
      if (errors.length > 0) return errors[0]
    }
    for (const client of clients) {
      client.removeAllListeners('error')
      client.on('error', (error) => (isRefusal(error) ? this.#refused('connect', error) : this.#log('redis', { why: describe(error) })))
      client.onRejected = (command, error) => !HANDSHAKE_COMMANDS.has(command) && isRefusal(error) && this.#refused(command, error)
    }
    return (await this.#probe()).find((error) => CLUSTER_MODE.test(describe(error))) ?? null
  }

  /** Subscribes, and tries each kind of command that the server needs. Resolves to the errors. */
  async #probe(): Promise<readonly unknown[]> {
    const results = await Promise.allSettled([
      this.#hearOwnMessage(),
      this.#commands.mget(...PROBE_KEYS),
      this.#commands.eval(PROBE_SCRIPT, PROBE_KEYS.length, ...PROBE_KEYS),
    ])
    const errors = results.flatMap((result): unknown[] => (result.status === 'rejected' ? [result.reason] : []))
    if (errors.length > 0) this.#scheduleProbe()
    else {
      this.#refusals.clear()
      this.#problems.resolve('redis-refused')
    }
    return errors
  }

  async #hearOwnMessage(): Promise<void> {
    await this.#subscriber.subscribe(this.#channel, ...(this.#usesLegacyChannel ? [LEGACY.channel] : []))
    const probe = crypto.randomUUID()
    const heard = once(this.#probes, probe, { signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) }).then(
      () => true,
      () => false,
    )
    await this.#commands.publish(this.#channel, JSON.stringify({ probe }))
    if (await heard) return
    const error = new Error('a published message did not reach the subscriber')
    this.#refused('publish', error)
    throw error
  }

  #scheduleProbe(): void {
    if (this.#isEnded || this.#probeTimer !== undefined) return
    this.#probeTimer = setTimeout(() => {
      this.#probeTimer = undefined
      void this.#probe()
    }, PROBE_EVERY_MS)
  }

  #refused(command: string, error: Error): void {
    if (this.#isEnded) return
    this.#scheduleProbe()
    const kind = `${command} ${error.message.split(' ')[0]}`
    if (this.#refusals.has(kind)) return
    const why = `${command.toUpperCase()}: ${describe(error)}`
    if (this.#refusals.size === 0) this.#problems.report('redis-refused', why)
    else this.#log('redis-refused', { why })
    this.#refusals.add(kind)
  }

  #receive(channel: string, text: string): void {
    const message = channel === LEGACY.channel ? fromLegacy(parseObject(text)) : parseObject(text)
    if (message === null) return
    if ('probe' in message) this.#probes.emit(String(message.probe))
    else this.#listener(message)
  }
}

/** ioredis sends no server name (SNI), which hosted services need to route the connection. */
function tlsOptions({ url, verifiesCertificate }: RedisSettings): Pick<RedisOptions, 'tls'> {
  const { protocol, hostname } = new URL(url)
  if (protocol !== 'rediss:') return {}
  const isAddress = isIP(hostname.replaceAll(/[[\]]/g, '')) !== 0
  return { tls: { rejectUnauthorized: verifiesCertificate, ...(!isAddress && { servername: hostname }) } }
}

const isRefusal = (error: unknown): error is Error =>
  error instanceof Error && error.name === 'ReplyError' && !TRANSIENT.test(error.message)

/** The error's text, without the arguments and keys that Redis quotes: they may be a password, a room id or a network address. */
function describe(error: unknown): string {
  const first: unknown = error instanceof AggregateError ? error.errors[0] : error
  const text = first instanceof Error ? first.message : String(first)
  return text.replace(/,? with args .*/s, '').replaceAll(/(flotilla-[a-z]+)[-:][^'\s]+/g, '$1…')
}

/** Completes the sentence "Redis at host …". */
function explain(error: unknown): string {
  const cause = describe(error)
  if (CLUSTER_MODE.test(cause)) return 'runs in cluster mode, which Flotilla does not support. REDIS_URL can name one that does not'
  if (/^(?:WRONGPASS|NOAUTH)\b|password/i.test(cause)) return `refuses the user name or password in REDIS_URL (${cause})`
  if (/certificate/i.test(cause))
    return `has a certificate that is not trusted (${cause}). NODE_EXTRA_CA_CERTS can name its CA, or REDIS_TLS_VERIFY=off accepts any`
  return `${isRefusal(error) ? 'refuses the connection' : 'does not answer'} (${cause}). REDIS_URL can name another one`
}

/** The message of a 0.3.0 server. Null for anything else, including the copies that newer servers send with an empty `uid`. */
function fromLegacy(request: object | null): object | null {
  if (request === null || !('data' in request) || !Array.isArray(request.data) || ('uid' in request && request.uid === '')) return null
  const [event, message]: readonly unknown[] = request.data
  return event === LEGACY.event && typeof message === 'object' ? message : null
}

function parseObject(text: string): object | null {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' ? value : null
  } catch {
    return null
  }
}
