import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { diffLists } from '../../shared/list-client/diff.ts'
import type { Conflict } from '../../shared/list-client/diff.ts'
import type { Command } from '../../shared/list/commands.ts'
import { BEFORE, Copy, modelSteps, perform, SECTION_KINDS, SINCE } from './two-states.ts'
import type { ModelStep, Fact, Facts } from './two-states.ts'

/**
 * Builds a list with the steps `before`, then forks it and applies `there` to the old copy and `here`, in new sessions,
 * to the new one.
 */
function fork(
  before: readonly ModelStep[],
  there: readonly ModelStep[],
  here: readonly ModelStep[],
): Record<'base' | 'old' | 'now', Copy> {
  const base = new Copy()
  base.do('first', { type: 'rename', name: 'Camping' })
  for (const one of before) perform(base, one, BEFORE)
  const [old, now] = [base.clone(), base.clone()]
  for (const one of there) perform(old, one, BEFORE)
  for (const one of here) perform(now, one, SINCE)
  return { base, old, now }
}

/** True if a conflict covers this value, or the presence of its item. */
function isListed(conflicts: readonly Conflict[], { id, what }: Fact): boolean {
  const isAbout = (command: Command): boolean => id === null || ('id' in command && command.id === id)
  return conflicts.some(
    (one) => (one.what === what || (id !== null && one.what === 'presence')) && one.use.some(isAbout),
  )
}

interface Outcome {
  readonly base: Facts
  readonly old: Facts
  readonly now: Facts
  readonly united: Facts
  readonly conflicts: readonly Conflict[]
}

/**
 * Checks the merged value against the value at the fork, which the comparison itself does not know. Null if it is
 * correct.
 */
function problemWith(name: string, fact: Fact, { base, old, now, united, conflicts }: Outcome): string | null {
  const [first, there, here, is] = [base, old, now, united].map((facts) => facts.get(name)?.value ?? false)
  const isShown = (facts: Facts): boolean => fact.id === null || facts.get(`${fact.id} presence`)?.value === true
  if (fact.what !== 'presence' && !(isShown(old) && isShown(united))) return null
  // A heading has no holder, but a take that the conversion never saw must be reported.
  if (fact.what === 'holder' && [old, now].some((facts) => facts.get(`${fact.id} done`)?.value === 'heading')) {
    const isLost = (take: unknown): boolean => take !== false && take !== first && take !== is
    return isLost(there) && !isListed(conflicts, fact) ? 'a take was lost in a conversion' : null
  }
  if (there === first && is !== here) return 'a value changed although the old state did not change it'
  if (there === first || there === here) return null
  // A user who gave an item back has nothing to lose, and an item that is free in the new state can be taken.
  if (fact.what === 'holder' && there === false) return null
  if (fact.what === 'holder' && here === false) return is === there ? null : 'a take of a free item was lost'
  if (here !== first && is !== here) return 'a newer value was overwritten'
  return is === there || isListed(conflicts, fact) ? null : 'an agreed value was lost without a conflict'
}

/** Merges the old state into the new one, and returns every violation. */
function problemsOf({ base, old, now }: ReturnType<typeof fork>): readonly unknown[] {
  const found = diffLists(old, now, 0)
  const united = now.clone()
  const refused = united.unite(old, found)
  const { commands, order } = diffLists(old, united, 0)
  const again = [...commands, ...(order === null ? [] : [order])]
  const outcome = { base: base.facts, old: old.facts, now: now.facts, united: united.facts, conflicts: found.conflicts }
  const problems = [...old.facts]
    .map(([name, fact]) => [name, problemWith(name, fact, outcome)])
    .filter(([, problem]) => problem !== null)
  const lost = [...now.facts].filter(
    ([name, { value }]) => !old.facts.has(name) && united.facts.get(name)?.value !== value,
  )
  return [...refused, ...again, ...problems, ...lost]
}

const SMALL = [
  ...(['add', 'rename', 'undo'] as const).map((what): ModelStep => ({ what, who: 0, item: 0, other: 0 })),
  ...(['edit', 'check', 'move', 'take', 'delete', 'restore'] as const).flatMap((what) =>
    [0, 1].map((item): ModelStep => ({ what, who: 0, item, other: 2 })),
  ),
]

/**
 * Lists the items that are in a section that neither state had them in, or that lost a move to a state that left them
 * alone.
 */
function sectionProblemsOf({ base, old, now }: ReturnType<typeof fork>): readonly string[] {
  const united = now.clone()
  united.unite(old, diffLists(old, now, 0))
  const isHeading = (id: string | null): boolean =>
    id === null || united.agreed.view().items.some((one) => one.id === id && one.heading)
  const placerIn = ({ agreed }: Copy, id: string): string =>
    JSON.stringify([agreed.order.find(id)?.setBy.place, agreed.order.find(id)?.wentBackBy.place])
  return [...united.sections].flatMap(([id, section]) => {
    const sides = [old, now].filter(({ agreed }) => agreed.order.find(id) !== null)
    const movers = sides.filter((side) => placerIn(side, id) !== placerIn(base, id))
    const allowed = (movers.length > 0 ? movers.slice(-1) : sides).map((side) => side.sections.get(id))
    const isDecided = allowed.every((one) => one !== undefined && isHeading(one))
    return isDecided && !allowed.includes(section) ? `${id} is under ${section}, not ${allowed.join(' or ')}` : []
  })
}

/** Two headings with two items each, in an order that a sort changes. */
const SHOP = (['add', 'add', 'heading', 'add', 'add', 'heading'] as const)
  .toReversed()
  .map((what, at): ModelStep => ({ what, who: 0, item: Math.max(0, at - 1), other: 7 - at }))

describe('diffLists with sections', () => {
  const steps = (maxLength: number): ReturnType<typeof modelSteps> => modelSteps(maxLength, SECTION_KINDS)
  const RUNS = { seed: 19, numRuns: 800 }

  test('G15a: each change is merged once or reported as a conflict, and no item changes section unless someone moved it', async () => {
    await fc.assert(
      fc.property(steps(4), steps(6), steps(6), (before, there, here) => {
        const forked = fork([...SHOP, ...before], there, here)
        expect([...problemsOf(forked), ...sectionProblemsOf(forked)]).toEqual([])
      }),
      RUNS,
    )
  })

  test("G15: merging an older and a newer copy into an unchanged state, in either order, reproduces the newer copy's list", async () => {
    await fc.assert(
      fc.property(steps(4), steps(6), steps(6), fc.boolean(), (before, there, later, isOlderFirst) => {
        const { old: older, now } = fork([...SHOP, ...before], there, [])
        const newer = older.clone()
        for (const one of later) perform(newer, one, BEFORE)
        for (const copy of isOlderFirst ? [older, newer] : [newer, older]) {
          const found = diffLists(copy, now, 0)
          expect([...now.unite(copy, found), ...found.conflicts]).toEqual([])
        }
        expect(now.summary).toBe(newer.summary)
      }),
      RUNS,
    )
  })
})

describe('diffLists', () => {
  test('each change of the old state is merged once or reported as a conflict, and never overwrites a newer value', async () => {
    await fc.assert(
      fc.property(modelSteps(8), modelSteps(6), modelSteps(6), (before, there, here) => {
        expect(problemsOf(fork(before, there, here))).toEqual([])
      }),
      { seed: 19, numRuns: 2_000 },
    )
  })

  test('each change is merged or reported as a conflict, for every combination of up to three steps on both sides', () => {
    const beginning = SMALL.filter(({ what }) => what === 'add').flatMap((add) => [add, add])
    const upToOne = [[], ...SMALL.map((one) => [one])]
    const upToTwo = [...upToOne, ...SMALL.flatMap((one) => SMALL.map((other) => [one, other]))]
    const combinations = upToTwo.flatMap((there) => upToTwo.map((here) => ({ there, here })))
    const problems = combinations
      .filter(({ there, here }) => there.length + here.length < 4)
      .map(({ there, here }) => ({ there, here, found: problemsOf(fork(beginning, there, here)) }))
      .filter(({ found }) => found.length > 0)
    expect(problems.slice(0, 3)).toEqual([])
  })

  test("merging into an unchanged new state reproduces the old state's items and order, without conflicts", async () => {
    await fc.assert(
      fc.property(modelSteps(8), modelSteps(8), (before, there) => {
        const { old, now } = fork(before, there, [])
        const found = diffLists(old, now, 0)
        now.unite(old, found)
        expect(now.summary).toBe(old.summary)
        expect(found.conflicts).toEqual([])
      }),
      { seed: 19, numRuns: 2_000 },
    )
  })

  test('merges an older and a newer copy of the old state in either order', async () => {
    await fc.assert(
      fc.property(
        modelSteps(6),
        modelSteps(4),
        modelSteps(4),
        modelSteps(4),
        fc.boolean(),
        (before, there, later, here, isOlderFirst) => {
          const { old: older, now } = fork(before, there, here)
          const newer = older.clone()
          for (const one of later) perform(newer, one, BEFORE)
          const listed = (isOlderFirst ? [older, newer] : [newer, older]).flatMap((copy) => {
            const found = diffLists(copy, now, 0)
            expect(now.unite(copy, found)).toEqual([])
            return found.conflicts
          })
          for (const [name, fact] of newer.facts) {
            const isShown = fact.id === null || newer.facts.get(`${fact.id} presence`)?.value === true
            if (here.length === 0 && isShown) expect([name, now.facts.get(name)?.value]).toEqual([name, fact.value])
          }
          if (here.length === 0) expect(listed).toEqual([])
        },
      ),
      { seed: 19, numRuns: 2_000 },
    )
  })

  test('reports a conflict if an expired session hides which state saw an edit', () => {
    const add: ModelStep = { what: 'add', who: 0, item: 0, other: 0 }
    const { old, now } = fork([add], [{ ...add, what: 'edit', who: 1 }], [{ ...add, what: 'edit', who: 2 }])
    ;[old.time, now.time] = [100, 200]
    now.forget('ben', 100)
    const of = (shared: number): readonly string[] => diffLists(old, now, shared).conflicts.map(({ what }) => what)
    expect(of(0)).toEqual(['text'])
    // A session last used before the fork is known to both states.
    old.forget('ben', 50)
    expect([of(50), of(51)]).toEqual([['text'], []])
  })
})
