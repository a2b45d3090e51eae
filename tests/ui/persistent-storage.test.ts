/** On the home screen the browser is asked to keep what the page stores, at the first press and once. */
import { afterEach, expect, test, vi } from 'vitest'

afterEach(() => vi.unstubAllGlobals())

test.each([
  ['on the home screen', true, ['storage', 'flotilla-node-1']],
  ['in a tab', false, []],
] as const)('%s', async (_, installed, kept) => {
  vi.resetModules()
  const asked: string[] = []
  const answering = (name: string) => ({ persist: () => Promise.resolve(asked.push(name) > 0) })
  const page = new EventTarget()
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  vi.stubGlobal('matchMedia', (query: string) => ({ matches: installed && query === '(display-mode: standalone)' }))
  vi.stubGlobal('navigator', {
    storage: answering('storage'),
    storageBuckets: { keys: () => Promise.resolve(['flotilla-node-1']), open: (name: string) => Promise.resolve(answering(name)) },
  })
  const { keepWhereInstalled } = await import('../../client/ui/list/persistent-storage.ts')
  keepWhereInstalled()
  expect(asked).toEqual([])
  page.dispatchEvent(new Event('click'))
  page.dispatchEvent(new Event('click'))
  await vi.waitFor(() => expect(asked).toEqual(kept))
})
