/** Recognizes the elements of an array in its next version, even if a command has copied or edited them. */
import { isBranch } from './draft.ts'

/** The start of a large element is enough to recognize it. */
const TOKENS_MAX = 200

/**
 * An id for each element. Equal elements have the same id, and so has an edited object and the old one that it
 * resembles most.
 */
export function elementIds(
  before: readonly unknown[],
  after: readonly unknown[],
): readonly [readonly unknown[], readonly unknown[]] {
  const [a, b] = [idsOf(before, new Set(after)), idsOf(after, new Set(before))]
  const [inA, inB] = [new Set(a), new Set(b)]
  /** The only old object without an equal that has this token, such as `"id":7`. Null if several have it. */
  const owners = new Map<string, unknown>()
  before.forEach((value, x) => {
    if (isBranch(value) && !inB.has(a[x])) {
      for (const token of tokensOf(a[x])) owners.set(token, owners.has(token) ? null : a[x])
    }
  })
  const closest = new Map<unknown, readonly [y: number, score: number]>()
  after.forEach((value, y) => {
    if (!isBranch(value) || inA.has(b[y])) return
    const scores = new Map<unknown, number>()
    let [best, top]: [unknown, number] = [null, 0]
    for (const token of tokensOf(b[y])) {
      const owner = owners.get(token)
      const score = (scores.get(owner) ?? 0) + token.length
      scores.set(owner, score)
      if (owner && score > top) [best, top] = [owner, score]
    }
    if (top > (closest.get(best)?.[1] ?? 0)) closest.set(best, [y, top])
  })
  for (const [id, [y]] of closest) b[y] = id
  return [a, b]
}

/** An object that is in both arrays is its own id. Only the others are serialized. */
const idsOf = (values: readonly unknown[], others: ReadonlySet<unknown>): unknown[] =>
  values.map((value) =>
    typeof value === 'string' || (isBranch(value) && !others.has(value)) ? JSON.stringify(value) : value,
  )

const tokensOf = (json: unknown): ReadonlySet<string> => new Set((json as string).split(/[,[\]{}]+/, TOKENS_MAX))
