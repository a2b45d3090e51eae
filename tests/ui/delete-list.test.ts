/** With a list goes everything that the page stored for it, and nothing else. */
import { afterEach, expect, test, vi } from 'vitest'
import { forgetKey, keyOf } from '../../client/storage/web-storage.ts'

class Store {
  removeItem(key: string): void {
    Reflect.deleteProperty(this, key)
  }
}

afterEach(() => vi.unstubAllGlobals())

test('what the page stored for a list goes with it', () => {
  const [list, other] = ['https://here/#AAECAwQFBgcICQoLDA0ODw', 'https://here/#BAECAwQFBgcICQoLDA0ODw'].map(keyOf)
  const kept = [`flotilla-seen:${other}`, 'flotilla-theme', `flotilla-unsent:room:${list}:1`]
  const ofList = ['flotilla-seen', 'flotilla-hides-done', 'flotilla-done-at-end'].map((name) => `${name}:${list}`)
  const localStorage = Object.assign(
    new Store(),
    Object.fromEntries([...kept, ...ofList, `flotilla-left:${list}:1.2`, `flotilla:refused:${list}`].map((key) => [key, 'x'])),
  )
  const sessionStorage = Object.assign(new Store(), { [`flotilla-typed:${list}`]: 'x' })
  vi.stubGlobal('localStorage', localStorage)
  vi.stubGlobal('sessionStorage', sessionStorage)
  forgetKey(list!)
  expect(Object.keys(localStorage)).toEqual(kept)
  expect(Object.keys(sessionStorage)).toEqual([])
})
