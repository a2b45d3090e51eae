/** Tests the layout of log cells: older entries share one cell, and the commit line ends at the commit index. */
import { expect, test } from 'vitest'
import { stripOf, type DrawnCell } from '../../client/visualizer/log-cells.ts'
import { drawn, entry } from './fixture.ts'

const FIRST = [entry(0), entry(0), entry(0)]

const written = (cell: DrawnCell): string => {
  if (cell.is === 'room') return ''
  return cell.is === 'early'
    ? cell.label
    : `${cell.begins ? 'term ' : ''}${cell.cell.term}${cell.cell.text}${cell.committed ? '' : '?'}`
}

function textOf(cells: readonly DrawnCell[]): string {
  return cells.map(written).filter(Boolean).join(' ')
}

test('a log strip merges entries of term 0 into one cell, and marks entries after the commit index as uncommitted', () => {
  const node = drawn('ana', { log: { first: 1, cells: [...FIRST, entry(1), entry(1, 'Rope')] }, commitIndex: 4 })
  const { cells, commit } = stripOf(node, 19)
  expect(textOf(cells)).toBe('1–3 term 1 1Rope?')
  expect(commit).toBe(2.5 + 0.125 + 3.125)
})

test("a log strip shows as many of a long log's newest entries as fit", () => {
  const cells = Array.from({ length: 40 }, () => entry(7))
  const strip = stripOf(drawn('ana', { log: { first: 14, cells }, commitIndex: 52 }), 19)
  expect(textOf(strip.cells)).toBe(`≤ 43 term ${'7 '.repeat(9)}7?`)
  expect(strip.commit).toBeLessThanOrEqual(19)
})

test('an empty log has no commit line', () => {
  expect(stripOf(drawn('ana'), 19).commit).toBe(0)
})
