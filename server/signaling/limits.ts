/** The limits of the signaling server, and how the rates of addresses are counted. Only this file uses rate-limiter-flexible. */
import { RateLimiterMemory, RateLimiterRedis } from 'rate-limiter-flexible'
import { LIMITS } from '../../shared/limits.ts'
import type { Rate } from '../../shared/token-bucket.ts'
import type { SendBufferLimits } from './send-buffers.ts'
import type { TcpLimits } from '../tcp-limits.ts'

export interface ServerLimits {
  readonly rooms: number
  readonly roomTabs: number
  /** The most open sockets from one address. Generous, because an office shares one. */
  readonly addressTabs: number
  /** The most connections, with or without a socket. Above `addressTabs`, so that a tab gets a refusal with a reason first. */
  readonly addressConnections: number
  readonly connections: number
  /** Behind a trusted proxy only the total applies, because all connections come from one address. */
  readonly tcp: TcpLimits
  readonly connects: Rate
  /** Generous, because a tab that joins a full room greets everybody at once. */
  readonly signals: Rate
  /** The bytes of all signals from one address. */
  readonly addressBytes: Rate
  /** The bytes that may wait for clients. Beyond them, the slowest readers are disconnected. */
  readonly sendBuffers: SendBufferLimits
  /** The most Keep and Stop requests of one room that are not answered yet. */
  readonly pendingKeeps: number
  /** A socket is closed after this many malformed or unknown events. */
  readonly malformed: number
  /** A socket that has not joined within this many milliseconds is closed. */
  readonly joinWithin: number
}

export const MEGABYTE = 1024 * 1024

export const SERVER_LIMITS: ServerLimits = {
  rooms: LIMITS.rooms,
  roomTabs: LIMITS.roomTabs,
  addressTabs: 500,
  addressConnections: 1_000,
  connections: 50_000,
  tcp: { address: 4_000, total: 100_000 },
  connects: { perSecond: 50, burst: 500 },
  signals: { perSecond: LIMITS.signalsPerSecond, burst: 4 * LIMITS.roomTabs },
  addressBytes: { perSecond: 8 * MEGABYTE, burst: 32 * MEGABYTE },
  sendBuffers: { connection: 2 * MEGABYTE, address: 16 * MEGABYTE, total: 128 * MEGABYTE },
  pendingKeeps: 16,
  malformed: 100,
  joinWithin: 10_000,
}

/**
 * How often each address may do something: `burst` times, and again after the time in which `perSecond` allows as many. Servers on one
 * Redis count together. While it does not answer, each counts by itself.
 */
export class AddressRate {
  readonly #limiter: RateLimiterMemory | RateLimiterRedis

  /** `redis` is a connection of ioredis. Null: only this server counts. */
  constructor(name: string, { perSecond, burst }: Rate, redis: object | null) {
    // Without a duration, nothing is allowed again.
    const options = { keyPrefix: `flotilla-${name}`, points: burst, duration: perSecond === 0 ? 0 : Math.ceil(burst / perSecond) }
    const alone = new RateLimiterMemory(options)
    this.#limiter =
      redis === null
        ? alone
        : new RateLimiterRedis({ ...options, storeClient: redis, rejectIfRedisNotReady: true, insuranceLimiter: alone })
  }

  /** False if it was too often. */
  take(address: string): Promise<boolean> {
    return this.#limiter.consume(address).then(
      () => true,
      () => false,
    )
  }
}
