/** Which Storage Buckets are opened to be persisted. `tests/e2e/room-persistence.long.test.ts` has a real browser. */
import { afterEach, expect, test, vi } from 'vitest'
import { persistBuckets } from '../../client/storage/bucket-persistence.ts'

afterEach(() => vi.unstubAllGlobals())

const [FIRST, SECOND] = ['flotilla-node-1', 'flotilla-node-2']

/** `navigator.storage` has no `persist` here, which could prompt the user. */
function stubBrowser() {
  const browser = {
    isGranted: true,
    names: ['app', FIRST, SECOND],
    opened: [] as string[],
    persist: (_name: string): Promise<boolean> => Promise.resolve(true),
  }
  const stored = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
    removeItem: (key: string) => stored.delete(key),
  })
  vi.stubGlobal('navigator', {
    storage: { persisted: () => Promise.resolve(browser.isGranted) },
    storageBuckets: {
      keys: () => Promise.resolve(browser.names),
      open(name: string) {
        browser.opened.push(name)
        return Promise.resolve({ persist: () => browser.persist(name) })
      },
    },
  })
  return browser
}

test("J10: each node's bucket is opened once for each grant of persistent storage, and never without one", async () => {
  const browser = stubBrowser()
  const opened = []
  for (const isGranted of [false, true, true, false, true]) {
    browser.isGranted = isGranted
    await persistBuckets()
    opened.push(browser.opened.splice(0))
  }
  expect(opened).toEqual([[], [FIRST, SECOND], [], [], [FIRST, SECOND]])
})

test('J10: a bucket that cannot be persisted does not stop the others, and is tried again', async () => {
  const browser = stubBrowser()
  browser.persist = (name) => (name === FIRST ? Promise.reject(new Error('Broken')) : Promise.resolve(true))
  await persistBuckets()
  await persistBuckets()
  expect(browser.opened).toEqual([FIRST, SECOND, FIRST, SECOND])
})

test('J10: a bucket that is deleted while others are persisted is not created again', async () => {
  const browser = stubBrowser()
  browser.persist = () => {
    browser.names = [FIRST]
    return Promise.resolve(true)
  }
  await persistBuckets()
  expect(browser.opened).toEqual([FIRST])
})
