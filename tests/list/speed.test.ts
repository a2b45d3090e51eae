import { describe, expect, test } from 'vitest'
import type { Command } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { overlay } from '../../shared/list/optimistic.ts'

/** The median CPU time in milliseconds, so that other load does not count. */
function median(times: number, act: () => void): number {
  const all = Array.from({ length: times }, () => {
    const before = process.cpuUsage()
    act()
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1_000
  })
  return all.sort((a, b) => a - b)[times >> 1]!
}

const edit = (n: number, size: number): Command => ({
  type: 'edit',
  id: `s.${(n % size) + 1}`,
  revision: 1,
  text: `text ${n}`,
})

function listOf(size: number): List {
  const list = new List()
  for (let n = 1; n <= size; n += 1) list.apply(1, { type: 'add', after: 'end', text: `item ${n}` }, { id: `s.${n}` })
  return list
}

describe('performance of a full list', () => {
  test('a command takes less than 25 times as long in a list of 5,000 items as in one of 20', () => {
    const timeOfEdits = (size: number): number => {
      const list = listOf(size)
      let n = size
      return median(3, () => {
        for (let k = 0; k < 15_000; k += 1) list.apply(1, edit(++n, size), { id: `s.${n}` })
      })
    }
    expect(timeOfEdits(5_000)).toBeLessThan(25 * timeOfEdits(20))
  })

  test('updating the overlay of pending commands is several times faster than cloning a full list', () => {
    const list = listOf(4_980)
    const pending = Array.from({ length: 10 }, (_, n) => ({
      session: 'me',
      seq: n + 1,
      command: n % 2 === 0 ? ({ type: 'add', after: `s.${n * 9 + 1}`, text: 'new' } as const) : edit(n * 7, 4_980),
    }))
    let optimistic = overlay(1, list, pending)
    const update = median(30, () => (optimistic = overlay(1, list, pending, optimistic)))
    expect(optimistic.items.filter(({ text }) => text === 'new').length).toBe(5)
    expect(3 * update).toBeLessThan(median(30, () => list.clone()))
  })
})
