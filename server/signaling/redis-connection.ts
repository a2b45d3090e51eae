/**
 * A server's connections to Redis: one for commands, and one subscribed to the installation's channel. An outage is
 * tolerated, but a refusal is permanent until the operator acts, so it is reported as a problem. A probe each second
 * finds dead connections, and tells whether a refusal still holds. While all is well, the heartbeat is the probe. Only this file uses ioredis.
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
}

const CONNECTION = {
  lazyConnect: true,
  connectTimeout: 5_000,
  // Nothing is queued while Redis is unreachable. Other servers detect the gap from the heartbeat and request the full
  // state.
  enableOfflineQueue: false,
  // A command that was written to a lost connection would arrive late, or twice.
  autoResendUnfulfilledCommands: false,
  commandTimeout: 2_000,
  socketTimeout: 2_000,
} as const

/** ioredis handles refusals of these commands itself, or emits them as `error`. */
const HANDSHAKE_COMMANDS: ReadonlySet<string> = new Set(['hello', 'auth', 'client', 'info', 'select'])
/** Replies that pass without the operator's help. */
const TRANSIENT = /^(?:NOSCRIPT|LOADING|BUSY|MASTERDOWN)\b/
const CLUSTER_MODE = /^(?:CROSSSLOT|MOVED|CLUSTERDOWN)\b|in cluster mode/
const PROBE_KEYS = ['flotilla-probe-1', 'flotilla-probe-2'] as const
const PROBE_SCRIPT = `redis.call('set', KEYS[1], '', 'PX', 1000) return redis.call('del', KEYS[1], KEYS[2])`
const PROBE_LOST = new Error('a published message did not reach the subscriber')
const PROBE_TIMEOUT_MS = 2_000
const PROBE_EVERY_MS = 1_000
/**
 * This many lost probes in a row count as a refusal. They outlast the five seconds by which the subscriber may
 * reconnect later.
 */
const LOST_PROBES_MAX = 3
/** Reconnecting loses messages, so it must be rare if the address keeps leading to the same Redis. */
const RECONNECT_EVERY_MS = 10_000

/**
 * Passes every rejected command to `onRejected`, because callers fall back silently and ioredis does not await its own
 * resubscription.
 */
class Client extends Redis {
  onRejected: (command: string, error: unknown) => void = () => {}

  override sendCommand(...args: Parameters<Redis['sendCommand']>): unknown {
    const answer = super.sendCommand(...args)
    Promise.resolve(answer).catch((error: unknown) => this.onRejected(args[0].name, error))
    return answer
  }
}

export class RedisConnection {
  readonly #commands: Client
  readonly #subscriber: Client
  readonly #channel: string
  readonly #log: Logger
  readonly #problems: Problems
  /** Emits the id of each probe that comes back. */
  readonly #probes = new EventEmitter()
  /** The kinds of refusal that were logged since the problem began. */
  readonly #refusals = new Set<string>()
  #listener: (message: object) => void = () => {}
  /** The clients whose latest attempt to connect was refused. */
  readonly #lockedOut = new Set<Client>()
  /** How many probes in a row Redis has accepted and not delivered. */
  #lostProbes = 0
  #hasProbePassed = false
  /** True if the next heartbeat starts the next probe. After a failure, a timer does. */
  #awaitsHeartbeat = false
  /** True if messages may have been lost since `onGapEnded` last called its listener. */
  #hasGap = false
  #gapListener: () => void = () => {}
  #isCutOff = false
  #reconnectedAt = -Infinity
  #probeTimer: NodeJS.Timeout | undefined
  #isEnded = false

  private constructor(settings: RedisSettings, log: Logger, problems: Problems) {
    const tls = tlsOptions(settings)
    this.#commands = new Client(settings.url, { ...CONNECTION, ...tls })
    this.#subscriber = new Client(settings.url, { ...CONNECTION, ...tls })
    // Redis scopes keys by database, but not channels.
    const { db = 0, keyPrefix = '' } = this.#commands.options
    this.#channel = `${keyPrefix}flotilla-db${db}`
    this.#log = log
    this.#problems = problems
    this.#subscriber.on('message', (_channel: string, text: string) => this.#receive(text))
  }

  /**
   * Rejects, with the cause in its message, if Redis is unreachable, refuses the login or the database, or runs in
   * cluster mode.
   */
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

  /**
   * True while Redis answers, but does not pass this server's messages. False during an outage, and if only keys or
   * scripts are refused.
   */
  get isCutOff(): boolean {
    return this.#isCutOff
  }

  /** Sets the listener for all messages of the installation, including this server's own. */
  onMessage(listener: (message: object) => void): void {
    this.#listener = listener
  }

  /** Calls `listener` when either connection returns, even if Redis passes no messages. */
  onReconnect(listener: () => void): void {
    for (const client of [this.#commands, this.#subscriber]) client.on('ready', listener)
  }

  /** Sets the listener that is called once messages pass in both directions again, after some may have been lost. */
  onGapEnded(listener: () => void): void {
    this.#gapListener = listener
  }

  /** The message is lost if Redis is unreachable. */
  publish(message: object): void {
    void this.#commands.publish(this.#channel, JSON.stringify(message))
  }

  /** Publishes a message that also serves as the probe, because hosted services charge by command. Call it each second. */
  publishHeartbeat(message: object): void {
    const isDue = this.#awaitsHeartbeat
    this.#awaitsHeartbeat = false
    if (isDue && !this.#needsFullProbe) return void this.#probe(message)
    // A full probe may wait for SUBSCRIBE, which must not delay the heartbeat.
    this.publish(message)
    if (isDue) void this.#probe()
  }

  /** Disconnects without waiting for anything, because Redis may be unreachable. */
  end(): void {
    this.#isEnded = true
    clearTimeout(this.#probeTimer)
    for (const client of [this.#commands, this.#subscriber]) client.disconnect()
  }

  get #needsFullProbe(): boolean {
    return !this.#hasProbePassed || this.#refusals.size > 0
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
    for (const client of clients) this.#watch(client)
    return (await this.#probe()).find((error) => CLUSTER_MODE.test(describe(error))) ?? null
  }

  #watch(client: Client): void {
    let isAttemptRefused = false
    client.removeAllListeners('error')
    client.on('error', (error) => {
      if (!isRefusal(error)) return this.#log('redis', { why: describe(error) })
      isAttemptRefused = true
      this.#lockedOut.add(client)
      this.#reportRefusal('connect', error)
    })
    client.on('connecting', () => (isAttemptRefused = false))
    client.on('close', () => isAttemptRefused || this.#lockedOut.delete(client))
    client.on('ready', () => {
      this.#lockedOut.delete(client)
      this.#hasGap = true
    })
    client.onRejected = (command, error) => {
      if (command === 'publish') this.#hasGap = true
      if (!HANDSHAKE_COMMANDS.has(command) && isRefusal(error)) this.#reportRefusal(command, error)
    }
  }

  /**
   * Sends a message to this server itself. At startup and after any failure, it also tries each other kind of command
   * that the server needs. Schedules the next probe, and resolves to the errors.
   */
  async #probe(heartbeat?: object): Promise<readonly unknown[]> {
    const isFull = this.#needsFullProbe
    // This probe says nothing about a gap that begins while it runs.
    const hadGap = this.#hasGap
    this.#hasGap = false
    // On a dead connection, SUBSCRIBE runs into the socket timeout, and ioredis reconnects.
    const channelErrors = isFull ? await errorsOf(this.#subscriber.subscribe(this.#channel)) : []
    if (!channelErrors.some(isRefusal)) channelErrors.push(...(await errorsOf(this.#publishAndAwaitEcho(heartbeat))))
    const keyErrors = isFull
      ? await errorsOf(
          this.#commands.mget(...PROBE_KEYS),
          this.#commands.eval(PROBE_SCRIPT, PROBE_KEYS.length, ...PROBE_KEYS),
        )
      : []
    const errors = [...channelErrors, ...keyErrors]
    if (this.#isEnded) return errors

    this.#hasProbePassed = errors.length === 0
    this.#lostProbes = errors.includes(PROBE_LOST) ? this.#lostProbes + 1 : 0
    if (this.#lostProbes >= LOST_PROBES_MAX) this.#reportRefusal('publish', PROBE_LOST)
    this.#isCutOff = this.#lockedOut.size > 0 || this.#lostProbes >= LOST_PROBES_MAX || channelErrors.some(isRefusal)
    if (isFull && !this.#isCutOff && !keyErrors.some(isRefusal)) {
      this.#refusals.clear()
      this.#problems.resolve('redis-refused')
    }
    // Both connections answer, so they lead to different Redis servers.
    const isSplit = isFull && channelErrors[0] === PROBE_LOST
    if (isSplit || keyErrors.some((error) => describe(error).includes('READONLY'))) this.#reconnect()
    if (this.#needsFullProbe) this.#probeTimer = setTimeout(() => void this.#probe(), PROBE_EVERY_MS)
    else this.#awaitsHeartbeat = true
    if (channelErrors.length > 0) this.#hasGap = true
    else if (hadGap && !this.#hasGap) this.#gapListener()
    return errors
  }

  async #publishAndAwaitEcho(heartbeat?: object): Promise<void> {
    const probe = crypto.randomUUID()
    const hasEchoed = once(this.#probes, probe, { signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) }).then(
      () => true,
      () => false,
    )
    // Servers of every release drop a message that has `probe`, so a heartbeat carries the id as `echo`.
    const message = heartbeat === undefined ? { probe } : { ...heartbeat, echo: probe }
    await this.#commands.publish(this.#channel, JSON.stringify(message))
    if (!(await hasEchoed)) throw PROBE_LOST
  }

  /** After a failover, the address leads to the new primary. */
  #reconnect(): void {
    if (performance.now() - this.#reconnectedAt < RECONNECT_EVERY_MS) return
    this.#reconnectedAt = performance.now()
    for (const client of [this.#commands, this.#subscriber]) client.disconnect(true)
  }

  #reportRefusal(command: string, error: Error): void {
    if (this.#isEnded) return
    const kind = `${command} ${error.message.split(' ')[0]}`
    if (this.#refusals.has(kind)) return
    const why = `${command.toUpperCase()}: ${describe(error)}`
    if (this.#refusals.size === 0) this.#problems.report('redis-refused', why)
    else this.#log('redis-refused', { why })
    this.#refusals.add(kind)
  }

  #receive(text: string): void {
    const message = parseObject(text)
    if (message === null) return
    if ('echo' in message) this.#probes.emit(String(message.echo))
    if ('probe' in message) this.#probes.emit(String(message.probe))
    else this.#listener(message)
  }
}

async function errorsOf(...commands: readonly Promise<unknown>[]): Promise<unknown[]> {
  return (await Promise.allSettled(commands)).flatMap((result): unknown[] =>
    result.status === 'rejected' ? [result.reason] : [],
  )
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

/**
 * The error's text, without the arguments and keys that Redis quotes: they may be a password, a room id or a network
 * address.
 */
function describe(error: unknown): string {
  const first: unknown = error instanceof AggregateError ? error.errors[0] : error
  const text = first instanceof Error ? first.message : String(first)
  return text.replace(/,? with args .*/s, '').replaceAll(/(flotilla-[a-z]+)[-:][^'\s]+/g, '$1…')
}

/** Completes the sentence "Redis at host …". */
function explain(error: unknown): string {
  const cause = describe(error)
  if (CLUSTER_MODE.test(cause)) {
    return 'runs in cluster mode, which Flotilla does not support. REDIS_URL can name one that does not'
  }
  if (/^(?:WRONGPASS|NOAUTH)\b|password/i.test(cause)) {
    return `refuses the user name or password in REDIS_URL (${cause})`
  }
  if (/certificate/i.test(cause)) {
    // After a semicolon, Node recommends a command-line flag of its own.
    return `has a certificate that is not trusted (${cause.split(';')[0]}). NODE_EXTRA_CA_CERTS can name its CA, or REDIS_TLS_VERIFY=off accepts any`
  }
  return `${isRefusal(error) ? 'refuses the connection' : 'does not answer'} (${cause}). REDIS_URL can name another one`
}

function parseObject(text: string): object | null {
  try {
    const value: unknown = JSON.parse(text)
    return typeof value === 'object' ? value : null
  } catch {
    return null
  }
}
