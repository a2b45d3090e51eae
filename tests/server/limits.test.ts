import { afterEach, describe, expect, test, vi } from 'vitest'
import { AddressRate } from '../../server/signaling/limits.ts'
import { take, type Bucket } from '../../shared/token-bucket.ts'

const RATE = { perSecond: 10, burst: 3 }

describe('Rate limits', () => {
  test('a token bucket allows its burst at once, and then refills at its rate', () => {
    let bucket: Bucket | undefined
    const taken = (now: number) => {
      const next = take(bucket, RATE, now)
      bucket = next ?? bucket
      return next !== null
    }
    expect([0, 0, 0, 0].map(taken)).toEqual([true, true, true, false])
    expect([99, 100, 101, 200].map(taken)).toEqual([false, true, false, true])
    expect([10_000, 10_000, 10_000, 10_000].map(taken)).toEqual([true, true, true, false])
  })

  afterEach(() => void vi.useRealTimers())

  test('AddressRate limits each address separately, and forgets an address when its window ends', async () => {
    vi.useFakeTimers()
    const rate = new AddressRate('test', { perSecond: 0.5, burst: 2 }, null)
    const taken = async (address: string) => [
      await rate.take(address),
      await rate.take(address),
      await rate.take(address),
    ]
    expect(await taken('one')).toEqual([true, true, false])
    expect(await taken('other')).toEqual([true, true, false])
    vi.advanceTimersByTime(3_900)
    expect(await rate.take('one')).toBe(false)
    vi.advanceTimersByTime(100)
    expect(vi.getTimerCount()).toBe(0)
    expect(await taken('one')).toEqual([true, true, false])
  })
})
