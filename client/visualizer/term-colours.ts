/** Chooses the colours of terms, which repeat after six. Terms may be far apart (G11), so a remainder is not enough. */
import type { Term } from '../../shared/raft/types.ts'

const COLOURS = 6

/** Returns the CSS colour of each term in these logs. A term differs from every term that directly precedes it. */
export function termColours(logs: readonly (readonly { readonly term: Term }[])[]): (term: Term) => string {
  const predecessors = new Map<Term, Term[]>()
  for (const log of logs) {
    for (const [at, { term }] of log.entries()) {
      const before = log[at - 1]?.term ?? term
      if (before !== term) predecessors.set(term, [...(predecessors.get(term) ?? []), before])
    }
  }
  const chosen = new Map<Term, number>()
  const colourOf = (term: Term): number => chosen.get(term) ?? term % COLOURS
  for (const [term, before] of [...predecessors].toSorted(([a], [b]) => a - b)) {
    const taken = new Set(before.map(colourOf))
    const candidates = Array.from({ length: COLOURS }, (_, k) => (term + k) % COLOURS)
    chosen.set(term, candidates.find((colour) => !taken.has(colour)) ?? term % COLOURS)
  }
  return (term) => `var(--term-${colourOf(term)})`
}
