import { expect, test } from 'vitest'
import { systemClock } from '../../shared/adapters/clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'

test('in-memory locks retain only the names that are currently held', async () => {
  const clock = systemClock()
  const machine = new MemoryMachine(clock)
  const [stays, dies] = [machine.open(), machine.open()]
  ;(await stays.take('released', 0))!.release()
  stays.whenFree('watched', () => {})
  for (const name of ['abandoned', 'passed on']) await dies.take(name, 0)
  const waiting = stays.take('passed on', 60_000)
  machine.die(dies)
  await waiting
  expect(machine.held()).toEqual(new Set(['passed on']))
  clock.close()
})
