import fc from '../support/fast-check.ts'
import { describe, expect, test } from 'vitest'
import type { Command } from '../../shared/list/commands.ts'
import { List } from '../../shared/list/list.ts'
import { overlay, visibleBefore } from '../../shared/list/optimistic.ts'
import type { Pending } from '../../shared/list/optimistic.ts'
import { snapshot } from '../../shared/list/snapshot.ts'
import { inverse } from '../../shared/list/undo.ts'
import { anyCommand } from './arbitrary.ts'
import { ListFixture } from './fixture.ts'

function mine(...commands: readonly Command[]): readonly Pending[] {
  return commands.map((command, at) => ({ session: 'me', seq: at + 1, command }))
}

function breadAndMilk(): ListFixture {
  const fixture = new ListFixture()
  fixture.add('ben', 'bread')
  fixture.add('ben', 'milk')
  return fixture
}

const texts = (items: readonly { readonly text: string }[]) => items.map((item) => item.text).join(' ')

describe('the optimistic list', () => {
  test('overlay returns the agreed items if no command is pending', () => {
    const { list } = breadAndMilk()
    const { items } = list.view()
    expect(overlay(4, list, []).items).toBe(items)
  })

  test('overlay applies pending commands, also to pending items, and unchanged items keep their identity', () => {
    const { list } = breadAndMilk()
    const before = snapshot(list)
    const seen = overlay(
      1,
      list,
      mine(
        { type: 'add', after: 'ben.1', text: 'jam' },
        { type: 'edit', id: 'me.1', revision: 1, text: 'plum jam' },
        { type: 'check', id: 'ben.2', done: true },
        { type: 'rename', name: 'Food' },
      ),
    )
    expect(seen.name).toBe('Food')
    expect(texts(seen.items)).toBe('bread plum jam milk')
    expect(seen.items[0]).toBe(list.view().items[0])
    expect(snapshot(list)).toEqual(before)
  })

  test("overlay ignores commands that would be refused, and visibleBefore finds a deleted item's position", () => {
    const fixture = breadAndMilk()
    fixture.add('ben', 'jam')
    fixture.do('ben', { type: 'delete', id: 'ben.1' })
    fixture.do('ben', { type: 'delete', id: 'ben.3' })
    const pending = mine(
      { type: 'edit', id: 'ben.3', revision: 1, text: 'typed for long' },
      { type: 'add', after: 'zoe.1', text: 'typed too' },
      { type: 'skip' },
    )
    const seen = overlay(4, fixture.list, pending)
    expect(seen.items).toEqual(fixture.list.view().items)
    expect(visibleBefore(seen.list, 'ben.3')).toBe('ben.2')
    expect(visibleBefore(seen.list, 'ben.1')).toBe(null)
    expect(visibleBefore(seen.list, 'zoe.1')).toBe(null)
  })

  test('overlay applies the undo of a command that is still pending', () => {
    const { list } = breadAndMilk()
    const edit: Command = { type: 'edit', id: 'ben.1', revision: 1, text: 'rye' }
    const undo = inverse(overlay(4, list, []).list, edit, 'me.1')!
    const seen = overlay(4, list, mine(edit, undo))
    expect(texts(seen.items)).toBe('bread milk')
  })

  test('the agreed list equals the optimistic one once the pending commands are agreed in order', async () => {
    await fc.assert(
      fc.property(
        fc.array(anyCommand, { maxLength: 15 }),
        fc.array(anyCommand, { maxLength: 15 }),
        (agreed, pending) => {
          const list = new List()
          agreed.forEach((command, at) => list.apply(4, command, { id: `ada.${at + 1}` }))
          const seen = overlay(4, list, mine(...pending))
          for (const { session, seq, command } of mine(...pending)) list.apply(4, command, { id: `${session}.${seq}` })
          expect({ name: seen.name, items: seen.items }).toEqual(list.view())
          // Only the agreed list has a history.
          expect({ ...snapshot(seen.list), past: null }).toEqual({ ...snapshot(list), past: null })
        },
      ),
    )
  })
})
