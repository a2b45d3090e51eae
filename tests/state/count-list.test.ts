/** The counts that the front page shows. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { countList } from '../../client/state/count-list.ts'
import { countsOf, storeCounts } from '../../client/state/list-counts.ts'
import { SECTION_LEVEL } from '../../shared/limits.ts'
import type { Command } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'

const [ANN, BEN] = ['aaaaaaaa', 'bbbbbbbb']

beforeEach(() => {
  const stored = new Map<string, string>()
  vi.stubGlobal('localStorage', { getItem: (key: string) => stored.get(key) ?? null, setItem: stored.set.bind(stored) })
})
afterEach(() => void vi.unstubAllGlobals())

function annsList() {
  const list = new List()
  let seq = 0
  const run = (by: string, command: Command): string => {
    const id = `t0_${by}page.${++seq}`
    expect(list.apply(SECTION_LEVEL, command, { id }).ok).toBe(true)
    return id
  }
  return {
    run,
    add: (by: string, text: string) => run(by, { type: 'add', after: 'end', text }),
    count: (isShown: boolean) => countList(list, { room: 'room', me: ANN, isShown }),
  }
}

test('K15: open items that others added or unticked are unseen until the list is shown', () => {
  const { run, add, count } = annsList()
  const [milk, eggs] = [add(BEN, 'Milk'), add(ANN, 'Eggs')]
  run(ANN, { type: 'check', id: eggs, done: true })
  expect(count(true)).toMatchObject({ items: 2, open: 1, unseen: 0 })
  add(BEN, 'Jam')
  run(BEN, { type: 'check', id: eggs, done: false })
  run(BEN, { type: 'edit', id: milk, revision: 1, text: 'Oat milk' })
  run(BEN, { type: 'add', after: 'end', text: 'Bakery', heading: true })
  run(BEN, { type: 'check', id: add(BEN, 'Bought at once'), done: true })
  run(BEN, { type: 'delete', id: add(BEN, 'Typo') })
  add(ANN, 'From her other tab')
  expect([count(false), count(false)]).toMatchObject(
    Array.from({ length: 2 }, () => ({ items: 5, open: 4, unseen: 2 })),
  )
  expect([count(true).unseen, count(false).unseen]).toEqual([0, 0])
})

test('K15: nothing is unseen in the first state that a browser counts, but later additions are', () => {
  const { add, count } = annsList()
  add(BEN, 'Milk')
  expect(count(false).unseen).toBe(0)
  add(BEN, 'Jam')
  expect(count(false).unseen).toBe(1)
})

test('K15: counts are ignored once an older build has written the record of their list', () => {
  const counts = { name: 'Groceries', items: 2, open: 1, unseen: 0 }
  storeCounts({ room: 'room', visitedAt: 10 }, counts)
  expect(countsOf({ room: 'room', visitedAt: 10 })).toMatchObject(counts)
  expect([countsOf({ room: 'room', visitedAt: 11 }), countsOf({ room: 'other', visitedAt: 0 })]).toEqual([null, null])
})
