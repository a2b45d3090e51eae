import { expect, test } from 'vitest'
import { ListMachine } from '../../shared/list/state-machine.ts'
import { packCommand, unpackCommand } from '../../shared/wire/commands.ts'

function machineAfter(commands: readonly object[], level = 7) {
  const machine = new ListMachine(unpackCommand)
  const results = commands.map((command, k) => machine.apply(level, packCommand(command), { session: 's', seq: k + 1 }))
  return { machine, known: results.map(({ known }) => known) }
}
const subscribe = (machine: string, address: string) => ({ type: 'subscribe', machine, address })

test('C38a: a list has one push address for each machine, and a late unsubscribe leaves the newer one', () => {
  const commands = [
    subscribe('a', 'old'),
    subscribe('b', 'b1'),
    subscribe('a', 'new'),
    { type: 'unsubscribe', address: 'old' },
  ]
  expect(machineAfter(commands).machine.addresses).toEqual([
    ['b', 'b1'],
    ['a', 'new'],
  ])
})

test('C38a: the oldest of seventeen push addresses gives way, and a snapshot restores the rest', () => {
  const { machine } = machineAfter(Array.from({ length: 17 }, (_, k) => subscribe(`m${k}`, `a${k}`)))
  const restored = new ListMachine(unpackCommand)
  expect(restored.restore(machine.snapshot())).toBe(true)
  expect(restored.addresses).toEqual(Array.from({ length: 16 }, (_, k) => [`m${k + 1}`, `a${k + 1}`]))
  expect(restored.restore({ ...(machine.snapshot() as object), addresses: [['m', 1]] })).toBe(false)
})

test('C38a: a list whose push addresses were removed has the snapshot of one that never had any', () => {
  const { machine } = machineAfter([subscribe('a', 'a1'), { type: 'unsubscribe', address: 'a1' }])
  expect(machine.snapshot()).toEqual(new ListMachine(unpackCommand).snapshot())
})

test('C38a: an address command is unknown below level 7, with a further field, or with an overlong address', () => {
  expect(machineAfter([subscribe('a', 'a1')], 6).known).toEqual([false])
  expect(machineAfter([{ ...subscribe('a', 'a1'), more: 1 }, subscribe('a', 'x'.repeat(2_049))]).known).toEqual([
    false,
    false,
  ])
})
