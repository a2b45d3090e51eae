/** The colours of people in the examples. */
import { expect, test } from 'vitest'

// The path is not a literal, because the examples have no declarations and import files that only the build has.
const path = '../../examples/common.js'
const { huesOf } = (await import(new URL(path, import.meta.url).href)) as {
  huesOf: (ids: readonly string[]) => ReadonlyMap<string, string>
}
const alone = (id: string) => huesOf([id]).get(id)

test('eight people in an example get distinct colours, whichever of them a browser lists first', () => {
  const ids = ['ad', 'bc', 'cb', 'da', 'ae', 'bd', 'a', 'i']
  expect(alone('ad')).toBe(alone('bc'))
  expect(new Set(huesOf(ids).values()).size).toBe(8)
  expect(huesOf(ids.toReversed())).toEqual(huesOf(ids))
})

test('a person in an example keeps their colour when two others prefer the same one', () => {
  expect(huesOf(['ad', 'bc', 'f']).get('f')).toBe(alone('f'))
})

test('a ninth person in an example shares a colour', () => {
  expect([...huesOf('abcdefghi'.split('')).values()].filter(Boolean)).toHaveLength(9)
})
