/**
 * Replays every `.scene` file and compares the output with the file. After an intended change, run `npm run scenes` and
 * review the diff.
 */
import { readFileSync, readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { RULE_IDS } from '../support/spec-rules.ts'
import { play } from './language.ts'

const here = new URL('.', import.meta.url)
const scenes = readdirSync(here)
  .filter((file) => file.endsWith('.scene'))
  .map((file) => ({ file, text: readFileSync(new URL(file, here), 'utf8') }))
const titled = scenes.map(({ file, text }) => ({ file, text, title: text.slice(2, text.indexOf('\n')) }))

describe('scenes', () => {
  test.each(titled)('$title', async ({ file, text }) => {
    expect(text).toMatch(/^# ([A-Z]\d+[a-z]? )*[A-Z]\d+[a-z]?: .+\n/)
    expect(text.split('\n').filter((line) => line.startsWith('>')).length).toBeGreaterThan(1)
    await expect(play(text)).toMatchFileSnapshot(file)
  })

  test('every id in a scene title is a rule in SPEC.md', () => {
    const ids = titled.flatMap(({ title }) => title.slice(0, title.indexOf(':')).split(' '))
    expect(ids.filter((id) => !RULE_IDS.includes(id))).toEqual([])
  })

  test('playing a scene throws on an unknown or impossible command', () => {
    expect(() => play('# E1: x\n> voters n1 n2\n> n1 sings\n')).toThrow('n1 sings')
    expect(() => play('# E1: x\n> voters n1 n2\n> n1 beats\n')).toThrow('n1 beats')
    expect(() => play('# E1: x\n> voters n1 n2\n> deliver n1->n2\n')).toThrow('deliver')
    expect(() => play('# E1: x\n> n1 beats\n')).toThrow('n1 beats')
  })
})
