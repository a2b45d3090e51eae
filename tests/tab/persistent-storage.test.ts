/** An installed app requests persistent storage once, on the first click. */
import { afterEach, expect, test, vi } from 'vitest'

afterEach(() => vi.unstubAllGlobals())

test.each([
  ['an installed app requests persistent storage once, on the first click', true, ['storage', 'flotilla-node-1']],
  ['a page in a browser tab does not request persistent storage on a click', false, []],
] as const)('%s', async (_, installed, expected) => {
  vi.resetModules()
  const requested: string[] = []
  const answering = (name: string) => ({ persist: () => Promise.resolve(requested.push(name) > 0) })
  const page = new EventTarget()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  vi.stubGlobal('matchMedia', (query: string) => ({ matches: installed && query === '(display-mode: standalone)' }))
  vi.stubGlobal('navigator', {
    storage: { ...answering('storage'), persisted: () => Promise.resolve(true) },
    storageBuckets: {
      keys: () => Promise.resolve(['flotilla-node-1']),
      open: (name: string) => Promise.resolve(answering(name)),
    },
  })
  const { requestPersistenceIfInstalled: keepWhereInstalled } = await import('../../client/tab/persistent-storage.ts')
  keepWhereInstalled()
  expect(requested).toEqual([])
  page.dispatchEvent(new Event('click'))
  page.dispatchEvent(new Event('click'))
  await vi.waitFor(() => expect(requested).toEqual(expected))
})
