import { describe, test } from 'vitest'
import { TabClock, messageTasks, timerAlarm } from '../../shared/adapters/clock.ts'
import { MemoryMachine, type MemoryLocks } from '../../shared/adapters/memory-locks.ts'
import { LocalDocument, locksScenarios, type LocksDocument, type LocksEnvironment } from './locks.ts'
import { playable } from './scenario.ts'
import { unused } from './environments.ts'

function memory(): LocksEnvironment {
  const machine = new MemoryMachine(
    new TabClock({
      monotonic: () => performance.now(),
      wall: () => Date.now(),
      alarm: timerAlarm,
      tasks: messageTasks,
    }),
  )
  const locksOf = new Map<LocksDocument, MemoryLocks>()
  const open = async (): Promise<LocksDocument> => {
    const locks = machine.open()
    const document = new LocalDocument(locks)
    locksOf.set(document, locks)
    return document
  }
  const die = async (document: LocksDocument): Promise<void> => machine.die(locksOf.get(document)!)
  return { open, name: unused, close: die, crash: die }
}

describe('Locks in memory', () => {
  test.each(playable(locksScenarios, memory()))('$title', ({ play }) => play(memory()))
})
