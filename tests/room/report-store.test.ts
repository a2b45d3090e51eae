import { expect, test } from 'vitest'
import { REPORTS_LENGTH, ReportStore, type ChangeReport } from '../../library/room/report-store.ts'
import type { Notes } from '../../library/room/known-people.ts'

const CALL = { session: 't0_ada', seq: 1, name: 'take', argument: 9, by: 'ada' }
const REFUSAL = { ...CALL, after: [1, 'Taken.'] } as const
const change = (from: string, to: string): ChangeReport => ({ ...CALL, before: [0, from], after: [0, to] })

function pageWith(notes: Notes): ReportStore {
  const store = new ReportStore(notes, true)
  store.attach('room')
  return store
}

test('O10b: a change that a second log shows is reported once, and the next begins with the reported answer', () => {
  const notes = new Map<string, string>()
  pageWith(notes).markDelivered([change('a', 'b')])
  const page = pageWith(notes)
  page.addChanges([change('a', 'b')])
  expect(page.changesOf('ada')).toEqual([])
  page.addChanges([change('a', 'c')])
  expect(pageWith(notes).changesOf('ada')).toEqual([change('b', 'c')])
})

test('O39b: a full note refuses further refusals, keeps the earlier ones, and stays within its limit', () => {
  const notes = new Map<string, string>()
  const page = pageWith(notes)
  const large = { ...REFUSAL, argument: 'x'.repeat(0.4 * REPORTS_LENGTH) }
  expect([1, 2, 3].map((seq) => page.addRefusal({ ...large, seq }))).toEqual([true, true, false])
  page.markDelivered([4, 5, 6, 7, 8].map((seq) => ({ ...CALL, seq, after: [0, large.argument] })))
  expect(page.refusalsOf('ada').map(({ seq }) => seq)).toEqual([1, 2])
  expect([...notes.values()].join().length).toBeLessThan(2 * REPORTS_LENGTH)
})

test.each([null, '', '{}', '[[7], []]'])('O10b: with a note that stays %j, a page has only its own changes', (text) => {
  const page = pageWith({ get: () => text, set() {} })
  expect(page.addRefusal({ ...REFUSAL, seq: 2 })).toBe(false)
  page.addChanges([change('a', 'b')])
  expect([page.refusalsOf('ada'), page.changesOf('ada')]).toEqual([[], [change('a', 'b')]])
})
