/** A list remembers only its newest deleted items. Undo and Redo bring back the others, too. */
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
  const edit: { settled?: Edits['settled'] } = {}
  const client = await ListClient.open(machine.options('t1'), () => {}, { settled: (...settled) => edit.settled?.(...settled) })
  await machine.clock.pass(3_000)
  const edits = new Edits(client)
  edit.settled = (...settled) => edits.settled(...settled)
  const add = (...texts: readonly string[]) =>
    edits.add(
      null,
      texts.map((text) => ({ text: text.replace('✓', ''), done: text.startsWith('✓') })),
    )
  const shown = () => edits.look().overlay.items.map(({ text, done }) => `${done ? '✓' : ''}${text}`)
  const seen = async () => {
    const before = shown()
    await machine.clock.pass(1_000)
    expect(client.replica.agreed.view().items.map(({ text, done }) => `${done ? '✓' : ''}${text}`)).toEqual(before)
    return before
  }
  return { edits, client, machine, add, shown, seen }
}

test('deleted items come back in their places, as they were, and can be deleted again', async () => {
  const { edits, add, seen } = await open()
  add(...LINES)
  edits.allDone('delete-done')
  for (let round = 0; round < 3; round++) {
    expect(await seen()).toEqual(['open', 'last'])
    edits.undo(null)
    expect(await seen()).toEqual(LINES)
    edits.redo()
  }
})

test('lines that were brought in come back after they were taken back', async () => {
  const { edits, add, seen } = await open()
  add('Tent')
  add(...LINES)
  for (let round = 0; round < 3; round++) {
    edits.undo(null)
    expect(await seen()).toEqual(['Tent'])
    edits.redo()
    expect(await seen()).toEqual([...LINES, 'Tent'])
  }
})

test('earlier steps can be undone afterwards, and done again', async () => {
  const { edits, add, seen } = await open()
  add(...LINES)
  const { id, revision, text: was } = edits.look().overlay.items[0]!
  edits.do({ type: 'edit', id, revision, was, text: 'Work' }, 'edit')
  edits.do({ type: 'move', id, after: edits.look().overlay.items[1]!.id }, 'move')
  edits.allDone('delete-done')
  expect(await seen()).toEqual(['open', 'last'])
  const steps = [['✓B', '✓Work', ...LINES.slice(2)], ['✓Work', ...LINES.slice(1)], LINES, []]
  for (const step of steps) {
    edits.undo(null)
    expect(await seen()).toEqual(step)
  }
  for (const step of [...steps.toReversed().slice(1), ['open', 'last']]) {
    edits.redo()
    expect(await seen()).toEqual(step)
  }
})

test('an undo that comes too late for the list offers the item to its user', async () => {
  const { edits, client, machine, add, seen } = await open()
  add('Tent', '✓Milk', 'Stove', 'Kite', 'Oars')
  await seen()
  const [, milk, ...others] = edits.look().overlay.items
  edits.delete(milk!.id)
  await seen()
  const before = edits.look()
  for (const { id } of others) void client.submit(packCommand({ type: 'delete', id }))
  // This page learns of the other deletions only after its undo.
  const look = vi.spyOn(edits, 'look').mockReturnValue(before)
  edits.undo(null)
  look.mockRestore()
  await machine.clock.pass(1_000)
  expect(edits.refused.map(({ item }) => item)).toMatchObject([{ text: 'Milk', standing: { why: 'gone' } }])
  edits.again(milk!.id)
  expect((await seen()).toSorted()).toEqual(['Milk', 'Tent'])
  expect(edits.refused).toEqual([])
})

test('if there is no room for all of them, nothing changes and the page says so', async () => {
  const { edits, add, seen } = await open()
  add(...LINES)
  edits.allDone('delete-done')
  const { id: toast } = edits.toasts[0]!
  add('1', '2', '3', '4', '5')
  const before = await seen()
  edits.undo(toast)
  expect(edits.toasts).toMatchObject([{ is: 'full' }])
  expect(await seen()).toEqual(before)
  edits.undo(null)
  edits.undo(null)
  expect(await seen()).toEqual(LINES)
})
