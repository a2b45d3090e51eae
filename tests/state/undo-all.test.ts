/** A list retains only its newest tombstones, but undo and redo must also bring back older deleted items. */
import { expect, test, vi } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'

vi.mock('../../shared/limits.ts', async (original) => {
  const limits = await original<typeof import('../../shared/limits.ts')>()
  return { ...limits, LIMITS: { ...limits.LIMITS, items: 12, tombstones: 3 } }
})

const LINES = ['✓A', '✓B', 'open', '✓C', '✓D', '✓E', 'last', '✓F']

async function open() {
  const machine = await Machine.withList()
  const edit: { settled?: Edits['handleResult'] } = {}
  const client = await ListClient.open(machine.options('t1'), () => {}, {
    handleResult: (...settled) => edit.settled?.(...settled),
  })
  await machine.clock.pass(3_000)
  const edits = new Edits(client)
  edit.settled = (...settled) => edits.handleResult(...settled)
  const add = (...texts: readonly string[]) =>
    edits.add(
      null,
      texts.map((text) => ({ text: text.replace('✓', ''), done: text.startsWith('✓') })),
    )
  const shown = () => edits.view().overlay.items.map(({ text, done }) => `${done ? '✓' : ''}${text}`)
  const settledTexts = async () => {
    const before = shown()
    await machine.clock.pass(1_000)
    expect(client.replica.agreed.view().items.map(({ text, done }) => `${done ? '✓' : ''}${text}`)).toEqual(before)
    return before
  }
  return { edits, client, machine, add, shown, seen: settledTexts }
}

test('undo restores more deleted items than there are tombstones, in place and ticked, and redo deletes them again', async () => {
  const { edits, add, seen: settledTexts } = await open()
  add(...LINES)
  edits.allDone('delete-done')
  for (let round = 0; round < 3; round++) {
    expect(await settledTexts()).toEqual(['open', 'last'])
    edits.undo(null)
    expect(await settledTexts()).toEqual(LINES)
    edits.redo()
  }
})

test('redo brings back more added items than there are tombstones', async () => {
  const { edits, add, seen: settledTexts } = await open()
  add('Tent')
  add(...LINES)
  for (let round = 0; round < 3; round++) {
    edits.undo(null)
    expect(await settledTexts()).toEqual(['Tent'])
    edits.redo()
    expect(await settledTexts()).toEqual([...LINES, 'Tent'])
  }
})

test('earlier edits and moves can be undone and redone after their item was re-added under a new id', async () => {
  const { edits, add, seen: settledTexts } = await open()
  add(...LINES)
  const { id, revision, text: was } = edits.view().overlay.items[0]!
  edits.do({ type: 'edit', id, revision, was, text: 'Work' }, 'edit')
  edits.do({ type: 'move', id, after: edits.view().overlay.items[1]!.id }, 'move')
  edits.allDone('delete-done')
  expect(await settledTexts()).toEqual(['open', 'last'])
  const steps = [['✓B', '✓Work', ...LINES.slice(2)], ['✓Work', ...LINES.slice(1)], LINES, []]
  for (const step of steps) {
    edits.undo(null)
    expect(await settledTexts()).toEqual(step)
  }
  for (const step of [...steps.toReversed().slice(1), ['open', 'last']]) {
    edits.redo()
    expect(await settledTexts()).toEqual(step)
  }
})

test("an undo that is refused because the tombstone was evicted offers the item's text to the user", async () => {
  const { edits, client, machine, add, seen: settledTexts } = await open()
  add('Tent', '✓Milk', 'Stove', 'Kite', 'Oars')
  await settledTexts()
  const [, milk, ...others] = edits.view().overlay.items
  edits.delete(milk!.id)
  await settledTexts()
  const before = edits.view()
  for (const { id } of others) void client.submit(packCommand({ type: 'delete', id }))
  // This page learns of the other deletions only after its undo.
  const spy = vi.spyOn(edits, 'view').mockReturnValue(before)
  edits.undo(null)
  spy.mockRestore()
  await machine.clock.pass(1_000)
  expect(edits.shownVersions.refused.map(({ item }) => item)).toMatchObject([{ text: 'Milk', status: { why: 'gone' } }])
  edits.resubmit(milk!.id)
  expect((await settledTexts()).toSorted()).toEqual(['Milk', 'Tent'])
  expect(edits.shownVersions.refused).toEqual([])
})

test('an undo that would exceed the item limit changes nothing and shows the full toast', async () => {
  const { edits, add, seen: settledTexts } = await open()
  add(...LINES)
  edits.allDone('delete-done')
  const { id: toast } = edits.toasts[0]!
  add('1', '2', '3', '4', '5')
  const before = await settledTexts()
  edits.undo(toast)
  expect(edits.toasts).toMatchObject([{ is: 'full' }])
  expect(await settledTexts()).toEqual(before)
  edits.undo(null)
  edits.undo(null)
  expect(await settledTexts()).toEqual(LINES)
})
