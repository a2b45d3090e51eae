/** fast-check arbitraries for commands. They use few ids, so that commands often refer to the same items. */
import fc from '../support/fast-check.ts'
import type { Command } from '../../shared/list/commands.ts'

export const SESSIONS = ['ada', 'ben', 'chi'] as const

const id = fc
  .tuple(fc.constantFrom(...SESSIONS), fc.integer({ min: 1, max: 14 }))
  .map(([session, seq]) => `${session}.${seq}`)
const after = fc.oneof({ weight: 3, arbitrary: id }, { weight: 1, arbitrary: fc.constantFrom(null, 'end') })
const back = fc.option(fc.record({ from: id, to: fc.oneof(id, fc.constant(null)) }), { freq: 6, nil: undefined })
const text = fc.string({ unit: 'grapheme', maxLength: 6 })
const was = fc.option(text, { nil: undefined })
const revision = fc.integer({ min: 1, max: 4 })

const add = fc.record({ type: fc.constant('add' as const), after, text })

/** The commands of levels 1 to 4. */
export const anyCommand: fc.Arbitrary<Command> = fc
  .oneof(
    { weight: 5, arbitrary: add },
    { weight: 2, arbitrary: fc.record({ type: fc.constant('edit' as const), id, revision, was, text, back }) },
    { weight: 2, arbitrary: fc.record({ type: fc.constant('check' as const), id, done: fc.boolean(), back }) },
    { weight: 3, arbitrary: fc.record({ type: fc.constant('move' as const), id, after, back }) },
    {
      weight: 4,
      arbitrary: fc.record({
        type: fc.constant('delete' as const),
        id,
        back,
        untouched: fc.constantFrom(undefined, undefined, true),
      }),
    },
    { weight: 2, arbitrary: fc.record({ type: fc.constant('restore' as const), id, back }) },
    {
      weight: 2,
      arbitrary: fc.record({
        type: fc.constant('take' as const),
        id,
        taken: fc.boolean(),
        from: fc.oneof(id, fc.constant(null)),
        back,
      }),
    },
    { weight: 1, arbitrary: fc.record({ type: fc.constant('rename' as const), name: text, back }) },
    { weight: 1, arbitrary: fc.record({ type: fc.constant('skip' as const) }) },
  )
  .map(withoutUndefined)

const flag = fc.constantFrom(undefined, true)
const section = fc.oneof(id, fc.constantFrom(undefined, null))

/** Also has what level 6 added. Its sorts list no item, because only `sortCommand` can compute keys. */
export const anyLevel6Command: fc.Arbitrary<Command> = fc
  .oneof(
    { weight: 10, arbitrary: anyCommand },
    {
      weight: 5,
      arbitrary: fc.record({ type: fc.constant('add'), after, text, heading: flag, section, cleared: flag }),
    },
    { weight: 4, arbitrary: fc.record({ type: fc.constant('move'), id, after, section, back }) },
    {
      weight: 3,
      arbitrary: fc.record({
        type: fc.constant('convert'),
        id,
        heading: fc.boolean(),
        wasDone: flag,
        wasTaken: flag,
        back,
      }),
    },
    {
      weight: 1,
      arbitrary: fc.record({ type: fc.constant('sort'), salt: fc.nat(), keys: fc.constant(new Uint8Array()), back }),
    },
    { weight: 1, arbitrary: fc.record({ type: fc.constant('clear') }) },
  )
  .map(withoutUndefined)

/** Commands without the fields `back`, `was` and `untouched`, so none is an undo or a redo. */
export const anyPlainCommand: fc.Arbitrary<Command> = anyCommand.map((command) =>
  withoutUndefined({ ...command, back: undefined, was: undefined, untouched: undefined }),
)

/** Removes fields that are undefined. */
function withoutUndefined(command: object): Command {
  return Object.fromEntries(Object.entries(command).filter(([, value]) => value !== undefined)) as unknown as Command
}
