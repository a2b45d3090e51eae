import { describe, expect, test } from 'vitest'
import { flagOf, flagsOf, HUES, PATTERNS } from '../../client/flags.ts'
import { displayName } from '../../client/i18n/default-names.ts'

const people = Array.from({ length: 64 }, (_, i) => `person-${i}`)

describe('UI 4 flags', () => {
  test('each consecutive group of eight users gets eight different flag hues and patterns', () => {
    const flags = [...flagsOf(people).values()]
    for (let from = 0; from < flags.length; from += 8) {
      const eight = flags.slice(from, from + 8)
      expect(new Set(eight.map((flag) => flag.hue)).size).toBe(8)
      expect(new Set(eight.map((flag) => flag.pattern)).size).toBe(8)
    }
  })

  test("a user's flag does not change when more users join", () => {
    const all = flagsOf(people)
    for (const count of [1, 5, 8, 9, 20]) {
      for (const [person, flag] of flagsOf(people.slice(0, count))) expect(all.get(person)).toEqual(flag)
    }
  })

  test('user ids that differ in one character still cover every flag hue and pattern', () => {
    const drawn = people.map(flagOf)
    expect(new Set(drawn.map((flag) => flag.hue)).size).toBe(HUES.length)
    expect(new Set(drawn.map((flag) => flag.pattern)).size).toBe(PATTERNS.length)
  })

  test('a repeated user id gets one flag, and a lone user gets the flag derived from the id', () => {
    expect(flagsOf(['a', 'a']).size).toBe(1)
    expect(flagsOf(['a']).get('a')).toEqual(flagOf('a'))
  })

  test('a user without a name is named after the hue of their flag', () => {
    expect(displayName('  ', { hue: 'plum', pattern: 'disc' })).toBe('Plum')
    expect(displayName(' Ben ', { hue: 'plum', pattern: 'disc' })).toBe('Ben')
  })
})
