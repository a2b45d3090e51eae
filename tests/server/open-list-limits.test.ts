import { expect, test } from 'vitest'
import { Backoff } from '../../server/keeper/backoff.ts'
import { listToEvict, listToShed, memoryOf, type ListUsage } from '../../server/keeper/open-list-limits.ts'
import { MemoryClock } from '../support/memory-clock.ts'

const list = (room: string, address: string, rest: Partial<ListUsage> = {}): ListUsage => ({
  room,
  address,
  bytes: 1,
  isIdle: false,
  isEmpty: false,
  ...rest,
})

test('K21: an idle list is evicted first, then an empty one', () => {
  const [used, empty, idle] = [
    list('used', 'a'),
    list('empty', 'b', { isEmpty: true }),
    list('idle', 'c', { isIdle: true }),
  ]
  expect(listToEvict([used, empty, idle], 'a')).toBe('idle')
  expect(listToEvict([used, empty], 'a')).toBe('empty')
})

test('K21: an active list is evicted only for an address that has at least two fewer open lists', () => {
  const open = [list('first', 'greedy'), list('second', 'greedy'), list('only', 'modest')]
  expect(['newcomer', 'modest', 'greedy'].map((address) => listToEvict(open, address))).toEqual(['second', null, null])
})

test('K21: when open lists are too large together, an idle list is evicted, or else the largest of the address with the most bytes', () => {
  const open = [
    list('largest', 'modest', { bytes: 10 }),
    list('small', 'greedy', { bytes: 6 }),
    list('medium', 'greedy', { bytes: 7 }),
  ]
  expect(listToShed(open)).toBe('medium')
  expect(listToShed([...open, list('idle', 'modest', { isIdle: true })])).toBe('idle')
})

test('K21: memoryOf counts the in-memory size of values that take only one byte each in a journal', () => {
  expect(memoryOf([{ sessions: Array.from({ length: 1_000 }, () => []) }])).toBeGreaterThan(50_000)
})

test('K21: retries back off up to the maximum delay, and further failures schedule no extra retries', async () => {
  const clock = new MemoryClock()
  const backoff = new Backoff(clock)
  const retries: number[] = []
  const fail = (): void =>
    backoff.failed('room', { first: 1, max: 4 }, () => {
      retries.push(clock.now())
      fail()
    })
  for (let step = 0; step < 11; step++) {
    fail()
    await clock.pass(1)
  }
  backoff.reset('room')
  fail()
  await clock.pass(1)
  expect(retries).toEqual([1, 3, 7, 11, 12])
})
