import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { LIMITS, UNION_LEVEL } from '../../shared/limits.ts'
import type { Command, CommandId, CommandResult } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { inverse } from '../../shared/list/undo.ts'

/** One item that two users edit, each based on the state at their last `sync`. */
class SharedItem {
  readonly list = new List()
  readonly #undos = new Map<string, Command[]>()
  readonly #saw = new Map<string, List>()
  #count = 0

  constructor(text: string) {
    this.#apply('chi', { type: 'add', after: null, text })
  }

  get text(): string {
    return this.list.view().items[0]!.text
  }

  look(person: string): void {
    this.#saw.set(person, this.list.clone())
  }

  edit(person: string, change: (text: string) => string): CommandResult {
    const before = this.#saw.get(person)!
    const { id, text: was, revision } = before.view().items[0]!
    const command: Command = { type: 'edit', id, revision, was, text: change(was) }
    const name = this.#next(person)
    const undo = inverse(before, command, name)
    const result = this.list.apply(UNION_LEVEL, command, { id: name })
    // Until the next `sync`, the user sees their own edit on top of their last state.
    before.apply(UNION_LEVEL, command, { id: name })
    if (undo !== null && result.ok) this.#undos.set(person, [...(this.#undos.get(person) ?? []), undo])
    return result
  }

  undo(person: string): CommandResult | null {
    const undo = this.#undos.get(person)?.pop()
    return undo === undefined ? null : this.#apply(person, undo)
  }

  #apply(person: string, command: Command): CommandResult {
    return this.list.apply(UNION_LEVEL, command, { id: this.#next(person) })
  }

  #next(person: string): CommandId {
    this.#count += 1
    return `${person}.${this.#count}`
  }
}

const yes = expect.objectContaining({ ok: true, overwrote: false })

describe('concurrent edits of one item', () => {
  test('concurrent edits of different words are both preserved', () => {
    const shared = new SharedItem('Water filter')
    for (const person of ['ada', 'ben']) shared.look(person)
    expect(shared.edit('ada', (text) => `Small ${text}`)).toEqual(yes)
    expect(shared.edit('ben', (text) => `${text}, two`)).toEqual(yes)
    expect(shared.text).toBe('Small Water filter, two')
    expect(shared.edit('ada', (text) => `Very ${text}`)).toEqual(yes)
    expect(shared.text).toBe('Very Small Water filter, two')
  })

  test('if concurrent edits change the same words, the later one wins and reports an overwrite', () => {
    const shared = new SharedItem('Tent for four')
    for (const person of ['ada', 'ben']) shared.look(person)
    shared.edit('ada', () => 'Tent for six')
    expect(shared.edit('ben', () => 'Tent for five, green')).toEqual({
      ok: true,
      id: 'chi.1',
      revision: 3,
      overwrote: true,
    })
    expect(shared.text).toBe('Tent for five, green')
  })

  test("an undo of a merged edit reverts only its author's words, even if another edit came later", () => {
    const shared = new SharedItem('Water filter')
    for (const person of ['ada', 'ben']) shared.look(person)
    shared.edit('ada', (text) => `Small ${text}`)
    shared.edit('ben', (text) => `${text}, two`)
    expect(shared.undo('ada')).toEqual(yes)
    expect(shared.text).toBe('Water filter, two')
    expect(shared.undo('ben')).toEqual(yes)
    expect(shared.text).toBe('Water filter')
  })

  test('an undo is refused if another user has changed the same words', () => {
    const shared = new SharedItem('Tent')
    shared.look('ada')
    shared.edit('ada', () => 'Tent for six')
    shared.look('ben')
    shared.edit('ben', () => 'Tent for five')
    expect(shared.undo('ada')).toEqual({ ok: false, reason: 'changed' })
    expect(shared.text).toBe('Tent for five')
  })

  test('an edit is refused as too long if the merged text would exceed the limit', () => {
    const shared = new SharedItem('Tent')
    for (const person of ['ada', 'ben']) shared.look(person)
    const long = 'x'.repeat(LIMITS.itemText / 2)
    shared.edit('ada', (text) => `${long} ${text}`)
    expect(shared.edit('ben', (text) => `${text} ${long}`)).toEqual({ ok: false, reason: 'too-long' })
    expect(shared.text).toBe(`${long} Tent`)
  })

  test("an undo never removes another user's words, for random concurrent edits", async () => {
    const outcomes = { clean: 0, refused: 0 }
    const turn = fc.record({
      person: fc.constantFrom('ada', 'ben'),
      looks: fc.boolean(),
      at: fc.nat(),
      replaces: fc.boolean(),
    })
    await fc.assert(
      fc.property(fc.array(turn, { minLength: 2, maxLength: 8 }), (turns) => {
        const shared = new SharedItem('one two three four five six')
        for (const person of ['ada', 'ben']) shared.look(person)
        const results = turns.map(({ person, looks, at, replaces }, count) => {
          if (looks) shared.look(person)
          return shared.edit(person, (text) => {
            const words = text.split(' ')
            return words.toSpliced(at % words.length, replaces ? 1 : 0, `${person}${count}`).join(' ')
          })
        })
        const theirs = shared.text.split(' ').filter((word) => word.startsWith('ben'))
        const undone: (CommandResult | null)[] = []
        while (undone.at(-1) !== null) undone.push(shared.undo('ada'))
        expect(shared.text.split(' ')).toEqual(expect.arrayContaining(theirs))
        const isClean = [...results, ...undone].every((result) => result === null || (result.ok && !result.overwrote))
        outcomes[isClean ? 'clean' : 'refused'] += 1
        if (isClean) expect(shared.text).not.toContain('ada')
      }),
      { seed: 7, numRuns: 1_000 },
    )
    expect(Math.min(...Object.values(outcomes))).toBeGreaterThan(100)
  })
})
