/** Tests the layout of log cells: older entries share one cell, and the commit line ends at the commit index. */
import { expect, test } from 'vitest'
import { stripOf, widthOf, type DrawnCell } from '../../client/visualizer/log-cells.ts'
import { termColours } from '../../client/visualizer/term-colours.ts'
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

test('a term of nine digits is printed once, in a cell that is wide enough, like an index of six', () => {
  const cells = [entry(123_456_780), entry(123_456_786), entry(123_456_786), entry(123_456_786, 'Rope')]
  const strip = stripOf(drawn('ana', { log: { first: 123_450, cells }, commitIndex: 123_453 }), 20)
  const shown = strip.cells.filter(({ is }) => is !== 'room')
  expect(shown.map((cell) => cell.is === 'entry' && cell.showsTerm)).toEqual([false, true, true, false, false])
  expect(shown.map(widthOf)).toEqual([4.5, 4.75, 4.75, 1.25, 3.5])
})

test('neighbouring terms differ in colour in every log, even if they are a multiple of six apart', () => {
  const logs = [
    [6, 12, 18, 19],
    [6, 18],
    [6, 12, 13],
  ].map((terms) => terms.map((term) => entry(term)))
  const colourOf = termColours(logs)
  for (const log of logs) {
    for (const [at, { term }] of log.slice(1).entries()) expect(colourOf(term)).not.toBe(colourOf(log[at]!.term))
  }
})
