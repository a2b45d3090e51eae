/** Checks that SPEC.md and the titles of the core and autopilot tests cite the same rule ids. */
import { readFileSync, readdirSync } from 'node:fs'
import { expect, test } from 'vitest'

const SECTIONS = 'ERSMLPQTAI'
const here = new URL('.', import.meta.url)
const idsIn = (text: string): string[] => text.match(new RegExp(`\\b[${SECTIONS}][1-9]\\d?\\b`, 'g')) ?? []
const distinct = (ids: readonly string[]): string[] => [...new Set(ids)].toSorted()

/** A title begins with the ids of its rules, followed by a colon. */
const TITLE = new RegExp(`['"\`]((?:[${SECTIONS}]\\d+ )*[${SECTIONS}]\\d+)(?: U\\d)?:`, 'g')

const rules = [...readFileSync(new URL('../../SPEC.md', here), 'utf8').matchAll(/^\| ([A-Z]\d+) \| (.+) \| (.+) \|$/gm)]
const quoted = [here, new URL('../autopilot/', here)]
  .flatMap((folder) => readdirSync(folder).map((file) => new URL(file, folder)))
  .filter(({ pathname }) => pathname.endsWith('.test.ts'))
  .flatMap((file) => [...readFileSync(file, 'utf8').matchAll(TITLE)].flatMap(([, ids]) => idsIn(ids!)))

test('every core rule in SPEC.md has a unique id, a sentence and a source', () => {
  const ids = rules.map(([, id]) => id!).filter((id) => SECTIONS.includes(id[0]!))
  expect(ids.length).toBeGreaterThan(80)
  expect(distinct(ids)).toEqual(ids.toSorted())
  for (const [, id, rule, source] of rules) expect(`${id} ${rule} ${source}`).toMatch(/^\w+ \S.*\. \S/)
})

test('every core rule in SPEC.md leads a test title, and every id in a title is a rule', () => {
  const ids = rules.map(([, id]) => id!).filter((id) => SECTIONS.includes(id[0]!))
  expect(distinct(quoted)).toEqual(distinct(ids))
})
