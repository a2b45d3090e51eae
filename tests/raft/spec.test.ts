/** Checks that SPEC.md and the titles of tests cite the same rule ids. */
import { readFileSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { RULE_IDS, RULES } from '../support/spec-rules.ts'

const CORE_RULE = /^[ERSMLPQTAI]\d+$/
/** A title begins with the ids of its rules, followed by a colon. */
const TITLE = /['"`]((?:[A-Z]\d+[a-z]?,? )*[A-Z]\d+[a-z]?):/g

const groupOf = (id: string): string => id.replace(/[a-z]$/, '')

function citedIn(folder: string): string[] {
  const root = join(import.meta.dirname, '../..', folder)
  return readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.ts'))
    .flatMap((file) => [...readFileSync(join(root, file), 'utf8').matchAll(TITLE)])
    .flatMap(([, ids = '']) => ids.split(/,? /))
}

test('every rule in SPEC.md has a unique id, and either a sentence or parts', () => {
  expect(RULE_IDS.length).toBeGreaterThan(80)
  expect([...new Set(RULE_IDS)]).toEqual(RULE_IDS)
  for (const { id, text } of RULES) {
    expect(RULE_IDS).toContain(groupOf(id))
    expect(`${id} ${text}`).toMatch(RULE_IDS.includes(`${id}a`) ? /:$/ : /\.( \(.+\))?$/)
  }
})

test('every core rule in SPEC.md, or one of its parts, leads the title of a core or autopilot test', () => {
  const cited = new Set(['tests/raft', 'tests/autopilot'].flatMap(citedIn).map(groupOf))
  expect(RULE_IDS.filter((id) => CORE_RULE.test(id) && !cited.has(id))).toEqual([])
})

test('every id in a test title is a rule in SPEC.md or a part of one', () => {
  expect(citedIn('tests').filter((id) => !RULE_IDS.includes(id))).toEqual([])
})
