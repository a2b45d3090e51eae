/** The signaling server's limits, and per-address rate limiting. Only this file uses rate-limiter-flexible. */
import { RateLimiterMemory, RateLimiterRedis } from 'rate-limiter-flexible'
import { LIMITS } from '../../shared/limits.ts'
import type { Rate } from '../../shared/token-bucket.ts'
import type { SendBufferLimits } from './send-buffers.ts'
import type { TcpLimits } from '../tcp-limits.ts'

export interface ServerLimits {
  readonly rooms: number
  readonly roomTabs: number
  /** The maximum number of open sockets from one IP address. Generous, because a whole office may share one. */
  readonly addressTabs: number
  /**
   * The maximum number of engine.io connections from one IP address. Above `addressTabs`, so that a tab first gets a
   * refusal with a reason.
   */
  readonly addressConnections: number
  readonly connections: number
  /** Behind a trusted proxy only the total applies, because all connections come from one address. */
  readonly tcp: TcpLimits
  readonly connects: Rate
  /**
   * Signals per socket; see also `signalCost`. Generous, because a tab that joins a full room signals every peer
   * at once.
   */
  readonly signals: Rate
  /** Signal bytes per IP address. */
  readonly addressBytes: Rate
  /** The bytes that the holders of encrypted logs read, append and signal, per IP address. More are delayed. */
  readonly storeBytes: Rate
  /** Requests for an encrypted log, per socket. A waiting tab makes one a second. */
  readonly acquires: Rate
  /** Limits on the bytes queued for clients. Beyond them, the slowest readers are disconnected. */
  readonly sendBuffers: SendBufferLimits
  /** The maximum number of unanswered Keep and Stop requests per room. */
  readonly pendingKeeps: number
  readonly push: PushLimits
  /** A socket is closed after this many malformed or unknown events. */
  readonly malformed: number
  /** A socket that has not joined within this many milliseconds is closed. */
  readonly joinWithin: number
}

export interface PushLimits {
  /** Push messages per IP address. One notification for a list takes one for each subscribed browser. */
  readonly rate: Rate
  /** The requests that may be open at once, so that a push service that hangs cannot use up the sockets. */
  readonly inFlight: { readonly address: number; readonly total: number }
  /** In milliseconds, for the whole request. */
  readonly timeout: number
}

export const MEGABYTE = 1024 * 1024

/** Also the number of rooms, so that every connection can have a list of its own. */
const CONNECTIONS_MAX = 50_000

export const SERVER_LIMITS: ServerLimits = {
  rooms: CONNECTIONS_MAX,
  roomTabs: LIMITS.roomTabs,
  addressTabs: 500,
  addressConnections: 1_000,
  connections: CONNECTIONS_MAX,
  tcp: { address: 4_000, total: 100_000 },
  connects: { perSecond: 50, burst: 500 },
  signals: { perSecond: LIMITS.signalsPerSecond, burst: 4 * LIMITS.roomTabs },
  addressBytes: { perSecond: 8 * MEGABYTE, burst: 32 * MEGABYTE },
  storeBytes: { perSecond: 8 * MEGABYTE, burst: 32 * MEGABYTE },
  acquires: { perSecond: 2, burst: 20 },
  sendBuffers: { connection: 2 * MEGABYTE, address: 16 * MEGABYTE, total: 128 * MEGABYTE },
  pendingKeeps: 16,
  push: { rate: { perSecond: 5, burst: 300 }, inFlight: { address: 64, total: 1_024 }, timeout: 10_000 },
  malformed: 100,
  joinWithin: 10_000,
}

/**
 * A per-address rate limiter: allows `burst` actions per window of `burst / perSecond` seconds. Servers on one Redis
 * share the counts. While Redis is unreachable, each server counts on its own.
 */
export class AddressRate {
  readonly #limiter: RateLimiterMemory | RateLimiterRedis

  /** `redis` is an ioredis connection, or null to count on this server only. */
  constructor(name: string, { perSecond, burst }: Rate, redis: object | null) {
    // A duration of 0 means that the allowance never refills.
    const options = {
      keyPrefix: `flotilla-${name}`,
      points: burst,
      duration: perSecond === 0 ? 0 : Math.ceil(burst / perSecond),
    }
    const local = new RateLimiterMemory(options)
    this.#limiter =
      redis === null
        ? local
        : new RateLimiterRedis({ ...options, storeClient: redis, rejectIfRedisNotReady: true, insuranceLimiter: local })
  }

  /** Counts one action. Resolves to false if the address is over its limit. */
  take(address: string): Promise<boolean> {
    return this.#limiter.consume(address).then(
      () => true,
      () => false,
    )
  }
}

/** A rate limit that delays instead of refusing: a token bucket that can go into debt. */
export class Throttle {
  readonly #rate: Rate
  /** When the bucket will be full again. */
  #fullAt = -Infinity

  constructor(rate: Rate) {
    this.#rate = rate
  }

  /** Takes `cost` tokens, and returns the milliseconds until the bucket is out of debt. */
  charge(cost: number, now = performance.now()): number {
    const { perSecond, burst } = this.#rate
    this.#fullAt = Math.max(this.#fullAt, now) + (1_000 * cost) / perSecond
    return Math.max(0, this.#fullAt - now - (1_000 * burst) / perSecond)
  }
}
