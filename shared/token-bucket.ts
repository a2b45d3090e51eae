/** A token bucket: allows `burst` actions at once, and `perSecond` in the long run. */

export interface Rate {
  readonly perSecond: number
  readonly burst: number
}

export interface Bucket {
  readonly tokens: number
  readonly at: number
}

/** The bucket after taking `cost` tokens at `now` (milliseconds, never going back). Null if it has too few. */
export function take(bucket: Bucket | undefined, rate: Rate, now: number, cost = 1): Bucket | null {
  const tokens = bucket === undefined ? rate.burst : refilled(bucket, rate, now)
  return tokens < cost ? null : { tokens: tokens - cost, at: now }
}

/** How many tokens the bucket has at `now`. */
function refilled(bucket: Bucket, rate: Rate, now: number): number {
  return Math.min(rate.burst, bucket.tokens + ((now - bucket.at) / 1_000) * rate.perSecond)
}
