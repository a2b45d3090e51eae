/**
 * Splitting a long list into chunks. Rows stay in their chunk where possible, because a row that changes chunk gets a
 * new DOM element.
 */
import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { CHUNK, Chunks, type Chunk } from '../../client/ui/rows/chunks.ts'

interface Row {
  readonly id: string
}

const row = (id: string): Row => ({ id })
const nowhere = (): null => null
const rowsOf = (count: number): readonly Row[] => Array.from({ length: count }, (_, k) => row(`r${k}`))
const flat = (parts: readonly Chunk<Row>[]): readonly Row[] => parts.flatMap((part) => part.rows)
/** Maps each row id to its chunk id. */
const chunkIds = (parts: readonly Chunk<Row>[]): ReadonlyMap<string, string> =>
  new Map(parts.flatMap((chunk) => chunk.rows.map(({ id }) => [id, chunk.id] as const)))
/** The rows that changed chunk between `before` and `after`. The page recreates their elements. */
const recreated = (before: readonly Chunk<Row>[], after: readonly Chunk<Row>[]): readonly string[] => {
  const [was, is] = [chunkIds(before), chunkIds(after)]
  return [...is.keys()].filter((id) => was.has(id) && was.get(id) !== is.get(id))
}

describe('UI 3 chunks of a long list', () => {
  test('changing one row replaces only its own chunk, and the others keep their identity', () => {
    const chunks = new Chunks<Row>()
    const rows = rowsOf(500)
    const first = chunks.of(rows, nowhere)
    expect(first.map((chunk) => chunk.rows.length)).toEqual(Array.from({ length: 10 }, () => CHUNK))
    expect(chunks.of([...rows], nowhere)).toEqual(first)
    const second = chunks.of(rows.with(120, row('r120')), nowhere)
    expect(second.map((part, at) => part === first[at])).toEqual(first.map((_, at) => at !== 2))
    expect(second.map(({ id }) => id)).toEqual(first.map(({ id }) => id))
  })

  test('when a chunk splits, the part with the row in use keeps its elements', () => {
    const chunks = new Chunks<Row>()
    let rows = rowsOf(CHUNK)
    let before = chunks.of(rows, nowhere)
    for (let k = 0; k < CHUNK; k++) {
      // Add rows alternately near the start and near the end. Near the end, more rows precede the new one than a new
      // chunk holds.
      rows = rows.toSpliced(k % 2 === 0 ? 10 : rows.length - 5, 0, row(`new${k}`))
      const after = chunks.of(rows, nowhere)
      expect(recreated(before, after)).toEqual([])
      before = after
    }
    expect(before).toHaveLength(1)
    rows = rows.toSpliced(10, 0, row('last'))
    const after = chunks.of(rows, () => 'r30')
    expect(after.map((chunk) => chunk.rows.length)).toEqual([51, 50])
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
    const chunks = new Chunks<Row>()
    let rows = rowsOf(500)
    const before = chunks.of(rows, nowhere)
    const moved = rows[from]
    rows = rows.toSpliced(from, 1).toSpliced(to, 0, moved!)
    const after = chunks.of(rows, nowhere)
    expect(flat(after)).toEqual(rows)
    expect([[], [moved!.id]]).toContainEqual(recreated(before, after))
  })

  test('adding items one by one at any position keeps chunks half full on average', () => {
    for (const at of [0, 100, 125, 500]) {
      const chunks = new Chunks<Row>()
      let rows = rowsOf(500)
      let parts = chunks.of(rows, nowhere)
      for (let k = 0; k < 500; k++) {
        rows = rows.toSpliced(at, 0, row(`new${k}`))
        parts = chunks.of(rows, nowhere)
      }
      expect(parts.length).toBeLessThanOrEqual(1_000 / (CHUNK / 2))
    }
  })

  test('adding many rows between two chunks recreates no existing row', () => {
    const chunks = new Chunks<Row>()
    const all = rowsOf(400)
    const before = chunks.of(all.toSpliced(CHUNK, 120), nowhere)
    const after = chunks.of(all, nowhere)
    expect(flat(after)).toEqual(all)
    expect(recreated(before, after)).toEqual([])
  })

  test('after any changes, each row appears once, in order, in a chunk that is neither empty nor oversized', async () => {
    const ids = fc.uniqueArray(fc.integer({ min: 0, max: 400 }), { minLength: 100, maxLength: 400, size: 'max' })
    const position = fc.nat(400)
    const splice = fc.record({ at: position, removed: fc.nat(60), added: fc.nat(130) })
    await fc.assert(
      fc.property(fc.array(fc.oneof(ids, splice), { minLength: 1, maxLength: 10 }), (steps) => {
        const chunks = new Chunks<Row>()
        let rows: readonly Row[] = []
        for (const [nth, step] of steps.entries()) {
          rows = Array.isArray(step)
            ? step.map((id) => row(`r${id}`))
            : rows.toSpliced(
                step.at,
                step.removed,
                ...Array.from({ length: step.added }, (_, k) => row(`new${nth}.${k}`)),
              )
          const parts = chunks.of(rows, nowhere)
          expect(flat(parts)).toEqual(rows)
          expect(new Set(parts.map(({ id }) => id)).size).toBe(parts.length)
          for (const chunk of parts) {
            expect(chunk.rows.length).toBeGreaterThan(0)
            expect(chunk.rows.length).toBeLessThanOrEqual(2 * CHUNK)
          }
        }
      }),
      { numRuns: 50 },
    )
  })
})
