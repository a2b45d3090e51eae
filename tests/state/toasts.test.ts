/** The page shows one toast at a time, and removes it when it is no longer true. */
import { expect, test } from 'vitest'
import { Edits } from '../../client/state/edits.ts'
import { ListClient } from '../../shared/list-client/list-client.ts'
import { packCommand } from '../../shared/wire/commands.ts'
import { Machine } from '../supervisor/machine.ts'

async function open(...texts: readonly string[]) {
  const machine = await Machine.withList()
  const client = await ListClient.open(machine.options('t1'), () => {})
  const edits = new Edits(client)
  await machine.clock.pass(3_000)
  edits.add(
    null,
    texts.map((text) => ({ text, done: false })),
  )
  await machine.clock.pass(500)
  const shown = () => edits.toasts.map((toast) => (toast.is === 'deleted' ? toast.text : toast.is))
  const idOf = (text: string) => edits.view().overlay.items.find((item) => item.text === text)!.id
  return { machine, client, edits, shown, idOf }
}

test('a new toast replaces the previous one, which does not return after a dismissal', async () => {
  const { edits, shown, idOf } = await open('Milk', 'Bread')
  edits.delete(idOf('Milk'))
  edits.delete(idOf('Bread'))
  expect(shown()).toEqual(['Bread'])
  edits.undo(null)
  expect(shown()).toEqual(['undone'])
  edits.dismissToast(edits.toasts[0]!.id)
  expect(shown()).toEqual([])
})

test('a deleted or nothing-to-undo toast disappears when it is no longer true', async () => {
  const { machine, client, edits, shown, idOf } = await open('Milk')
  const id = idOf('Milk')
  edits.delete(id)
  await machine.clock.pass(500)
  expect(shown()).toEqual(['Milk'])
  void client.submit(packCommand({ type: 'restore', id }))
  await machine.clock.pass(500)
  expect(shown()).toEqual([])
  edits.undo(null)
  edits.undo(null)
  edits.undo(null)
  expect(shown()).toEqual(['nothing-to-undo'])
  edits.add(null, [{ text: 'Eggs', done: false }])
  expect(shown()).toEqual([])
})

test('Delete done and Untick all are one undo step each', async () => {
  const { edits, shown } = await open('Milk', 'Bread', 'Eggs', 'Rice')
  const items = () => edits.view().overlay.items.map(({ text, done }) => (done ? `✓${text}` : text))
  for (const { id, text } of edits.view().overlay.items) {
    if (text !== 'Eggs') edits.do({ type: 'check', id, done: true }, 'check')
  }
  edits.allDone('delete-done')
  expect(items()).toEqual(['Eggs'])
  expect(shown()).toEqual(['deleted-done'])
  edits.allDone('untick-done')
  edits.undo(edits.toasts[0]!.id)
  expect(items()).toEqual(['✓Milk', '✓Bread', 'Eggs', '✓Rice'])
  edits.allDone('untick-done')
  expect(items()).toEqual(['Milk', 'Bread', 'Eggs', 'Rice'])
  expect(shown()).toEqual(['unticked'])
  edits.undo(null)
  expect(items()).toEqual(['✓Milk', '✓Bread', 'Eggs', '✓Rice'])
})
