/** Which answers of a proxy count as a request to sign in or as a move. */
import { afterEach, expect, test, vi } from 'vitest'
import { announcedAddress } from '../../client/tab/moved-site.ts'
import { checkAccess } from '../../client/tab/server-access.ts'

afterEach(() => vi.unstubAllGlobals())

test.each([
  ...[401, 403, 407, 511].map((status) => [{ type: 'basic', status }, { is: 'sign-in' }] as const),
  [{ type: 'opaqueredirect', status: 0 }, { is: 'sign-in' }] as const,
  ...[200, 404, 502].map((status) => [{ type: 'basic', status }, null] as const),
])('the response %j is reported as %j', async (response, problem) => {
  vi.stubGlobal('navigator', {})
  vi.stubGlobal('fetch', () => Promise.resolve(response))
  expect(await checkAccess()).toEqual(problem)
})

test('a network error is not reported as a request to sign in', async () => {
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')))
  expect(await checkAccess()).toBeNull()
})

test.each([
  ['https://example.net/', 'https://example.net/'],
  ['https://example.org.example.net/', 'https://example.org.example.net/'],
  ['https://example.org/lists/', null],
  ['data:text/html,x', null],
])('at example.org, the announced address %s is a move to %s', (content, address) => {
  vi.stubGlobal('location', { origin: 'https://example.org' })
  vi.stubGlobal('document', { querySelector: () => ({ content }) })
  expect(announcedAddress()).toBe(address)
})
