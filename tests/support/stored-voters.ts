/** Reads a browser's journals, for tests of rooms, whose API does not say who votes. */
import type { Page } from 'playwright-core'
import { configurationIn } from '../../shared/supervisor/stored-log.ts'
import { replay, type Replayed } from '../../shared/wire/journal-replay.ts'

/** The number of voters in the newest configuration of the tab's main node, for each room that the tab has opened. */
export async function storedVoterCounts(page: Page): Promise<readonly number[]> {
  return (await storedJournals(page)).map((journal) => (journal === null ? 0 : configurationIn(journal).voters.length))
}

/** The journal of the tab's main node, for each room that the tab has opened. Null for one that cannot be replayed. */
export async function storedJournals(page: Page): Promise<readonly (Replayed | null)[]> {
  const journals = await page.evaluate(async () => {
    const { storageBuckets } = navigator as unknown as {
      storageBuckets: { keys(): Promise<string[]>; open(name: string): Promise<{ indexedDB: IDBFactory }> }
    }
    const result = <T>(request: IDBRequest<T>): Promise<T> =>
      new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)))
    const nodes = Object.entries<string>(sessionStorage).flatMap(([key, node]) =>
      key.startsWith('flotilla:node') ? node : [],
    )
    const all = []
    for (const bucket of await storageBuckets.keys()) {
      if (!nodes.some((node) => bucket.includes(node))) continue
      const { indexedDB: factory } = await storageBuckets.open(bucket)
      // Opening a missing database would create it.
      if (!(await factory.databases()).some(({ name }) => name === 'journal')) continue
      const database = await result(factory.open('journal'))
      const store = database.transaction('records').objectStore('records')
      const [keys, values] = await Promise.all([result(store.getAllKeys()), result<Uint8Array[]>(store.getAll())])
      database.close()
      all.push(values.map((bytes, k) => ({ number: Number(keys[k]), bytes: [...bytes] })))
    }
    return all
  })
  return journals.map((records) => {
    const replayed = replay(records.map(({ number, bytes }) => ({ number, bytes: Uint8Array.from(bytes) })))
    return replayed.ok ? replayed.value : null
  })
}
