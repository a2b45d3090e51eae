/** Which tabs a tab waits for, and until when. */
import { expect, test } from 'vitest'
import { tabLock } from '../../shared/supervisor/held-locks.ts'
import { ClosedTabWatcher } from '../../shared/supervisor/closed-tab-watcher.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import type { MemoryLocks } from '../../shared/adapters/memory-locks.ts'

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** One tab, and others whose locks it waits for. */
class Scene {
  readonly machine = new MemoryMachine(new MemoryClock())
  readonly waitedFor: string[] = []
  readonly died: string[] = []
  readonly deaths: ClosedTabWatcher

  constructor() {
    const locks = this.machine.open()
    const whenFree = locks.whenFree.bind(locks)
    locks.whenFree = (name, callback) => {
      this.waitedFor.push(name)
      return whenFree(name, callback)
    }
    this.deaths = new ClosedTabWatcher(locks, (tab) => this.died.push(tab))
  }

  async tab(name: string): Promise<MemoryLocks> {
    const document = this.machine.open()
    await document.take(tabLock(name), 0)
    return document
  }

  async die(...documents: readonly MemoryLocks[]): Promise<readonly string[]> {
    for (const document of documents) this.machine.die(document)
    await turn()
    return this.died
  }
}

test('K6: a tab that is looked at again and again is waited for once, and reported once', async () => {
  const fixture = new Scene()
  const [a, b] = [await fixture.tab('a'), await fixture.tab('b')]
  fixture.deaths.watch(['a'], 0)
  fixture.deaths.watch(['a', 'b'], 0)
  fixture.deaths.watch(['a', 'b'], 0)
  expect(fixture.waitedFor).toEqual([tabLock('a'), tabLock('b')])
  expect(await fixture.die(b, a)).toEqual(['b', 'a'])
})

test('K6: a hidden tab is no longer waited for, and is again once it is visible', async () => {
  const fixture = new Scene()
  const [a, b] = [await fixture.tab('a'), await fixture.tab('b')]
  fixture.deaths.watch(['a', 'b'], 0)
  fixture.deaths.watch(['b'], 0)
  expect(await fixture.die(a)).toEqual([])
  fixture.deaths.watch([], 0)
  fixture.deaths.watch(['b'], 0)
  expect(await fixture.die(b)).toEqual(['b'])
})

test('K6: a tab that has left gets no reports', async () => {
  const fixture = new Scene()
  const a = await fixture.tab('a')
  fixture.deaths.watch(['a'], 0)
  fixture.deaths.end()
  expect(await fixture.die(a)).toEqual([])
})

test('K6: a guest, which can hold no lock, waits for nobody', async () => {
  const fixture = new Scene()
  const guest = new ClosedTabWatcher(null, (tab) => fixture.died.push(tab))
  const a = await fixture.tab('a')
  guest.watch(['a'], 0)
  expect(await fixture.die(a)).toEqual([])
})
