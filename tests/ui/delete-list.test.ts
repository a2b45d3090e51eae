/** Forgetting a list removes its localStorage and sessionStorage keys, and no others. */
import { afterEach, expect, test, vi } from 'vitest'
import { forgetKey, keyOf } from '../../client/storage/web-storage.ts'

class Store {
  removeItem(key: string): void {
    Reflect.deleteProperty(this, key)
  }
}

afterEach(() => vi.unstubAllGlobals())

test('forgetting a list removes its Web Storage keys and leaves all other keys', () => {
  const [list, other] = ['https://here/#AAECAwQFBgcICQoLDA0ODw', 'https://here/#BAECAwQFBgcICQoLDA0ODw'].map(keyOf)
  const unrelated = [`flotilla-seen:${other}`, 'flotilla-theme', `flotilla-unsent:room:${list}:1`]
  const ofList = ['flotilla-seen', 'flotilla-hides-done', 'flotilla-done-at-end', 'flotilla-folded'].map(
    (name) => `${name}:${list}`,
  )
  const localStorage = Object.assign(
    new Store(),
    Object.fromEntries(
      [...unrelated, ...ofList, `flotilla-left:${list}:1.2`, `flotilla:refused:${list}`].map((key) => [key, 'x']),
    ),
  )
  const sessionStorage = Object.assign(new Store(), { [`flotilla-typed:${list}`]: 'x' })
  vi.stubGlobal('localStorage', localStorage)
  vi.stubGlobal('sessionStorage', sessionStorage)
  forgetKey(list!)
  expect(Object.keys(localStorage)).toEqual(unrelated)
  expect(Object.keys(sessionStorage)).toEqual([])
})
