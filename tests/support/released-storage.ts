/** Puts what a released build stored into a real browser. */
import type { Scenario } from './environment.ts'
import type { StoredBrowser } from './released.ts'
import type { Tab } from './tab.ts'

/** `tab` must show the front page. The data is in use from the next page load on. */
export async function fillStorage(scenario: Scenario, tab: Tab, stored: StoredBrowser): Promise<void> {
  await scenario.until('the page made its database', () =>
    tab.page.evaluate(async () => (await indexedDB.databases()).length > 0),
  )
  // Passed as JSON, because the type is too deep for Playwright's serialization types.
  await tab.page.evaluate(async (text) => {
    const { origin, journals, logs = {}, localStorage: settings } = JSON.parse(text) as StoredBrowser
    Object.assign(localStorage, settings)
    const buckets = (
      navigator as unknown as { storageBuckets: { open(name: string): Promise<{ indexedDB: IDBFactory }> } }
    ).storageBuckets
    const valueOf = (value: unknown): unknown =>
      typeof value === 'object' && value !== null && 'bytes' in value && typeof value.bytes === 'string'
        ? Uint8Array.from(atob(value.bytes), (letter) => letter.charCodeAt(0))
        : value
    const fill = (
      factory: IDBFactory,
      name: string,
      stores: Readonly<Record<string, readonly (readonly [IDBValidKey, unknown])[]>>,
      options: IDBObjectStoreParameters = {},
    ) =>
      new Promise<void>((resolve, reject) => {
        const request = factory.open(name, 1)
        request.addEventListener('upgradeneeded', () =>
          Object.keys(stores).forEach((store) => request.result.createObjectStore(store, options)),
        )
        request.addEventListener('success', () => {
          const transaction = request.result.transaction(Object.keys(stores), 'readwrite')
          for (const [name, rows] of Object.entries(stores)) {
            const store = transaction.objectStore(name)
            for (const [key, value] of rows) store.put(valueOf(value), ...(store.keyPath === null ? [key] : []))
          }
          transaction.addEventListener('complete', () => {
            request.result.close()
            resolve()
          })
          transaction.addEventListener('abort', () => reject(transaction.error ?? new Error('aborted')))
        })
      })
    await fill(indexedDB, 'flotilla', origin)
    for (const [node, records] of Object.entries(journals)) {
      const { indexedDB: factory } = await buckets.open(`flotilla-node-${node}`)
      await fill(factory, 'journal', { records })
    }
    for (const [room, rows] of Object.entries(logs)) {
      const parts = rows.map(([offset, bytes]) => [offset, { offset, bytes: valueOf(bytes) }] as const)
      await fill(indexedDB, `flotilla-log-${room}`, { parts }, { keyPath: 'offset' })
    }
  }, JSON.stringify(stored))
}
