/**
 * Splitting a long list into sections. Rows stay in their section where possible, because a row that changes section gets a new DOM
 * element.
 */
import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { SECTION, Sections, type Section } from '../../client/ui/rows/sections.ts'

interface Row {
  readonly id: string
}

const row = (id: string): Row => ({ id })
const nowhere = (): null => null
const rowsOf = (count: number): readonly Row[] => Array.from({ length: count }, (_, k) => row(`r${k}`))
const flat = (parts: readonly Section<Row>[]): readonly Row[] => parts.flatMap((part) => part.rows)
/** Maps each row id to its section id. */
const sectionIds = (parts: readonly Section<Row>[]): ReadonlyMap<string, string> =>
  new Map(parts.flatMap((section) => section.rows.map(({ id }) => [id, section.id] as const)))
/** The rows that changed section between `before` and `after`. The page recreates their elements. */
const recreated = (before: readonly Section<Row>[], after: readonly Section<Row>[]): readonly string[] => {
  const [was, is] = [sectionIds(before), sectionIds(after)]
  return [...is.keys()].filter((id) => was.has(id) && was.get(id) !== is.get(id))
}

describe('UI 3 sections of a long list', () => {
  test('changing one row replaces only its own section, and the others keep their identity', () => {
    const sections = new Sections<Row>()
    const rows = rowsOf(500)
    const first = sections.of(rows, nowhere)
    expect(first.map((section) => section.rows.length)).toEqual(Array.from({ length: 10 }, () => SECTION))
    expect(sections.of([...rows], nowhere)).toEqual(first)
    const second = sections.of(rows.with(120, row('r120')), nowhere)
    expect(second.map((part, at) => part === first[at])).toEqual(first.map((_, at) => at !== 2))
    expect(second.map(({ id }) => id)).toEqual(first.map(({ id }) => id))
  })

  test('when a section splits, the part with the row in use keeps its elements', () => {
    const sections = new Sections<Row>()
    let rows = rowsOf(SECTION)
    let before = sections.of(rows, nowhere)
    for (let k = 0; k < SECTION; k++) {
      // Add rows alternately near the start and near the end. Near the end, more rows precede the new one than a new section holds.
      rows = rows.toSpliced(k % 2 === 0 ? 10 : rows.length - 5, 0, row(`new${k}`))
      const after = sections.of(rows, nowhere)
      expect(recreated(before, after)).toEqual([])
      before = after
    }
    expect(before).toHaveLength(1)
    rows = rows.toSpliced(10, 0, row('last'))
    const after = sections.of(rows, () => 'r30')
    expect(after.map((section) => section.rows.length)).toEqual([51, 50])
    expect(recreated(before, after)).not.toContain('r30')
    expect(recreated(before, after)).toContain('r9')
  })

  test.each([
    ['up', 430, 20],
    ['down', 20, 430],
    ['to the start', 250, 0],
    ['to the end', 250, 499],
    ['over the next border', 50, 49],
  ])('moving a row %s recreates no other row', (_, from, to) => {
    const sections = new Sections<Row>()
    let rows = rowsOf(500)
    const before = sections.of(rows, nowhere)
    const moved = rows[from]
    rows = rows.toSpliced(from, 1).toSpliced(to, 0, moved!)
    const after = sections.of(rows, nowhere)
    expect(flat(after)).toEqual(rows)
    expect([[], [moved!.id]]).toContainEqual(recreated(before, after))
  })

  test('adding items one by one at any position keeps sections half full on average', () => {
    for (const at of [0, 100, 125, 500]) {
      const sections = new Sections<Row>()
      let rows = rowsOf(500)
      let parts = sections.of(rows, nowhere)
      for (let k = 0; k < 500; k++) {
        rows = rows.toSpliced(at, 0, row(`new${k}`))
        parts = sections.of(rows, nowhere)
      }
      expect(parts.length).toBeLessThanOrEqual(1_000 / (SECTION / 2))
    }
  })

  test('adding many rows between two sections recreates no existing row', () => {
    const sections = new Sections<Row>()
    const all = rowsOf(400)
    const before = sections.of(all.toSpliced(SECTION, 120), nowhere)
    const after = sections.of(all, nowhere)
    expect(flat(after)).toEqual(all)
    expect(recreated(before, after)).toEqual([])
  })

  test('after any changes, each row appears once, in order, in a section that is neither empty nor oversized', () => {
    const ids = fc.uniqueArray(fc.integer({ min: 0, max: 400 }), { minLength: 100, maxLength: 400, size: 'max' })
    const position = fc.nat(400)
    const splice = fc.record({ at: position, removed: fc.nat(60), added: fc.nat(130) })
    fc.assert(
      fc.property(fc.array(fc.oneof(ids, splice), { minLength: 1, maxLength: 10 }), (steps) => {
        const sections = new Sections<Row>()
        let rows: readonly Row[] = []
        for (const [nth, step] of steps.entries()) {
          rows = Array.isArray(step)
            ? step.map((id) => row(`r${id}`))
            : rows.toSpliced(step.at, step.removed, ...Array.from({ length: step.added }, (_, k) => row(`new${nth}.${k}`)))
          const parts = sections.of(rows, nowhere)
          expect(flat(parts)).toEqual(rows)
          expect(new Set(parts.map(({ id }) => id)).size).toBe(parts.length)
          for (const section of parts) {
            expect(section.rows.length).toBeGreaterThan(0)
            expect(section.rows.length).toBeLessThanOrEqual(2 * SECTION)
          }
        }
      }),
      { numRuns: 50 },
    )
  })
})
