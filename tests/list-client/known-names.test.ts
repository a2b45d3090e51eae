/** The table of names that a list's members merge. */
import { expect, test } from 'vitest'
import { LIMITS } from '../../shared/limits.ts'
import {
  decodeNames,
  encodeNames,
  mergeNames,
  namesMissingFrom,
  observeNames,
  type KnownNames,
} from '../../shared/list-client/known-names.ts'
import { decodeHello, encodeHello, type Hello } from '../../shared/wire/hello.ts'
import { PROTOCOL } from '../../shared/wire/protocol.ts'

const DAY = 86_400_000
const NOW = Date.UTC(2030, 0)
const idOf = (k: number): string => String(k).padStart(32, 'a')
const hosting = (node: string) => ({ node, incarnation: 1, nonce: idOf(0) })
const entry = (id: string, name: string, at: number, node: string | null = null) => ({ id, name, node, at })
const shown = (names: KnownNames) => names.map(({ id, name }) => `${id}:${name}`)

const hello = (id: string, name: string, more: Partial<Hello> = {}): Hello => ({
  protocol: PROTOCOL,
  build: 'test',
  cluster: null,
  tab: idOf(1),
  machine: idOf(2),
  person: { id, name },
  votes: true,
  levels: { min: 1, max: 7 },
  hosted: [],
  late: false,
  ...more,
})

test('K23a: a table records named people, a changed and a cleared name, and nobody who never had a name', () => {
  const met = observeNames([], [hello('ana', 'Ana'), hello('ben', 'Ben'), hello('scanner', '')], NOW)
  expect(shown(met)).toEqual(['ana:Ana', 'ben:Ben'])
  expect(shown(observeNames(met, [hello('ana', ''), hello('ben', 'Benjamin')], NOW))).toEqual(['ana:', 'ben:Benjamin'])
})

test('K23a: a table has the node of a member, and none for a guest', () => {
  const tabs = [
    hello('ana', 'Ana', { hosted: [hosting('a')] }),
    hello('gus', 'Gus', { hosted: [hosting('g')], votes: false }),
  ]
  expect(observeNames([], tabs, NOW).map(({ node }) => node)).toEqual(['a', null])
})

test('K23a: two tabs of one person change the table neither by their order nor by the time, until a day has passed', () => {
  const tabs = [hello('ana', 'Ana', { hosted: [hosting('a')] }), hello('ana', 'Ana', { hosted: [hosting('b')] })]
  const met = observeNames([], tabs, NOW)
  expect(observeNames(met, tabs.toReversed(), NOW + DAY - 1)).toEqual(met)
  expect(observeNames(met, tabs, NOW + DAY)).toMatchObject([{ at: NOW + DAY }])
})

test('K23b: a changed name outranks the old one, even if it was heard by a clock that is a year behind', () => {
  const old = [entry('ben', 'Ben', NOW)]
  const changed = observeNames(old, [hello('ben', 'Benjamin')], NOW - 365 * DAY)
  expect([mergeNames(old, changed), mergeNames(changed, old)].map(shown)).toEqual([['ben:Benjamin'], ['ben:Benjamin']])
  expect([namesMissingFrom(old, changed), namesMissingFrom(changed, old)]).toEqual([changed, []])
})

test("K23b: a page whose clock is ahead adopts its keeper's time for a name, and so follows the next change", () => {
  const keepers = [entry('ben', 'Ben', NOW)]
  const pages = mergeNames([entry('ben', 'Ben', NOW + DAY)], keepers)
  expect(shown(mergeNames(pages, observeNames(keepers, [hello('ben', 'Benjamin')], NOW)))).toEqual(['ben:Benjamin'])
})

test.each([
  ['short', 'Maximiliane Schuster', LIMITS.peopleKnown],
  ['the longest', '船'.repeat(LIMITS.listName), 9],
])('K23c: a full table of %s names keeps the latest people, and fits into a HELLO', (_, name, count) => {
  let names: KnownNames = []
  for (let k = 0; k < 100; k++) {
    names = observeNames(names, [hello(idOf(k), name, { hosted: [hosting(idOf(k))] })], NOW + k)
  }
  expect(names.map(({ id }) => id)).toEqual(Array.from({ length: count }, (__, k) => idOf(99 - k)))
  const keepers = hello(idOf(0), name, { device: 'server', hosted: [hosting(idOf(1))], names })
  expect(decodeHello(encodeHello(keepers))).toEqual({ ok: true, value: keepers })
  expect(decodeNames(encodeNames(names))).toEqual(names)
})

test('K23c: a HELLO that is too large with its names, or whose names are invalid, arrives without them', () => {
  const hosted = Array.from({ length: LIMITS.membersMax }, (_, k) => hosting(idOf(k)))
  const many = Array.from({ length: LIMITS.peopleKnown }, (_, k) => entry(idOf(k), 'Ana', NOW, idOf(k)))
  for (const names of [many, [entry('no id!', 'Ana', NOW)]]) {
    const sent = hello('ana', 'Ana', { hosted })
    expect(decodeHello(encodeHello({ ...sent, names }))).toEqual({ ok: true, value: sent })
  }
})

test.each([
  ['is cut short', '["ana","An'],
  ['is no array', '{"length":4}'],
  ['has a number as a name', '["ana",7,null,1]'],
  ['has an overlong name', JSON.stringify(['ana', 'A'.repeat(LIMITS.listName + 1), null, 1])],
  ['has too many entries', encodeNames(Array.from({ length: 5_000 }, (_, k) => entry(idOf(k), 'Ana', k)))],
])('K23c: a stored record that %s counts as no names', (_, text) => {
  expect(decodeNames(text)).toEqual([])
})
