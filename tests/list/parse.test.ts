import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import { CONDITION_LEVEL, LEVELS, PAST_LEVEL, TAKE_LEVEL, UNION_LEVEL } from '../../shared/limits.ts'
import { commandId, COMMANDS, forLevel } from '../../shared/list/commands.ts'
import { parseCommand } from '../../shared/list/parse.ts'
import { anyLevel6Command } from './arbitrary.ts'

const malformed = (field: string) => ({ ok: false, error: { type: 'malformed', field } })
const unknown = (got: string) => ({ ok: false, error: { type: 'unknown-command', got } })

describe('parseCommand', () => {
  test('parseCommand returns an equal copy of every valid command', async () => {
    const types = new Set<string>()
    await fc.assert(
      fc.property(anyLevel6Command, (command) => {
        types.add(command.type)
        const parsed = parseCommand(structuredClone(command), LEVELS.max)
        expect(parsed).toEqual({ ok: true, value: command })
        expect(parsed.ok && parsed.value).not.toBe(command)
      }),
    )
    expect([...types].sort()).toEqual(Object.keys(COMMANDS).sort())
  })

  test.each([
    [null, 'command'],
    ['add', 'command'],
    [[], 'command'],
    [{}, 'type'],
    [{ type: 7 }, 'type'],
    [Object.create({ type: 'skip' }), 'type'],
    [{ type: 'add', after: null }, 'text'],
    [{ type: 'add', after: null, text: 'a\ud800b' }, 'text'],
    [{ type: 'add', after: null, text: '\udc00\ud800' }, 'text'],
    [{ type: 'add', text: '' }, 'after'],
    [{ type: 'add', after: '', text: '' }, 'after'],
    [{ type: 'add', after: 'x'.repeat(129), text: '' }, 'after'],
    [{ type: 'check', id: 'a.1', done: 1 }, 'done'],
    [{ type: 'check', id: 'end', done: true }, 'id'],
    [{ type: 'edit', id: 'a.1', revision: 1.5, text: '' }, 'revision'],
    [{ type: 'edit', id: 'a.1', revision: -1, text: '' }, 'revision'],
    [{ type: 'edit', id: 'a.1', revision: Number.NaN, text: '' }, 'revision'],
    [{ type: 'delete', id: 'a.1', untouched: false }, 'untouched'],
    [{ type: 'delete', id: 'a.1', back: null }, 'back'],
    [{ type: 'delete', id: 'a.1', back: { from: 'a.1' } }, 'back'],
    [{ type: 'rename', name: 'x', back: { from: null, to: 'a.1' } }, 'back'],
    [{ type: 'rename' }, 'name'],
    [{ type: 'take', id: 'a.1', from: null }, 'taken'],
    [{ type: 'take', id: 'a.1', taken: true }, 'from'],
    [{ type: 'add', after: null, text: '', heading: false }, 'heading'],
    [{ type: 'add', after: null, text: '', section: 'end' }, 'section'],
    [{ type: 'convert', id: 'a.1' }, 'heading'],
    [{ type: 'sort', salt: 0, keys: [1, 2, 3] }, 'keys'],
    [{ type: 'sort', salt: 0, keys: Uint8Array.of(1, 2) }, 'keys'],
    [{ type: 'skip', at: 1.5 }, 'at'],
    [{ type: 'skip', if: { id: 'a.1', textHash: 1 } }, 'if'],
    [{ type: 'skip', if: [{ id: 'a.1', textHash: 'milk' }] }, 'if'],
    [{ type: 'skip', if: [{ id: 'a.1', textHash: 1, done: false }] }, 'if'],
    [{ type: 'skip', if: Array.from({ length: 9 }, () => ({ id: 'a.1', textHash: 1 })) }, 'if'],
  ])('parseCommand rejects %j as malformed in %s', (value, field) => {
    expect(parseCommand(value, LEVELS.max)).toEqual(malformed(field))
  })

  test('an unsupported type, field or level is reported as unknown, not as malformed', () => {
    expect(parseCommand({ type: 'claim', id: 'a.1' }, 1)).toEqual(unknown('claim'))
    expect(parseCommand({ type: 'take', id: 'a.1', taken: true, from: null }, TAKE_LEVEL - 1)).toEqual(unknown('take'))
    expect(parseCommand({ type: 'toString' }, 1)).toEqual(unknown('toString'))
    expect(parseCommand({ type: 'add', after: null, text: '', colour: 'red' }, 1)).toEqual(unknown('add.colour'))
    expect(parseCommand({ type: 'restore', id: 'a.1', back: { from: 'a.1', to: 'a.1', why: '' } }, 1)).toEqual(
      unknown('restore.why'),
    )
    expect(parseCommand({ type: 'skip' }, 0)).toEqual(unknown('skip'))
  })

  test('a field is unknown below the level that introduced it, and forLevel drops it', () => {
    const edit = { type: 'edit', id: 'a.1', revision: 1, was: 'milk', text: 'oat milk' } as const
    expect(parseCommand(edit, UNION_LEVEL - 1)).toEqual(unknown('edit.was'))
    const { was: _, ...older } = edit
    expect(forLevel(UNION_LEVEL - 1, edit)).toEqual(older)
    expect(forLevel(UNION_LEVEL, edit)).toEqual(edit)
    const timed = { ...edit, at: 29_000_000 }
    expect(parseCommand(timed, PAST_LEVEL - 1)).toEqual(unknown('edit.at'))
    expect([forLevel(PAST_LEVEL - 1, timed), forLevel(PAST_LEVEL, timed)]).toEqual([edit, timed])
  })

  test('C12: a heading is unknown below level 6, and forLevel never turns it into an item', () => {
    const command = { type: 'add', after: null, text: 'Dairy', heading: true } as const
    expect(parseCommand(command, CONDITION_LEVEL)).toEqual(unknown('add.heading'))
    expect(forLevel(PAST_LEVEL, command)).toEqual(command)
  })

  test('C31: conditions are unknown below level 5, but forLevel never drops them', () => {
    const command = { type: 'delete', id: 'a.1', if: [{ id: 'a.1', textHash: 7, done: true }] } as const
    expect(parseCommand(command, CONDITION_LEVEL)).toEqual({ ok: true, value: command })
    expect(parseCommand(command, CONDITION_LEVEL - 1)).toEqual(unknown('delete.if'))
    expect(parseCommand({ ...command, if: [{ ...command.if[0], holder: null }] }, CONDITION_LEVEL)).toEqual(
      unknown('delete.holder'),
    )
    expect(forLevel(1, { ...command, at: 29_000_000 })).toEqual(command)
  })

  test('parseCommand never throws for arbitrary values', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.anything(),
          fc.record(
            {
              type: fc.constantFrom(...Object.keys(COMMANDS)),
              id: fc.anything(),
              after: fc.anything(),
              text: fc.anything(),
              back: fc.anything(),
            },
            { requiredKeys: ['type'] },
          ),
        ),
        (value) => {
          expect(parseCommand(value, 1)).toHaveProperty('ok')
        },
      ),
    )
  })

  test('commandId joins the session and sequence number with a dot', () => {
    expect(commandId('k3f', 12)).toBe('k3f.12')
  })
})
