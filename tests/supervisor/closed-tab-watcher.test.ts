/** Which tabs' locks `ClosedTabWatcher` waits for, and until when. */
import { expect, test } from 'vitest'
import { tabLock } from '../../shared/supervisor/held-locks.ts'
import { ClosedTabWatcher } from '../../shared/supervisor/closed-tab-watcher.ts'
import { MemoryClock } from '../support/memory-clock.ts'
import { MemoryMachine } from '../../shared/adapters/memory-locks.ts'
import type { MemoryLocks } from '../../shared/adapters/memory-locks.ts'

const nextTask = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

/** A watcher, and the tabs whose locks it waits for. */
class Fixture {
  readonly machine = new MemoryMachine(new MemoryClock())
  readonly waitedFor: string[] = []
  readonly died: string[] = []
  readonly watcher: ClosedTabWatcher

  constructor() {
    const locks = this.machine.open()
    const whenFree = locks.whenFree.bind(locks)
    locks.whenFree = (name, callback) => {
      this.waitedFor.push(name)
      return whenFree(name, callback)
    }
    this.watcher = new ClosedTabWatcher(locks, (tab) => this.died.push(tab))
  }

  async tab(name: string): Promise<MemoryLocks> {
    const document = this.machine.open()
    await document.take(tabLock(name), 0)
    return document
  }

  async die(...documents: readonly MemoryLocks[]): Promise<readonly string[]> {
    for (const document of documents) this.machine.die(document)
    await nextTask()
    return this.died
  }
}

test('K6: watching a tab repeatedly waits for its lock once, and reports its closing once', async () => {
  const fixture = new Fixture()
  const [a, b] = [await fixture.tab('a'), await fixture.tab('b')]
  fixture.watcher.watch(['a'], 0)
  fixture.watcher.watch(['a', 'b'], 0)
  fixture.watcher.watch(['a', 'b'], 0)
  expect(fixture.waitedFor).toEqual([tabLock('a'), tabLock('b')])
  expect(await fixture.die(b, a)).toEqual(['b', 'a'])
})

test('K6: a tab dropped from the watch list is not reported, but is again after it is added back', async () => {
  const fixture = new Fixture()
  const [a, b] = [await fixture.tab('a'), await fixture.tab('b')]
  fixture.watcher.watch(['a', 'b'], 0)
  fixture.watcher.watch(['b'], 0)
  expect(await fixture.die(a)).toEqual([])
  fixture.watcher.watch([], 0)
  fixture.watcher.watch(['b'], 0)
  expect(await fixture.die(b)).toEqual(['b'])
})

test('K6: a watcher reports nothing after end()', async () => {
  const fixture = new Fixture()
  const a = await fixture.tab('a')
  fixture.watcher.watch(['a'], 0)
  fixture.watcher.end()
  expect(await fixture.die(a)).toEqual([])
})

test("K6: a guest's watcher, which has no locks, reports nothing", async () => {
  const fixture = new Fixture()
  const guest = new ClosedTabWatcher(null, (tab) => fixture.died.push(tab))
  const a = await fixture.tab('a')
  guest.watch(['a'], 0)
  expect(await fixture.die(a)).toEqual([])
})
